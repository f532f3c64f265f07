// Package mailmodel defines mailboxes and received mail, and the requests and results of their tests.
package mailmodel

import (
	"github.com/google/uuid"

	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/connection"
)

// KindMail is the record kind of an incoming mail, with the original message.
const KindMail = "mail"

// Fields of a received mail.
const (
	FieldSender    = "sender"
	FieldMessageID = "message_id"
	FieldOutcome   = "mail_outcome"
	FieldNoReceipt = "no_receipt"
	// FieldBlockedSender is an address whose further mail to the same mailbox is held. It is stored on the mail that gave the reason, so
	// that it is restricted and erased with that mail.
	FieldBlockedSender = "blocked_sender"
	// FieldSenderFailed marks a mail that is held only because its sender failed the mail server's check.
	FieldSenderFailed = "sender_check_failed"
)

// Outcomes of an incoming mail.
const (
	Opened   = "opened"
	Replied  = "replied"
	Noted    = "noted"
	SetAside = "set_aside"
)

// Outcomes of the record that holds a suspected spam mail. Once released, the mail gets a second, ordinary record.
const (
	HeldAsSpam    = "spam"
	HeldAsBlocked = "blocked"
	Released      = "released" // the leader archives the record when it has received the mail
	Expired       = "expired"
)

// Kinds returns the record kinds of mailboxes and received mail.
func Kinds() []record.Kind { return []record.Kind{mailboxKind(), mailKind()} }

func mailKind() record.Kind {
	return connection.DefineBookkeeping(KindMail, "Email", false, []record.Definition{
		{Name: connection.FieldAbout, Label: "Related record", Rule: record.RuleRegister, Type: record.TypeRef, Filter: true},
		{Name: FieldSender, Label: "Sender", Rule: record.RuleRegister, Type: record.TypeText},
		{Name: FieldMessageID, Label: "Message ID", Rule: record.RuleRegister, Type: record.TypeText},
		{
			Name: FieldOutcome, Label: "Outcome", Rule: record.RuleRegister, Type: record.TypeChoice, Facet: true,
			Choices: []record.Choice{
				{Key: Opened, Label: "Ticket created"},
				{Key: Replied, Label: "Added as reply"},
				{Key: Noted, Label: "Added as internal note"},
				{Key: SetAside, Label: "Ignored (duplicate, loop or automatic reply)"},
				{Key: HeldAsSpam, Label: "Flagged as spam"},
				{Key: HeldAsBlocked, Label: "From a blocked sender"},
				{Key: Released, Label: "Released from spam"},
				{Key: Expired, Label: "Expired"},
			},
		},
		{Name: FieldNoReceipt, Label: "Confirmation email suppressed", Rule: record.RuleRegister, Type: record.TypeFlag},
		{Name: trait.FieldStart, Label: "Start", Rule: record.RuleRegister, Type: record.TypeInstant},
		{Name: trait.FieldEnd, Label: "End", Rule: record.RuleRegister, Type: record.TypeInstant, Start: trait.FieldStart},
		attachment.Definition(),
		{
			Name: FieldBlockedSender, Label: "Blocked sender", Rule: record.RuleRegister, Type: record.TypeText, Filter: true,
			Appended: true,
		},
		{Name: FieldSenderFailed, Label: "Sender check failed", Rule: record.RuleRegister, Type: record.TypeFlag, Appended: true},
	})
}

// IsHeld reports whether a record, which may be nil, is a mail that waits in the spam list.
func IsHeld(state *record.State) bool {
	return state != nil && !state.Archived && (state.Text(FieldOutcome) == HeldAsSpam || state.Text(FieldOutcome) == HeldAsBlocked)
}

// MailID returns the id of the record for the mail with the given Message-ID.
func MailID(messageID string) record.ID {
	return uuid.NewSHA1(uuid.NameSpaceURL, []byte("mid:"+messageID))
}
