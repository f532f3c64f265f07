package desk

import (
	"cmp"
	"maps"
	"slices"

	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// TransitionTo returns the mutation that moves a record from its current status to another.
func TransitionTo(state *record.State, to string) record.Mutation {
	m := record.Mutation{
		Op: record.OpTransition, Record: state.ID, Field: trait.FieldStatus, From: state.Shown(trait.FieldStatus).AsText(),
		Value: record.Text(to),
	}
	state.FillSeen(&m)
	return m
}

// SystemDraft returns a draft without an author, which lists the blobs of the files that its mutations attach.
func SystemDraft(space record.Space, action string, mutations []record.Mutation) record.Draft {
	return record.Draft{Space: space, Action: action, Mutations: mutations, Blobs: attachment.Blobs(mutations)}
}

// HasAllEntries reports whether all mutations append list entries that the record already has.
func HasAllEntries(state *record.State, mutations []record.Mutation) bool {
	existing := map[record.ID]bool{}
	for name := range state.Fields {
		for _, item := range state.Fields[name].Items {
			existing[item.ID] = true
		}
	}
	return !slices.ContainsFunc(mutations, func(m record.Mutation) bool { return m.Op != record.OpAppend || !existing[m.Item] })
}

// Actions of the system edits that two nodes may both propose. IsSuperseded recognises the second one.
const (
	ActionMail      = "mail"
	ActionPortal    = "portal"
	ActionUpsert    = "keep"
	ActionDirectory = "directory"
	ActionLeaver    = "leaver"
	ActionAccess    = "access"
	ActionIssue     = "issue"
	ActionSchedule  = "schedule"
	ActionPage      = "call_out"
)

// IsSuperseded reports whether a system edit is no longer needed. If its first mutation creates a record, appends an entry or is a
// transition, that alone decides: the record or entry exists, or the record has left the starting state. Any other edit is superseded if a
// field that it sets has changed since it was proposed.
func IsSuperseded(state *record.State, e *record.Edit) bool {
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
		unseen := func(current record.Held) bool { return !slices.Contains(m.Seen, current.Edit) }
		return m.Op == record.OpSet && slices.ContainsFunc(state.Fields[m.Field].Values, unseen)
	})
}

// UpsertDrafts returns the system edit that creates a record, or updates an existing one, so that it has the fields and set members of c.
// Other fields and set members stay as they are. It returns none if the record already has them.
func (d *Desk) UpsertDrafts(c Creation) ([]record.Draft, error) {
	c.Action = cmp.Or(c.Action, ActionUpsert)
	state, err := d.store.View(c.ID)
	if err != nil {
		return nil, err
	}
	if state == nil {
		draft, _, err := d.CreationDraft(Actor{}, c)
		return []record.Draft{draft}, err
	}
	draft := record.Draft{Space: state.Space, Action: c.Action}
	for _, field := range slices.Sorted(maps.Keys(c.Fields)) {
		if !state.Shown(field).Equal(c.Fields[field]) {
			draft.Mutations = append(draft.Mutations, state.SetMutation(field, c.Fields[field]))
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
