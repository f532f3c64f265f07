package offline

import (
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

var repliedMeanwhile = i18n.T(
	"desk.repliedMeanwhile", "The requester has written in the meantime, so the status was not changed. Read their message first.",
)

// MetReply reports whether a decision was parked because of an unseen message from the requester.
func MetReply(reason *record.Reason) bool {
	return reason != nil && reason.Message().ID() == repliedMeanwhile.ID()
}

// noteSeenReplies puts into the Delta of a ticket's transition the number that the requester's next message would have. Lists only grow,
// so it tells what this device had received. A phone has not seen what its node shows.
func noteSeenReplies(d *desk.Desk, state *record.State, author record.ID, m *record.Mutation) {
	if m.Op == record.OpTransition && d.RulesOf(state.Kind).IsTicket && !d.IsClientAction() {
		m.Delta = int64(len(messagesOfRequester(d, d.Views(), state, author))) + 1
	}
}

// isOvertakenByReply reports whether an edit holds or finishes a ticket although its author had not received a message of the requester.
// That message would not have changed the outcome of an approval. For phones and earlier releases, only the times tell.
func isOvertakenByReply(d *desk.Desk, r record.Reader, c *statusChange) bool {
	phase := c.Machine.Phase(c.to)
	isHold := phase == workflow.Paused && len(desk.ValuesSetBy(c.edit.Mutations)[c.state.ID][trait.FieldHoldReason]) > 0
	if !c.IsTicket || !isHold && !desk.IsFinalPhase(phase) || c.Machine.IsDecision(c.from, c.to) {
		return false
	}
	messages := messagesOfRequester(d, r, c.state, c.edit.Author)
	_, isRetry := settlementIn(c.edit)
	return c.first.Delta > 0 && int64(len(messages)) >= c.first.Delta ||
		!isRetry && slices.ContainsFunc(messages, func(item record.Item) bool { return item.When() > c.edit.Time })
}

// messagesOfRequester returns what a ticket's requesters, other than the reader, have written by email or in the portal.
func messagesOfRequester(d *desk.Desk, r record.Reader, state *record.State, reader record.ID) (messages []record.Item) {
	for _, item := range slices.Concat(state.Fields[trait.FieldReplies].Items, state.Fields[trait.FieldNotes].Items) {
		if item.Author == reader || item.Author == (record.ID{}) {
			continue
		}
		named := item.Value.AsNamed()
		if (named[trait.ItemExternal].AsFlag() || named[trait.ItemMailed].AsFlag()) && hasRequester(d, r, state, item.Author) {
			messages = append(messages, item)
		}
	}
	return messages
}

// hasRequester reports whether a person requested a ticket, or one of its kind that was merged directly into it.
func hasRequester(d *desk.Desk, r record.Reader, state *record.State, person record.ID) bool {
	isTheirs := func(ticket *record.State) bool { return ticket.Ref(trait.FieldCaller) == person }
	return isTheirs(state) ||
		slices.ContainsFunc(d.RecordsFrom(r).Referring(state.Kind, d.RulesOf(state.Kind).MergeField, state.ID), isTheirs)
}
