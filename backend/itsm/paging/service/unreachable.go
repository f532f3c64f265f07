package service

import (
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	connectionservice "holdfast/backend/itsm/connection/service"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/paging/outbound"
	"holdfast/backend/itsm/people/paging"
)

// IsUnreachable reports whether a page has no route although the site has a channel for pages. A chat without acknowledgement links is
// not one. An email from the leader's mailbox is enough, unless the person has a number that cannot be dialled.
func IsUnreachable(records *desk.RecordCache, page *outbound.Candidate, active []channel.Config) bool {
	if len(page.Routes) > 0 || !slices.ContainsFunc(active, carriesPages) {
		return false
	}
	person := records.Get(page.Person)
	return identity.Address(person) == "" || connectionservice.SendingMailbox(records) == nil ||
		slices.ContainsFunc(active, func(c channel.Config) bool { return !channel.NumberProblem(person, c).IsZero() })
}

// withNumberProblem adds the person's present channel.NumberProblem to the reason in a log entry about a page.
func withNumberProblem(records *desk.RecordCache, entry paging.Entry, reason i18n.Text) i18n.Text {
	person := records.Get(entry.Person)
	if person == nil || entry.IsUpdate || entry.Event == paging.Acknowledged {
		return reason
	}
	for _, c := range channel.Active(records.Find(channel.Kind, nil)) {
		if problem := channel.NumberProblem(person, c); !problem.IsZero() && (entry.Channel == c.ID || entry.Channel == record.ID{}) {
			return i18n.Join(" · ", reason, problem)
		}
	}
	return reason
}
