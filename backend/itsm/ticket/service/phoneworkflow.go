package service

import (
	"cmp"
	"maps"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/site"
	"holdfast/backend/site/phone"
)

// phoneOptionsMax limits the records that a phone offers for a reference field. If there are more, it offers none.
const phoneOptionsMax = 1000

// PhoneJobStatus is a status with the transitions that a job would offer in it, so that a phone can take several in a row.
type PhoneJobStatus struct {
	site.StatusView
	Next []PhoneJobTransition `json:"next"`
}

// PhoneJobTransition is a transition with the names of its form's fields.
type PhoneJobTransition struct {
	To       string    `json:"to"`
	Label    string    `json:"label"`
	Required []string  `json:"required,omitempty"`
	Optional []string  `json:"optional,omitempty"`
	Refusal  i18n.Text `json:"refusal,omitzero" doc:"why the user may not take it"`
	Tasks    int       `json:"tasks,omitempty" doc:"the number of open tasks, if it ends the work"`
}

// PhoneFormField is an input of a transition's form. The choices of a reference are records.
type PhoneFormField struct {
	site.FormField
	Day bool `json:"day,omitempty" doc:"for an instant: it is a date without a time"`
}

// PhoneForms holds the inputs of all jobs' forms once, by kind and field name.
type PhoneForms map[string]map[string]PhoneFormField

// add adds the fields that are still missing, and returns the names of all.
func (forms PhoneForms) add(v *site.Services, kind string, fields []record.Definition) (names []string) {
	if forms[kind] == nil {
		forms[kind] = map[string]PhoneFormField{}
	}
	for _, definition := range fields {
		names = append(names, definition.Name)
		if _, known := forms[kind][definition.Name]; known {
			continue
		}
		field := PhoneFormField{FormField: v.FormField(kind, definition, definition.Required), Day: definition.Day}
		if definition.Type == record.TypeRef {
			field.Choices = referenceOptions(v, definition.Target)
		}
		forms[kind][definition.Name] = field
	}
	return names
}

// referenceOptions returns the records of a kind by title, except closed and inactive ones.
func referenceOptions(v *site.Services, kind string) (options []site.Choice) {
	table := v.Tables.For(kind)
	if table == nil {
		return nil
	}
	ids := table.Matching(nil)
	if len(ids) > phoneOptionsMax {
		return nil
	}
	for _, id := range ids {
		row, _ := table.Row(id)
		if row.Kind == kind && !slices.Contains(table.Values(&row, query.FacetPhase), string(workflow.Closed)) &&
			(kind != identity.Person || !v.Desk.IsInactive(id)) {
			options = append(options, site.Choice{Key: id.String(), Label: row.Title})
		}
	}
	slices.SortFunc(options, func(a, b site.Choice) int {
		return cmp.Or(v.CompareNames(a.Label, b.Label), cmp.Compare(a.Key, b.Key))
	})
	return options
}

// AddWorkflow adds the transitions from every status, the missing fields, and the current values of the fields that the phone can edit.
func (job *PhoneJob) AddWorkflow(v *site.Services, state *record.State, forms PhoneForms) (err error) {
	var statuses []workflow.State
	if machine, ok := v.Desk.WorkflowOf(state); ok {
		statuses = machine.States()
	}
	job.Statuses = []PhoneJobStatus{}
	editable := slices.Clone(phoneTicketFields)
	for _, status := range statuses {
		offered, err := approvals.OfferedTransitionsAt(v.Desk, inStatus(state, status.Key), trait.FieldStatus, v.Actor.Person, v.Now())
		if err != nil {
			return err
		}
		view := PhoneJobStatus{site.StatusView{Key: status.Key, Label: status.Label, Phase: string(status.Phase)}, []PhoneJobTransition{}}
		for _, step := range offered {
			next := PhoneJobTransition{
				To: step.To, Label: step.Label, Refusal: step.Why, Tasks: step.OpenTasks,
				Required: forms.add(v, state.Kind, step.Required), Optional: forms.add(v, state.Kind, step.Optional),
			}
			view.Next, editable = append(view.Next, next), slices.Concat(editable, next.Required, next.Optional)
		}
		job.Statuses = append(job.Statuses, view)
	}
	kind, _ := v.Kinds.Kind(state.Kind)
	if kind.CurrencyField() != "" {
		job.Currency = v.Desk.CurrencyFor(state)
	}
	for _, name := range v.Desk.IncompleteFields(state) {
		field, _ := kind.Field(name)
		editable = append(editable, forms.add(v, state.Kind, []record.Definition{field})...)
		job.Incomplete = append(job.Incomplete, PhoneMissingField{name, phone.IsCompletable(v, kind, field)})
	}
	job.Fields = editableFields(v, state, editable)
	job.StatusAfterReply, err = statusAfterReply(v, state)
	return err
}

// statusReasons are the fields that the leader clears when a record leaves the status that they explain.
var statusReasons = []string{
	trait.FieldHoldReason, trait.FieldRejectReason, trait.FieldResolutionCode, trait.FieldResolutionText, trait.FieldCancelReason,
}

// inStatus returns a record as it would be in a status. In another than its own it has no reasons, so that forms ask for them again.
func inStatus(state *record.State, status string) *record.State {
	if state.Text(trait.FieldStatus) == status {
		return state
	}
	assumed := *state
	assumed.Fields = maps.Clone(state.Fields)
	assumed.Fields[trait.FieldStatus] = record.Field{Rule: record.RuleState, Values: []record.Held{{Value: record.Text(status)}}}
	for _, reason := range statusReasons {
		delete(assumed.Fields, reason)
	}
	return &assumed
}

// statusAfterReply returns the status to which the actor's reply would move a ticket, or "" if it would stay as it is.
func statusAfterReply(v *site.Services, state *record.State) (string, error) {
	reply, err := v.Desk.NewEntry(state, trait.FieldReplies, "any reply")
	if err != nil {
		return "", err
	}
	draft := record.Draft{Space: state.Space, Author: v.Actor.Person, Mutations: []record.Mutation{reply}}
	drafts, err := v.Desk.WithStartOfWork(state, []record.Draft{draft})
	if len(drafts) < 2 {
		return "", err
	}
	return drafts[1].Mutations[0].Value.AsText(), err
}
