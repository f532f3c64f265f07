package offline

import (
	"cmp"
	"maps"
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/desk"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// AdaptParked turns the agent's replies in a parked edit into internal notes if they would announce a decision that was not applied, or may
// repeat an erased text. Every edit that is parked with its comments passes through here.
func AdaptParked(
	d *desk.Desk, r record.Reader, saved *record.Edit, reconciled []record.Mutation, reason *record.Reason,
) ([]record.Mutation, error) {
	kept := slices.Clone(reconciled)
	for i := range kept {
		state, err := r.Committed(kept[i].Record)
		if err != nil {
			return nil, err
		}
		if state == nil {
			continue
		}
		for _, field := range erasure.ErasedFields(d, state, &reconciled[i]) {
			kept[i].With = nil // its texts would be kept as notes
			if base := kept[i].Base.AsNamed()[erasure.ShownPrefix+field]; len(base) > 0 && d.Kinds().Has(state.Kind, trait.HasComments) {
				written := record.Pair{Field: field, Value: desk.ValuesSetBy(reconciled[i : i+1])[state.ID][field]}
				kept = append(kept, erasure.RescuingNote(d, saved.ID, state, written, base))
			}
		}
	}
	decides, err := decidesStatus(d, r, AsDecided(saved))
	if err != nil || !decides && reason.Code != erasure.ReasonErased && reason.Code != reasonWaits {
		return kept, err
	}
	for i := range kept {
		if m := &kept[i]; isAgentsReply(m) {
			entry := m.Value.AsNamed()
			maps.DeleteFunc(entry, func(key string, _ record.Value) bool { return key != trait.ItemText && key != entryfile.ItemFiles })
			m.Field, m.Item, m.Value = trait.FieldNotes, trait.WithheldID(m.Item), record.Named(entry)
		}
	}
	return kept, nil
}

// decidesStatus reports whether a person's edit changes the status of a committed record, other than by starting or resuming work.
func decidesStatus(d *desk.Desk, r record.Reader, e *record.Edit) (bool, error) {
	judged := map[record.ID]bool{}
	for _, m := range e.Mutations {
		if m.Op != record.OpTransition || judged[m.Record] || !desk.IsPersonsAction(e.Author, e.Action) {
			continue
		}
		state, err := r.Committed(m.Record)
		if err != nil {
			return false, err
		}
		if judged[m.Record] = true; state == nil {
			continue
		}
		from, to := cmp.Or(m.From, state.Text(m.Field)), desk.ValuesSetBy(e.Mutations)[m.Record][m.Field].AsText()
		if rules := d.StatusRules(state); rules.Machine != nil && !rules.IsStart(from, to) {
			return true, nil
		}
	}
	return false, nil
}

func isAgentsReply(m *record.Mutation) bool {
	return m.Field == trait.FieldReplies && desk.AssignsOrAnswers(m)
}

// ChoosesStatus reports whether an edit is a person's own choice of a record's status.
func ChoosesStatus(e *record.Edit, person, id record.ID) bool {
	return e.Author == person && desk.IsPersonsAction(e.Author, e.Action) && e.Action != desk.ActionStartWork &&
		slices.ContainsFunc(AsDecided(e).Mutations, func(m record.Mutation) bool { return m.Op == record.OpTransition && m.Record == id })
}

// bindReplyToDecision makes a reply name its author's last tentative change of status as seen, because it may announce that change.
func bindReplyToDecision(d *desk.Desk, author record.ID, m *record.Mutation) {
	if !isAgentsReply(m) {
		return
	}
	for _, e := range slices.Backward(d.TentativeEdits(m.Record)) {
		if ChoosesStatus(e, author, m.Record) {
			m.Seen = append(slices.Clip(m.Seen), e.ID)
			return
		}
	}
}

// refusedDecisionID returns the id of the mark of a decision that was parked without meeting another. Only replies wait with it.
func refusedDecisionID(edit record.EditID) record.ID {
	return uuid.NewSHA1(record.ParkedActionID(edit), []byte("refused"))
}

// markRefusedDecision adds that mark to the outcome o of such a decision about a ticket, and returns states.
func markRefusedDecision(
	d *desk.Desk, r record.Reader, e *record.Edit, o *record.Outcome, states map[record.ID]*record.State,
) (map[record.ID]*record.State, error) {
	if o.Result != record.Parked || states[record.ParkedActionID(e.ID)] != nil || d.PermitDevice(r, e) != nil {
		return states, nil
	}
	if decides, err := decidesStatus(d, r, AsDecided(e)); err != nil || !decides {
		return states, err
	}
	if state, err := r.Committed(e.Mutations[0].Record); state == nil || !d.RulesOf(state.Kind).IsTicket {
		return states, err
	}
	if existing, err := r.Committed(refusedDecisionID(e.ID)); err != nil || existing != nil {
		return states, err
	}
	return record.AddSettlement(refusedDecisionID(e.ID), e, o, states), nil
}

// parkedBeforeReply returns the parked decision that a reply in e follows, or the parked edit whose reply e undoes, or the zero id.
func parkedBeforeReply(r record.Reader, state *record.State, e *record.Edit) (none record.EditID, err error) {
	for _, m := range e.Mutations {
		if m.Record != state.ID || m.Field != trait.FieldReplies {
			continue
		}
		if e.Action == desk.ActionUndo {
			if note := WithheldReply(state, m.Value.AsNamed()[trait.ItemRetracts].AsRef()); note != nil && note.Author == e.Author {
				return note.Edit, nil
			}
			continue
		}
		for _, seen := range m.Seen {
			for _, id := range []record.ID{record.ParkedActionID(seen), refusedDecisionID(seen)} {
				if mark, err := r.Committed(id); err != nil || mark != nil && (seen.Device == e.ID.Device || e.ID.HoldsClientActions()) {
					return seen, err
				}
			}
		}
	}
	return none, nil
}

// WithheldReply returns the note that holds a reply which has not been applied, or nil.
func WithheldReply(state *record.State, reply record.ID) *record.Item {
	notes, id := state.Fields[trait.FieldNotes].Items, trait.WithheldID(reply)
	at := slices.IndexFunc(notes, func(note record.Item) bool { return note.ID == id })
	if at < 0 || slices.ContainsFunc(state.Fields[trait.FieldReplies].Items, func(item record.Item) bool { return item.ID == reply }) {
		return nil
	}
	return &notes[at]
}
