package mail

import (
	"regexp"
	"slices"
	"strings"
)

// Bounce is a server's report of a failed delivery to one recipient.
type Bounce struct {
	Email, Status, Diagnosis string
	inferred                 bool // the report does not clearly tie the status to this address
}

// senderRefused matches a response about the sender, for which some servers use the statuses meant for recipients.
var senderRefused = regexp.MustCompile(`(?i)sender( address| domain)? (rejected|refused|verif|unknown|invalid|not found|does not)|` +
	`(invalid|unknown|bad) sender|(after|reply to) MAIL FROM|too many (recipients|messages)|spamhaus|(black|block) ?list`)

// IsBadAddress reports whether the address itself is bad: no such mailbox or domain, bad syntax, moved, or a domain without mail
// service. Any other status, such as a full mailbox, a policy or the sender's quota, says nothing about the address.
func (b Bounce) IsBadAddress() bool {
	isBad := func(status string) bool {
		return slices.Contains([]string{"5.1.1", "5.1.2", "5.1.3", "5.1.6", "5.1.10"}, status)
	}
	// Some relays give the exact status only in the diagnosis, and others report any refusal as 5.1.1.
	statuses := slices.DeleteFunc([]string{StatusIn(b.Status), StatusIn(b.Diagnosis)}, func(status string) bool {
		return status == "" || status == "5.0.0" || status == "5.1.0"
	})
	return len(statuses) > 0 && isBad(statuses[0]) && isBad(statuses[len(statuses)-1]) && !b.inferred &&
		!senderRefused.MatchString(b.Diagnosis)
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

// parseBounces returns the recipients whose delivery failed according to the fields of a delivery status (RFC 3464), at most bouncesMax.
// conclusive means that the outcome for some recipient is stated, be it a failure, a delay or a delivery.
func parseBounces(report string) (bounces []Bounce, conclusive bool) {
	fields := map[string]string{}
	endRecipient := func() {
		email := strings.ToLower(emailPattern.FindString(fields["original-recipient"] + " " + fields["final-recipient"]))
		action := strings.ToLower(fields["action"])
		failed := strings.HasPrefix(action, "fail") || action == "expired" || action == "" && strings.HasPrefix(fields["status"], "5")
		conclusive = conclusive || email != "" && (failed || action != "")
		if failed && email != "" && len(bounces) < bouncesMax {
			bounces = append(bounces, Bounce{Email: email, Status: fields["status"], Diagnosis: fields["diagnostic-code"]})
		}
		clear(fields)
	}
	for line := range strings.Lines(strings.NewReplacer("\r", "", "\n ", " ", "\n\t", " ").Replace(report)) {
		name, value, _ := strings.Cut(line, ":")
		name = strings.ToLower(strings.TrimSpace(name))
		if name == "" || fields[name] != "" && strings.HasSuffix(name, "-recipient") { // some servers omit the empty line
			endRecipient()
		}
		if slices.Contains([]string{"original-recipient", "final-recipient", "action", "status", "diagnostic-code"}, name) {
			fields[name] = singleLine(value)
		}
	}
	endRecipient()
	return bounces, conclusive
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
