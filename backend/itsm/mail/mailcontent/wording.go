package mailcontent

import (
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/format/maillayout"
	"holdfast/backend/itsm/people/notification"
)

// Wording returns as Markdown what the mails to requesters and watchers add to a ticket's own texts. A line ends wherever a name, a number
// or a message would stand. Sent mails are not stored, so this is how a quotation of one is recognised.
func Wording(locale i18n.Locale, templates notification.Templates) string {
	const gap = "Placeholder0"
	all := &maillayout.Message{Locale: locale}
	for _, occasion := range append(notification.RequesterOccasions(), notification.Reply) {
		for variant, link := range []string{"", gap, gap} {
			about := &Record{Number: gap, Title: gap, Description: gap, IsOrder: variant == 1, PortalLink: link}
			c := Content{
				Locale: locale, Zone: time.UTC, Templates: templates, Mailbox: gap, Recipient: gap, Primary: occasion,
				AcceptsReplies: true, Watches: true, Reopens: variant == 1, FollowsUp: variant == 2,
				Items: []Item{{Notice: notification.Notice{Occasion: occasion, Text: gap}, About: about}},
			}
			m := c.Message()
			all.Sections, all.Links = append(all.Sections, m.Sections...), append(all.Links, m.Links...)
			all.Footer = append(append(all.Footer, m.Greeting, m.Signature), m.Footer...)
		}
	}
	all.Footer = append(all.Footer, notification.Timestamped(locale, time.UTC, time.Time{}, ""))
	return strings.ReplaceAll(all.Wording(), gap, "\n")
}
