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

// TokenAccess is what an API token grants.
type TokenAccess struct {
	Person     record.ID // as whom it acts
	Write      bool
	Kinds      []string // the record types that it covers; all if empty
	Restricted bool     // whether it sees the restricted records of the person's teams
}

// AuthorizeToken returns the person as whom an API token acts, and its scope. Only committed records count. It fails with
// fault.Forbidden if the token is unknown or has expired, or if the person is inactive.
func AuthorizeToken(d *desk.Desk, token string, now time.Time) (TokenAccess, error) {
	const op = "program.ScriptOf"
	records := d.CommittedRecords()
	state := records.Get(connection.TokenRecord(token))
	if !alert.IsTokenValid(connection.KindToken, state, token, now) {
		return TokenAccess{}, fault.New(
			fault.Forbidden, op,
			i18n.T(
				"integration.invalidToken",
				"The API token is unknown or has expired. Create a token under Integrations, and send it as a bearer token.",
			),
		)
	}
	person := records.Get(state.Ref(connection.FieldActsAs))
	if person == nil || !identity.IsActive(person) {
		return TokenAccess{}, fault.New(
			fault.Forbidden, op,
			i18n.T(
				"integration.tokenUserInactive",
				"The user that this API token acts as is inactive. Select another user on the token's page.",
			),
		)
	}
	return TokenAccess{
		Person: person.ID, Write: state.Text(connection.FieldRights) == connection.ReadWrite,
		Kinds: state.Texts(connection.FieldTokenKinds), Restricted: state.Shown(connection.FieldSeesRestricted).AsFlag(),
	}, nil
}

// guardTokenKinds refuses to add an unknown record type to an API token's scope, where it would match nothing. One that is already stored
// can be removed.
func guardTokenKinds(c *desk.GuardContext) (*record.Reason, error) {
	m := c.Mutation
	if m.Field != connection.FieldTokenKinds || m.Op != record.OpAdd {
		return nil, nil
	}
	if _, known := c.Desk.Kinds().Kind(m.Value.AsText()); known {
		return nil, nil
	}
	return desk.Invalid(i18n.T(
		"integration.unknownTokenKind",
		"“{{.name}}” is not a record type. Enter the token's record types by key, such as incident or change.",
		"name", m.Value.AsText(),
	)), nil
}
