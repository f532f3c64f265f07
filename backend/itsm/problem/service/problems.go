package service

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/problem"
	"holdfast/backend/itsm/ticket"
)

// OpenIncidents returns the open and paused incidents that a problem causes.
func OpenIncidents(d *desk.Desk, cause *record.State) ([]*record.State, error) {
	return d.LinkedWhere(cause, link.Causes, func(state *record.State) bool { return state.Kind == ticket.Incident && d.IsActive(state) })
}

// WorkaroundRecipients is a workaround with the open incidents of its problem.
type WorkaroundRecipients struct {
	Text        string
	To          []*record.State // the incidents whose requesters have not received it yet
	AlreadySent []*record.State // those whose requesters have
}

// recipientsOfWorkaround splits the open and paused incidents of the problem with the given id into those that would receive a workaround
// as a reply and those that already have the same text. An empty text means the problem's own workaround. person would send it; see
// Desk.CascadeTargets for the incidents that restrictions rule out.
func recipientsOfWorkaround(d *desk.Desk, person, id record.ID, text string) (*WorkaroundRecipients, error) {
	const op = "desk.Sending"
	state, err := d.Find(op, id)
	if err != nil {
		return nil, err
	}
	if state.Kind != problem.Problem {
		return nil, fault.New(fault.Invalid, op, i18n.T("problem.notAProblem", "A workaround can only be sent from a problem."))
	}
	recipients := &WorkaroundRecipients{
		Text: cmp.Or(strings.TrimSpace(text), strings.TrimSpace(state.Shown(problem.FieldWorkaround).AsText())),
	}
	incidents, err := OpenIncidents(d, state)
	for _, incident := range d.CascadeTargets(person, state, incidents) {
		if hasReply(incident, recipients.Text) {
			recipients.AlreadySent = append(recipients.AlreadySent, incident)
		} else {
			recipients.To = append(recipients.To, incident)
		}
	}
	return recipients, err
}

// hasReply reports whether a record has a reply with exactly this text, apart from surrounding space.
func hasReply(state *record.State, text string) bool {
	return slices.ContainsFunc(state.Fields[trait.FieldReplies].Items, func(item record.Item) bool {
		return strings.TrimSpace(item.Value.AsNamed()[trait.ItemText].AsText()) == text
	})
}

// SendWorkaround replies with a workaround, in one batch, on those open or paused incidents of a problem that have not received the same
// text, and returns their number. An empty text means the problem's own workaround, and only, if given, limits the incidents. It fails if
// there is no text or no incident to send it to.
func SendWorkaround(ctx context.Context, d *desk.Desk, actor desk.Actor, id record.ID, text string, only ...record.ID) (int, error) {
	const op = "desk.SendWorkaround"
	recipients, err := recipientsOfWorkaround(d, actor.Person, id, text)
	if err == nil && len(only) > 0 {
		omit := func(incident *record.State) bool { return !slices.Contains(only, incident.ID) }
		recipients.To, recipients.AlreadySent = slices.DeleteFunc(recipients.To, omit), slices.DeleteFunc(recipients.AlreadySent, omit)
	}
	switch {
	case err != nil:
		return 0, err
	case recipients.Text == "":
		return 0, fault.New(
			workflow.FieldMissing, op,
			i18n.T("problem.workaroundMissing", "This problem has no workaround yet. Enter a workaround, then send it."),
		)
	case len(recipients.To) == 0 && len(recipients.AlreadySent) > 0:
		return 0, fault.New(
			fault.Invalid, op,
			i18n.T("problem.workaroundAlreadySent", "All requesters have already received this workaround. Edit it to send an update."),
		)
	case len(recipients.To) == 0:
		return 0, fault.New(
			fault.Invalid, op,
			i18n.T("problem.noOpenIncidents", "No open incidents are linked to this problem. Link the incidents that it causes first."),
		)
	}
	drafts := make([]record.Draft, 0, len(recipients.To))
	for _, incident := range recipients.To {
		reply, err := d.NewEntry(incident, trait.FieldReplies, recipients.Text)
		if err != nil {
			return 0, err
		}
		draft := record.Draft{Space: incident.Space, Author: actor.Person, Action: "workaround", Mutations: []record.Mutation{reply}}
		if err := d.CheckLocally(op, draft); err != nil {
			return 0, err
		}
		drafts = append(drafts, draft)
	}
	_, err = d.Store().Append(ctx, drafts...)
	return len(drafts), err
}

// cascadeStatus returns the edits of a problem's incidents that follow from its new status. A fix resolves the chosen ones, by default
// those on hold, and tells the assignees of the rest. An accepted risk is noted on all, and those of a duplicate are linked to the
// original. An incident that the author may not edit, that lacks required fields, or that lacks the problem's restriction, stays as it is.
func cascadeStatus(d *desk.Desk, actor desk.Actor, state *record.State, edit *desk.Intent) ([]record.Draft, error) {
	edited := desk.ValuesSetBy(edit.Mutations)[state.ID]
	to := edited[trait.FieldStatus].AsText()
	if to == "" || to == state.Shown(trait.FieldStatus).AsText() {
		return nil, nil
	}
	incidents, err := OpenIncidents(d, state)
	if err != nil || len(incidents) == 0 {
		return nil, err
	}
	textOf := func(field string) string {
		if value, ok := edited[field]; ok {
			return value.AsText()
		}
		return state.Shown(field).AsText()
	}
	var drafts []record.Draft
	for _, incident := range d.CascadeTargets(actor.Person, state, incidents) {
		var consequences []record.Mutation
		switch {
		case to == problem.Resolved && textOf(problem.FieldResolutionCode) == problem.FixApplied:
			resolution := cmp.Or(textOf(problem.FieldResolutionText), textOf(problem.FieldFix))
			if slices.Contains(edit.Includes, incident.ID) || edit.Includes == nil && d.PhaseOf(incident) == string(workflow.Paused) {
				consequences, err = resolveByFix(d, actor, incident, state, resolution)
			}
			if len(consequences) == 0 && err == nil {
				consequences, err = noteOfFix(d, actor, incident, state, resolution)
			}
		case to == problem.Resolved && textOf(problem.FieldResolutionCode) == problem.RiskAccepted:
			var note record.Mutation
			note, err = d.NewEntry(incident, trait.FieldNotes, textOf(problem.FieldResolutionText))
			consequences = []record.Mutation{note}
		case to == problem.Duplicate:
			original := edited[problem.FieldDuplicateOf].AsRef()
			original = cmp.Or(original, state.Shown(problem.FieldDuplicateOf).AsRef())
			consequences = []record.Mutation{
				{
					Op: record.OpAdd, Record: incident.ID, Field: record.FieldLinks,
					Value: record.Link{As: link.CausedBy, To: original}.Value(),
				},
			}
		}
		if err != nil {
			return nil, err
		}
		draft := record.Draft{Space: incident.Space, Author: actor.Person, Action: "edit", Mutations: consequences}
		if len(consequences) > 0 && d.CheckLocally("desk.wake", draft) == nil {
			drafts = append(drafts, draft)
		}
	}
	return drafts, nil
}

// noteOfFix returns the note that tells the assignee of an incident which stays open that its problem is fixed.
func noteOfFix(d *desk.Desk, actor desk.Actor, incident, cause *record.State, resolution string) ([]record.Mutation, error) {
	assignee := incident.Ref(trait.FieldAssignee)
	text := d.LocaleFor(d.Records().Get(assignee)).Text(i18n.T(
		"problem.fixedNote", "The problem {{.problem}} has been fixed. Check whether this incident can be resolved.",
		"problem", d.NumberOrTitle(cause),
	))
	if assignee == actor.Person {
		assignee = record.ID{}
	}
	item, err := d.NewID()
	return desk.SystemNote(incident.ID, item, strings.TrimSpace(markdown.Escape(text)+"\n\n"+resolution), assignee), err
}

// previewResolution adds to a transition that fixes a problem what would happen to its incidents. If any requester may receive the
// resolution text, that text becomes required.
func previewResolution(d *desk.Desk, state *record.State, step *desk.OfferedTransition, person record.ID) error {
	if step.Defaults[problem.FieldResolutionCode].AsText() != problem.FixApplied {
		return nil
	}
	incidents, err := OpenIncidents(d, state)
	if err != nil || len(incidents) == 0 {
		return err
	}
	step.Incidents = &desk.IncidentOutcomes{}
	for _, incident := range incidents {
		var solving []record.Mutation
		if desk.KeepsRestriction(state, incident) {
			if solving, err = resolveByFix(d, desk.Actor{Person: person}, incident, state, "x"); err != nil {
				return err
			}
		}
		switch {
		case len(solving) == 0:
			step.Incidents.Open = append(step.Incidents.Open, incident)
		case d.PhaseOf(incident) == string(workflow.Paused):
			step.Incidents.Resolved = append(step.Incidents.Resolved, incident)
		default:
			step.Incidents.Optional = append(step.Incidents.Optional, incident)
		}
	}
	kind, _ := d.Kinds().Kind(state.Kind)
	textField, ok := kind.Field(problem.FieldResolutionText)
	named := func(required record.Definition) bool { return required.Name == textField.Name }
	if ok && len(step.Incidents.Resolved)+len(step.Incidents.Optional) > 0 && !slices.ContainsFunc(step.Required, named) {
		step.Required = append(step.Required, textField)
	}
	return nil
}

// resolveByFix returns the transitions and the reply that resolve an incident because its problem was fixed. It returns none if the
// actor has no path to a resolved state, or the incident lacks required fields.
func resolveByFix(d *desk.Desk, actor desk.Actor, incident, cause *record.State, resolution string) ([]record.Mutation, error) {
	machine, ok := d.WorkflowOf(incident)
	if !ok {
		return nil, nil
	}
	roles, err := desk.RolesOf(d.Views(), actor.Person)
	if err != nil {
		return nil, err
	}
	from := incident.Shown(trait.FieldStatus).AsText()
	var path []workflow.Transition
	for _, state := range machine.States() {
		if state.Phase == workflow.Resolved {
			if path = machine.ShortestPath(from, state.Key, roles); path != nil {
				break
			}
		}
	}
	with := []record.Pair{
		{Field: trait.FieldResolutionCode, Value: record.Text("solved")},
		{Field: trait.FieldResolutionText, Value: record.Text(resolution)},
	}
	if len(incident.Shown(trait.FieldService)) == 0 {
		with = append(with, record.Pair{Field: trait.FieldService, Value: cause.Shown(problem.FieldService)})
	}
	var steps []record.Mutation
	for i, step := range path {
		m := record.Mutation{
			Op: record.OpTransition, Record: incident.ID, Field: trait.FieldStatus, From: step.From, Value: record.Text(step.To),
		}
		if i == len(path)-1 {
			m.With = with
		}
		incident.FillSeen(&m)
		if len(d.MissingFields(machine, incident, &m, step.From, false)) > 0 {
			return nil, nil
		}
		steps = append(steps, m)
	}
	if len(steps) == 0 {
		return nil, nil
	}
	reply, err := d.NewEntry(incident, trait.FieldReplies, resolution)
	return append(slices.Clip(steps), reply), err
}

// CreateFromIncidents creates a problem and links the incidents to it, in one edit. Its title, description, service, impact and urgency
// come from the first incident unless fields has them. If any incident is restricted, so is the problem; incidents of different teams
// are refused.
func CreateFromIncidents(
	ctx context.Context, d *desk.Desk, actor desk.Actor, incidents []record.ID, fields map[string]record.Value,
) (*record.State, error) {
	const op = "desk.Behind"
	if len(incidents) == 0 {
		return nil, fault.New(fault.Invalid, op, i18n.T("problem.incidentsMissing", "Select the incidents to create the problem from."))
	}
	creation := desk.Creation{Kind: problem.Problem, Fields: map[string]record.Value{}, Elements: map[string][]record.Value{}}
	var team record.ID
	for i, id := range incidents {
		state, err := d.Find(op, id)
		if err != nil {
			return nil, err
		}
		if team = cmp.Or(team, state.RestrictedTo()); state.RestrictedTo() != (record.ID{}) && state.RestrictedTo() != team {
			return nil, fault.New(fault.Invalid, op, i18n.T(
				"problem.mixedRestrictions", "These incidents are restricted to different teams. Create a problem for each team.",
			))
		}
		if i == 0 {
			creation.Site = state.Space.Site()
			for _, field := range []string{
				trait.FieldTitle, trait.FieldDescription, problem.FieldService, trait.FieldImpact, trait.FieldUrgency,
			} {
				creation.Fields[field] = state.Shown(field)
			}
		}
		creation.Elements[record.FieldLinks] = append(creation.Elements[record.FieldLinks], record.Link{As: link.Causes, To: id}.Value())
	}
	maps.Copy(creation.Fields, fields)
	if team != (record.ID{}) {
		creation.Fields[record.FieldRestrictedTo] = record.Ref(team)
	}
	return d.Create(ctx, actor, creation)
}
