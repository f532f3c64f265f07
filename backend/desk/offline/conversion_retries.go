package offline

import (
	"context"
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// conversionDrafts repeats the parked conversion of old on the ticket as it is now. It returns none if that has the wanted kind already.
func (r retry) conversionDrafts(old *record.State, mutations []record.Mutation) ([]record.Draft, error) {
	kind, entered := desk.ConversionInput(old, mutations)
	current, err := lineage.Follow(r.Views(), old, lineage.Same)
	if err != nil || current.Kind == kind {
		return nil, err
	}
	draft, err := desk.ConversionDraft(r.Desk, r.actor, current, kind, entered)
	return []record.Draft{draft}, err
}

// addressCurrentRecord changes, in place, the mutations of the record that a parked conversion was to create into those of the ticket as
// it is now. They replace only the values that their author saw.
func (r retry) addressCurrentRecord(mutations []record.Mutation) {
	former, converts := conversion.In(r.parked[0].Mutations)
	current := lineage.Current(r.Views(), r.Records().Get(former), lineage.Same)
	for i := range mutations {
		m := &mutations[i]
		if !converts || current == nil || m.Record != conversion.NextID(former) {
			continue
		}
		m.Record = current.ID
		if (m.Op == record.OpSet || m.Op == record.OpText) && len(m.Base) > 0 && !m.Base.Equal(current.Shown(m.Field)) {
			m.Seen = slices.DeleteFunc(slices.Clone(m.Seen), func(id record.EditID) bool { return id == r.parked[0].ID })
		}
	}
}

// carryStatus gives a ticket whose parked conversion has just been applied the status that it had by then. That settles the edit which
// carried over the status that the author saw, and its id is returned. It does nothing after any other edit.
func (r retry) carryStatus(ctx context.Context, applied *record.Edit) (settled record.EditID, err error) {
	id, converts := conversion.In(applied.Mutations)
	if !converts || applied.Action == desk.ActionImport {
		return settled, nil
	}
	records := r.Records()
	former := lineage.Current(records, records.Get(id), lineage.Move)
	converted, _ := lineage.Next(records, former, lineage.Conversion)
	if converted == nil {
		return settled, records.Err()
	}
	drafts := desk.ConvertedStatusDrafts(r.Desk, r.actor, former, converted)
	if len(drafts) == 0 {
		return settled, nil
	}
	statusSetBy := func(e *record.Edit) string {
		return desk.ValuesSetBy(e.Mutations)[conversion.NextID(id)][trait.FieldStatus].AsText()
	}
	at := slices.IndexFunc(r.parked, func(e *record.Edit) bool { return e.ID != applied.ID && statusSetBy(e) != "" })
	if at >= 0 && statusSetBy(r.parked[at]) == desk.ConvertedStatus(r.Desk, former, converted, applied.Mutations[0].From) {
		settled, drafts = r.parked[at].ID, desk.AsOneAction(append(drafts, settlingDraft(r.actor, r.parked[at])))
	}
	_, err = r.Store().Append(ctx, drafts...)
	return settled, err
}
