package portal

import (
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/format/markdown"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// submitReply adds a reply to a ticket, which reopens a resolved one. A reply to a closed ticket becomes a follow-up, as a mail does.
func (v *visit) submitReply() error {
	state := v.requestedRecord()
	if state == nil || !v.follows(state) {
		return errPageNotFound
	}
	current := ticketservice.CurrentTicket(v.records, state)
	if v.follows(current) { // it may have been merged while the page was open
		state = current
	}
	switch isEmpty := v.FormValue("text") == ""; {
	case isEmpty && v.SaysNotSolved():
		v.ErrorMessage = i18n.T("portal.reopenReasonRequired", "Please tell us what is still not working.")
		return v.recordPage()
	case isEmpty && len(v.uploads()) == 0:
		v.ErrorMessage = i18n.T("portal.replyRequired", "Please enter a reply.")
		return v.recordPage()
	}
	m, err := v.readMessage()
	if err != nil {
		return err
	}
	if slices.ContainsFunc(state.Fields[trait.FieldReplies].Items, func(reply record.Item) bool { return reply.ID == m.ID }) {
		return v.showReply(state, m.ID, "1") // it was sent again because the answer was lost
	}
	before := workflow.Phase(v.services.Desk.PhaseOf(current))
	if before != workflow.Closed {
		if err := v.saveReply(state, *m); err != nil {
			return err
		}
	}
	switch after := v.phaseAfterSaving(current); {
	case before == workflow.Closed, after == workflow.Closed: // the leader may have known of a closure that this node did not
		return v.createFollowUp(state, *m)
	case before == workflow.Resolved && after == workflow.Open:
		return v.showReply(state, m.ID, "reopened")
	}
	return v.showReply(state, m.ID, "1")
}

// saveReply appends a message to a ticket's replies.
func (v *visit) saveReply(state *record.State, m ticketservice.Message) error {
	m.Text = withPictures(markdown.Escape(m.Text), state.ID, m.Files)
	if m.Text == "" { // a reply needs a text
		m.Text = markdown.Escape(m.Files[0].Name)
	}
	m.Audience = ticketservice.MergeAudience(v.records, state, v.followsDirectly)
	return v.save(ticketservice.MessageEdits(v.services.Desk, state, &m), nil)
}

// showReply redirects to a reply in its conversation, where the confirmation appears.
func (v *visit) showReply(state *record.State, reply record.ID, confirmation string) error {
	return v.redirect("records/" + state.ID.String() + "?sent=" + confirmation + "&reply=" + reply.String() + "#message-" + reply.String())
}

// createFollowUp creates an incident from a message to a closed ticket. It is linked to that ticket and keeps its title and restriction.
func (v *visit) createFollowUp(closed *record.State, m ticketservice.Message) error {
	m.ID = uuid.NewSHA1(m.ID, closed.ID[:])
	incident := newIncident(v.newListRow(closed).Title, &m)
	incident.Fields[record.FieldRestrictedTo] = record.Ref(closed.RestrictedTo())
	incident.Elements = map[string][]record.Value{record.FieldLinks: {record.Link{As: link.RelatesTo, To: closed.ID}.Value()}}
	return v.createTicket(incident, &m, "follow-up")
}
