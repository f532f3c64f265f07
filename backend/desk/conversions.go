package desk

import (
	"maps"
	"slices"

	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
)

// statusFields describe a ticket's way through its workflow, which a conversion replaces.
var statusFields = []string{
	trait.FieldHoldReason, trait.FieldHeldUntil, trait.FieldCancelReason, trait.FieldRejectReason, trait.FieldResolvedAt,
	trait.FieldClosedAt, trait.FieldResolutionCode, trait.FieldResolutionText,
}

// identityFields say which record this is. The former record keeps them, and is found by them.
var identityFields = []string{
	record.FieldFormerNumbers, trait.FieldSource, trait.FieldSourceNumber, trait.FieldMentioned, conversion.FieldMergedInto,
}

// CarriedFields returns the fields whose values pass from a ticket of one kind to a ticket of another, apart from the restriction.
func CarriedFields(d *Desk, fromKind, toKind string) (fields []record.Definition) {
	from, knowsFrom := d.Kinds().Kind(fromKind)
	to, knowsTo := d.Kinds().Kind(toKind)
	if !knowsFrom || !knowsTo {
		return nil
	}
	rules := []record.Rule{record.RuleRegister, record.RuleText, record.RuleSet}
	for _, field := range to.Fields {
		other, isShared := from.Field(field.Name)
		if isShared && other.Type == field.Type && other.Rule == field.Rule && slices.Contains(rules, field.Rule) && !field.Hidden &&
			!slices.Contains(statusFields, field.Name) && !slices.Contains(identityFields, field.Name) &&
			!sitemove.IsMoveField(field.Name) && field.Name != record.FieldRestrictedTo {
			fields = append(fields, field)
		}
	}
	return fields
}

// CreationLike returns the creation of a ticket with the site, the restriction and the wanted values of another. It leaves out what not
// everybody may enter: a manual priority, and choices that are no longer offered.
func CreationLike(d *Desk, source *record.State, kindName string, isWanted func(field string) bool) Creation {
	c := Creation{
		Kind: kindName, Site: source.Space.Site(), Elements: map[string][]record.Value{},
		Fields: map[string]record.Value{record.FieldRestrictedTo: record.Ref(source.RestrictedTo())},
	}
	kind, _ := d.Kinds().Kind(kindName)
	for _, field := range CarriedFields(d, source.Kind, kindName) {
		for _, value := range ValuesIn(source, field.Name) {
			switch {
			case !isWanted(field.Name), field.Name == trait.FieldPriority, field.Name == trait.FieldPriorityReason,
				d.validator().validateChoice(kind, nil, record.Pair{Field: field.Name, Value: value}) != nil:
			case field.Rule == record.RuleSet:
				c.Elements[field.Name] = append(c.Elements[field.Name], value)
			default:
				c.Fields[field.Name] = value
			}
		}
	}
	return c
}

// ConversionDraft returns the edit that converts a ticket to another kind. entered holds the values that only the new kind requires.
// It fails as a creation does, and with the refusals of the areas' guards.
func ConversionDraft(d *Desk, actor Actor, old *record.State, kind string, entered map[string]record.Value) (record.Draft, error) {
	c := CreationLike(d, old, kind, func(string) bool { return true })
	c.ID, c.Action = conversion.NextID(old.ID), "convert"
	maps.Copy(c.Fields, entered)
	c.Fields[conversion.FieldFrom] = record.Ref(old.ID)
	draft, _, err := d.CreationDraft(actor, c)
	if err != nil {
		return draft, err
	}
	merge := old.SetMutation(conversion.FieldMergedInto, record.Ref(c.ID))
	NoteSeenForMerge(d, old, &merge)
	merge.From = old.Text(trait.FieldStatus)
	draft.Space = old.Space
	draft.Mutations = slices.Insert(draft.Mutations, 0, merge, old.SetMutation(conversion.FieldConverted, record.Flag(true)))
	return draft, d.CheckLocally("desk.Convert", draft)
}

// ConversionInput returns the kind to which mutations convert old, or "", and the custom values that were entered for it.
func ConversionInput(old *record.State, mutations []record.Mutation) (kind string, entered map[string]record.Value) {
	next := conversion.NextID(old.ID)
	if at := slices.IndexFunc(mutations, func(m record.Mutation) bool { return m.Op == record.OpCreate && m.Record == next }); at >= 0 {
		kind = mutations[at].Kind
	}
	entered = ValuesOf(next, mutations)
	maps.DeleteFunc(entered, func(name string, _ record.Value) bool {
		return !isCustomField(record.Definition{Name: name}) || IsFilled(old, name)
	})
	return kind, entered
}

// ConvertedStatusDrafts returns the edits that give a converted ticket the equivalent of its former status. It returns none if that
// takes an approval or further values, so that the ticket starts at the beginning of its new workflow.
func ConvertedStatusDrafts(d *Desk, actor Actor, former, converted *record.State) []record.Draft {
	status := ConvertedStatus(d, former, converted, former.Text(trait.FieldStatus))
	if status == "" {
		return nil
	}
	step := record.Mutation{Op: record.OpTransition, Field: trait.FieldStatus, Value: record.Text(status)}
	for _, field := range []string{trait.FieldHoldReason, trait.FieldHeldUntil} {
		if value := former.Shown(field); len(value) > 0 {
			step.With = append(step.With, record.Pair{Field: field, Value: value})
		}
	}
	drafts, refusal := d.EditDrafts(actor, Intent{Record: converted.ID, Mutations: []record.Mutation{step}})
	if refusal != nil {
		return nil
	}
	return drafts
}

// ConvertedStatus returns the status to which a ticket moves after its conversion, or "" if it stays in the initial one.
func ConvertedStatus(d *Desk, former, converted *record.State, formerStatus string) string {
	from, hadWorkflow := d.WorkflowOf(former)
	to, hasWorkflow := d.WorkflowOf(converted)
	if !hadWorkflow || !hasWorkflow {
		return ""
	}
	status, exists := to.Equivalent(from, formerStatus)
	if !exists || status == to.Initial() || to.ShortestPath(to.Initial(), status, nil) == nil {
		return ""
	}
	return status
}

// beforeTentativeConversions returns the newest committed record of a ticket, or id if there is none. What belongs to that one stays with
// the ticket even if a conversion is parked.
func (d *Desk) beforeTentativeConversions(id record.ID) record.ID {
	for _, state := range lineage.Family(d.Views(), d.Records().Get(id), lineage.Conversion) {
		if !d.IsTentative(state.ID, state.Created.Edit) {
			return state.ID
		}
	}
	return id
}
