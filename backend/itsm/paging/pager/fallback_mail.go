package pager

import (
	"cmp"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/continuity/outage"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/paging/outbound"
	pagingservice "holdfast/backend/itsm/paging/service"
	"holdfast/backend/site"
)

// fallbackMails returns the unsent emails with major incident updates for requesters, and then those with outage updates for status
// subscribers, that this device may send through a fallback account because the leader cannot. There are none on the leader, or on a device
// that is not an emergency sender of such an account.
func (p *Pager) fallbackMails(r *round) []outbound.Candidate {
	fallback := pagingservice.Fallback{
		Accounts: pagingservice.FallbackAccounts(r.active), NoLeaderSince: r.contact.NoLeaderSince, Now: r.now,
	}
	if r.contact.IsLeader || !slices.ContainsFunc(fallback.Accounts, func(c channel.Config) bool { return r.isSender(c.ID) }) {
		return nil
	}
	all := fallback.RequesterCandidates(r.records)
	read := p.NewReadContext()
	read.Cache = r.records
	for _, state := range pagingservice.RecentlyEdited(r.records, outage.Kind, r.now.Add(-outbound.AgeMax)) {
		if state.Pending > 0 || !fallback.NoLeaderSince.IsZero() {
			all = append(all, subscriberMails(read, fallback, state)...)
		}
	}
	return all
}

// subscriberMails returns the unsent emails to status page subscribers for an outage record's updates of the last outbound.AgeMax, oldest
// first. People who subscribed after an update was written are left to the leader.
func subscriberMails(r *site.ReadContext, fallback pagingservice.Fallback, state *record.State) (all []outbound.Candidate) {
	subscribers := continuityservice.Subscribers(r.Cache, state, continuityservice.AffectedServices(r, state))
	for _, update := range continuityservice.UpdatesToSend(r.Cache, state, false) {
		if fallback.Now.Sub(update.At) > outbound.AgeMax {
			continue
		}
		isTentative := r.Desk.IsTentative(state.ID, update.Edit)
		for _, id := range subscribers {
			person, notice := r.Cache.Get(id), continuityservice.StatusNotice(state.ID, update, id)
			c, isDue := fallback.Candidate(r.Cache, &notice, isTentative)
			if isDue && !person.Origin(identity.FieldStatusMail).At.Time().After(update.At) {
				site := r.Cache.SiteOf(person, cmp.Or(state.Space.Site(), r.Actor.Site))
				c.Title, c.Text = statusMailText(r, state, update, c.Language, site)
				all = append(all, c)
			}
		}
	}
	return all
}

// statusMailText returns the subject and plain text of the email for an outage's update, in a language and in the time zone of site, which
// is a site code. The result is cached in r.Cache.
func statusMailText(r *site.ReadContext, state *record.State, update outage.Update, language, siteCode string) (subject, text string) {
	type key struct {
		outage             record.ID
		edit               record.EditID
		language, siteCode string
	}
	mail := desk.Memoise(r.Cache, key{state.ID, update.Edit, language, siteCode}, func() [2]string {
		localizer := site.Localizer{Locale: i18n.For(language), Location: r.ZoneOfSite(siteCode)}
		subject, text := continuityservice.DescribeUpdate(r, state, update, localizer)
		return [2]string{subject, markdown.PlainText(text) + "\n\n" + localizer.Text(continuityservice.SubscriptionFooter)}
	})
	return mail[0], mail[1]
}
