package service

import (
	"regexp"

	"holdfast/backend/desk"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/migration"
	"holdfast/backend/itsm/ticket"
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
	for _, id := range r.records.LinkedAs(link.FollowedUpBy, t.about.ID) {
		linked := r.records.Get(id)
		if linked == nil || !ticket.IsTicket(linked.Kind) {
			continue
		}
		next := r.threadOfTicket(linked)
		isOpen := !next.about.Archived && !r.isClosed(next.about) && !migration.IsCopy(next.about)
		// Anybody can open a follow-up by naming the copy's number, and must not receive what agents write about it afterwards.
		isSameMatter := next.about.Ref(trait.FieldCaller) == t.about.Ref(trait.FieldCaller) && desk.KeepsRestriction(t.about, next.about)
		if isOpen && isSameMatter && r.takesPart(next.about, r.sender()) {
			return next
		}
	}
	return thread{related: t.about}
}
