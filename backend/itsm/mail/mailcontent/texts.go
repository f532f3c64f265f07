package mailcontent

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/format/mail"
	"holdfast/backend/format/maillayout"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/people/notification"
)

const (
	// lateReplyAge is the age from which a reply is mailed with the time at which it was written.
	lateReplyAge        = 5 * time.Minute
	descriptionCharsMax = 4000
	// receiptCharsMax is small, because anybody can have a receipt sent to any address by forging the sender of a mail.
	receiptCharsMax = 600
)

// isCustom reports whether the organisation has replaced a built-in template in the mail's language.
func (c *Content) isCustom(template string) bool {
	return c.Templates.IsCustom(c.Locale.Tag(), template)
}

// placeholders returns the values of a template's placeholders as plain text.
func (c *Content) placeholders(item *Item, text string) notification.Placeholders {
	return notification.Placeholders{
		Name: c.Recipient, Number: cmp.Or(item.About.Number, item.About.Title), Title: item.About.Title, By: cmp.Or(item.By, c.Mailbox),
		Text: text,
	}
}

// render fills in a template as Markdown, which text already is.
func (c *Content) render(item *Item, template, text string) string {
	return c.Templates.Render(c.Locale.Tag(), template, c.placeholders(item, text).Escaped())
}

// sections returns one section for each of the items about a record, without repetitions. If any reply is older than lateReplyAge, as
// after an outage, each has the time of writing above it. So has each of several messages that a notification combines.
func (c *Content) sections(items []Item) (all []maillayout.Section) {
	isReply := func(item Item) bool {
		return item.Occasion == notification.Answer || item.Occasion == notification.Reply
	}
	isLate := slices.ContainsFunc(items, func(item Item) bool { return isReply(item) && c.Now.Sub(item.At.Time()) > lateReplyAge })
	isMessage := func(item Item) bool {
		return item.Occasion == notification.Reply || item.Occasion == notification.Mention
	}
	isCombined := len(slices.DeleteFunc(slices.Clone(items), func(item Item) bool { return !isMessage(item) })) > 1
	for i, item := range items {
		if slices.ContainsFunc(items, func(other Item) bool { return c.repeatsReply(&other, &item) }) {
			continue
		}
		replacesReply := slices.ContainsFunc(items, func(other Item) bool { return c.repeatsReply(&item, &other) })
		if i > 0 && item.Occasion == notification.Answer && items[0].Occasion == notification.Receipt {
			item.Text = mail.WithoutGreeting(item.Text, c.Recipient) // the receipt has greeted already
		}
		if isLate && (isReply(item) || replacesReply) || isCombined && isMessage(item) {
			item.Text = notification.Timestamped(c.Locale, c.Zone, item.At.Time(), item.Text)
		}
		section := maillayout.Section{Body: c.body(&item, i == len(items)-1)}
		if item.Occasion == notification.Receipt && item.About.Description != "" {
			section.QuoteTitle = c.Locale.Text(i18n.T("notification.reported", "You reported:"))
			if item.About.IsOrder {
				section.QuoteTitle = c.Locale.Text(i18n.T("notification.requested", "You requested:"))
			}
			section.Quote, section.Unverified = maillayout.Shorten(item.About.Description, receiptCharsMax), true
		}
		if item.Occasion == notification.Survey {
			section.Scale = c.ratingLinks(item.About)
		}
		all = append(all, section)
	}
	return slices.CompactFunc(all, func(a, b maillayout.Section) bool { return a.Body == b.Body })
}

// repeatsReply reports whether item is a resolution that shows the same text as reply, as it does after "Send and set status".
func (c *Content) repeatsReply(item, reply *Item) bool {
	text := strings.TrimSpace(reply.Text)
	return item.Occasion == notification.Resolved && reply.Occasion == notification.Answer && strings.TrimSpace(item.Text) == text &&
		strings.Contains(c.body(item, false), text) // a custom template may leave the text out
}

// body returns the text of one notice. isLast says that the mail ends with it.
func (c *Content) body(item *Item, isLast bool) string {
	switch custom := c.isCustom(item.Template()); {
	case item.Occasion == notification.Answer && custom && item.Signature != "" && !item.Outside:
		return c.Templates.RenderSigned(c.Locale.Tag(), c.placeholders(item, item.Text).Escaped(), item.Signature)
	case custom:
	case item.Occasion == notification.Answer && isLast && c.hasSalutations():
		return item.Text // the author's name is in the signature
	case item.Occasion == notification.Reply && item.About.IsReport && item.By == "":
		return c.Locale.Text(i18n.T("notification.report", "The latest report is attached: {{.text}}", "text", item.Text))
	case item.Breached:
		return c.Locale.Text(i18n.T(
			"notification.slaBreach", "{{.number}} has breached its SLA.", "number", c.placeholders(item, "").Escaped().Number,
		))
	case item.Occasion == notification.Approval:
		return c.render(item, item.Template(), item.Text) + "\n\n" + c.Locale.Text(howToDecide(item.About))
	case item.Occasion == notification.Survey && item.About.PortalLink != "":
		return c.Locale.Text(i18n.T(
			"notification.surveyWithLinks",
			"Your ticket {{.number}} has been closed. How satisfied are you with how we handled it? Please select a rating, or reply with its number on the first line.",
			"number", c.placeholders(item, "").Escaped().Number,
		))
	}
	return c.render(item, item.Template(), item.Text)
}

// howToDecide tells an approver where to decide. Many have no desktop application, so it names the portal if there is one.
func howToDecide(about *Record) i18n.Text {
	if about.PortalLink != "" {
		return i18n.T(
			"notification.howToDecideInPortal",
			"Please approve or reject it in the self-service portal. A reply to this email does not count as a decision.",
		)
	}
	return i18n.T(
		"notification.howToDecide", "Please approve or reject it in Holdfast. A reply to this email does not count as a decision.",
	)
}

// ratingLinks returns a link for each rating, or none without a portal. A link only preselects its rating, because scanners open links.
func (c *Content) ratingLinks(about *Record) (scale []maillayout.Step) {
	if about.PortalLink == "" {
		return nil
	}
	for i, meaning := range RatingLabels() {
		score := strconv.Itoa(i + 1)
		address := about.PortalLink + "?rating=" + score
		scale = append(scale, maillayout.Step{Value: score, Meaning: c.Locale.Text(meaning), Address: address})
	}
	return scale
}

// RatingLabels returns the meanings of the ratings from 1 to 5.
func RatingLabels() []i18n.Text {
	return []i18n.Text{
		i18n.T("portal.rating1", "Very dissatisfied"), i18n.T("portal.rating2", "Dissatisfied"), i18n.T("portal.rating3", "Neutral"),
		i18n.T("portal.rating4", "Satisfied"), i18n.T("portal.rating5", "Very satisfied"),
	}
}

// addDetails adds the facts of a record to the last of its sections, and for an assignment or an SLA warning its description.
func (c *Content) addDetails(sections []maillayout.Section, items []Item, descriptionChars int) {
	last, about := &sections[len(sections)-1], items[0].About
	add := func(label i18n.Text, value string) {
		if value != "" {
			last.Facts = append(last.Facts, maillayout.Fact{Label: c.Locale.Text(label), Value: value})
		}
	}
	add(i18n.T("notification.requester", "Requester"), about.Requester)
	add(i18n.T("notification.priority", "Priority"), about.Priority)
	if warning := find(items, notification.SLAWarning); warning != nil {
		add(i18n.T("notification.slaTarget", "SLA target"), warning.SLATarget)
	}
	if !about.Due.IsZero() {
		add(i18n.T("notification.due", "Due"), c.time(about.Due))
	}
	if !about.DecisionDue.IsZero() {
		add(i18n.T("portal.decisionDue", "Decision due"), c.time(about.DecisionDue))
	}
	if assignment := find(items, notification.Assigned); assignment != nil {
		add(i18n.T("notification.assignedBy", "Assigned by"), assignment.By)
	}
	if find(items, notification.Assigned, notification.SLAWarning) != nil && about.Description != "" && last.Quote == "" {
		last.QuoteTitle = c.Locale.Text(i18n.T("notification.description", "Description:"))
		last.Quote = maillayout.Shorten(about.Description, descriptionChars)
	}
}

// RepeatsDescription reports whether the mail for an occasion contains the record's description, which its history then leaves out.
func RepeatsDescription(occasion string) bool {
	return slices.Contains([]string{
		notification.Receipt, notification.Assigned, notification.SLAWarning, notification.Page, notification.Approval,
	}, occasion)
}

// links returns the links to a record, the most useful one first. A custom template replaces the link to the portal.
func (c *Content) links(about *Record) (all []maillayout.Link) {
	add := func(label i18n.Text, address string) {
		if address != "" {
			all = append(all, maillayout.Link{Label: c.Locale.Text(label), Address: address})
		}
	}
	add(i18n.T("notification.openInBrowser", "Open in the browser"), about.BrowserLink)
	add(i18n.T("notification.openInApp", "Open in Holdfast"), about.AppLink)
	if !c.isCustom(notification.Link) {
		add(i18n.T("notification.openInPortal", "View in the self-service portal"), about.PortalLink)
		if about.PortalLink != "" && c.Primary == notification.Approval { // an approver may have nothing but the portal
			all = slices.Concat(all[len(all)-1:], all[:len(all)-1])
		}
	}
	return all
}

// footer returns the lines that say what a reply does, and why a watcher receives the mail.
func (c *Content) footer() (lines []string) {
	first := &c.Items[0]
	// These contain their own instructions.
	unanswered := []string{notification.Approval, notification.Review, notification.Survey, notification.Page}
	if c.AcceptsReplies && !slices.Contains(unanswered, c.Primary) {
		lines = c.replyInstructions()
	}
	if c.Watches {
		lines = append(lines, c.Locale.Text(i18n.T(
			"notification.watching", "You are receiving this email because you are a watcher of {{.record}}.",
			"record", markdown.Escape(cmp.Or(first.About.Number, first.About.Title)),
		)))
	}
	return lines
}

// replyInstructions returns the lines that say what a reply to a mail does. A custom footer replaces the line for requesters, but not
// the one that tells everybody else who will read their reply.
func (c *Content) replyInstructions() []string {
	footer, custom := c.render(&c.Items[0], notification.Footer, ""), c.isCustom(notification.Footer)
	var effect i18n.Text
	switch {
	case c.Primary == notification.Reply:
		effect = i18n.T("notification.replyIsPublic", "If you reply to this email, your reply is visible to the requester.")
	case !notification.IsForRequester(c.Primary):
		effect = i18n.T("notification.replyIsNote", "If you reply to this email, your reply is added as an internal note.")
	case c.FollowsUp:
		effect = i18n.T("notification.replyFollowsUp", "This ticket is closed. If you reply, we will continue in a follow-up ticket.")
	case !custom && c.Reopens:
		effect = i18n.T(
			"notification.replyReopens",
			"If the issue persists, reply to this email and we will reopen your ticket. Otherwise, there is no need to reply.",
		)
	default:
		return []string{footer}
	}
	if custom {
		return []string{footer, c.Locale.Text(effect)}
	}
	return []string{c.Locale.Text(effect)}
}
