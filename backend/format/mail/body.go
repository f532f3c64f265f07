package mail

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/jhillyerd/enmime/v2"

	"holdfast/backend/engine/attachment"
	"holdfast/backend/format/icalendar"
)

// readBody fills in the text, the attachments (also those inside winmail.dat), placeholders for inline images, and any invitation or bounce
// report. A bounce report also marks the mail as automatic. Text and attachments are cut to their limits, and Partial is set if content was
// unreadable or over a limit.
func (m *Mail) readBody(e *enmime.Envelope) {
	placeholders := map[string]string{} // by Content-ID
	var packed winmail
	for _, part := range slices.Concat(e.Attachments, e.Inlines, e.OtherParts) {
		file := File{Name: toUTF8(part.FileName), Media: part.ContentType, Content: part.Content}
		switch {
		case len(part.Content) == 0, part.FileName == "" && isText(part):
			continue
		case part.ContentType == "message/delivery-status":
			m.Bounces = parseBounces(string(part.Content))
			m.Automatic, m.Reaction, m.NoReceipt = true, true, true
			continue
		case strings.HasSuffix(part.ContentType, "ms-tnef"), strings.EqualFold(part.FileName, "winmail.dat"):
			if inner, complete := readWinmail(part.Content); complete &&
				(len(inner.files) > 0 || inner.richText || inner.text+inner.page != "") {
				m.Files = append(m.Files, inner.files...)
				packed = inner
				continue
			}
		case part.ContentType == "text/calendar", part.ContentType == "application/ics":
			if !m.Invitation.From.IsZero() && part.FileName == "" {
				continue // the invitation was also attached as a file
			}
			m.readInvitation(string(part.Content))
		case part.ContentID != "" && attachment.IsSafeImage(part.ContentType):
			file.Placeholder = fmt.Sprintf("cid:%x", sha256.Sum256([]byte(part.ContentID)))
			placeholders[part.ContentID] = file.Placeholder
		}
		endings := map[string]string{"message/rfc822": "eml", "text/calendar": "ics", "text/plain": "txt"}
		file.Name = cmp.Or(file.Name, "attachment."+cmp.Or(endings[file.Media], path.Base(file.Media)))
		m.Files = append(m.Files, file)
	}
	if e.Root.FirstChild == nil && e.HTML != "" {
		e.Root.Content = []byte(e.HTML) // decoded by the charset that the page itself names
	}
	m.Text = cmp.Or(textOf(e.Root, placeholders), fromPlain(packed.text), fromHTML(packed.page, placeholders))
	lost := slices.ContainsFunc(e.Errors, func(parseErr *enmime.Error) bool { return parseErr.Severe }) || m.Text == "" && packed.richText
	m.Partial = lost || len(m.Text) > textBytesMax || len(e.HTML) > pageBytesMax || len(m.Files) > filesMax ||
		m.Text == "" && len(m.Files) == 0 && len(e.Errors)+len(e.HTML)+len(packed.page) > 0
	m.Text, m.Files = truncate(strings.TrimSpace(m.Text), textBytesMax), m.Files[:min(len(m.Files), filesMax)]
	if m.Reaction {
		m.readReturnedID(e.Text)
	}
}

// readInvitation sets Invitation to the earliest occurrence in a calendar attachment that starts less than two years after the mail's
// date. An unreadable calendar is ignored.
func (m *Mail) readInvitation(calendar string) {
	const yearsAhead = 2
	times, _, err := icalendar.ReadTimes(calendar, time.UTC, m.Date.AddDate(yearsAhead, 0, 0))
	if err == nil { // otherwise it remains an ordinary attachment
		m.Invitation = times[0]
	}
}
