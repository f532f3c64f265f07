package service

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/continuity/outage"
	"holdfast/backend/itsm/people/notification"
	"holdfast/backend/site"
)

// SubscriptionFooter ends a status email that cannot link to the portal.
var SubscriptionFooter = i18n.T(
	"status.footerWithoutPortal",
	"You are receiving this email because you subscribe to IT status updates. To unsubscribe, use the status page in Holdfast or contact the service desk.",
)

// OutageUpdate is a message that was published about an outage.
type OutageUpdate struct {
	At      time.Time `json:"at" doc:"when it was written"`
	Message string    `json:"message" doc:"in Markdown"`
	HTML    string    `json:"html" doc:"the text as sanitised HTML"`
}

// publishedMessages returns the messages that were published on the given outage records, newest first.
func publishedMessages(r *site.ReadContext, outages []record.ID) (messages []OutageUpdate) {
	for _, id := range outages {
		for _, update := range slices.Backward(OutageUpdates(r.Cache, r.Cache.Get(id))) {
			if update.Text != "" {
				messages = append(messages, OutageUpdate{At: update.At, Message: update.Text, HTML: r.Markdown.HTML(update.Text)})
			}
		}
	}
	slices.SortStableFunc(messages, func(a, b OutageUpdate) int { return b.At.Compare(a.At) })
	return messages
}

// AffectedServices returns the services that an outage record and its duplicates name, and the live services that fail without them.
func AffectedServices(r *site.ReadContext, state *record.State) []record.ID {
	return withDependants(r, CombinedOutage(r.Cache, state).Services)
}

// DescribeUpdate returns an update of the outage record state as subscribers read it: a one-line subject in plain text, and a text in
// Markdown that begins with the time at which the update was written. Neither depends on the current time.
func DescribeUpdate(r *site.ReadContext, state *record.State, update outage.Update, localizer site.Localizer) (subject, text string) {
	combined := CombinedOutage(r.Cache, state)
	if len(combined.Records) > 1 {
		update.From = combined.From
	}
	view := OutageView{
		Extent: update.Extent, Services: r.Refs(AffectedServices(r, state)), Start: update.From,
		Expected: cmp.Or(update.To, update.Expected), Sites: siteRefs(r, AffectedSites(r.Cache, state)),
	}
	if update.Next.After(update.At) {
		view.NextUpdate = update.Next
	}
	// An update does not call the end unknown, because the status page may show a plan's forecast for it.
	label, summary := extentLabels[update.Extent].word, site.JoinNonEmpty(" ", view.facts(update.At, "", localizer)...)
	if update.HasEnded(update.At) {
		label = i18n.T("status.resolved", "Resolved")
		if update.Extent == outage.Maintenance {
			label = i18n.T("status.maintenanceCompleted", "Maintenance completed")
		}
		summary = site.JoinNonEmpty(": ", localizer.Text(label), site.JoinTitles(view.Services)) + ". " +
			localizer.Text(i18n.T("status.endedAt", "End: {{.time}}.", "time", localizer.TimeOfDay(&update.To, update.At)))
	}
	text = site.JoinNonEmpty("\n\n", markdown.Escape(summary), update.Text)
	return site.JoinNonEmpty(": ", localizer.Text(label), combined.Records[0].Text(trait.FieldTitle)),
		notification.Timestamped(localizer.Locale, localizer.Location, update.At, text)
}
