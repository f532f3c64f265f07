package service

import (
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/connection"
	connectionservice "holdfast/backend/itsm/connection/service"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/paging/outbound"
	"holdfast/backend/itsm/people/notification"
	"holdfast/backend/itsm/people/paging"
	peopleservice "holdfast/backend/itsm/people/service"
)

// updateMail is one email that a major incident update causes.
type updateMail struct {
	notification.Notice
	subject string
}

// mailsOf returns the emails that carry a major incident update to the requesters of its tickets. They are the replies with the update's
// author and text that were written within a minute of it.
func mailsOf(records *desk.RecordCache, u *majorUpdate, now time.Time) (mails []updateMail) {
	for _, mail := range requesterMails(records, u.major, now) {
		// An update and its replies are saved together, but do not refer to each other.
		if mail.Author == u.Author && mail.Text == u.text() && mail.When().Time().Sub(u.When().Time()).Abs() < time.Minute {
			mails = append(mails, mail)
		}
	}
	return mails
}

// requesterMails returns an email for each reply to a requester on the tickets of a major incident. The result is cached in records, and
// read errors are kept for records.Err.
func requesterMails(records *desk.RecordCache, majorIncident *record.State, now time.Time) []updateMail {
	type key struct{ major record.ID }
	return desk.Memoise(records, key{majorIncident.ID}, func() (mails []updateMail) {
		tickets, err := continuityservice.MajorTickets(records.Desk(), majorIncident)
		records.Fail(err)
		for _, ticket := range tickets {
			for _, n := range peopleservice.CurrentNotices(records, ticket, now) {
				if n.Occasion == notification.Answer && n.Source == ticket.ID {
					mails = append(mails, updateMail{n, "[" + records.Desk().NumberOf(ticket) + "] " + ticket.Text(trait.FieldTitle)})
				}
			}
		}
		return mails
	})
}

// dispatchTime is how long after an update was written the leader is sure to have created its deliveries.
const dispatchTime = time.Minute

// Fallback decides which emails the fallback accounts send in the leader's place.
type Fallback struct {
	Accounts []channel.Config // a later one is used only if the one before it fails
	// NoLeaderSince is zero if a node is reachable. Only uncommitted updates count then.
	NoLeaderSince time.Time
	Now           time.Time
}

// FallbackAccounts returns those of the active channels that are fallback email accounts with emergency senders.
func FallbackAccounts(active []channel.Config) []channel.Config {
	return slices.DeleteFunc(slices.Clone(active), func(c channel.Config) bool { return c.Type != channel.SMTP || len(c.Senders) == 0 })
}

// Candidate returns the email that a fallback account should send for a notice in the leader's place, without its title and text.
// isTentative says that the notice's edit is not committed. It reports false if the email has been sent, is the leader's to send, or its
// recipient has no address or does not want it now.
func (f Fallback) Candidate(records *desk.RecordCache, n *notification.Notice, isTentative bool) (outbound.Candidate, bool) {
	if !isTentative && f.NoLeaderSince.IsZero() || IsMailedByFallback(records, n) {
		return outbound.Candidate{}, false
	}
	at, person, status := n.When().Time(), records.Get(n.Person), connectionservice.MailDeliveryStatus(records, n)
	mayLackDelivery := isTentative || f.NoLeaderSince.Sub(at) < dispatchTime
	if identity.Address(person) == "" || status != connection.Waiting && (status != "" || !mayLackDelivery) {
		return outbound.Candidate{}, false
	}
	preferences := notification.PreferencesOf(person)
	if preferences.IsHeldBack(n.Occasion, f.Now) ||
		n.Occasion != notification.Status && !preferences.IsEnabled(notification.ByMail, n.Category()) {
		return outbound.Candidate{}, false
	}
	c := outbound.Candidate{
		Alert: n.AlertID(), Ticket: n.Source, Person: person.ID, Due: at, IsTentative: isTentative, Changed: at,
		Language: records.Desk().LocaleFor(person).Tag(),
	}
	for i, account := range f.Accounts {
		route := channel.Route{Channel: account.ID, Address: identity.Address(person), After: time.Duration(2*i) * outbound.AgeMax}
		c.Routes = append(c.Routes, outbound.Route{Route: route, IsBackup: true})
	}
	return c, true
}

// RequesterCandidates returns the unsent emails of recent major incident updates to requesters, oldest first. Read errors are kept for
// records.Err.
func (f Fallback) RequesterCandidates(records *desk.RecordCache) (all []outbound.Candidate) {
	for _, u := range recentUpdates(records, f.Now) {
		isTentative := u.isTentative(records)
		if !isTentative && f.NoLeaderSince.IsZero() {
			continue // without reading the tickets
		}
		for _, mail := range mailsOf(records, &u, f.Now) {
			if c, isDue := f.Candidate(records, &mail.Notice, isTentative); isDue {
				c.Title = mail.subject
				c.Text = notification.Timestamped(i18n.For(c.Language), records.ZoneOf(u.major.Space), c.Due, markdown.PlainText(mail.Text))
				all = append(all, c)
			}
		}
	}
	return all
}

// IsMailedByFallback reports whether a fallback email account has sent a notice to its person's own address, so that the leader's
// mailbox must not repeat it. Pass records that include tentative edits.
func IsMailedByFallback(records *desk.RecordCache, n *notification.Notice) bool {
	return slices.ContainsFunc(sentEntries(records, n.Source, n.AlertID()), func(entry paging.Entry) bool {
		state := records.Get(entry.Channel)
		if state == nil || channel.Type(state.Text(channel.FieldType)) != channel.SMTP {
			return false
		}
		if n.Occasion != notification.Page {
			return true
		}
		person, account := records.Get(n.Person), []channel.Config{channel.ConfigOf(state)}
		routes := channel.RoutesOf(person, account)
		return entry.Repeat < len(routes) && isMailToPerson(routes[entry.Repeat], person, account)
	})
}

// sentEntries returns the entries in a ticket's alert log that report the page or update with the id alert as sent. The log's index is
// cached in records.
func sentEntries(records *desk.RecordCache, ticket, alert record.ID) []paging.Entry {
	type key struct{ ticket record.ID }
	return desk.Memoise(records, key{ticket}, func() map[record.ID][]paging.Entry {
		log := paging.Log(records.Get(ticket))
		return paging.ByAlert(slices.DeleteFunc(log, func(entry paging.Entry) bool { return entry.Event != paging.Sent }))
	})[alert]
}

// HasFallbackSenders reports whether any emergency sender may send email through a fallback account.
func HasFallbackSenders(records *desk.RecordCache) bool {
	return len(FallbackAccounts(channel.Active(records.Find(channel.Kind, nil)))) > 0
}
