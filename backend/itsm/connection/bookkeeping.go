package connection

import (
	"encoding/json"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Record kinds that the program itself maintains for connections.
const (
	KindSecret   = "connection_secret"
	KindProgress = "connection_progress" // a job's cursor and its current error
	KindDelivery = "delivery"            // an outgoing mail or webhook call
	KindMail     = "mail"                // an incoming mail, with the original message
)

// Fields of these kinds.
const (
	FieldConnection     = "connection"
	FieldSealed         = "sealed"
	FieldError          = "trouble"
	FieldLastResponse   = "last_answer" // the remote system's last response, verbatim
	FieldPosition       = "position"    // the job's cursor as JSON, in a format of the job's choosing
	FieldAbout          = "about"
	FieldRecipient      = "recipient"
	FieldTopic          = "tells" // the key of a notice, or the names of the edited fields
	FieldDeliveryStatus = "delivery_status"
	FieldAttempts       = "tries"
	FieldNextAttempt    = "next_try"
	FieldSender         = "sender"
	FieldMessageID      = "message_id"
	FieldOutcome        = "mail_outcome"
	FieldNoReceipt      = "no_receipt"
	// FieldBlockedSender is an address whose further mail to the same mailbox is held. It is stored on the mail that gave the reason, so
	// that it is restricted and erased with that mail.
	FieldBlockedSender = "blocked_sender"
	// FieldSenderFailed marks a mail that is held only because its sender failed the mail server's check.
	FieldSenderFailed = "sender_check_failed"
	// FieldDisclosed marks a delivery whose Message-ID others have seen, so that it no longer proves who answers it.
	FieldDisclosed = "message_id_disclosed"
)

// Delivery statuses.
const (
	Waiting = "waiting"
	Sent    = "sent"
	Failed  = "failed"
	Dropped = "dropped"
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

// IsHeld reports whether a record, which may be nil, is a mail that waits in the spam list.
func IsHeld(state *record.State) bool {
	return state != nil && !state.Archived && (state.Text(FieldOutcome) == HeldAsSpam || state.Text(FieldOutcome) == HeldAsBlocked)
}

// bookkeepingKinds returns the internal record kinds for connections' secrets, job progress, outgoing deliveries and received mail.
func bookkeepingKinds() []record.Kind {
	define := func(name, label string, shared bool, fields []record.Definition) record.Kind {
		fields = append([]record.Definition{
			{Name: trait.FieldTitle, Label: "Title", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldConnection, Label: "Integration", Rule: record.RuleRegister, Type: record.TypeRef, Filter: true},
		}, fields...)
		kind := record.Kind{Name: name, Label: label, Shared: shared, Title: trait.FieldTitle, Fields: fields}
		if !shared {
			kind.RestrictedWith = []string{FieldAbout}
		}
		return trait.Compose(kind, trait.Privileged, trait.Internal)
	}
	return []record.Kind{
		define(KindSecret, "Secret", true, []record.Definition{
			{Name: FieldSealed, Label: "Encrypted value", Rule: record.RuleRegister, Type: record.TypeEntry},
		}),
		define(KindProgress, "Integration status", true, []record.Definition{
			{Name: FieldError, Label: "Error", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldLastResponse, Label: "Last response", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldPosition, Label: "Position", Rule: record.RuleRegister, Type: record.TypeText},
		}),
		define(KindDelivery, "Delivery", false, []record.Definition{
			{Name: FieldAbout, Label: "Related record", Rule: record.RuleRegister, Type: record.TypeRef, Filter: true},
			{
				Name: FieldRecipient, Label: "Recipient", Rule: record.RuleRegister, Type: record.TypeRef, Target: identity.Person,
				Filter: true,
			},
			{Name: FieldTopic, Label: "Event", Rule: record.RuleRegister, Type: record.TypeText},
			{
				Name: FieldDeliveryStatus, Label: "Delivery status", Rule: record.RuleRegister, Type: record.TypeChoice, Facet: true,
				Choices: []record.Choice{
					{Key: Waiting, Label: "Pending"},
					{Key: Sent, Label: "Sent"},
					{Key: Failed, Label: "Not delivered"},
					{Key: Dropped, Label: "No longer needed"},
				},
			},
			{Name: FieldAttempts, Label: "Attempts", Rule: record.RuleRegister, Type: record.TypeInteger},
			{Name: FieldNextAttempt, Label: "Next attempt", Rule: record.RuleRegister, Type: record.TypeInstant},
			{Name: FieldLastResponse, Label: "Last response", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldDisclosed, Label: "Message ID seen by others", Rule: record.RuleRegister, Type: record.TypeFlag, Appended: true},
		}),
		define(KindMail, "Email", false, []record.Definition{
			{Name: FieldAbout, Label: "Related record", Rule: record.RuleRegister, Type: record.TypeRef, Filter: true},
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
		}),
	}
}

// SecretID returns the id of the record that holds a connection's secret.
func SecretID(connection record.ID) record.ID { return uuid.NewSHA1(connection, []byte("secret")) }

// ExposedKey marks the stored value of a secret that a former emergency sender can still decrypt.
const ExposedKey = "exposed"

// IsExposed reports whether a secret record, which may be nil, holds a secret that a former emergency sender can still decrypt.
func IsExposed(secret *record.State) bool {
	return secret != nil && secret.Shown(FieldSealed).AsNamed()[ExposedKey].AsFlag()
}

// The jobs of a connection.
const (
	Inbound  = "in"
	Outbound = "out"
)

// ProgressID returns the id of the progress record of a connection's job.
func ProgressID(connection record.ID, job string) record.ID {
	return uuid.NewSHA1(connection, []byte("progress "+job))
}

// MailID returns the id of the record for the mail with the given Message-ID.
func MailID(messageID string) record.ID {
	return uuid.NewSHA1(uuid.NameSpaceURL, []byte("mid:"+messageID))
}

// Backoff returns the delay after the given number of failed attempts, counted from 1. It returns false after ten attempts, which span
// three days.
func Backoff(attempts int64) (time.Duration, bool) {
	pauses := []time.Duration{
		5 * time.Second, 5 * time.Minute, 30 * time.Minute, 2 * time.Hour, 5 * time.Hour, 10 * time.Hour, 14 * time.Hour, 20 * time.Hour,
		24 * time.Hour,
	}
	if attempts > int64(len(pauses)) {
		return 0, false
	}
	return pauses[max(attempts, 1)-1], true
}

// EncodePosition encodes a job's cursor for FieldPosition. The cursor must be encodable as JSON.
func EncodePosition(cursor any) record.Value {
	raw, _ := json.Marshal(cursor)
	return record.Text(string(raw))
}

// DecodePosition returns the cursor of a progress record. If it is missing or unreadable, the result is the zero value and the job
// starts over.
func DecodePosition[T any](progress *record.State) (position T) {
	if progress != nil && json.Unmarshal([]byte(progress.Text(FieldPosition)), &position) != nil {
		return *new(T)
	}
	return position
}

// WaitingDeliveriesFilter returns the filter that selects a connection's waiting deliveries.
func WaitingDeliveriesFilter(connection record.ID) map[string][]string {
	return map[string][]string{FieldConnection: {connection.String()}, FieldDeliveryStatus: {Waiting}}
}
