package service

import (
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/integration/connection"
	"holdfast/backend/itsm/monitoring/alert"
)

// AuthorizeToken returns the person as whom an API token acts, and whether it may write. Only committed records count. It fails with
// fault.Forbidden if the token is unknown or has expired, or if the person is inactive.
func AuthorizeToken(d *desk.Desk, token string, now time.Time) (actsAs record.ID, writes bool, err error) {
	const op = "program.ScriptOf"
	records := d.CommittedRecords()
	state := records.Get(connection.TokenRecord(token))
	if !alert.IsTokenValid(connection.KindToken, state, token, now) {
		return actsAs, false, fault.New(
			fault.Forbidden, op,
			i18n.T(
				"integration.invalidToken",
				"The API token is unknown or has expired. Create a token under Integrations, and send it as a bearer token.",
			),
		)
	}
	person := records.Get(state.Ref(connection.FieldActsAs))
	if person == nil || !identity.IsActive(person) {
		return actsAs, false, fault.New(
			fault.Forbidden, op,
			i18n.T(
				"integration.tokenUserInactive",
				"The user that this API token acts as is inactive. Select another user on the token's page.",
			),
		)
	}
	return person.ID, state.Text(connection.FieldRights) == connection.ReadWrite, nil
}
