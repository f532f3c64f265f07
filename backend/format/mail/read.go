// Package mail reads what strangers' programs send, and writes mail that threads.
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
	"unicode/utf8"

	"github.com/jhillyerd/enmime/v2"
	"golang.org/x/text/encoding/charmap"

	"holdfast/backend/service/sla"
)

// Bounds of what is read. The original keeps all.
const (
	BytesMax      = 50 << 20
	textBytesMax  = 100 << 10
	lineBytesMax  = 300
	filesMax      = 100
	partsMax      = 1000
	referencesMax = 50
)

// Address is somebody who writes or is written to.
type Address struct{ Name, Email string }

// File is one that came with a mail.
type File struct {
	Name, Media string
	Content     []byte
	Place       string // what stands for its address where the text shows it; "" for others
}

// Mail is one that came in.
type Mail struct {
	ID   string // never empty
	From Address
	// OnBehalfOf is whom X-Original-From or Reply-To names instead of From; zero if neither does. No mail server verifies these headers.
	OnBehalfOf Address
	Relayed    bool      // a mailing list replaced the author, OnBehalfOf, with its own address in From
	Others     []Address // To and Cc, each once
	Subject    string
	Date       time.Time
	References []string // the nearest first
	Text       string   // Markdown, with signature and history
	Files      []File
	// Automatic mail is never answered. Reaction is such mail that only answers another: an absence note, a bounce.
	Automatic, Reaction, NoReceipt bool
	Bounces                        []Bounce
	Invitation                     sla.Span
	// Partial says that only the original has all of it.
	Partial bool
}

// Read never fails: of what is no mail, or is larger than BytesMax, it gives what the head says.
func Read(raw []byte) *Mail {
	m := &Mail{}
	if len(raw) > BytesMax || !m.parse(raw, true) {
		*m = Mail{Partial: true}
		head, _, _ := bytes.Cut(bytes.ReplaceAll(raw[:min(len(raw), textBytesMax)], []byte("\r"), nil), []byte("\n\n"))
		m.parse(append(contentHeaders.ReplaceAll(head, []byte("X-")), "\n\n"...), false)
	}
	if m.ID == "" {
		told := []byte(m.From.Email + m.Date.UTC().String() + m.Subject + m.Text)
		if m.Partial || m.Date.IsZero() {
			told = raw
		}
		m.ID = fmt.Sprintf("%x@unnamed.invalid", sha256.Sum256(told))
	}
	return m
}

var (
	contentHeaders = regexp.MustCompile(`(?im)^content-`)
	mboxLine       = regexp.MustCompile(`^From +[^\s:].*\n`) // mail exported from an mbox file starts with it
)

func (m *Mail) parse(raw []byte, whole bool) (read bool) {
	defer func() { read = recover() == nil && read }() // no mail may stop those behind it
	if bytes.Count(bytes.ToLower(raw), []byte("\ncontent-type:")) > partsMax {
		return false
	}
	envelope, err := enmime.NewParser(enmime.DisableTextConversion(true)).ReadEnvelope(bytes.NewReader(raw[len(mboxLine.Find(raw)):]))
	if err != nil {
		return false
	}
	if m.readHead(envelope); whole {
		m.readBody(envelope)
	}
	m.Partial = m.Partial || m.From.Email == ""
	return true
}

var (
	messageID    = regexp.MustCompile(`<([!-;=?-~]{1,250})>`)
	emailWritten = regexp.MustCompile(`[\pL\d][\pL\d._%+'=&-]{0,63}@[\pL\d-]+(\.[\pL\d-]+)*`)
	listEntry    = regexp.MustCompile(`("(\\.|[^"\\])*"|[^,;])+`)
)

func (m *Mail) readHead(e *enmime.Envelope) {
	header := e.Root.Header
	lower := func(name string) string { return strings.ToLower(strings.TrimSpace(header.Get(name))) }
	m.ID = cmp.Or(idsIn(header.Get("Message-ID"))...)
	m.Subject = line(e.GetHeader("Subject"))
	m.Date, _ = e.Date() // zero where there is none
	m.From = cmp.Or(Addresses(header.Get("From"))...)
	m.Others = Addresses(strings.Join(slices.Concat(header.Values("To"), header.Values("Cc")), ","))
	m.References = idsIn(header.Get("References") + header.Get("In-Reply-To"))
	sender, _, _ := strings.Cut(m.From.Email, "@")
	submitted := lower("Auto-Submitted")
	m.Reaction = strings.HasPrefix(submitted, "auto-replied") || lower("Return-Path") == "<>" || lower("Precedence") == "auto_reply" ||
		lower("X-Autoreply")+lower("X-Autorespond") != "" || sender == "mailer-daemon" || sender == "postmaster" ||
		sender == "" && strings.Contains(lower("From"), "mailer-daemon")
	listed := lower("List-Id") != "" || lower("Precedence") == "list"
	m.readOnBehalfOf(header, listed)
	m.Automatic = m.Reaction || submitted != "" && submitted != "no" || listed && !m.Relayed ||
		slices.Contains([]string{"bulk", "junk"}, lower("Precedence"))
	suppress := lower("X-Auto-Response-Suppress")
	m.NoReceipt = m.Automatic || strings.Contains(suppress, "all") || strings.Contains(suppress, "autoreply")
}

var noReply = regexp.MustCompile(`^(no|do[-_.]?not)[-_.]?reply\b`)

func (m *Mail) readOnBehalfOf(header textproto.MIMEHeader, listed bool) {
	among := func(all []Address, one Address) bool {
		return slices.ContainsFunc(all, func(other Address) bool { return other.Email == one.Email })
	}
	original, replyTo := cmp.Or(Addresses(header.Get("X-Original-From"))...), Addresses(header.Get("Reply-To"))
	switch {
	case original.Email != "" && original.Email != m.From.Email:
		m.OnBehalfOf, m.Relayed = original, listed || among(m.Others, m.From)
	case m.Reaction, len(replyTo) == 0, among(replyTo, m.From), noReply.MatchString(replyTo[0].Email):
	case listed && among(m.Others, replyTo[0]): // the list asks for replies to itself
	default:
		m.OnBehalfOf = replyTo[0]
	}
}

// idsIn gives the Message-IDs of a text, the last first.
func idsIn(text string) (ids []string) {
	for _, found := range slices.Backward(messageID.FindAllStringSubmatch(text, -1)) {
		ids = append(ids, found[1])
	}
	return ids[:min(len(ids), referencesMax)]
}

// Addresses reads a list entry by entry, so that a bad one costs only itself. Each comes once, in small letters.
func Addresses(list string) (all []Address) {
	seen := map[string]bool{"": true}
	for _, entry := range listEntry.FindAllString(repaired(list), -1) {
		name, rest, bracketed := strings.Cut(entry, "<")
		if !bracketed {
			name, rest = "", entry
		}
		one := Address{Name: enmime.DecodeRFC2047(name), Email: emailWritten.FindString(rest)}
		if parsed, err := rfc5322.ParseAddress(entry); err == nil {
			one = Address{enmime.DecodeRFC2047(parsed.Name), parsed.Address}
		}
		one = Address{line(strings.Trim(one.Name, ` "*\`)), strings.ToLower(line(one.Email))}
		if !seen[one.Email] {
			seen[one.Email] = true
			all = append(all, one)
		}
	}
	return all
}

// Domain gives what stands behind the @ of an address.
func Domain(address string) string {
	return strings.ToLower(address[strings.LastIndex(address, "@")+1:])
}

// repaired reads what is no UTF-8 as Windows writes it in the West.
func repaired(text string) string {
	if !utf8.ValidString(text) {
		text, _ = charmap.Windows1252.NewDecoder().String(text) // it knows every byte
	}
	return strings.ReplaceAll(text, "\x00", "")
}

func line(text string) string {
	return cut(strings.Join(strings.Fields(repaired(text)), " "), lineBytesMax)
}

func cut(text string, most int) string {
	if len(text) <= most {
		return text
	}
	return strings.ToValidUTF8(text[:most], "") + "…"
}
