package inbound

import (
	"cmp"
	"regexp"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/migration"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// legacyNumber matches a ticket number as ServiceNow, Jira and Zammad write it in a subject.
var legacyNumber = regexp.MustCompile(`\b([A-Z]{2,}\d{5,}|[A-Z][A-Z0-9_]+-\d+)\b|Ticket#(\d+)`)

// maxLegacyNumbers limits the searches for one subject.
const maxLegacyNumbers = 5

// threadByLegacyNumber returns the thread of the imported ticket whose old number is in the subject, or the zero thread. Other
// organisations use the same numbers, so one counts only if the sender takes part in that ticket.
func (r *mailRouter) threadByLegacyNumber() thread {
	if r.Imported == nil {
		return thread{}
	}
	for _, match := range legacyNumber.FindAllStringSubmatch(r.Subject, maxLegacyNumbers) {
		if found := r.Imported(match[1] + match[2]); found != nil {
			if t := r.threadOfTicket(found); r.takesPart(t.about, r.sender()) {
				return t
			}
		}
	}
	return thread{}
}

// threadOfTicket returns the thread of a ticket, following merges and moves.
func (r *mailRouter) threadOfTicket(state *record.State) thread {
	return thread{about: ticketservice.CurrentTicket(r.records, state), audience: []record.ID{r.afterMoves(state).ID}}
}

// divertFromCopy keeps mail off a read-only copy, where nobody could answer it. The mail continues an open follow-up in which its sender
// takes part, or else opens one.
func (r *mailRouter) divertFromCopy(t thread) thread {
	if t.about == nil || !migration.IsCopy(t.about) {
		return t
	}
	if next := r.openFollowUp(t.about); next != nil {
		return r.threadOfTicket(next)
	}
	return thread{related: t.about}
}

// openFollowUp returns the follow-up of a closed ticket or a copy that the mail continues, or nil.
func (r *mailRouter) openFollowUp(closed *record.State) *record.State {
	sender := cmp.Or(r.Book.Correspondent(r.sender().Email), &record.State{})
	return ticketservice.OpenFollowUp(r.records, closed, sender.ID, func(next *record.State) bool { return r.takesPart(next, r.sender()) })
}
