package desk

import (
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
)

// Refusal tells why the group would refuse what a device is about to write, as far as this replica can know: the leader's own rules say so, and nothing is
// written. "" is no refusal. A new ticket with nothing but fields of its own takes the permission alone: files have a million of them.
func (d *Desk) Refusal(device record.DeviceID, draft record.Draft, at clock.Stamp) (string, error) {
	if here, err := d.store.View(draft.Mutations[0].Record); err == nil && here == nil && d.validator().isPlain(draft.Mutations) {
		reason, err := d.Permissions().refusal(d.Views(), draft.Author, draft.Action, draft.Mutations[:1])
		if reason == nil || err != nil {
			return "", err
		}
		return reason.Sentence, nil
	}
	edit := &record.Edit{
		Header: record.Header{
			ID:     record.EditID{Incarnation: record.Incarnation{Device: device}, Sequence: 1},
			Time:   at,
			Author: draft.Author,
			Space:  draft.Space,
			Action: draft.Action,
		},
		Payload: record.Payload{Mutations: draft.Mutations, Blobs: draft.Blobs},
	}
	outcome, _, err := record.Evaluate(d.Views(), receiving{d.Decider(), at}, d.Kinds(), edit, at)
	if err != nil || outcome.Reason == nil {
		return "", err
	}
	return outcome.Reason.Sentence, nil
}

// isPlain reports whether mutations, at least one, make one ticket and nothing else, each of a field that takes it.
func (d validator) isPlain(mutations []record.Mutation) bool {
	if mutations[0].Op != record.OpCreate || !d.RulesOf(mutations[0].Kind).IsTicket {
		return false
	}
	kind, known := d.Kinds().Kind(mutations[0].Kind)
	return known && !slices.ContainsFunc(mutations[1:], func(m record.Mutation) bool {
		field, known := kind.Field(m.Field)
		return m.Record != mutations[0].Record || !known || sitemove.IsMoving(m.Field) || !slices.Contains(opsOf[field.Rule], m.Op) || len(m.With) > 0
	})
}
