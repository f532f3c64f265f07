package api

import (
	"errors"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
)

// CodeNotSetUp: the operation needs a site, and this device has none yet.
const CodeNotSetUp fault.Code = "not_set_up"

// CodeChangedSince: somebody changed what was to be taken back.
const CodeChangedSince fault.Code = "changed_since"

// CodeNeverMade: the record's creation was refused; it waits for review.
const CodeNeverMade fault.Code = "never_made"

// Failure is an error as RFC 9457 describes it, with Holdfast's code.
type Failure struct {
	Type   string          `json:"type"`
	Title  string          `json:"title"`
	Status int             `json:"status"`
	Detail string          `json:"detail" doc:"what happened and what to do, for people"`
	Code   string          `json:"code" doc:"what happened, for programs; codes are only ever added"`
	Op     string          `json:"op,omitempty" doc:"the operation that failed, for engineers"`
	Errors []FailureDetail `json:"errors,omitempty"`
}

// FailureDetail points at one part of the request.
type FailureDetail struct {
	Location string `json:"location,omitempty"`
	Message  string `json:"message"`
}

// Error gives the detail.
func (p *Failure) Error() string { return p.Detail }

// GetStatus gives the HTTP status.
func (p *Failure) GetStatus() int { return p.Status }

// ContentType makes the answer application/problem+json.
func (p *Failure) ContentType(string) string { return "application/problem+json" }

// statuses maps the codes of faults. All others say that a rule stands against what was asked, as things are now: 409.
var statuses = map[fault.Code]int{
	fault.Invalid: http.StatusUnprocessableEntity, fault.NotFound: http.StatusNotFound, CodeNeverMade: http.StatusNotFound, fault.Conflict: http.StatusConflict,
	fault.Forbidden: http.StatusForbidden, fault.Unavailable: http.StatusServiceUnavailable, fault.DiskFull: http.StatusInsufficientStorage,
	fault.ReadOnly: http.StatusInsufficientStorage, fault.InUse: http.StatusConflict, fault.PortInUse: http.StatusConflict,
	fault.NewerFormat: http.StatusConflict, fault.ClockSkewed: http.StatusConflict, CodeNotSetUp: http.StatusConflict,
	workflow.FieldMissing: http.StatusUnprocessableEntity, desk.ReasonMissing: http.StatusUnprocessableEntity,
	desk.ReasonMoved: http.StatusConflict, desk.JudgedChanged: http.StatusConflict, desk.OnHold: http.StatusConflict, desk.ApprovalOpen: http.StatusConflict,
	desk.PersonInactive: http.StatusForbidden,
	desk.NotAChoice:     http.StatusUnprocessableEntity,
	workflow.NotAllowed: http.StatusConflict, record.ReasonClaimed: http.StatusConflict, "not_initial": http.StatusConflict, workflow.RoleMissing: http.StatusForbidden,
	"invite_damaged": http.StatusUnprocessableEntity, "invite_expired": http.StatusGone, "invite_used": http.StatusGone, "person_known": http.StatusConflict,
	"invite_unknown": http.StatusNotFound,
	fault.Internal:   http.StatusInternalServerError, fault.Corrupt: http.StatusInternalServerError,
}

func ProblemFrom(err error) error {
	code := fault.CodeOf(err)
	status, ok := statuses[code]
	if !ok {
		status = http.StatusConflict
	}
	problem := &Failure{
		Type: "about:blank", Title: http.StatusText(status), Status: status, Code: string(code), Detail: fault.SentenceOf(err),
	}
	var f *fault.Fault
	if errors.As(err, &f) {
		problem.Op = f.Op
	}
	return problem
}

// asProblem gives errors that huma itself raises (a body that is no JSON, a missing parameter) the same shape as ours.
func asProblem(_ huma.Context, _ string, value any) (any, error) {
	model, ok := value.(*huma.ErrorModel)
	if !ok {
		return value, nil
	}
	problem := &Failure{
		Type: "about:blank", Title: model.Title, Status: model.Status, Code: string(fault.Invalid),
		Detail: "The request does not fit this operation: " + model.Detail + ".",
	}
	for _, detail := range model.Errors {
		problem.Errors = append(problem.Errors, FailureDetail{Location: detail.Location, Message: detail.Message})
	}
	return problem, nil
}
