package inbound

import (
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/mail/mailmodel"
)

// guardMailboxAlias refuses an alias that is not one email address, because it would never match. The error is always nil.
func guardMailboxAlias(c *desk.GuardContext) (*record.Reason, error) {
	m := c.Mutation
	if m.Op != record.OpAdd || m.Field != mailmodel.FieldAliases || mail.IsAddress(strings.ToLower(strings.TrimSpace(m.Value.AsText()))) {
		return nil, nil
	}
	return desk.Invalid(i18n.T(
		"correspondence.invalidAddress", "“{{.address}}” is not a valid email address. Correct or remove it.", "address", m.Value.AsText(),
	)), nil
}
