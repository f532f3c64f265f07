package channels

import (
	"slices"
	"strings"
	"unicode"

	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/paging/channel"
)

// zeroWidthSpace breaks up a sequence that a provider would interpret, without changing how it looks.
const zeroWidthSpace = "\u200b"

// smsBytesMax and spokenBytesMax limit the title and text of an SMS and of a call. The instructions for acknowledging come on top.
const (
	smsBytesMax    = 320
	spokenBytesMax = 500
)

// plainPunctuation replaces typographic characters that the GSM alphabet lacks. One of them would more than double the number of parts.
var plainPunctuation = strings.NewReplacer(
	"“", `"`, "”", `"`, "„", `"`, "‘", "'", "’", "'", "‚", "'", "–", "-", "—", "-", "·", "-", "…", "...", "\u00a0", " ",
)

// clean removes invalid UTF-8, surrounding white space, and control characters other than line feeds. A tab becomes a space.
func clean(text string) string {
	return strings.TrimSpace(strings.Map(func(r rune) rune {
		switch {
		case r == '\t':
			return ' '
		case r != '\n' && unicode.IsControl(r):
			return -1
		}
		return r
	}, strings.ToValidUTF8(text, "")))
}

// singleLine replaces each run of white space with one space.
func singleLine(text string) string { return strings.Join(strings.Fields(text), " ") }

// shorten cuts text between characters so that it has at most limit bytes, including the ellipsis that marks the cut. A limit in bytes
// also satisfies a provider that counts characters or UTF-16 units.
func shorten(text string, limit int) string {
	if len(text) <= limit {
		return text
	}
	return strings.ToValidUTF8(text[:limit-len("…")], "") + "…"
}

// withoutEncodedWords puts a zero-width space into each "=?" in a title, so that ntfy and mail programs do not decode it as an RFC 2047
// encoded word.
func withoutEncodedWords(title string) string {
	return strings.ReplaceAll(title, "=?", "="+zeroWidthSpace+"?")
}

// join joins those texts that are not empty.
func join(separator string, texts ...string) string {
	return strings.Join(slices.DeleteFunc(texts, func(text string) bool { return text == "" }), separator)
}

// acknowledgeLabel returns the label of the button or link that acknowledges a page.
func acknowledgeLabel(m channel.Message) string {
	return i18n.For(m.Language).Text(i18n.T("channel.acknowledge", "Acknowledge page"))
}

// linkLine returns the acknowledgement link with its label for a plain text, or else the message's own prompt, if any.
func linkLine(m channel.Message) string {
	if m.AckLink == "" || m.Prompt != "" {
		return m.Prompt
	}
	return i18n.For(m.Language).Text(i18n.T("channel.acknowledgeByLink", "Acknowledge: {{.link}}", "link", m.AckLink))
}

// smsText returns the body of an SMS: the shortened title and text, then for a page its acknowledgement link and, if receivesReplies, the
// code to reply with.
func smsText(m channel.Message, receivesReplies bool) string {
	var reply string
	if receivesReplies && m.AckCode != "" {
		reply = i18n.For(m.Language).Text(i18n.T("channel.acknowledgeByReply", "Reply {{.code}} to acknowledge.", "code", m.AckCode))
	}
	return join("\n", plainPunctuation.Replace(shorten(join("\n", m.Title, m.Text), smsBytesMax)), reply, linkLine(m))
}

// spokenText returns the title and text for a speech synthesiser. Angle brackets are dropped, because many providers read them as SSML.
func spokenText(m channel.Message) string {
	text := strings.NewReplacer("<", " ", ">", " ").Replace(join(". ", strings.TrimSuffix(m.Title, "."), m.Text))
	return shorten(singleLine(text), spokenBytesMax)
}

// spokenCode returns a code so that a speech synthesiser says it digit by digit.
func spokenCode(code string) string { return strings.Join(strings.Split(code, ""), ", ") }
