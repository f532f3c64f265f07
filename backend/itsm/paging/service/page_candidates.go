package service

import (
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/connection"
	connectionservice "holdfast/backend/itsm/connection/service"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/paging/outbound"
	"holdfast/backend/itsm/people/paging"
	peopleservice "holdfast/backend/itsm/people/service"
)

// PageCandidates returns the open pages, each with its person's routes through the active channels. A page that a newer one has replaced
// keeps the routes whose delay has passed for it but for no newer one, so that repeated paging does not put off a late step for ever.
// Read errors are kept for records.Err.
func PageCandidates(records *desk.RecordCache, active []channel.Config, now time.Time) (all []outbound.Candidate) {
	for _, pages := range peopleservice.UnansweredPages(records, now) {
		routes := channel.RoutesOf(records.Get(pages[0].Person), active)
		for i, page := range pages {
			isNewest := i == len(pages)-1
			applies := func(route channel.Route) bool {
				return isNewest || now.Sub(page.Due) >= route.After && now.Sub(pages[i+1].Due) < route.After
			}
			if !isNewest && !slices.ContainsFunc(routes, applies) {
				continue
			}
			reserves := channel.ReserveRoutes(records.Get(page.Person), routes, active)
			c := pageCandidate(records, page, slices.Concat(routes, reserves), active)
			c.IsReplaced = !isNewest
			for j := range reserves {
				c.Routes[len(routes)+j].IsReserve = true
			}
			for j := range routes {
				// A step whose delay has not passed stays, so that it follows at once if the one before it fails.
				c.Routes[j].IsSkipped = c.Routes[j].IsSkipped || !applies(routes[j]) && now.Sub(page.Due) >= routes[j].After
			}
			all = append(all, c)
		}
	}
	return all
}

// pageCandidate prepares an on-call page for sending: its title and text in the person's language, and the given routes. A fallback email
// to the person's own address is marked as skipped if the leader's mailbox has already sent the page.
func pageCandidate(records *desk.RecordCache, page paging.Page, routes []channel.Route, active []channel.Config) outbound.Candidate {
	notice, incident, person := peopleservice.PageNotice(records, page), records.Get(page.Incident), records.Get(page.Person)
	locale := records.Desk().LocaleFor(person)
	escalatedFrom := records.Get(page.EscalatedFrom)
	if !identity.MayRead(records.Reader(), page.EscalatedFrom, incident) { // so they were never paged
		escalatedFrom = nil
	}
	c := outbound.Candidate{
		Alert: notice.AlertID(), Ticket: incident.ID, Person: person.ID, Due: page.Due, IsPage: true, IsTentative: !page.Recorded,
		Changed: incident.Changed.At.Time(), Language: locale.Tag(),
		Title: "P" + incident.Text(trait.FieldPriority) + " " + records.Desk().NumberOf(incident) + ": " + PageTitle(incident, locale),
		Text:  locale.Text(i18n.Join(" ", pageText(person, escalatedFrom), page.Failure.Text(records.Desk().NameOf))),
	}
	for _, route := range routes {
		isSameMail := isMailToPerson(route, person, active)
		c.Routes = append(c.Routes, outbound.Route{
			Route: route, IsBackup: isSameMail && connectionservice.SendingMailbox(records) != nil,
			IsSkipped: isSameMail && connectionservice.MailDeliveryStatus(records, &notice) == connection.Sent,
		})
	}
	return c
}

// RestrictedTitle replaces the title of a restricted record in messages that pass through a provider or appear in a chat room.
var RestrictedTitle = i18n.T("integration.restrictedRecord", "Restricted record")

// PageTitle returns an incident's title for a notification channel, or RestrictedTitle.
func PageTitle(incident *record.State, locale i18n.Locale) string {
	if incident.RestrictedTo() != (record.ID{}) {
		return locale.Text(RestrictedTitle)
	}
	return incident.Text(trait.FieldTitle)
}

// pageText tells a person why they are paged. It names them for a chat room, where everybody reads the page. escalatedFrom is the person
// who was paged before them, or nil.
func pageText(person, escalatedFrom *record.State) i18n.Text {
	name := person.Text(identity.FieldTitle)
	if escalatedFrom == nil {
		return i18n.T("pager.pageText", "{{.name}}, you are being paged because this incident is unassigned.", "name", name)
	}
	return i18n.T(
		"pager.escalatedPageText", "{{.name}}, you are being paged because {{.previous}} has not acknowledged the page.",
		"name", name, "previous", escalatedFrom.Text(identity.FieldTitle),
	)
}

// isMailToPerson reports whether a route is a fallback email to the address at which the leader's mailbox also reaches the person.
func isMailToPerson(route channel.Route, person *record.State, active []channel.Config) bool {
	return strings.EqualFold(route.Address, identity.Address(person)) &&
		slices.ContainsFunc(active, func(c channel.Config) bool { return c.ID == route.Channel && c.Type == channel.SMTP })
}
