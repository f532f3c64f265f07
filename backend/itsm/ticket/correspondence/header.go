// Package correspondence models the email side of a ticket's conversation: the recipients of its messages, whom a reply to all addresses,
// and side conversations with third parties. It does no I/O.
package correspondence

import (
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/mail"
)

// RecipientsMax limits the recipients of one message, To, Cc and Bcc together.
const RecipientsMax = 50

// Header holds what an email says about a message besides its text.
type Header struct {
	Subject     string         // only in a side conversation
	From        []mail.Address // for an incoming message of a side conversation, who expects the answer
	To, Cc, Bcc []mail.Address
	Removed     []mail.Address // those whom its author took off the recipients of a reply to all
	// Requesters and Watchers are the recipients who are there only in that role. They stop counting when they lose it.
	Requesters, Watchers []mail.Address
	Parties              map[string]record.ID // by address, the merged ticket under whose number a recipient is mailed
}

// Participants returns the recipients who are there as a requester or a watcher.
func (h *Header) Participants() []mail.Address { return slices.Concat(h.Requesters, h.Watchers) }

// KeepRecipients removes from To, Cc and Bcc the addresses for which keep is false. It does not modify the lists in place.
func (h *Header) KeepRecipients(keep func(email string) bool) {
	for _, list := range []*[]mail.Address{&h.To, &h.Cc, &h.Bcc} {
		*list = slices.DeleteFunc(slices.Clone(*list), func(one mail.Address) bool { return !keep(one.Email) })
	}
}

// SetParty records that an address is mailed under the number of a merged ticket.
func (h *Header) SetParty(email string, merged record.ID) {
	if h.Parties == nil {
		h.Parties = map[string]record.ID{}
	}
	h.Parties[email] = merged
}

// Recipients returns To, Cc and Bcc, in this order.
func (h *Header) Recipients() []mail.Address { return slices.Concat(h.To, h.Cc, h.Bcc) }

// Includes reports whether a list has an email address, ignoring case.
func Includes(list []mail.Address, email string) bool {
	return slices.ContainsFunc(list, func(one mail.Address) bool { return strings.EqualFold(one.Email, email) })
}

// Overlap reports whether two lists have an address in common.
func Overlap(a, b []mail.Address) bool {
	return slices.ContainsFunc(a, func(one mail.Address) bool { return Includes(b, one.Email) })
}

// Without returns a copy of a list without the addresses of another.
func Without(list, unwanted []mail.Address) []mail.Address {
	return slices.DeleteFunc(slices.Clone(list), func(one mail.Address) bool { return Includes(unwanted, one.Email) })
}

const (
	subjectLabel = "Subject"
	partyLabel   = "Merged ticket"
)

type addressLine struct {
	label string
	list  *[]mail.Address
}

func (h *Header) addressLines() []addressLine {
	return []addressLine{
		{"From", &h.From}, {"To", &h.To}, {"Cc", &h.Cc}, {"Bcc", &h.Bcc}, {"Removed", &h.Removed},
		{"Requester", &h.Requesters}, {"Watcher", &h.Watchers},
	}
}

func singleLine(text string) string { return strings.Join(strings.Fields(text), " ") }

// encode returns the header with one line for the subject and one for each address.
func (h *Header) encode() string {
	var lines []string
	if subject := singleLine(h.Subject); subject != "" {
		lines = append(lines, subjectLabel+": "+subject)
	}
	for _, line := range h.addressLines() {
		for _, one := range *line.list {
			lines = append(lines, encodeLine(line.label, one.Name, one.Email))
		}
	}
	for _, one := range h.Recipients() {
		if merged, has := h.Parties[one.Email]; has {
			lines = append(lines, encodeLine(partyLabel, merged.String(), one.Email))
		}
	}
	return strings.Join(lines, "\n")
}

func encodeLine(label, name, email string) string {
	return singleLine(label + ": " + name + " <" + strings.ReplaceAll(email, "<", "") + ">")
}

// decodeHeader is the inverse of encode. It skips lines that it does not know.
func decodeHeader(text string) (h Header) {
	for line := range strings.SplitSeq(text, "\n") {
		label, value, _ := strings.Cut(line, ": ")
		if label == subjectLabel {
			h.Subject = value
		}
		at := strings.LastIndex(value, "<")
		if at < 0 {
			continue
		}
		address := mail.Address{Name: strings.TrimSpace(value[:at]), Email: strings.TrimSuffix(value[at+1:], ">")}
		if label == partyLabel {
			merged, _ := uuid.Parse(address.Name) // an unreadable id matches no ticket
			h.SetParty(address.Email, merged)
		}
		for _, known := range h.addressLines() {
			if known.label == label {
				*known.list = append(*known.list, address)
			}
		}
	}
	return h
}

// EntryValues returns the values of a reply or note that hold its text, its quoted part and its header. All three are stored as one text,
// because erasing an entry replaces only that. The header counts towards the quoted part, which no release mails to anybody.
func EntryValues(text, quoted string, header *Header) map[string]record.Value {
	values, below := map[string]record.Value{}, quoted
	if encoded := header.encode(); encoded != "" {
		below = strings.TrimLeft(quoted+"\n\n"+encoded, "\n")
		values[trait.ItemHeader] = record.Integer(int64(len(encoded)))
	}
	if below != "" {
		text += "\n\n" + below
	}
	values[trait.ItemText], values[trait.ItemQuoted] = record.Text(text), record.Integer(int64(len(below)))
	return values
}

// TextConcerning returns the stored text of a reply or note with only those lines of its header that concern somebody. A person who asks
// for their data must not learn who else received a blind copy.
func TextConcerning(entry record.Value, concerns func(line string) bool) string {
	header := trait.CommentHeader(entry)
	kept := slices.DeleteFunc(strings.Split(header, "\n"), func(line string) bool { return !concerns(line) })
	return strings.TrimSpace(strings.TrimSuffix(entry.AsNamed()[trait.ItemText].AsText(), header) + strings.Join(kept, "\n"))
}
