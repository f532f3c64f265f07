package mail

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/jhillyerd/enmime/v2"

	"holdfast/backend/attachment"
	"holdfast/backend/icalendar"
)

func (m *Mail) readBody(e *enmime.Envelope) {
	places := map[string]string{} // by Content-ID
	plain, page := e.Text, e.HTML
	for _, part := range slices.Concat(e.Attachments, e.Inlines, e.OtherParts) {
		file := File{Name: repaired(part.FileName), Media: part.ContentType, Content: part.Content}
		switch {
		case len(part.Content) == 0, part.FileName == "" && (string(part.Content) == e.Text || string(part.Content) == e.HTML):
			continue
		case part.ContentType == "message/delivery-status":
			m.Bounces = bouncesIn(string(part.Content))
			m.Automatic, m.Reaction, m.NoReceipt = true, true, true
			continue
		case strings.HasSuffix(part.ContentType, "ms-tnef"), strings.EqualFold(part.FileName, "winmail.dat"):
			if inner, whole := readWinmail(part.Content); whole {
				m.Files = append(m.Files, inner.files...)
				plain, page = cmp.Or(strings.TrimSpace(plain), inner.text), cmp.Or(page, inner.page)
				continue
			}
		case part.ContentType == "text/calendar", part.ContentType == "application/ics":
			if !m.Invitation.From.IsZero() && part.FileName == "" {
				continue // it came as a file too
			}
			m.readInvitation(string(part.Content))
		case part.ContentID != "" && attachment.Picture(part.ContentType):
			file.Place = fmt.Sprintf("cid:%x", sha256.Sum256([]byte(part.ContentID)))
			places[part.ContentID] = file.Place
		}
		endings := map[string]string{"message/rfc822": "eml", "text/calendar": "ics", "text/plain": "txt"}
		file.Name = cmp.Or(file.Name, "attachment."+cmp.Or(endings[file.Media], path.Base(file.Media)))
		m.Files = append(m.Files, file)
	}
	m.Text = Escaped(unflowed(e, strings.ReplaceAll(cut(repaired(plain), 2*textBytesMax), "\r\n", "\n")))
	if page != "" && (strings.TrimSpace(plain) == "" || len(places) > 0) {
		m.Text = cmp.Or(fromHTML(repaired(page), places), m.Text)
	}
	lost := slices.ContainsFunc(e.Errors, func(one *enmime.Error) bool { return one.Severe })
	m.Partial = lost || len(m.Text) > textBytesMax || len(m.Files) > filesMax || m.Text == "" && len(m.Files) == 0 && len(e.Errors)+len(page) > 0
	m.Text, m.Files = cut(strings.TrimSpace(m.Text), textBytesMax), m.Files[:min(len(m.Files), filesMax)]
	if m.Reaction {
		m.readReturned(plain)
	}
}

func (m *Mail) readInvitation(calendar string) {
	const yearsAhead = 2
	times, _, err := icalendar.ReadTimes(calendar, time.UTC, m.Date.AddDate(yearsAhead, 0, 0))
	if err == nil { // otherwise it is a file like any other
		m.Invitation = times[0]
	}
}

var softBreak = regexp.MustCompile(`(?m)^([^>\n].*[^-\n] )\n`)

// unflowed joins the lines that only the sender's program broke (RFC 3676).
func unflowed(e *enmime.Envelope, text string) string {
	part := e.Root.DepthMatchFirst(func(p *enmime.Part) bool { return p.ContentType == "text/plain" })
	if part == nil || !strings.Contains(strings.ToLower(part.Header.Get("Content-Type")), "flowed") {
		return text
	}
	return softBreak.ReplaceAllString(text, "$1")
}

var (
	marks = regexp.MustCompile(`(?m)<(https?://|mailto:|[\w.+-]+@)[^<>\s]+>|<[A-Za-z/!?]|\\[[:punct:]]|^#|!\[`)
)

// Escaped keeps Markdown from swallowing what people type: <Enter>, \\server\share. Addresses in brackets are links as they stand.
func Escaped(text string) string {
	return marks.ReplaceAllStringFunc(text, func(mark string) string {
		switch {
		case len(mark) > 2:
			return mark
		case mark[0] == '\\':
			return `\\` + mark
		}
		return `\` + mark
	})
}
