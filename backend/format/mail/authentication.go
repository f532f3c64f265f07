package mail

import (
	"net/textproto"
	"slices"
	"strings"
	"unicode"
)

// Verdict is what mail servers have found out about the address in From.
type Verdict int

// The verdicts. Anybody can write an Authentication-Results header (RFC 8601), so only the receiving server's own can give Passed. A
// failure counts from any header, because a sender gains nothing by making one up.
const (
	Unchecked Verdict = iota
	Passed
	Doubted // SPF or Microsoft's composite check has failed, as it does for much honest mail from domains without DMARC
	Failed  // DMARC has failed
)

// Receiver describes the server that has delivered a mail. The zero Receiver is not known to check senders.
type Receiver struct {
	Names      []string // the authserv-ids under which it writes its results
	IsExchange bool     // Exchange Online usually writes no authserv-id, and marks its own users' mail instead of checking it
}

// authentication holds the headers from which a verdict follows.
type authentication struct {
	results      []string // the topmost first
	isInternal   bool     // Exchange says that a user of its organisation has signed in; it removes this header from outside mail
	hasOneAuthor bool     // otherwise the server may have checked another address than the one in Mail.From
}

func readAuthentication(header textproto.MIMEHeader) authentication {
	return authentication{
		results:      header.Values("Authentication-Results"),
		isInternal:   slices.Equal(header.Values("X-MS-Exchange-Organization-AuthAs"), []string{"Internal"}),
		hasOneAuthor: len(header.Values("From")) == 1 && len(Addresses(header.Get("From"))) == 1,
	}
}

// Verdict judges the address in From. A server puts its header above those that the mail came with, so only the topmost one can pass it.
func (m *Mail) Verdict(by Receiver) Verdict {
	var topmost authResults
	domain, verdict := Domain(m.From.Email), Unchecked
	for i, header := range m.authentication.results {
		found := parseAuthResults(header)
		if i == 0 {
			topmost = found
		}
		for _, one := range found.checks {
			switch {
			case one.result != "fail", one.domain != "" && !one.covers(domain):
			case one.method == "dmarc":
				return Failed
			case one.method == "spf", one.method == "compauth":
				verdict = Doubted
			}
		}
	}
	isOwn := by.IsExchange && topmost.server == "" ||
		topmost.server != "" && slices.ContainsFunc(by.Names, func(name string) bool { return strings.EqualFold(name, topmost.server) })
	passes := slices.ContainsFunc(topmost.checks, func(one authCheck) bool { return one.result == "pass" && one.covers(domain) })
	cameFromOutside := slices.ContainsFunc(topmost.checks, func(one authCheck) bool { return one.method == "spf" })
	if m.authentication.hasOneAuthor && !topmost.isAmbiguous &&
		(isOwn && passes || by.IsExchange && m.authentication.isInternal && !cameFromOutside) {
		return Passed
	}
	return verdict
}

// authResults is one Authentication-Results header, in lower case.
type authResults struct {
	server      string // its authserv-id, or ""
	checks      []authCheck
	isAmbiguous bool // text that the sender chose, such as the envelope address, may have ended a comment or a quoted string early
}

// authCheck is the result of one method, such as dkim=pass, for a domain.
type authCheck struct{ method, result, domain string }

// covers reports whether the check is aligned with a domain: it is about that domain or a parent of it.
func (c authCheck) covers(domain string) bool {
	return strings.Contains(c.domain, ".") && (domain == c.domain || strings.HasSuffix(domain, "."+c.domain))
}

// checkedIdentities lists the properties that name the domain of a check, by method.
var checkedIdentities = map[string][]string{"dmarc": {"header.from"}, "dkim": {"header.d", "header.i"}, "spf": {"smtp.mailfrom"}}

// parseAuthResults reads a header. It does not use go-msgauth, which rejects Exchange's form and takes the content of comments and
// quoted strings for results.
func parseAuthResults(header string) (found authResults) {
	header, found.isAmbiguous = withoutComments(strings.ToLower(header))
	for i, part := range strings.Split(header, ";") {
		words := strings.Fields(part)
		if len(words) == 0 {
			continue
		}
		method, result, isCheck := strings.Cut(words[0], "=")
		if !isCheck {
			if i == 0 {
				found.server = words[0]
			}
			continue
		}
		check := authCheck{method: method, result: result}
		for _, word := range words[1:] {
			if name, value, _ := strings.Cut(word, "="); check.domain == "" && slices.Contains(checkedIdentities[method], name) {
				check.domain = Domain(value)
			}
		}
		found.checks = append(found.checks, check)
	}
	return found
}

// withoutComments removes a header's comments and quotation marks, and masks the separators inside quoted strings.
func withoutComments(header string) (plain string, isAmbiguous bool) {
	var out strings.Builder
	depth, isQuoted := 0, false
	for _, char := range header {
		switch {
		case char == '\\', char == '"' && depth > 0, char == ')' && depth == 0 && !isQuoted:
			isAmbiguous = true
		case char == '"':
			isQuoted = !isQuoted
		case isQuoted && (char == ';' || char == '=' || unicode.IsSpace(char)):
			out.WriteByte('_')
		case isQuoted:
			out.WriteRune(char)
		case char == '(':
			depth++
		case char == ')':
			depth--
			out.WriteByte(' ')
		case depth == 0:
			out.WriteRune(char)
		}
	}
	return out.String(), isAmbiguous || isQuoted || depth > 0
}
