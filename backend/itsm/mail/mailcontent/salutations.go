package mailcontent

import (
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/format/mail"
	"holdfast/backend/format/maillayout"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/people/notification"
)

// hasSalutations reports whether the mail gets a greeting and a signature, as mails to requesters do. Custom templates have their own,
// and so do the messages of people outside the service desk.
func (c *Content) hasSalutations() bool {
	return !slices.ContainsFunc(c.Items, func(item Item) bool {
		return !notification.IsForRequester(item.Occasion) || item.Outside || c.isCustom(item.Template())
	})
}

// addSalutations adds the greeting and the signature, unless the author of a reply has typed them. A reply or a resolution is signed by
// its author, and anything else by the service desk.
func (c *Content) addSalutations(m *maillayout.Message) {
	if !c.hasSalutations() {
		return
	}
	last := &c.Items[len(c.Items)-1]
	if !c.isGreetedByReply() {
		m.Greeting = Greeting(c.Locale, c.Recipient)
	}
	if last.Occasion != notification.Answer && last.Occasion != notification.Resolved {
		m.Signature = DefaultSignature(c.Locale, "", c.Mailbox)
		return
	}
	m.Signature = SignatureBelow(last.Text, c.Locale, last.Signature, last.By, c.Mailbox)
}

// isGreetedByReply reports whether the mail shows a greeting of its first reply. Below a receipt, only one within a sentence remains.
func (c *Content) isGreetedByReply() bool {
	reply := find(c.Items, notification.Answer)
	if reply != nil && c.Items[0].Occasion == notification.Receipt {
		return mail.OpensWithGreeting(mail.WithoutGreeting(reply.Text, c.Recipient), c.Recipient)
	}
	return reply == &c.Items[0] && mail.OpensWithGreeting(reply.Text, c.Recipient)
}

// moveClosingBelowDetails turns the closing of a custom receipt or survey into the mail's signature, so that it follows the report or the
// ratings. The closing begins with a phrase such as "Kind regards", or else is a last paragraph with a line that ends with {by}.
func (c *Content) moveClosingBelowDetails(m *maillayout.Message) {
	item, section := &c.Items[len(c.Items)-1], &m.Sections[len(m.Sections)-1]
	if item.Occasion != notification.Receipt && item.Occasion != notification.Survey || !c.isCustom(item.Template()) {
		return
	}
	paragraphs, by := strings.Split(section.Body, "\n\n"), c.placeholders(item, "").Escaped().By
	for at := 1; at < len(paragraphs); at++ {
		isSigned := at == len(paragraphs)-1 && strings.Contains(paragraphs[at]+"\n", by+"\n")
		if rest := strings.Join(paragraphs[at:], "\n\n"); isSigned || mail.WithoutClosing(rest) != rest {
			section.Body, m.Signature = strings.Join(paragraphs[:at], "\n\n"), rest
			return
		}
	}
}

// Greeting returns the first line of a mail to a person, as plain text.
func Greeting(locale i18n.Locale, name string) string {
	if name == "" || strings.Contains(name, "@") { // some people are known only by their address
		return locale.Text(i18n.T("notification.greeting", "Hello,"))
	}
	return locale.Text(i18n.T("notification.greetingByName", "Hello {{.name}},", "name", name))
}

// DefaultSignature returns a closing, the author's name if there is one, and the mailbox's title, as Markdown.
func DefaultSignature(locale i18n.Locale, author, mailbox string) string {
	lines := []string{locale.Text(i18n.T("notification.regards", "Kind regards")), author, mailbox}
	return markdown.Escape(strings.Join(slices.DeleteFunc(lines, func(line string) bool { return line == "" }), "\n"))
}

// SignatureBelow returns the signature for a text: the author's own or else the default one. If the author has already ended the text
// with a closing and their name, the default is left out, and their own loses its closing.
func SignatureBelow(text string, locale i18n.Locale, own, author, mailbox string) string {
	switch closed := mail.EndsWithClosing(text); {
	case own == "" && closed, own != "" && strings.HasSuffix(strings.TrimSpace(text), own):
		return ""
	case own == "":
		return DefaultSignature(locale, author, mailbox)
	case closed:
		return mail.WithoutClosing(own)
	}
	return own
}

// StartingText returns a custom template that gives the same mail as the built-in one, including its greeting and signature.
func StartingText(locale i18n.Locale, template, mailbox string) string {
	p := notification.Placeholders{Name: "{name}", Number: "{number}", Title: "{title}", By: "{by}", Text: "{text}"}
	text, author := notification.Templates{}.Render(locale.Tag(), template, p), ""
	switch template {
	case notification.Answer:
		text, author = p.Text, p.By
	case notification.Resolved:
		author = p.By
	}
	if !notification.IsForRequester(template) {
		return text
	}
	// A brace in the mailbox's title would be taken for a placeholder.
	return Greeting(locale, p.Name) + "\n\n" + text + "\n\n" + DefaultSignature(locale, author, strings.ReplaceAll(mailbox, "{", "("))
}
