package desk

import (
	"maps"
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// assignmentFields are replaced by a macro or canned response that names them, even where a status requires them: reassigning is its
// purpose.
var assignmentFields = []string{trait.FieldAssignee, trait.FieldTeam, trait.FieldOwner}

// KeepExisting adapts a transition that was written for many records to one of them: a field that the status requires is filled only
// where the record has no value. It also returns the values that were left out because the record has a different one.
func (d *Desk) KeepExisting(state *record.State, mutations []record.Mutation) (adapted []record.Mutation, kept []record.Pair) {
	return d.keepExisting(state, mutations, nil)
}

// KeepExistingInPreset adapts the mutations of a macro or canned response to a record, so that their transitions do not overwrite required
// fields that are already filled, except the assignee, team and owner. kept lists the dropped values that differ from the record's. A
// transition to the status that the record already has becomes plain updates of the fields that it sets.
func (d *Desk) KeepExistingInPreset(
	state *record.State, mutations []record.Mutation,
) (adapted []record.Mutation, kept []record.Pair) {
	mutations, kept = d.keepExisting(state, mutations, assignmentFields)
	kind, known := d.Kinds().Kind(state.Kind)
	for _, m := range mutations {
		if !known || m.Op != record.OpTransition || !state.Shown(m.Field).Equal(m.Value) {
			adapted = append(adapted, m)
			continue
		}
		for _, pair := range m.With {
			field, _ := kind.Field(pair.Field)
			adapted = append(adapted, InitialMutation(field, record.ID{}, pair.Value))
		}
	}
	return adapted, kept
}

// keepExisting drops, from the values that transitions set, the required fields that the record has already filled, except expired
// reasons and the fields in replaced. kept lists the dropped values that differ from the record's.
func (d *Desk) keepExisting(
	state *record.State, mutations []record.Mutation, replaced []string,
) (adapted []record.Mutation, kept []record.Pair) {
	adapted = slices.Clone(mutations)
	for i, m := range adapted {
		if m.Op != record.OpTransition || len(m.With) == 0 {
			continue
		}
		machine, ok := d.WorkflowOf(state)
		if !ok {
			continue
		}
		required, expired := requiredToReach(machine, state.Text(m.Field), m.Value.AsText()), d.reasonsExpiredBy(machine, state, &m)
		for _, field := range d.customFieldsDue(state, m.Value.AsText()) {
			required = append(required, field.Name)
		}
		adapted[i].With = slices.DeleteFunc(slices.Clone(m.With), func(pair record.Pair) bool {
			keep := slices.Contains(required, pair.Field) && IsFilled(state, pair.Field) &&
				!slices.Contains(expired, pair.Field) && !slices.Contains(replaced, pair.Field)
			if keep && !state.Shown(pair.Field).Equal(pair.Value) {
				kept = append(kept, pair)
			}
			return keep
		})
	}
	return adapted, kept
}

// requiredToReach lists the fields required on the way to a status, and by any other transition into it: the bulk dialog asks for all
// of these, whichever status each record has.
func requiredToReach(machine *workflow.Machine, from, to string) []string {
	required := machine.Required("", to)
	for _, state := range machine.States() {
		required = slices.Concat(required, machine.Required(state.Key, to))
	}
	for _, step := range machine.ShortestPath(from, to, nil) {
		required = slices.Concat(required, machine.Required(step.From, step.To))
	}
	return required
}

// reasonsExpiredBy returns the names of the fields that explain a status, such as the reason for a hold, and become outdated because the
// record leaves that status with transition m or with an earlier tentative one.
func (d *Desk) reasonsExpiredBy(machine *workflow.Machine, state *record.State, m *record.Mutation) (expired []string) {
	if state.Shown(m.Field).Equal(m.Value) {
		return nil
	}
	left := []string{state.Text(m.Field)}
	if state.Fields[m.Field].Pending {
		for _, edit := range d.tentative(state.ID) {
			for i := range edit.Mutations {
				if earlier := &edit.Mutations[i]; earlier.Op == record.OpTransition && earlier.Record == state.ID {
					left = append(left, earlier.From)
				}
			}
		}
	}
	for _, status := range left {
		for _, field := range machine.Required("", status) {
			if slices.Contains(d.hooks.fields.StateReasons, field) || slices.Contains(closingReasons, field) {
				expired = append(expired, field)
			}
		}
	}
	return expired
}

// withoutExpiredReasons returns a record without the reasons that the leader will clear when it commits the tentative status.
func (d *Desk) withoutExpiredReasons(machine *workflow.Machine, state *record.State, status string) *record.State {
	if !state.Fields[status].Pending || IsFinalPhase(machine.Phase(state.Text(status))) {
		return state
	}
	cleared := *state
	cleared.Fields = maps.Clone(state.Fields)
	for _, field := range d.reasonsExpiredBy(machine, state, &record.Mutation{Field: status}) {
		if state.Origin(field).At < state.Origin(status).At && !slices.Contains(machine.Required("", state.Text(status)), field) {
			delete(cleared.Fields, field)
		}
	}
	if machine.Phase(state.Text(status)) != workflow.Paused {
		delete(cleared.Fields, trait.FieldHeldUntil)
	}
	return &cleared
}
