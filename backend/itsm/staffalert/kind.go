// Package staffalert defines the staff alert: one message to many people through the notification channels, and their answers. Everything
// that was sent or answered is in its record, so any device can continue the work. backend/itsm/paging/pager does the sending.
package staffalert

import (
	"strconv"
	"time"

	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Kind is the record kind of a staff alert.
const Kind = "staff_alert"

// The permissions to send or resend a staff alert, and to stop one.
const (
	PermissionSend = Kind + "." + policy.Create
	PermissionStop = Kind + "." + policy.Edit
)

// Fields of a staff alert, besides its title and its alert log.
const (
	FieldMessage    = "staff_message"
	FieldAudience   = "staff_audience"
	FieldGroup      = "staff_group" // the name that the site, department or service had
	FieldExercise   = "staff_exercise"
	FieldRecipients = "staff_recipients"
	FieldRounds     = "staff_rounds"
	FieldAnswers    = "staff_answers"
	FieldStopped    = "staff_stopped"
)

// ContentFields say what is sent and to whom. They are written together with the first round, and never change.
var ContentFields = []string{trait.FieldTitle, FieldMessage, FieldAudience, FieldGroup, FieldExercise, FieldRecipients}

// The values of FieldAudience.
const (
	ToSite       = "site"
	ToDepartment = "department"
	ToService    = "service"
	ToEverybody  = "everybody"
)

const (
	// SendTime is how long after it was ordered a round is still sent.
	SendTime = time.Hour
	// AnswerTime is how long after the last round answers are collected.
	AnswerTime = 24 * time.Hour
	// TextBytesMax bounds the title and message together, so that no channel shortens them, even with the mark of an exercise.
	TextBytesMax = 300
	// RecipientsMax keeps the first edit and the log of a staff alert at a size that every device can handle.
	RecipientsMax = 5000
)

// Definition returns the record kind. It is organisation-wide, so that an emergency sender at any site holds it.
func Definition() record.Kind {
	register, list := record.RuleRegister, record.RuleList
	return record.Kind{
		Name: Kind, Label: "Staff alert", Shared: true, Title: trait.FieldTitle, Like: "ticket", Curated: true,
		Fields: []record.Definition{
			{Name: trait.FieldTitle, Label: "Title", Rule: register, Type: record.TypeText, Required: true, Searchable: true},
			{Name: FieldMessage, Label: "Message text", Rule: register, Type: record.TypeText, Searchable: true},
			{Name: FieldAudience, Label: "Sent to", Rule: register, Type: record.TypeChoice, Facet: true, Choices: []record.Choice{
				{Key: ToSite, Label: "Site"}, {Key: ToDepartment, Label: "Department"}, {Key: ToService, Label: "Users of a service"},
				{Key: ToEverybody, Label: "All active people"},
			}},
			{Name: FieldGroup, Label: "Recipient group", Rule: register, Type: record.TypeText, Searchable: true},
			{Name: FieldExercise, Label: "Exercise", Rule: register, Type: record.TypeFlag, Filter: true},
			{Name: FieldStopped, Label: "Stopped", Rule: register, Type: record.TypeFlag, Filter: true},
			{Name: FieldRecipients, Label: "Recipients", Rule: register, Type: record.TypeEntry, Hidden: true},
			{Name: FieldRounds, Label: "Sending rounds", Rule: list, Type: record.TypeEntry},
			{Name: FieldAnswers, Label: "Staff answers", Rule: list, Type: record.TypeEntry},
			{Name: trait.FieldAlertLog, Label: "Alert log", Rule: list, Type: record.TypeEntry, Hidden: true},
		},
	}
}

// EncodeIDs returns the value that holds records in an order, such as that of FieldRecipients.
func EncodeIDs(ids []record.ID) record.Value {
	named := make(map[string]record.Value, len(ids))
	for i, id := range ids {
		named[strconv.Itoa(i)] = record.Ref(id)
	}
	return record.Named(named)
}

func decodeIDs(value record.Value) (ids []record.ID) {
	named := value.AsNamed()
	for i := range len(named) {
		if id := named[strconv.Itoa(i)].AsRef(); id != (record.ID{}) {
			ids = append(ids, id)
		}
	}
	return ids
}
