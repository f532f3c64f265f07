package mail

import (
	"cmp"
	"regexp"
	"strings"
)

// historyRule is the line that Outlook sets above what it quotes.
const historyRule = "________________________________"

const fromWords = `\**(?:From|Von|De|Da|Van|Od|Från|Fra) ?:\**`

var (
	signature = regexp.MustCompile(`(?m)^(-- ?|Sent from my \S+|Von meinem \S+ gesendet)$`)
	history   = regexp.MustCompile(`(?mi)^(` + historyRule + `$|-{3,} ?(Original Message|Ursprüngliche Nachricht|Message d'origine)|` +
		fromWords + `.+(\n\**\pL+ ?:.*){3})`)
	attribution   = regexp.MustCompile(`(?m)^(On|Am|Le|El|Il|Op) .*\d.*\n?.*(wrote|schrieb|écrit|escribió|scritto|schreef).*(\n.*)?:\s*\z`)
	forwarding    = regexp.MustCompile(`(?i)^(fwd?|wg|tr):\s*`)
	forwardedFrom = regexp.MustCompile(`(?m)^[> ]*` + fromWords + `(.+)`)
)

// Said divides the text into what its sender says and what only hangs below it. A first mail and a forwarded one have no history: what they quote is news here.
// Answers between quoted lines stay, and so does everything where nothing else would.
func (m *Mail) Said(reply bool) (said, below string) {
	end := len(m.Text)
	if forwarding.MatchString(m.Subject) {
		return m.Text, ""
	}
	if at := history.FindStringIndex(m.Text); at != nil {
		end = at[0]
	}
	end = beforeQuotes(m.Text[:end])
	if end < len(m.Text) && !reply {
		return m.Text, ""
	}
	if at := signature.FindStringIndex(m.Text[:end]); at != nil {
		end = beforeQuotes(m.Text[:at[0]])
	}
	if said = strings.TrimSpace(m.Text[:end]); said == "" {
		return m.Text, ""
	}
	return said, strings.TrimSpace(m.Text[end:])
}

// beforeQuotes gives where the quoted lines at the end of a text begin, with the line that says who wrote them.
func beforeQuotes(text string) int {
	end, at := 0, 0
	for one := range strings.Lines(text) {
		if at += len(one); strings.TrimSpace(one) != "" && one[0] != '>' {
			end = at
		}
	}
	if found := attribution.FindStringIndex(text[:end]); found != nil {
		return found[0]
	}
	return end
}

// Forwarded gives who wrote what a mail passes on, and its subject; false for other mail.
func (m *Mail) Forwarded() (from Address, subject string, is bool) {
	found := forwardedFrom.FindStringSubmatch(m.Text)
	if found == nil || !forwarding.MatchString(m.Subject) {
		return Address{}, "", false
	}
	from = cmp.Or(Addresses(strings.ReplaceAll(found[1], ",", ""))...)
	return from, forwarding.ReplaceAllString(m.Subject, ""), from.Email != ""
}

var numberWritten = regexp.MustCompile(`\b([A-Z]{2,4}-)?[A-Z][A-Z0-9]{1,7}-\d{5,}\b`)

// NumberIn gives the first number of a ticket in a text, which may lack the letters of its kind; "": there is none.
func NumberIn(text string) string { return numberWritten.FindString(text) }
