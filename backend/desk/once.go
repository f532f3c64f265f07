package desk

import (
	"cmp"
	"maps"
	"slices"

	"holdfast/backend/engine/record"
)

// Actions of the system's edits that two nodes may propose alike. The first mutation says whether it is still to be done.
const (
	ActionMail      = "mail"
	ActionPortal    = "portal"
	ActionKeep      = "keep"
	ActionDirectory = "directory"
	ActionLeaver    = "leaver"
	ActionAccess    = "access"
	ActionIssue     = "issue"
	ActionSchedule  = "schedule"
	ActionCallOut   = "call_out"
)

// IsOvertaken reports whether what an edit makes or appends is there, or what it replaces has changed since.
func IsOvertaken(state *record.State, e *record.Edit) bool {
	switch first := &e.Mutations[0]; {
	case state == nil:
		return false
	case first.Op == record.OpCreate:
		return true
	case first.Op == record.OpAppend:
		return HasAllEntries(state, e.Mutations[:1])
	case first.Op == record.OpTransition:
		return state.Text(first.Field) != first.From
	}
	return slices.ContainsFunc(e.Mutations, func(m record.Mutation) bool {
		unseen := func(held record.Held) bool { return !slices.Contains(m.Seen, held.Edit) }
		return m.Op == record.OpSet && slices.ContainsFunc(state.Fields[m.Field].Values, unseen)
	})
}

// Keeping gives the system's edit after which a record is there and has the fields of c; none where it has them.
func (d *Desk) Keeping(c Creation) ([]record.Draft, error) {
	c.Action = cmp.Or(c.Action, ActionKeep)
	state, err := d.store.View(c.ID)
	if err != nil {
		return nil, err
	}
	if state == nil {
		draft, _, err := d.DraftOf(Actor{}, c)
		return []record.Draft{draft}, err
	}
	draft := record.Draft{Space: state.Space, Action: c.Action}
	for _, field := range slices.Sorted(maps.Keys(c.Fields)) {
		if !state.Shown(field).Equal(c.Fields[field]) {
			draft.Mutations = append(draft.Mutations, state.Setting(field, c.Fields[field]))
		}
	}
	for _, field := range slices.Sorted(maps.Keys(c.Elements)) {
		for _, value := range c.Elements[field] {
			if !slices.ContainsFunc(ElementsOf(state)(field), value.Equal) {
				draft.Mutations = append(draft.Mutations, record.Mutation{Op: record.OpAdd, Record: c.ID, Field: field, Value: value})
			}
		}
	}
	if len(draft.Mutations) == 0 {
		return nil, nil
	}
	return []record.Draft{draft}, nil
}
