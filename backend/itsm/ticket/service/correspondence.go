package service

import (
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/ticket/correspondence"
)

const OpSendEmail = "api.sendEmail"

func InvalidEmail(message i18n.Text) error { return fault.New(fault.Invalid, OpSendEmail, message) }

func TooManyRecipients() error {
	return InvalidEmail(i18n.T(
		"correspondence.tooManyRecipients", "An email can have at most {{.limit}} recipients. Remove some, or use a mailing list.",
		"limit", correspondence.RecipientsMax,
	))
}
