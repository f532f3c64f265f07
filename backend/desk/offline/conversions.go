package offline

import (
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// The reasons for parking an edit that met a conversion, and a conversion that met a decision.
var (
	convertedMeanwhile = i18n.T("desk.convertedMeanwhile", "Somebody converted this ticket in the meantime, so this edit was not applied.")
	notConverted       = i18n.T(
		"desk.notConverted", "Somebody changed the status or visit in the meantime, so the ticket was not converted.",
	)
)

// reconcileConversion returns the mutations of an edit of state, adapted so that the new record of a converted ticket has the same
// values whether the conversion or the edit arrives first. It returns a reason if the edit cannot reach that record.
func reconcileConversion(
	d *desk.Desk, r record.Reader, state *record.State, mutations []record.Mutation,
) ([]record.Mutation, *record.Reason) {
	if former, _ := conversion.In(mutations); former == state.ID {
		return withCommittedValues(d, state, mutations), nil
	}
	if !conversion.IsFormer(state) {
		return mutations, nil
	}
	current := lineage.Current(r, state, lineage.Conversion)
	carried := desk.CarriedFields(d, state.Kind, current.Kind)
	for i, m := range mutations {
		restricts := m.Field == record.FieldRestrictedTo && len(m.Value) > 0
		isCarried := slices.ContainsFunc(carried, func(field record.Definition) bool { return field.Name == m.Field })
		switch {
		case m.Record != state.ID, m.Op.Redacts(), m.Op == record.OpSettle, !restricts && !isCarried:
		case current == state || current.Space != state.Space || current.IsInTransit() || sitemove.MovedTo(current) != "":
			return mutations, record.NewReason(fault.Conflict, convertedMeanwhile, nil)
		case restricts:
			mutations = append(mutations, current.SetMutation(m.Field, m.Value))
		default:
			before, after := state.Fields[m.Field], current.Fields[m.Field]
			// The new record would wait for ever for the edits of the former one, and merge no text meanwhile.
			mutations[i].Record, mutations[i].Seen = current.ID, slices.DeleteFunc(slices.Clone(m.Seen), func(id record.EditID) bool {
				return before.HasArrived(id) && !after.HasArrived(id)
			})
			if m.Op == record.OpRemove || slices.Contains(m.Seen, state.Origin(m.Field).Edit) {
				mutations[i].Seen = append(mutations[i].Seen, current.Created.Edit)
			}
		}
	}
	return mutations, nil
}

// wasOnlyStarted reports whether nothing but the start of work separates a ticket from the status that the author of a conversion saw.
// A start gives way to the conversion, whichever arrives first. Resuming does not, because the conversion would bring the hold back.
func wasOnlyStarted(d *desk.Desk, state *record.State, seen string) bool {
	rules := d.StatusRules(state)
	return seen != "" && rules.Machine != nil && rules.Machine.Phase(seen) == workflow.Open &&
		rules.LeadsTo(seen, state.Text(trait.FieldStatus), rules.IsStart)
}

// noteShownCopy puts into Base the copied value that an edit of a converted ticket replaces. The leader may have copied a newer one.
func noteShownCopy(state *record.State, m *record.Mutation) {
	if m.Op == record.OpSet && len(m.Base) == 0 && isCopiedByConversion(state, m.Field) && slices.Contains(m.Seen, state.Created.Edit) {
		m.Base = state.Shown(m.Field)
	}
}

func isCopiedByConversion(state *record.State, field string) bool {
	return len(state.Shown(conversion.FieldFrom)) > 0 && state.Origin(field).Edit == state.Created.Edit
}

// forgetUnseenCopy adapts an edit whose author saw their own conversion with an older value than the leader copied. It then merges with
// that value, or conflicts with it, as if the ticket had not been converted.
func forgetUnseenCopy(state *record.State, m *record.Mutation) {
	shown := state.Shown(m.Field)
	isSame := m.Base.Equal(shown) || shown.AsText() != "" && slices.Equal(strings.Fields(m.Base.AsText()), strings.Fields(shown.AsText()))
	if m.Record == state.ID && (m.Op == record.OpSet || m.Op == record.OpText) && len(m.Base) > 0 && !isSame &&
		isCopiedByConversion(state, m.Field) {
		m.Seen = slices.DeleteFunc(slices.Clone(m.Seen), func(id record.EditID) bool { return id == state.Created.Edit })
	}
}

// adoptConversion adapts an edit that builds on its author's own conversion, where somebody else's came first. That conversion never
// arrives, and stands for the author's earlier edits of the former record, which were passed on to this one.
func adoptConversion(state *record.State, e *record.Edit, m *record.Mutation) {
	if m.Op != record.OpSet && m.Op != record.OpText || len(state.Shown(conversion.FieldFrom)) == 0 || e.ID.HoldsClientActions() {
		return
	}
	field := state.Fields[m.Field]
	isOwn := func(id record.EditID) bool { return id.Incarnation == e.ID.Incarnation }
	at := slices.IndexFunc(m.Seen, func(id record.EditID) bool { return isOwn(id) && !field.HasArrived(id) })
	if at < 0 || isOwn(state.Created.Edit) {
		return
	}
	m.Seen = slices.Delete(slices.Clone(m.Seen), at, at+1)
	for _, id := range field.Seen() {
		if isOwn(id) {
			m.Seen = withSeen(m.Seen, id)
		}
	}
}

// withoutValuesChosenSince omits a late rule's values for the fields that people have set since the conversion that created current.
func withoutValuesChosenSince(current *record.State, mutations []record.Mutation) []record.Mutation {
	return slices.DeleteFunc(mutations, func(m record.Mutation) bool {
		by := current.Origin(m.Field)
		return m.Record == current.ID && (m.Op == record.OpSet || m.Op == record.OpClaim) && by.Author != record.ID{} &&
			by.Edit != current.Created.Edit
	})
}

// withCommittedValues replaces the values that a conversion copied from old with those that it has now. Its links are handed over, so
// that the records at their other ends count the ticket once.
func withCommittedValues(d *desk.Desk, old *record.State, mutations []record.Mutation) []record.Mutation {
	next := conversion.NextID(old.ID)
	kind, entered := desk.ConversionInput(old, mutations)
	for _, field := range desk.CarriedFields(d, old.Kind, kind) {
		if len(entered[field.Name]) > 0 {
			continue
		}
		mutations = slices.DeleteFunc(mutations, func(m record.Mutation) bool { return m.Record == next && m.Field == field.Name })
		for _, value := range desk.ValuesIn(old, field.Name) {
			m := desk.InitialMutation(field, next, value)
			if field.Rule == record.RuleSet {
				m.Op = record.OpAdd
			}
			if mutations = append(mutations, m); field.Name == record.FieldLinks {
				mutations = append(mutations, desk.Removal(old, field.Name, value))
			}
		}
	}
	return mutations
}

// ActionSplit is the action of the edits that make a ticket of a message.
const ActionSplit = "split"

// collapseSplit reduces the second split of a message to its title, which then competes with the first one's. It returns nil for any other
// edit. A parked split could never be applied, and would show its copy of a message that has been erased.
func collapseSplit(r record.Reader, e *record.Edit) (*record.Reconciliation, error) {
	if e.Action != ActionSplit || len(e.Mutations) == 0 || e.Mutations[0].Op != record.OpCreate {
		return nil, nil
	}
	made, err := r.Committed(e.Mutations[0].Record)
	if made == nil || made.IsPlaceholder() || made.Space != e.Space || len(made.Shown(trait.FieldSplitFrom)) == 0 {
		return nil, err
	}
	if made.Kind != e.Mutations[0].Kind && !made.Shown(trait.FieldDescription).IsErased() {
		return nil, nil // its author has to learn that the ticket is of another kind
	}
	title := desk.ValuesOf(made.ID, e.Mutations)[trait.FieldTitle]
	set := record.Mutation{Op: record.OpSet, Record: made.ID, Field: trait.FieldTitle, Value: title}
	return &record.Reconciliation{Mutations: []record.Mutation{set}}, nil
}
