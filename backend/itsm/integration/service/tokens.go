package service

import (
	"time"

	"holdfast/backend/core/fault"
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
			fault.Forbidden, op, "This token is not known, or has run out. Make one under Connections, and send it as a bearer token.",
		)
	}
	person := records.Get(state.Ref(connection.FieldActsAs))
	if person == nil || !identity.IsActive(person) {
		return actsAs, false, fault.New(fault.Forbidden, op, "The person as whom this token acts is inactive. Choose another on its page.")
	}
	return person.ID, state.Text(connection.FieldRights) == connection.ReadWrite, nil
}
