package portal

import (
	"strconv"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/mail/mailcontent"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// closingTransition returns the transition with which the visitor confirms a ticket's resolution, and whether they can. Only its own
// requester can, not that of a ticket that was merged into it.
func (v *visit) closingTransition(state *record.State) (record.Mutation, bool) {
	if state.Ref(trait.FieldCaller) != v.person.ID || ticketservice.CurrentTicket(v.records, state).ID != state.ID {
		return record.Mutation{}, false
	}
	return ticketservice.ClosingTransition(v.services.Desk, state)
}

// SaysNotSolved reports whether the visitor has answered that the issue is not solved, and so is asked for the reason.
func (v *visit) SaysNotSolved() bool { return v.FormValue("solved") == "no" }

// submitSolved closes a resolved ticket and redirects to it, where the survey follows. The transition is in the requester's name, so it
// triggers no survey email to them.
func (v *visit) submitSolved() error {
	state := v.requestedRecord()
	if state == nil || state.Ref(trait.FieldCaller) != v.person.ID {
		return errPageNotFound
	}
	if step, possible := v.closingTransition(state); possible {
		if err := v.saveTransitions(state, []record.Mutation{step}); err != nil {
			return err
		}
	}
	if v.phaseAfterSaving(state) != workflow.Closed {
		v.ErrorMessage = i18n.T("portal.notClosed", "We could not close your ticket. Please check its current status below.")
		return v.recordPage()
	}
	return v.redirect("records/" + state.ID.String() + "?sent=solved")
}

// Ratings returns the label of each rating by its score.
func (v *visit) Ratings() map[int]string {
	labels := map[int]string{}
	for i, label := range mailcontent.RatingLabels() {
		labels[i+1] = v.Localize(label)
	}
	return labels
}

// submitRating saves the requester's answer to the satisfaction survey and redirects to the ticket. Anybody else gets errPageNotFound.
func (v *visit) submitRating() error {
	state := v.requestedRecord()
	if state == nil || state.Ref(trait.FieldCaller) != v.person.ID {
		return errPageNotFound
	}
	m, err := v.readMessage()
	if err != nil {
		return err
	}
	rating := &ticket.Rating{Text: m.Text}
	rating.Mark, _ = strconv.ParseInt(v.FormValue("mark"), 10, 64) // the desk refuses an invalid rating
	if recommend, err := strconv.ParseInt(v.FormValue("recommend"), 10, 64); err == nil {
		rating.Recommend = &recommend
	}
	draft, err := ticketservice.RatingEdit(v.services.Desk, state, rating, m)
	if err := v.save([]record.Draft{draft}, err); err != nil {
		return err
	}
	return v.redirect("records/" + state.ID.String() + "?sent=rating")
}

// RatingLabel returns a rating's score and what it stands for.
func (v *visit) RatingLabel(rating *ticket.Rating) string {
	return v.Localize(i18n.T(
		"portal.ratingGiven", "{{.score}} out of 5: {{.label}}", "score", rating.Mark, "label", v.Ratings()[int(rating.Mark)],
	))
}
