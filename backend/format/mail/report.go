package mail

import (
	"bytes"
	"net/textproto"
	"regexp"
	"slices"
	"strings"

	"github.com/jhillyerd/enmime/v2"
)

// A mail is taken for a report only by its structure, its headers or its sender, never by its words alone: people forward bounces and
// write about them, and that must open a ticket.
var (
	daemonName = regexp.MustCompile(`(?i)^(e?mail(er)?[-_. ]?daemon|post[-_.]?master|mail[-_. ]?delivery[-_. ]?(sub)?(system|service)?)$`)
	// roleSender also sends alerts and relays web forms.
	roleSender    = regexp.MustCompile(`^((no|do[-_.]?not)[-_.]?reply|bounces?|mailer|daemon)\b|-bounces?(\+|$)`)
	bounceSubject = regexp.MustCompile(`(?i)^(undeliver(able|ed)|returned (e-?)?mail|failure notice|non[- ]?(delivery|remis)|` +
		`(e?mail |message )?delivery (status|fail|has failed|notification|report|error|problem)|mail (system error|failure|could not)|` +
		`(message|mail) not delivered|unzustellbar|nicht zustellbar|onbestelbaar|no se puede entregar|non recapitabile|` +
		`não é possível entregar|メール(エラー|配信エラー|送信エラー)|配信不能|退信|не ?доставлен)`)
	autoReplySubject = regexp.MustCompile(`(?i)^(auto(matic|mated)?[- ]?(reply|response)|out of office auto-?reply|automatische antwort|` +
		`automatisch antwoord|réponse automatique|respuesta automática|risposta automatica|resposta automática) ?:`)
	// Hotmail sends its complaints without the parts of RFC 5965.
	complaintSubject = regexp.MustCompile(`^complaint about message from [\d.:a-f]+$`)
	sesNotification  = regexp.MustCompile(`"notificationType\\?" ?: ?\\?"(Bounce|Complaint|Delivery)\\?"`)
	// Within Exchange, receipts and bounces differ from other mail only by the message class in winmail.dat.
	reactionClass = regexp.MustCompile(`(?i)^(report\.|ipm\.note\.rules\.ooftemplate|ipm\.microsoft mail\.(read receipt|non-delivery))`)
	reportMedia   = regexp.MustCompile(`^message/(global-)?(delivery-status|disposition-notification|feedback-report)$`)
)

// isDaemon reports whether an address is that of a mail server itself.
func isDaemon(address Address) bool {
	user, _, _ := strings.Cut(address.Email, "@")
	return daemonName.MatchString(user)
}

// isReactionByHeaders reports whether the headers show an automatic reply or a report of any kind.
func (m *Mail) isReactionByHeaders(header textproto.MIMEHeader) bool {
	lower := func(name string) string { return strings.ToLower(strings.TrimSpace(header.Get(name))) }
	has := func(name string) bool { return len(header.Values(name)) > 0 }
	user, _, _ := strings.Cut(m.From.Email, "@")
	return strings.HasPrefix(lower("Auto-Submitted"), "auto-replied") || lower("Return-Path") == "<>" ||
		lower("Precedence") == "auto_reply" || lower("X-Autoreply")+lower("X-Autorespond") != "" || lower("X-Apple-Action") == "vacation" ||
		autoReplySubject.MatchString(m.Subject) && (has("In-Reply-To") || strings.HasPrefix(lower("Auto-Submitted"), "auto")) ||
		m.isFromDaemon(header) || strings.HasPrefix(lower("Content-Type"), "multipart/report") ||
		has("X-Failed-Recipients") || has("X-MS-Exchange-Message-Is-Ndr") || has("X-Apple-Unsubscribe") ||
		complaintSubject.MatchString(m.Subject) ||
		has("X-MLServer") && !has("X-Mail-Count") && strings.HasSuffix(user, "-admin") // a notice of the list manager fml, not a post
}

// isFromDaemon reports whether a mail server is the author.
func (m *Mail) isFromDaemon(header textproto.MIMEHeader) bool {
	return isDaemon(m.From) || daemonName.MatchString(m.From.Name) && bounceSubject.MatchString(m.Subject) ||
		m.From.Email == "" && strings.Contains(strings.ToLower(header.Get("From")), "mailer-daemon")
}

// readReport recognises the reports that only the body shows, and fills in the failed recipients of a bounce and the Message-ID of the mail
// that a reaction returns. raw is the whole mail, which is searched if its MIME structure is broken.
func (m *Mail) readReport(e *enmime.Envelope, raw []byte) {
	user, _, _ := strings.Cut(m.From.Email, "@")
	isReportPart := func(file File) bool { return reportMedia.MatchString(file.Media) }
	titled := bounceSubject.MatchString(m.Subject)
	// A client that forwards a bounce may attach its parts, but changes the subject.
	structured := slices.ContainsFunc(m.Files, isReportPart) && titled
	worded := titled && roleSender.MatchString(user) && m.OnBehalfOf.Email == "" && mailFailure.MatchString(noticeIn(e.Text))
	fromSES := Domain(m.From.Email) == "sns.amazonaws.com" && sesNotification.MatchString(e.Text)
	if m.Reaction = m.Reaction || structured || worded || fromSES; !m.Reaction {
		return
	}
	m.Automatic, m.NoReceipt = true, true
	var status []byte
	m.Files = slices.DeleteFunc(m.Files, func(file File) bool {
		isStatus := isReportPart(file) && strings.HasSuffix(file.Media, "delivery-status")
		if isStatus {
			status = append(append(status, file.Content...), "\n\n"...)
		}
		return isStatus
	})
	m.readReturnedID(e.Text)
	header := e.Root.Header
	bounces, conclusive := parseBounces(string(status))
	switch {
	case conclusive:
		m.Bounces = bounces
	case fromSES:
		m.Bounces = sesBounces(e.Text)
	case slices.ContainsFunc(m.Files, isReportPart): // a complaint or a read receipt
	case header.Get("Return-Path") == "<>" && mailFailure.MatchString(noticeIn(e.Text)),
		titled || m.isFromDaemon(header) || len(status) > 0 || header.Get("X-Failed-Recipients") != "":
		_, body, _ := bytes.Cut(bytes.ReplaceAll(raw[:min(len(raw), textBytesMax)], []byte("\r"), nil), []byte("\n\n"))
		m.Bounces = m.bouncesInText(toUTF8(string(body)), Addresses(strings.Join(header.Values("X-Failed-Recipients"), ",")))
	}
}
