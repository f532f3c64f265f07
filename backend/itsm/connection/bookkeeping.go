package connection

import (
	"encoding/json"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Record kinds that the program itself maintains for connections.
const (
	KindSecret   = "connection_secret"
	KindProgress = "connection_progress" // a job's cursor and its current error
	KindDelivery = "delivery"            // an outgoing mail or webhook call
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

// Kinds returns the internal record kinds for connections' secrets, job progress and outgoing deliveries.
func Kinds() []record.Kind {
	return []record.Kind{
		DefineBookkeeping(KindSecret, "Secret", true, []record.Definition{
			{Name: FieldSealed, Label: "Encrypted value", Rule: record.RuleRegister, Type: record.TypeEntry},
		}),
		DefineBookkeeping(KindProgress, "Integration status", true, []record.Definition{
			{Name: FieldError, Label: "Error", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldLastResponse, Label: "Last response", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldPosition, Label: "Position", Rule: record.RuleRegister, Type: record.TypeText},
		}),
		DefineBookkeeping(KindDelivery, "Delivery", false, []record.Definition{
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
	}
}

// DefineBookkeeping defines an internal record kind that belongs to a connection. Unless it is shared by all sites, its records are
// restricted together with the one that they are about.
func DefineBookkeeping(name, label string, shared bool, fields []record.Definition) record.Kind {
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

// The jobs of a connection.
const (
	Inbound  = "in"
	Outbound = "out"
)

// ProgressID returns the id of the progress record of a connection's job.
func ProgressID(connection record.ID, job string) record.ID {
	return uuid.NewSHA1(connection, []byte("progress "+job))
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
