package service

import (
	"errors"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/remote"
)

// ExplainRejection turns a provider's refusal into a fault that quotes its response. Other errors are returned unchanged.
func ExplainRejection(op string, err error) error {
	if rejection, is := errors.AsType[*remote.Rejection](err); is {
		return fault.New(fault.Invalid, op, i18n.T(
			"channel.refused", "The provider refused the message: {{.response}}", "response", rejection.Response,
		))
	}
	return err
}
