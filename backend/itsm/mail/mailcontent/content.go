// Package mailcontent decides what a notification mail says: its subject, greeting, texts, facts, links and footer. It works on plain
// values, so that the sender and the preview of a template run the same code.
package mailcontent

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/format/maillayout"
	"holdfast/backend/itsm/people/notification"
)

// Content is everything that goes into one mail.
type Content struct {
	Locale    i18n.Locale
	Zone      *time.Location // the recipient's
	Now       time.Time
	Templates notification.Templates
	Mailbox   string // the title of the sending mailbox
	Recipient string // their name
	Items     []Item // oldest first; if they concern several records, the mail is a digest

	// The other fields do not apply to a digest.
	Primary        string // the occasion that decides what a reply to the mail becomes
	Continues      bool   // the mail continues a thread of the recipient's
	AcceptsReplies bool   // the mailbox adds a reply to the ticket
	Reopens        bool   // a reply reopens the ticket
	FollowsUp      bool   // a public reply goes to a follow-up
	Watches        bool   // the recipient gets the mail as a watcher
	History        []Message
}

// Item is one notice in a mail.
type Item struct {
	notification.Notice
	About     *Record // the same pointer for all items about one record
	By        string  // the author's name; empty if no person is the author
	Signature string  // the author's own, in Markdown
	Breached  bool    // for an SLA warning: its target is overdue
	SLATarget string  // for an SLA warning
}

// Record is what a mail tells of a record. Only the fields that the recipient may see are set.
type Record struct {
	Number, Title       string
	Requester, Priority string
	Due                 time.Time
	DecisionDue         time.Time // the deadline of the approval that the mail asks for
	IsOrder             bool      // it is a service request
	IsReport            bool      // its replies without an author carry a scheduled report
	Description         string    // Markdown
	// The addresses under which the recipient can open the record.
	PortalLink, BrowserLink, AppLink string
}

// Message is an entry of the earlier conversation.
type Message struct {
	Author string // empty if no person wrote it
	At     time.Time
	Text   string // Markdown
}

// label returns "[number] title", or only the title if the record has no number.
func (r *Record) label() string { return strings.TrimPrefix("["+r.Number+"] ", "[] ") + r.Title }

// heading returns the number and the title as they stand above the text.
func (r *Record) heading() string {
	return strings.TrimPrefix(r.Number+" · ", " · ") + replyPrefixes.ReplaceAllString(r.Title, "")
}

// replyPrefixes matches the start of a title that was taken from the subject of a reply.
var replyPrefixes = regexp.MustCompile(`(?i)^((re|aw) ?:\s*)+`)

// byRecord groups the items by their record, in the order of their first items.
func (c *Content) byRecord() (groups [][]Item) {
	positions := map[*Record]int{}
	for _, item := range c.Items {
		if _, known := positions[item.About]; !known {
			positions[item.About], groups = len(groups), append(groups, nil)
		}
		groups[positions[item.About]] = append(groups[positions[item.About]], item)
	}
	return groups
}

// IsDigest reports whether the mail is about several records.
func (c *Content) IsDigest() bool {
	return slices.ContainsFunc(c.Items, func(item Item) bool { return item.About != c.Items[0].About })
}

// find returns the first of some items with one of the occasions, or nil.
func find(items []Item, occasions ...string) *Item {
	if at := slices.IndexFunc(items, func(item Item) bool { return slices.Contains(occasions, item.Occasion) }); at >= 0 {
		return &items[at]
	}
	return nil
}

// Subject returns the mail's subject. It names a page, an approval, an assignment, an SLA warning or breach, a mention, an outcome, a
// survey or a lifted restriction. Any other mail that continues a conversation begins with "Re:".
func (c *Content) Subject() string {
	first := &c.Items[0]
	if c.IsDigest() {
		return c.Templates.Render(c.Locale.Tag(), notification.Digest, c.placeholders(first, strconv.Itoa(len(c.byRecord()))))
	}
	number, title := strings.TrimPrefix("["+first.About.Number+"] ", "[] "), replyPrefixes.ReplaceAllString(first.About.Title, "")
	var event i18n.Text
	switch warning := find(c.Items, notification.SLAWarning); {
	case find(c.Items, notification.Page) != nil:
		event = i18n.T("notification.pageSubject", "You are being paged: {{.title}}", "title", title)
	case find(c.Items, notification.Approval) != nil:
		event = i18n.T("notification.approvalSubject", "Approval needed: {{.title}}", "title", title)
	case find(c.Items, notification.Assigned) != nil:
		event = i18n.T("notification.assignedSubject", "Assigned to you: {{.title}}", "title", title)
	case warning != nil && warning.Breached:
		event = i18n.T("notification.slaBreachSubject", "SLA breached: {{.title}}", "title", title)
	case warning != nil:
		event = i18n.T("notification.slaWarningSubject", "SLA at risk: {{.title}}", "title", title)
	case slices.ContainsFunc(c.Items, func(item Item) bool { return item.Category() == notification.Mention }):
		event = i18n.T("notification.mentionSubject", "You were mentioned: {{.title}}", "title", title)
	case find(c.Items, notification.Resolved) != nil:
		event = i18n.T("notification.resolvedSubject", "Resolved: {{.title}}", "title", title)
	case find(c.Items, notification.Rejected) != nil:
		event = i18n.T("notification.rejectedSubject", "Not approved: {{.title}}", "title", title)
	case find(c.Items, notification.Approved) != nil:
		event = i18n.T("notification.approvedSubject", "Approved: {{.title}}", "title", title)
	case find(c.Items, notification.Cancelled) != nil:
		event = i18n.T("notification.cancelledSubject", "Cancelled: {{.title}}", "title", title)
	case find(c.Items, notification.Survey) != nil:
		event = i18n.T("notification.surveySubject", "Please rate our service: {{.title}}", "title", title)
	case find(c.Items, notification.Restriction) != nil:
		event = i18n.T("notification.restrictionSubject", "A record is no longer restricted to {{.title}}", "title", title)
	case c.Continues:
		return "Re: " + number + title
	default:
		return number + title
	}
	return number + c.Locale.Text(event)
}

// Message returns the mail's content for the layout.
func (c *Content) Message() *maillayout.Message {
	if c.IsDigest() {
		return c.digest()
	}
	about := c.Items[0].About
	m := &maillayout.Message{Locale: c.Locale, Heading: about.heading(), Sections: c.sections(c.Items), Footer: c.footer()}
	c.addDetails(m.Sections, c.Items, descriptionCharsMax)
	c.addSalutations(m)
	c.moveClosingBelowDetails(m)
	if m.Links = c.links(about); about.PortalLink != "" && c.isCustom(notification.Link) {
		m.Footer = append(m.Footer, c.render(&c.Items[0], notification.Link, "<"+about.PortalLink+">"))
	}
	for _, entry := range c.History {
		m.History = append(m.History, maillayout.Entry{Author: cmp.Or(entry.Author, c.Mailbox), Time: c.time(entry.At), Text: entry.Text})
	}
	return m
}

// digest returns a mail with a heading for each record. Only the first ones have their details, so that the mail stays small.
func (c *Content) digest() *maillayout.Message {
	const detailedMax, excerptCharsMax = 12, 300
	m := &maillayout.Message{Locale: c.Locale, Heading: c.Subject(), Footer: []string{c.Locale.Text(i18n.T(
		"notification.digestFooter", "To respond, open the record in Holdfast. A reply to this email is not added to any of these records.",
	))}}
	for i, items := range c.byRecord() {
		about, sections := items[0].About, c.sections(items)
		sections[0].Title = maillayout.Link{Label: about.label(), Address: cmp.Or(about.BrowserLink, about.AppLink, about.PortalLink)}
		if i < detailedMax {
			c.addDetails(sections, items, excerptCharsMax)
		}
		m.Sections = append(m.Sections, sections...)
	}
	return m
}

// time returns a date and time in the recipient's language and time zone.
func (c *Content) time(at time.Time) string {
	return c.Locale.Text(i18n.T("notification.timeInZone", "{{.time}} ({{.zone}})", "time", at.In(c.Zone), "zone", c.Zone.String()))
}
