package mail

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// Bounce is a server's report of a failed delivery to one recipient (RFC 3464).
type Bounce struct{ Email, Status, Diagnosis string }

// IsBadAddress reports whether the address itself is bad: no such mailbox or domain, bad syntax, moved, or a domain without mail
// service. Any other status, such as a full mailbox, a policy or the sender's quota, says nothing about the address.
func (b Bounce) IsBadAddress() bool {
	status := StatusIn(b.Status)
	if status == "" || status == "5.0.0" { // some relays give the exact status only in the diagnosis
		status = StatusIn(b.Diagnosis)
	}
	return slices.Contains([]string{"5.1.1", "5.1.2", "5.1.3", "5.1.6", "5.1.10"}, status)
}

// LimitsSender reports whether a status means that the sending mailbox is over a quota or is blocked. Such a status looks permanent,
// but the same mail is accepted once the limit is lifted.
func LimitsSender(status string) bool {
	return slices.Contains([]string{"5.1.8", "5.2.0", "5.2.121", "5.2.122", "5.4.5", "5.4.6"}, status)
}

// enhancedStatus does not match inside a longer dotted number, such as an IP address.
var enhancedStatus = regexp.MustCompile(`(?:^|[^\w.])([245]\.\d{1,3}\.\d{1,3})(?:$|[^\w.]|\.(?:$|\s))`)

// StatusIn returns the first enhanced status code (RFC 3463) in a server's response, or "".
func StatusIn(response string) string {
	if found := enhancedStatus.FindStringSubmatch(response); found != nil {
		return found[1]
	}
	return ""
}

const bouncesMax = 50

// parseBounces returns the recipients whose delivery failed according to a message/delivery-status report, at most bouncesMax.
func parseBounces(report string) (bounces []Bounce) {
	for block := range strings.SplitSeq(strings.NewReplacer("\r", "", "\n ", " ", "\n\t", " ").Replace(report), "\n\n") {
		fields := map[string]string{}
		for reportLine := range strings.Lines(block) {
			name, value, _ := strings.Cut(reportLine, ":")
			fields[strings.ToLower(name)] = singleLine(value)
		}
		email := strings.ToLower(emailPattern.FindString(cmp.Or(fields["original-recipient"], fields["final-recipient"])))
		if strings.EqualFold(fields["action"], "failed") && email != "" && len(bounces) < bouncesMax {
			bounces = append(bounces, Bounce{email, fields["status"], fields["diagnostic-code"]})
		}
	}
	return bounces
}

var returnedID = regexp.MustCompile(`(?im)^message-id:\s*<.*>`)

// readReturnedID adds the Message-ID of the mail that a bounce returns, in its own part or in the text, to References.
func (m *Mail) readReturnedID(text string) {
	found := returnedID.FindString(text)
	for _, file := range m.Files {
		if strings.Contains(file.Media, "rfc822") {
			found = string(returnedID.Find(file.Content))
		}
	}
	m.References = append(messageIDsIn(found), m.References...)
}
