package api

import (
	"errors"
	"holdfast/backend/core/i18n"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/pinlock"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
)

// CodeNotSetUp means that the operation needs a site and this device has none yet.
const CodeNotSetUp fault.Code = "not_set_up"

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

// GetStatus returns the HTTP status.
func (f *Failure) GetStatus() int { return f.Status }

// ContentType sets the response's media type to application/problem+json.
func (f *Failure) ContentType(string) string { return "application/problem+json" }

// httpStatusByCode maps fault codes to HTTP statuses. Any other code means that a rule forbids the request in the current state, and
// maps to 409.
var httpStatusByCode = map[fault.Code]int{
	fault.Invalid: http.StatusUnprocessableEntity, fault.NotFound: http.StatusNotFound, CodeNeverCreated: http.StatusNotFound,
	fault.Conflict: http.StatusConflict, fault.Forbidden: http.StatusForbidden, fault.Unavailable: http.StatusServiceUnavailable,
	fault.DiskFull: http.StatusInsufficientStorage, fault.ReadOnly: http.StatusInsufficientStorage, fault.InUse: http.StatusConflict,
	fault.PortInUse: http.StatusConflict, fault.NewerFormat: http.StatusConflict, fault.ClockSkewed: http.StatusConflict,
	CodeNotSetUp: http.StatusConflict, workflow.FieldMissing: http.StatusUnprocessableEntity,
	desk.ReasonMissing: http.StatusUnprocessableEntity, desk.ReasonMoved: http.StatusConflict, desk.SubjectChanged: http.StatusConflict,
	desk.OnHold:         http.StatusConflict,
	desk.ApprovalOpen:   http.StatusConflict,
	desk.Restricted:     http.StatusForbidden,
	CodeLocalOnly:       http.StatusForbidden,
	desk.PersonInactive: http.StatusForbidden,
	desk.NotAChoice:     http.StatusUnprocessableEntity,
	workflow.NotAllowed: http.StatusConflict, record.ReasonClaimed: http.StatusConflict, "not_initial": http.StatusConflict,
	workflow.RoleMissing: http.StatusForbidden,
	"invite_damaged":     http.StatusUnprocessableEntity, "invite_expired": http.StatusGone, "invite_used": http.StatusGone,
	"person_known":   http.StatusConflict,
	"invite_unknown": http.StatusNotFound,
	fault.Internal:   http.StatusInternalServerError, fault.Corrupt: http.StatusInternalServerError,
	pinlock.Locked: http.StatusUnauthorized, pinlock.PINWrong: http.StatusForbidden, pinlock.CodeWrong: http.StatusForbidden,
	pinlock.Delayed: http.StatusTooManyRequests,
}

// ProblemFrom converts an error to a Failure with the matching HTTP status.
func ProblemFrom(err error) error { return FailureFrom(err) }

// FailureFrom converts an error to a Failure with its HTTP status, code and message, for use as part of another response.
func FailureFrom(err error) *Failure {
	code := fault.CodeOf(err)
	status, ok := httpStatusByCode[code]
	if !ok {
		status = http.StatusConflict
	}
	problem := &Failure{
		Type: "about:blank", Title: http.StatusText(status), Status: status, Code: string(code), Detail: fault.SentenceOf(err),
		message: fault.MessageOf(err),
	}
	var f *fault.Fault
	if errors.As(err, &f) {
		problem.Op = f.Op
	}
	if withheld, is := errors.AsType[*withheldRecord](err); is {
		problem.Record = &withheld.view
	}
	return problem
}

// convertHumaError converts huma's own errors, such as invalid JSON or a missing parameter, to a Failure.
func convertHumaError(_ huma.Context, _ string, value any) (any, error) {
	model, ok := value.(*huma.ErrorModel)
	if !ok {
		return value, nil
	}
	message := i18n.T("api.invalidRequest", "The request is not valid for this operation: {{.detail}}.", "detail", model.Detail)
	if len(model.Errors) > 0 && model.Errors[0].Location == "path.id" {
		message = i18n.T("api.malformedID", "The record was not found, because its ID is incomplete or mistyped. Check the link.")
	}
	problem := &Failure{
		Type: "about:blank", Title: model.Title, Status: model.Status, Code: string(fault.Invalid),
		Detail: message.String(), message: message,
	}
	for _, detail := range model.Errors {
		problem.Errors = append(problem.Errors, FailureDetail{Location: detail.Location, Message: detail.Message})
	}
	return problem, nil
}
