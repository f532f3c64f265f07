package offline

import (
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// The codes of a dismissal and of a retry that met the opposite settlement of the same parked action.
const (
	ReasonApplied   = "applied_meanwhile"
	ReasonDismissed = "dismissed_meanwhile"
)

// settlementIn returns the parked edit that a person's edit applies or dismisses, or the zero id.
func settlementIn(e *record.Edit) (parked record.EditID, isApplied bool) {
	at := slices.IndexFunc(e.Mutations, func(m record.Mutation) bool { return m.Op == record.OpSettle && m.Field == "" && len(m.Seen) > 0 })
	if at < 0 || e.Author == (record.ID{}) {
		return parked, false
	}
	return e.Mutations[at].Seen[0], at > 0 || SettlesFollowedEdit(e) // a retry ends with its settlement
}

// refuseOppositeSettlement returns the reason to park a settlement if another device has settled the same edit the other way.
func refuseOppositeSettlement(r record.Reader, e *record.Edit) (*record.Reason, error) {
	parked, isApplied := settlementIn(e)
	if parked.IsZero() || e.IsEffect() {
		return nil, nil
	}
	other, err := r.Committed(record.SettlementID(e.Space, parked, !isApplied))
	if other == nil || other.Created.Edit.Device == e.ID.Device {
		return nil, err
	}
	subject := &record.State{ID: e.Mutations[0].Record}
	earlier, err := ParkedPredecessor(r, subject, e)
	if err == nil && earlier.IsZero() {
		earlier, err = parkedBeforeReply(r, subject, e)
	}
	if err != nil || !earlier.IsZero() {
		return waitingReason(earlier), err
	}
	person, err := r.Committed(other.Created.Author)
	if person == nil {
		return nil, err
	}
	if isApplied {
		return record.NewReason(ReasonDismissed, i18n.T(
			"desk.dismissedMeanwhile",
			"{{.person}} dismissed this action in the meantime, so it was not applied. Apply it again if it is still needed.",
			"person", person.Text(trait.FieldTitle),
		), nil), nil
	}
	return record.NewReason(ReasonApplied, i18n.T(
		"desk.appliedMeanwhile",
		"{{.person}} applied the waiting action before the choice to dismiss it was synced. Check the record, and correct it if necessary.",
		"person", person.Text(trait.FieldTitle),
	), nil), nil
}

// markSettlement adds to the outcome of a committed settlement the mark that refuseOppositeSettlement looks for, and returns states.
func markSettlement(
	r record.Reader, e *record.Edit, o *record.Outcome, states map[record.ID]*record.State,
) (map[record.ID]*record.State, error) {
	parked, isApplied := settlementIn(e)
	if !slices.Contains(o.Settles, parked) {
		return states, nil
	}
	id := record.SettlementID(e.Space, parked, isApplied)
	if existing, err := r.Committed(id); err != nil || existing != nil {
		return states, err
	}
	return record.AddSettlement(id, e, o, states), nil
}

// distinguishReply gives a retried reply an id of its own if somebody else has applied it in other words. A list keeps only one entry for
// each id. A reply that was erased stays erased.
func distinguishReply(state *record.State, m *record.Mutation) {
	if m.Record != state.ID || !isAgentsReply(m) {
		return
	}
	text := m.Value.AsNamed()[trait.ItemText].AsText()
	if slices.ContainsFunc(state.Fields[m.Field].Items, func(item record.Item) bool {
		return item.ID == m.Item && !slices.Contains([]string{text, record.Removed, ""}, item.Value.AsNamed()[trait.ItemText].AsText())
	}) {
		m.Item = uuid.NewSHA1(m.Item, []byte(text))
	}
}
