package web

import (
	"errors"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/site"
)

// CodeNotSetUp means that the operation needs a site and this device has none yet.
const CodeNotSetUp fault.Code = "not_set_up"

// httpStatusByCode maps fault codes to HTTP statuses. Any other code means that a rule forbids the request in the current state, and
// maps to 409.
var httpStatusByCode = map[fault.Code]int{
	fault.Invalid: http.StatusUnprocessableEntity, fault.NotFound: http.StatusNotFound, site.CodeNeverCreated: http.StatusNotFound,
	fault.Conflict: http.StatusConflict, fault.Forbidden: http.StatusForbidden, fault.Unavailable: http.StatusServiceUnavailable,
	fault.DiskFull: http.StatusInsufficientStorage, fault.ReadOnly: http.StatusInsufficientStorage, fault.InUse: http.StatusConflict,
	fault.PortInUse: http.StatusConflict, fault.NewerFormat: http.StatusConflict, fault.ClockSkewed: http.StatusConflict,
	CodeNotSetUp: http.StatusConflict, workflow.FieldMissing: http.StatusUnprocessableEntity,
	desk.ReasonMissing: http.StatusUnprocessableEntity, desk.ReasonMoved: http.StatusConflict, desk.SubjectChanged: http.StatusConflict,
	approvals.OnHold:       http.StatusConflict,
	approvals.ApprovalOpen: http.StatusConflict,
	desk.Restricted:        http.StatusForbidden,
	CodeLocalOnly:          http.StatusForbidden,
	desk.PersonInactive:    http.StatusForbidden,
	desk.NotAChoice:        http.StatusUnprocessableEntity,
	workflow.NotAllowed:    http.StatusConflict, record.ReasonClaimed: http.StatusConflict, "not_initial": http.StatusConflict,
	workflow.RoleMissing: http.StatusForbidden,
	"invite_damaged":     http.StatusUnprocessableEntity, "invite_expired": http.StatusGone, "invite_used": http.StatusGone,
	"person_known":   http.StatusConflict,
	"invite_unknown": http.StatusNotFound,
	fault.Internal:   http.StatusInternalServerError, fault.Corrupt: http.StatusInternalServerError,
	"computer_locked": http.StatusUnauthorized, "pin_wrong": http.StatusForbidden, "sign_in_code_wrong": http.StatusForbidden,
	"sign_in_delayed": http.StatusTooManyRequests,
}

// FailureFrom converts an error to a Failure with its HTTP status, code and message.
func FailureFrom(err error) *site.Failure {
	code := fault.CodeOf(err)
	status, ok := httpStatusByCode[code]
	if !ok {
		status = http.StatusConflict
	}
	problem := &site.Failure{
		Type: "about:blank", Title: http.StatusText(status), Status: status, Code: string(code), Detail: fault.SentenceOf(err),
	}
	problem.SetMessage(fault.MessageOf(err))
	var f *fault.Fault
	if errors.As(err, &f) {
		problem.Op = f.Op
	}
	if withheld, is := errors.AsType[*site.WithheldRecord](err); is {
		problem.Record = &withheld.View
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
	problem := &site.Failure{
		Type: "about:blank", Title: model.Title, Status: model.Status, Code: string(fault.Invalid),
		Detail: message.String(),
	}
	problem.SetMessage(message)
	for _, detail := range model.Errors {
		problem.Errors = append(problem.Errors, site.FailureDetail{Location: detail.Location, Message: detail.Message})
	}
	return problem, nil
}
