// Package mail parses untrusted incoming e-mail into Markdown text and attachments, recognises replies, forwards and bounces, and
// composes outgoing mail with threading headers.
package mail

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"fmt"
	rfc5322 "net/mail"
	"net/textproto"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/jhillyerd/enmime/v2"

	"holdfast/backend/service/sla"
)

// Limits on what is parsed. The stored original keeps everything.
const (
	BytesMax      = 50 << 20
	textBytesMax  = 100 << 10
	lineBytesMax  = 300
	filesMax      = 100
	partsMax      = 1000
	referencesMax = 50
)

// Address is a sender or a recipient.
type Address struct{ Name, Email string }

// File is an attachment of a mail.
type File struct {
	Name, Media string
	Content     []byte
	Placeholder string // the address under which the text embeds this image; "" for other files
}

// Mail is a parsed incoming mail.
type Mail struct {
	ID   string // never empty
	From Address
	// OnBehalfOf is whom X-Original-From or Reply-To names instead of From; zero if neither does. No mail server verifies these headers.
	OnBehalfOf Address
	Relayed    bool      // a mailing list replaced the author, OnBehalfOf, with its own address in From
	ViaList    bool      // a mailing list has passed it on, and may have added to its subject and text
	Others     []Address // To and Cc, each once
	Cc         []Address
	Subject    string
	Date       time.Time
	References []string // Message-IDs, the most recent first
	Text       string   // Markdown, with signature and history
	Files      []File
	// Automatic mail is never answered. Reaction is automatic mail that only responds to another, such as an out-of-office reply or a
	// bounce. NoReceipt means that no acknowledgement may be sent.
	Automatic, Reaction, NoReceipt bool
	Bounces                        []Bounce
	Invitation                     sla.Span
	// Partial means that some content is only available in the original.
	Partial bool
	// Encrypted means that the content can only be read with the recipient's key. Such a mail is also Partial.
	Encrypted bool
	// Spam means that a spam filter has flagged the mail.
	Spam bool

	authentication authentication
}

// Read parses a mail and never fails. If the input is malformed or larger than BytesMax, it returns only the headers and sets Partial.
func Read(raw []byte) *Mail {
	m := &Mail{}
	if len(raw) > BytesMax || !m.parse(raw, raw, true) {
		*m = Mail{Partial: true}
		m.parse(append(contentHeaders.ReplaceAll(headerBlock(raw), []byte("X-")), "\n\n"...), raw, false)
	}
	m.ensureID(raw)
	m.noteEncryption()
	return m
}

// headerBlock returns the lines before the first empty one, without carriage returns and cut to textBytesMax.
func headerBlock(raw []byte) []byte {
	head, _, _ := bytes.Cut(bytes.ReplaceAll(raw[:min(len(raw), textBytesMax)], []byte("\r"), nil), []byte("\n\n"))
	return head
}

// ensureID gives a mail without a Message-ID one that follows from its content.
func (m *Mail) ensureID(raw []byte) {
	if m.ID == "" {
		fingerprint := []byte(m.From.Email + m.Date.UTC().String() + m.Subject + m.Text)
		if m.Partial || m.Date.IsZero() {
			fingerprint = raw
		}
		m.ID = fmt.Sprintf("%x@unnamed.invalid", sha256.Sum256(fingerprint))
	}
}

var (
	contentHeaders = regexp.MustCompile(`(?im)^content-`)
	mboxLine       = regexp.MustCompile(`^From +[^\s:].*\n`) // mail exported from an mbox file starts with it
)

// parse fills m from source, which is either the raw message or, if withBody is false, its headers. It reports whether it succeeded, and
// fails for malformed MIME, more than partsMax parts or a panic in the parser.
func (m *Mail) parse(source, raw []byte, withBody bool) (ok bool) {
	defer func() { ok = recover() == nil && ok }() // a parser panic on one mail must not block those after it
	envelope, err := readEnvelope(source[len(mboxLine.Find(source)):])
	if err != nil {
		return false
	}
	if m.readHeaders(envelope); withBody {
		m.readBody(envelope)
	}
	m.readReport(envelope, raw)
	m.Partial = m.Partial || m.From.Email == ""
	return true
}

var (
	messageID    = regexp.MustCompile(`<([!-;=?-~]{1,250})>`)
	emailPattern = regexp.MustCompile(`[\pL\d][\pL\d._%+'=&-]{0,63}@[\pL\d-]+(\.[\pL\d-]+)*`)
	listEntry    = regexp.MustCompile(`("(\\.|[^"\\])*"|[^,;])+`)
)

// readHeaders fills in the ID, subject, date, addresses and references, and decides from the headers whether the mail is automatic, a
// reaction, or must not be acknowledged.
func (m *Mail) readHeaders(e *enmime.Envelope) {
	header := e.Root.Header
	lower := func(name string) string { return strings.ToLower(strings.TrimSpace(header.Get(name))) }
	m.ID = cmp.Or(messageIDsIn(header.Get("Message-ID"))...)
	m.ViaList = cmp.Or(header.Get("List-Id"), header.Get("List-Post"), header.Get("Mailing-List")) != ""
	m.Subject = singleLine(decodeHeader(header.Get("Subject")))
	m.Spam, m.authentication = isFlaggedAsSpam(e.GetHeaderValues), readAuthentication(header)
	m.Date, _ = e.Date() // zero if there is no date
	m.From = cmp.Or(Addresses(header.Get("From"))...)
	m.Others = Addresses(strings.Join(slices.Concat(header.Values("To"), header.Values("Cc")), ","))
	m.Cc = Addresses(strings.Join(header.Values("Cc"), ","))
	m.References = messageIDsIn(header.Get("References") + header.Get("In-Reply-To"))
	submitted := lower("Auto-Submitted")
	m.Reaction = m.isReactionByHeaders(header)
	fromList := lower("List-Id") != "" || lower("Precedence") == "list"
	m.readOnBehalfOf(header, fromList)
	m.Automatic = m.Reaction || submitted != "" && submitted != "no" || fromList && !m.Relayed ||
		slices.Contains([]string{"bulk", "junk"}, lower("Precedence"))
	suppress := lower("X-Auto-Response-Suppress")
	m.NoReceipt = m.Automatic || strings.Contains(suppress, "all") || strings.Contains(suppress, "autoreply")
}

var noReply = regexp.MustCompile(`^(no|do[-_.]?not)[-_.]?reply\b`)

// IsNoReply reports whether an address says that nobody reads its mail.
func IsNoReply(email string) bool { return noReply.MatchString(email) }

// readOnBehalfOf sets OnBehalfOf from X-Original-From, or else from Reply-To, and sets Relayed if a mailing list replaced the author.
// Reply-To is ignored in automatic replies and if it names the sender, a no-reply address or the list itself.
func (m *Mail) readOnBehalfOf(header textproto.MIMEHeader, fromList bool) {
	among := func(all []Address, address Address) bool {
		return slices.ContainsFunc(all, func(other Address) bool { return other.Email == address.Email })
	}
	original, replyTo := cmp.Or(Addresses(header.Get("X-Original-From"))...), Addresses(header.Get("Reply-To"))
	switch {
	case original.Email != "" && original.Email != m.From.Email:
		m.OnBehalfOf, m.Relayed = original, fromList || among(m.Others, m.From)
	case m.Reaction, len(replyTo) == 0, among(replyTo, m.From), noReply.MatchString(replyTo[0].Email):
	case fromList && among(m.Others, replyTo[0]): // the list asks for replies to itself
	default:
		m.OnBehalfOf = replyTo[0]
	}
}

// messageIDsIn returns the Message-IDs in a text, the last first.
func messageIDsIn(text string) (ids []string) {
	for _, found := range slices.Backward(messageID.FindAllStringSubmatch(text, -1)) {
		ids = append(ids, found[1])
	}
	return ids[:min(len(ids), referencesMax)]
}

// Addresses parses an address list entry by entry, so that a bad entry does not affect the others. Addresses are returned once each, in
// lower case.
func Addresses(list string) (all []Address) {
	seen := map[string]bool{"": true}
	for _, entry := range listEntry.FindAllString(toUTF8(list), -1) {
		name, rest, bracketed := strings.Cut(entry, "<")
		if !bracketed {
			name, rest = "", entry
		}
		address := Address{Name: decodeHeader(name), Email: emailPattern.FindString(rest)}
		if parsed, err := rfc5322.ParseAddress(entry); err == nil {
			address.Email = parsed.Address
			if !strings.Contains(name, "=?") { // the standard library drops words in character sets that it does not know
				address.Name = decodeHeader(parsed.Name)
			}
		}
		address = Address{singleLine(withoutApostrophes(strings.Trim(address.Name, ` "*\`))), strings.ToLower(singleLine(address.Email))}
		if !seen[address.Email] {
			seen[address.Email] = true
			all = append(all, address)
		}
	}
	return all
}

// withoutApostrophes removes the pair of apostrophes in which Outlook encloses the name of an external recipient.
func withoutApostrophes(name string) string {
	if len(name) > 1 && name[0] == '\'' && name[len(name)-1] == '\'' {
		return name[1 : len(name)-1]
	}
	return name
}

// Domain returns the part of an address after the @, in lower case.
func Domain(address string) string {
	return strings.ToLower(address[strings.LastIndex(address, "@")+1:])
}

// singleLine collapses white space and truncates the text to lineBytesMax.
func singleLine(text string) string {
	return truncate(strings.Join(strings.Fields(toUTF8(text)), " "), lineBytesMax)
}

// truncate cuts a text that is longer than bytesMax bytes at a character boundary and appends an ellipsis, which is not counted.
func truncate(text string, bytesMax int) string {
	if len(text) <= bytesMax {
		return text
	}
	return strings.ToValidUTF8(text[:bytesMax], "") + "…"
}
