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

// The kinds that the program keeps about connections.
const (
	KindSecret   = "connection_secret"
	KindProgress = "connection_progress" // how far a job has come, and what is in its way
	KindDelivery = "delivery"            // a mail or a call that goes out
	KindMail     = "mail"                // one that came in, with its original
)

// Their fields.
const (
	FieldConnection = "connection"
	FieldSealed     = "sealed"
	FieldTrouble    = "trouble"
	FieldAnswer     = "last_answer" // the other side's own words
	FieldPosition   = "position"    // JSON, which each job reads in its own way
	FieldAbout      = "about"
	FieldRecipient  = "recipient"
	FieldTells      = "tells" // the key of a notice, or the names of the fields that changed
	FieldStanding   = "delivery_status"
	FieldTries      = "tries"
	FieldNextTry    = "next_try"
	FieldSender     = "sender"
	FieldMessageID  = "message_id"
	FieldOutcome    = "mail_outcome"
	FieldNoReceipt  = "no_receipt"
)

// How it stands with a delivery.
const (
	Waiting = "waiting"
	Sent    = "sent"
	Failed  = "failed"
	Dropped = "dropped"
)

// What became of a mail.
const (
	Opened   = "opened"
	Replied  = "replied"
	Noted    = "noted"
	SetAside = "set_aside"
)

func clericalKinds() []record.Kind {
	kept := func(name, label string, shared bool, fields []record.Definition) record.Kind {
		fields = append([]record.Definition{
			{Name: trait.FieldTitle, Label: "Title", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldConnection, Label: "Connection", Rule: record.RuleRegister, Type: record.TypeRef, Filter: true},
		}, fields...)
		return trait.Compose(record.Kind{Name: name, Label: label, Shared: shared, Title: trait.FieldTitle, Fields: fields}, trait.Operating, trait.Clerical)
	}
	return []record.Kind{
		kept(KindSecret, "Secret", true, []record.Definition{
			{Name: FieldSealed, Label: "Sealed", Rule: record.RuleRegister, Type: record.TypeEntry},
		}),
		kept(KindProgress, "Progress", true, []record.Definition{
			{Name: FieldTrouble, Label: "Trouble", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldAnswer, Label: "Last answer", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldPosition, Label: "Position", Rule: record.RuleRegister, Type: record.TypeText},
		}),
		kept(KindDelivery, "Delivery", false, []record.Definition{
			{Name: FieldAbout, Label: "About", Rule: record.RuleRegister, Type: record.TypeRef, Filter: true},
			{Name: FieldRecipient, Label: "Recipient", Rule: record.RuleRegister, Type: record.TypeRef, Target: identity.Person, Filter: true},
			{Name: FieldTells, Label: "Tells", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldStanding, Label: "Delivery", Rule: record.RuleRegister, Type: record.TypeChoice, Facet: true, Choices: []record.Choice{
				{Key: Waiting, Label: "Waits"},
				{Key: Sent, Label: "Sent"},
				{Key: Failed, Label: "Not delivered"},
				{Key: Dropped, Label: "No longer needed"},
			}},
			{Name: FieldTries, Label: "Tries", Rule: record.RuleRegister, Type: record.TypeInteger},
			{Name: FieldNextTry, Label: "Next try", Rule: record.RuleRegister, Type: record.TypeInstant},
			{Name: FieldAnswer, Label: "Last answer", Rule: record.RuleRegister, Type: record.TypeText},
		}),
		kept(KindMail, "Mail", false, []record.Definition{
			{Name: FieldAbout, Label: "About", Rule: record.RuleRegister, Type: record.TypeRef, Filter: true},
			{Name: FieldSender, Label: "Sender", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldMessageID, Label: "Message id", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldOutcome, Label: "What became of it", Rule: record.RuleRegister, Type: record.TypeChoice, Facet: true, Choices: []record.Choice{
				{Key: Opened, Label: "Opened a ticket"},
				{Key: Replied, Label: "Became a reply"},
				{Key: Noted, Label: "Became a note"},
				{Key: SetAside, Label: "Set aside"},
			}},
			{Name: FieldNoReceipt, Label: "Gets no receipt", Rule: record.RuleRegister, Type: record.TypeFlag},
			{Name: trait.FieldStart, Label: "Start", Rule: record.RuleRegister, Type: record.TypeInstant},
			{Name: trait.FieldEnd, Label: "End", Rule: record.RuleRegister, Type: record.TypeInstant},
			attachment.Definition(),
		}),
	}
}

// SecretOf gives the id of a connection's secret.
func SecretOf(connection record.ID) record.ID { return uuid.NewSHA1(connection, []byte("secret")) }

// The jobs that a connection has.
const (
	In  = "in"
	Out = "out"
)

// ProgressOf gives the id of what is kept of a job.
func ProgressOf(connection record.ID, job string) record.ID {
	return uuid.NewSHA1(connection, []byte("progress "+job))
}

// MailCalled gives the id of the mail with a Message-ID.
func MailCalled(messageID string) record.ID {
	return uuid.NewSHA1(uuid.NameSpaceURL, []byte("mid:"+messageID))
}

// Backoff gives the pause after so many failed tries, from 1; false after ten, which take three days.
func Backoff(tries int64) (time.Duration, bool) {
	pauses := []time.Duration{
		5 * time.Second, 5 * time.Minute, 30 * time.Minute, 2 * time.Hour, 5 * time.Hour, 10 * time.Hour, 14 * time.Hour, 20 * time.Hour, 24 * time.Hour,
	}
	if tries > int64(len(pauses)) {
		return 0, false
	}
	return pauses[max(tries, 1)-1], true
}

// Position gives how far a job has come, as it is kept. It takes plain data.
func Position(of any) record.Value {
	raw, _ := json.Marshal(of)
	return record.Text(string(raw))
}

// PositionIn reads it back. Where there is none that can be read, a job begins anew.
func PositionIn[T any](progress *record.State) (position T) {
	if progress != nil && json.Unmarshal([]byte(progress.Text(FieldPosition)), &position) != nil {
		return *new(T)
	}
	return position
}

// WaitingAt gives the filter for the deliveries that wait at a connection.
func WaitingAt(connection record.ID) map[string][]string {
	return map[string][]string{FieldConnection: {connection.String()}, FieldStanding: {Waiting}}
}
