package offline

import (
	"slices"
	"time"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// undoneRepeatedBy returns the undone record that an import creates again because it knew neither the record nor the undo, or nil.
func undoneRepeatedBy(d *desk.Desk, r record.Reader, e *record.Edit) (*record.State, error) {
	if e.Action != desk.ActionImport || e.Author == (record.ID{}) || len(e.Mutations) == 0 || e.Mutations[0].Op != record.OpCreate ||
		desk.IsWithdrawal(e) {
		return nil, nil
	}
	existing, err := r.Committed(e.Mutations[0].Record)
	if !desk.ReturnsWhenUsed(existing) {
		return nil, err
	}
	repeats, err := d.IsRedundant(r, e)
	if !repeats && err == nil {
		repeats, err = repeatsImport(d, r, e)
	}
	if !repeats {
		return nil, err
	}
	return existing, err
}

// adoptCreation changes m as if its author had seen the record's creation, if they saw an edit that never reached the field. Somebody
// whose identical creation was committed without effect thus edits the shared record without a conflict with its first values.
func adoptCreation(state *record.State, m *record.Mutation) {
	if m.Op != record.OpSet && m.Op != record.OpText && m.Op != record.OpRemove {
		return
	}
	field := state.Fields[m.Field]
	if field.HasArrived(state.Created.Edit) && slices.ContainsFunc(m.Seen, func(id record.EditID) bool { return !field.HasArrived(id) }) {
		m.Seen = append(slices.Clip(m.Seen), state.Created.Edit)
	}
}

// repeatsImport reports whether an import creates a record that has or had the same values, as when two people import one file.
func repeatsImport(d *desk.Desk, r record.Reader, e *record.Edit) (bool, error) {
	if e.Action != desk.ActionImport || len(e.Mutations) == 0 || e.Mutations[0].Op != record.OpCreate {
		return false, nil
	}
	existing, err := r.Committed(e.Mutations[0].Record)
	if existing == nil || existing.Space != e.Space || existing.Kind != e.Mutations[0].Kind ||
		slices.ContainsFunc(e.Mutations, func(m record.Mutation) bool { return m.Record != existing.ID }) {
		return false, err
	}
	return hasOrHadValues(d, existing, withoutInitialValues(d, e)), nil
}

// rebaseImport returns an import of one existing record as KindRules.RebaseImport adapts it, or nil. The result is checked again, because
// the permission to create a record does not include that to edit it.
func rebaseImport(d *desk.Desk, r record.Reader, e *record.Edit) (*record.Edit, *record.Reason, error) {
	if e.Action != desk.ActionImport || len(e.Mutations) == 0 {
		return nil, nil, nil
	}
	state, err := r.Committed(e.Mutations[0].Record)
	if state == nil || state.Space != e.Space || state.Archived || state.IsPlaceholder() || state.IsInTransit() {
		return nil, nil, err
	}
	rebase := d.RulesOf(state.Kind).RebaseImport
	if rebase == nil || slices.ContainsFunc(e.Mutations, func(m record.Mutation) bool { return m.Record != state.ID }) {
		return nil, nil, nil
	}
	rebased, isAdapted := *e, false
	if rebased.Mutations, isAdapted = rebase(d, state, e); !isAdapted {
		return nil, nil, nil
	}
	return &rebased, d.Permit(r, &rebased), nil
}

// initialDateTolerance allows for the author's time zone and for leap days.
const initialDateTolerance = 72 * time.Hour

// withoutInitialValues returns a creation without the defaults that only reflect who made it and when, such as an article's owner.
func withoutInitialValues(d *desk.Desk, e *record.Edit) *record.Edit {
	kind, known := d.Kinds().Kind(e.Mutations[0].Kind)
	initial := d.RulesOf(e.Mutations[0].Kind).InitialValues
	if !known || initial == nil {
		return e
	}
	defaults, age, given := initial(d, desk.Actor{Person: e.Author}), d.Now().Sub(e.Time.Time()), *e
	given.Mutations = slices.DeleteFunc(slices.Clone(e.Mutations), func(m record.Mutation) bool {
		value, hasDefault := defaults[m.Field]
		if field, _ := kind.Field(m.Field); hasDefault && field.Day {
			return value.AsInstant().Time().Add(-age).Sub(m.Value.AsInstant().Time()).Abs() < initialDateTolerance
		}
		return hasDefault && value.Equal(m.Value)
	})
	return &given
}

// repeatsRetry reports whether somebody else has already applied the parked action that an edit applies, and has created its records with
// the same values.
func repeatsRetry(d *desk.Desk, r record.Reader, e *record.Edit) (bool, error) {
	id, isRetry := e.RetryReceiptID()
	if !isRetry {
		return false, nil
	}
	receipt, err := r.Committed(id)
	for _, m := range e.Mutations {
		if m.Op != record.OpCreate || receipt == nil {
			continue
		}
		if existing, err := r.Committed(m.Record); existing == nil || !hasOrHadValues(d, existing, e) {
			return false, err
		}
	}
	return receipt != nil, err
}

// hasOrHadValues reports whether a record has the values with which an edit would create it, or was created with them.
func hasOrHadValues(d *desk.Desk, existing *record.State, e *record.Edit) bool {
	for name, wanted := range record.Fold(existing.ID, nil, []*record.Edit{e}).Fields {
		stored := existing.Fields[name]
		same := wanted.Sum == stored.Sum && (len(wanted.Values) == 0 || existing.Shown(name).Equal(wanted.Values[0].Value))
		for _, element := range wanted.Elements {
			same = same && desk.HoldsValue(existing, record.Pair{Field: name, Value: element.Value})
		}
		for _, item := range wanted.Items {
			same = same && slices.ContainsFunc(stored.Items, func(other record.Item) bool { return other.Value.Equal(item.Value) })
		}
		if !same && !wasCreatedWith(d, existing, name, wanted) {
			return false
		}
	}
	return true
}

// wasCreatedWith reports whether a field that has been edited since began with the given value or members.
func wasCreatedWith(d *desk.Desk, state *record.State, name string, field record.Field) bool {
	var wanted []record.Value
	for _, element := range field.Elements {
		wanted = append(wanted, element.Value)
	}
	if len(field.Values) > 0 {
		wanted = append(wanted, field.Values[0].Value)
	} else if field.Rule == record.RuleCounter {
		wanted = append(wanted, record.Integer(field.Sum))
	}
	rows, _ := d.History(state.ID) // without it, the second creation is a conflict
	return len(wanted) > 0 && !slices.ContainsFunc(wanted, func(value record.Value) bool {
		return !slices.ContainsFunc(rows, func(row record.Change) bool {
			return row.Edit == state.Created.Edit && row.Field == name && row.To.Equal(value)
		})
	})
}

// OnlyRepeats reports whether an edit asks for what has been achieved otherwise, so that it is committed without effect.
func OnlyRepeats(d *desk.Desk, r record.Reader, e *record.Edit) (bool, error) {
	if undone, err := undoneRepeatedBy(d, r, e); err != nil || undone != nil { // Reconcile turns it into a restoration
		return false, err
	}
	for _, check := range []func(*desk.Desk, record.Reader, *record.Edit) (bool, error){
		(*desk.Desk).IsRedundant, repeatsImport, repeatsRetry, isOutdatedClaim,
	} {
		if repeats, err := check(d, r, e); repeats || err != nil {
			return repeats, err
		}
	}
	return false, nil
}

// isOutdatedClaim reports whether e is a claim on start for a ticket that has been assigned since, or that is neither being worked on nor
// was resolved or submitted for approval by the author of e. An automatic assignment gives way if that author was the one to start work.
func isOutdatedClaim(d *desk.Desk, r record.Reader, e *record.Edit) (bool, error) {
	if !desk.IsClaimOnStart(e.Action, e.Mutations) {
		return false, nil
	}
	state, err := r.Committed(e.Mutations[0].Record)
	if state == nil {
		return false, err
	}
	machine, hasWorkflow := d.WorkflowOf(state)
	if !hasWorkflow {
		return desk.HasAssignee(state), err
	}
	startedByAuthor := slices.ContainsFunc(state.Fields[trait.FieldStatus].Values, func(held record.Held) bool {
		status := held.Value.AsText()
		_, _, awaitsApproval := machine.Decision(status)
		return held.Author == e.Author &&
			(awaitsApproval || desk.IsWorkingStatus(machine, status) || machine.Phase(status) == workflow.Resolved)
	})
	if startedByAuthor {
		_, isAutomatic := trait.AutomaticAssignment(state)
		return desk.HasAssignee(state) && !isAutomatic, err
	}
	return desk.HasAssignee(state) || !desk.IsWorkingStatus(machine, state.Text(trait.FieldStatus)), err
}
