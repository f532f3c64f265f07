package mail

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// Bounce is what a server says of one recipient whom it has given up on (RFC 3464).
type Bounce struct{ Email, Status, Diagnosis string }

// Lasting reports whether the address itself is bad. A full mailbox, a size or a policy says nothing of that.
func (b Bounce) Lasting() bool {
	passing := []string{"5.7.", "5.2.2", "5.2.3", "5.3.4"}
	return strings.HasPrefix(b.Status, "5.") && !slices.ContainsFunc(passing, func(code string) bool { return strings.HasPrefix(b.Status, code) })
}

const bouncesMax = 50

func bouncesIn(report string) (bounces []Bounce) {
	for block := range strings.SplitSeq(strings.NewReplacer("\r", "", "\n ", " ", "\n\t", " ").Replace(report), "\n\n") {
		said := map[string]string{}
		for one := range strings.Lines(block) {
			name, value, _ := strings.Cut(one, ":")
			said[strings.ToLower(name)] = line(value)
		}
		email := strings.ToLower(emailWritten.FindString(cmp.Or(said["original-recipient"], said["final-recipient"])))
		if strings.EqualFold(said["action"], "failed") && email != "" && len(bounces) < bouncesMax {
			bounces = append(bounces, Bounce{email, said["status"], said["diagnostic-code"]})
		}
	}
	return bounces
}

var returnedID = regexp.MustCompile(`(?im)^message-id:\s*<.*>`)

// readReturned finds the mail that a bounce sends back, in a part of its own or in the text.
func (m *Mail) readReturned(text string) {
	found := returnedID.FindString(text)
	for _, file := range m.Files {
		if strings.Contains(file.Media, "rfc822") {
			found = string(returnedID.Find(file.Content))
		}
	}
	m.References = append(idsIn(found), m.References...)
}
