package site

import (
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// CodeChangedSince means that an edit cannot be undone because the record was edited again.
const CodeChangedSince fault.Code = "changed_since"

// CodeNeverCreated means that the edit that creates the record was parked for review.
const CodeNeverCreated fault.Code = "never_made"

// Failure is an RFC 9457 problem document with Holdfast's error code.
type Failure struct {
	Type   string          `json:"type"`
	Title  string          `json:"title"`
	Status int             `json:"status"`
	Detail string          `json:"detail" doc:"a human-readable message that says what happened and what to do"`
	Code   string          `json:"code" doc:"a machine-readable error code; existing codes never change"`
	Op     string          `json:"op,omitempty" doc:"the operation that failed, for troubleshooting"`
	Errors []FailureDetail `json:"errors,omitempty"`
	Record *RecordView     `json:"record,omitempty" doc:"for the code restricted: the record's placeholder"`

	message i18n.Text // what Detail says, for other languages
}

// FailureDetail points at one part of the request.
type FailureDetail struct {
	Location string `json:"location,omitempty"`
	Message  string `json:"message"`
}

// Error returns the detail.
func (f *Failure) Error() string { return f.Detail }

// SetMessage sets what [Failure.Translate] puts into the detail.
func (f *Failure) SetMessage(message i18n.Text) { f.message = message }

// Translate writes the detail in a language, if the failure has a message.
func (f *Failure) Translate(locale i18n.Locale) {
	if !f.message.IsZero() {
		f.Detail = locale.Text(f.message)
	}
}

// GetStatus returns the HTTP status.
func (f *Failure) GetStatus() int { return f.Status }

// ContentType sets the response's media type to application/problem+json.
func (f *Failure) ContentType(string) string { return "application/problem+json" }
