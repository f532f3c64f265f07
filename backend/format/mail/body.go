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

// endings has the file name extensions that differ from the media subtype.
var endings = map[string]string{
	"message/rfc822": "eml", "text/calendar": "ics", "text/plain": "txt", unknownMedia: "dat",
	"application/pkcs7-mime": "p7m", "application/x-pkcs7-mime": "p7m",
}

// readBody fills in the text, the attachments (also those inside winmail.dat), placeholders for inline images, and any invitation. Text and
// attachments are cut to their limits, and Partial is set if content was unreadable or over a limit.
func (m *Mail) readBody(e *enmime.Envelope) {
	placeholders := map[string]string{} // by Content-ID
	var unpacker winmailReader
	packedText, logos := "", quotedLogos(e.HTML)
	parts := leavesOf(e.Root)
	hasCalendarFile := slices.ContainsFunc(parts, func(part *enmime.Part) bool { return isCalendar(part) && part.FileName != "" })
	for _, part := range parts {
		m.Files = append(m.Files, takeUuencodedFiles(part)...)
		file := File{Name: part.FileName, Media: part.ContentType, Content: part.Content}
		switch {
		case !isFile(part), isOwnLogo(part, logos):
			continue
		case strings.HasSuffix(part.ContentType, "ms-tnef"), strings.EqualFold(part.FileName, "winmail.dat"):
			packed := unpacker.read(part.Content, 0)
			packedText = truncate(strings.TrimSpace(packedText+"\n\n"+m.addWinmail(packed, placeholders)), 2*textBytesMax)
			// Without the correlator, the file is somebody's attachment and does not describe this mail.
			m.Reaction = m.Reaction || reactionClass.MatchString(packed.class) && e.GetHeader("X-MS-TNEF-Correlator") != ""
			if !packed.incomplete && !packed.isEmpty() {
				continue
			}
		case isCalendar(part):
			m.readInvitation(string(part.Content))
			if hasCalendarFile && !m.Invitation.From.IsZero() && part.FileName == "" {
				continue // the invitation is also attached as a file
			}
		default:
			file.Placeholder = addPlaceholder(placeholders, part.ContentID, part.ContentType)
		}
		file.Name = cmp.Or(file.Name, "attachment."+cmp.Or(endings[file.Media], path.Base(file.Media)))
		m.Files = append(m.Files, file)
	}
	m.Text = withPackedText(textOf(e.Root, placeholders), packedText)
	lost := m.Partial || slices.ContainsFunc(e.Errors, func(parseErr *enmime.Error) bool { return parseErr.Severe })
	m.Partial = lost || len(m.Text) > textBytesMax || len(e.HTML) > pageBytesMax || len(m.Files) > filesMax ||
		m.Text == "" && len(m.Files) == 0 && len(e.Errors)+len(e.HTML) > 0
	m.Text, m.Files = truncate(strings.TrimSpace(m.Text), textBytesMax), m.Files[:min(len(m.Files), filesMax)]
}

func isCalendar(part *enmime.Part) bool {
	return part.ContentType == "text/calendar" || part.ContentType == "application/ics"
}

// addWinmail adds the attachments of a winmail.dat and returns its body as Markdown.
func (m *Mail) addWinmail(packed winmail, placeholders map[string]string) string {
	logos := quotedLogos(packed.page)
	for _, file := range packed.files {
		if slices.Contains(logos, file.contentID) {
			continue
		}
		if strings.Contains(packed.page, "cid:"+file.contentID) { // Outlook gives a Content-ID to ordinary attachments too
			file.Placeholder = addPlaceholder(placeholders, file.contentID, file.Media)
		}
		m.Files = append(m.Files, file.File)
	}
	m.Partial = m.Partial || packed.incomplete && !packed.isEmpty() || len(packed.page) > pageBytesMax
	return preferredAlternative(fromPlain(packed.text), fromHTML(packed.page, placeholders))
}

// addPlaceholder registers and returns the temporary address of an embedded picture. It returns "" for any other file.
func addPlaceholder(placeholders map[string]string, contentID, media string) string {
	if contentID == "" || !attachment.IsSafeImage(media) {
		return ""
	}
	placeholders[contentID] = fmt.Sprintf("cid:%x", sha256.Sum256([]byte(contentID)))
	return placeholders[contentID]
}

// readInvitation sets Invitation to the earliest occurrence in a calendar attachment that starts less than two years after the mail's
// date. An unreadable calendar is ignored.
func (m *Mail) readInvitation(calendar string) {
	const yearsAhead = 2
	times, warnings, err := icalendar.ReadTimes(calendar, time.UTC, m.Date.AddDate(yearsAhead, 0, 0))
	if err == nil && len(warnings.Reversed) == 0 { // otherwise it remains an ordinary attachment
		m.Invitation = times[0]
	}
}
