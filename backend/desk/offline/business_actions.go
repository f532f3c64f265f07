package offline

import (
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// reasonWaits is the code of an effect or follow-up of a parked edit. The argument argFirst names that edit.
const (
	reasonWaits = "waits_with"
	argFirst    = "first"
)

// WaitsWith returns the earlier edit with which an edit was parked, or false. It may be in another space.
func WaitsWith(reason *record.Reason) (record.EditID, bool) {
	if reason == nil || reason.Code != reasonWaits {
		return record.EditID{}, false
	}
	first, err := record.ParseEditID(reason.Args[argFirst])
	return first, err == nil
}

func waitingReason(with record.EditID) *record.Reason {
	message := i18n.T("desk.waitsWithAction", "This edit is part of an action that was not applied.")
	return record.NewReason(reasonWaits, message, map[string]string{argFirst: with.String()})
}

// DecideAsPartOfAction evaluates an edit, unless it is an effect of one that was parked, or meets the opposite settlement.
func DecideAsPartOfAction(
	d *desk.Desk, rules record.Rules, committed record.Reader, edit *record.Edit, received clock.Stamp,
) (*record.Outcome, map[record.ID]*record.State, error) {
	if edit.IsEffect() && d.PermitDevice(committed, edit) == nil {
		holder := committed
		if edit.First.Incarnation != edit.ID.Incarnation {
			holder = d.Store() // it reads every space
		}
		if parked, err := holder.Committed(record.ParkedActionID(edit.First)); err != nil || parked != nil {
			return record.RefusedOutcome(edit, received, waitingReason(edit.First)), nil, err
		}
	}
	if first, err := mistakenCreationBefore(committed, edit); err != nil || !first.IsZero() && d.PermitDevice(committed, edit) == nil {
		return record.RefusedOutcome(edit, received, waitingReason(first)), nil, err
	}
	opposed, err := refuseOppositeSettlement(committed, edit)
	if err != nil {
		return nil, nil, err
	}
	if opposed != nil && d.PermitDevice(committed, edit) == nil {
		outcome := record.RefusedOutcome(edit, received, opposed)
		states, err := record.AddActionReceipt(committed, edit, outcome, nil, true)
		return outcome, states, err
	}
	outcome, states, err := record.Evaluate(committed, rules, d.Kinds(), edit, received)
	if err == nil {
		states, err = markSettlement(committed, edit, outcome, states)
	}
	if err != nil {
		return nil, nil, err
	}
	_, waits := WaitsWith(outcome.Reason)
	states, err = record.AddActionReceipt(committed, edit, outcome, states, waits || IsConcurrentDecision(outcome.Reason))
	if err == nil {
		states, err = markRefusedDecision(d, committed, edit, outcome, states)
	}
	if err == nil {
		states, err = markMistakenTicket(committed, edit, outcome, received, states)
	}
	return outcome, states, err
}

// documentOf returns the mutation that creates the record which documents an action on other records, such as a receipt, or nil.
func documentOf(d *desk.Desk, mutations []record.Mutation) *record.Mutation {
	for i := 1; i < len(mutations); i++ {
		if m := &mutations[i]; m.Op == record.OpCreate && d.RulesOf(m.Kind).Repeat != nil {
			return m
		}
	}
	return nil
}

// WithoutDocuments omits the mutations of the records that only document or account for an action, and so repeat its values.
func WithoutDocuments(d *desk.Desk, mutations []record.Mutation) []record.Mutation {
	action, isDocument := []*record.Edit{{Payload: record.Payload{Mutations: mutations}}}, map[record.ID]bool{}
	for _, m := range mutations {
		if rules := d.RulesOf(m.Kind); m.Op == record.OpCreate && m.Record != mutations[0].Record {
			created := record.Fold(m.Record, nil, action)
			isDocument[m.Record] = rules.Repeat != nil || rules.IsBookkeeping != nil && created != nil && rules.IsBookkeeping(created)
		}
	}
	return slices.DeleteFunc(slices.Clone(mutations), func(m record.Mutation) bool { return isDocument[m.Record] })
}

// collapseRepetition reduces a documented action that somebody else has already taken to its document. That is archived instead of
// omitted, because its author's later edits may need it. It returns nil for any other edit.
func collapseRepetition(d *desk.Desk, r record.Reader, e *record.Edit) (*record.Reconciliation, error) {
	document := documentOf(d, e.Mutations)
	if document == nil || !desk.IsPersonsAction(e.Author, e.Action) {
		return nil, nil
	}
	collapsed := &record.Reconciliation{}
	for _, m := range desk.WithoutIntermediateTransitions(e) {
		if m.Record == document.Record {
			collapsed.Mutations = append(collapsed.Mutations, m)
			continue
		}
		state, err := r.Committed(m.Record)
		if state == nil || m.Op != record.OpSet && m.Op != record.OpTransition {
			return nil, err
		}
		if isOutdatedRepetition(d, state, e) {
			continue
		}
		bothNameTheirAuthor := m.Value.AsRef() == e.Author && state.Ref(m.Field) == state.Origin(m.Field).Author &&
			!isDecidedTogether(d, state.Kind, m.Field)
		if !state.Shown(m.Field).Equal(m.Value) && !bothNameTheirAuthor {
			return nil, nil
		}
		if m.Op == record.OpTransition {
			collapsed.Joins = append(collapsed.Joins, m)
		}
	}
	collapsed.Mutations = append(collapsed.Mutations, record.Mutation{Op: record.OpArchive, Record: document.Record})
	return collapsed, nil
}

// withoutRepeatedComments omits the replies and notes that somebody else's same action has added, as when two people run one macro.
func withoutRepeatedComments(
	state *record.State, e *record.Edit, mutations []record.Mutation, isSameAction func(record.Origin) bool,
) []record.Mutation {
	return slices.DeleteFunc(mutations, func(m record.Mutation) bool {
		isComment := m.Op == record.OpAppend && (m.Field == trait.FieldReplies || m.Field == trait.FieldNotes) && len(e.Blobs) == 0
		return isComment && m.Record == state.ID && slices.ContainsFunc(state.Fields[m.Field].Items, func(item record.Item) bool {
			return item.Value.Equal(m.Value) && isSameAction(item.Origin)
		})
	})
}

// AbandonDrafts returns the drafts that dismiss the parked edits in a space which only add to a document that will never be created.
func AbandonDrafts(d *desk.Desk, actor desk.Actor, space record.Space, document record.ID) (drafts []record.Draft, err error) {
	if d.Spaces() == nil {
		return nil, nil
	}
	doesMore := func(m record.Mutation) bool { return m.Record != document || m.Op == record.OpCreate }
	err = d.Spaces().EachParkedIn(space, func(e *record.Edit, _ *record.Outcome) {
		if len(e.Mutations) > 0 && !slices.ContainsFunc(e.Mutations, doesMore) {
			drafts = append(drafts, settlingDraft(actor, e))
		}
	})
	return drafts, err
}
