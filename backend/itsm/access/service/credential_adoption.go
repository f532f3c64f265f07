package service

import (
	"context"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/membership"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// actionAdopt is the action of an edit whose author becomes a credential's issuer.
const actionAdopt = "adopt_credential"

// CredentialSettled is the message for a credential that no longer waits to be adopted or revoked.
var CredentialSettled = i18n.T(
	"integration.credentialSettled", "This credential was already adopted, replaced or revoked. Reload the list.",
)

// Adopt makes the actor the credential's issuer. The edit writes the same field as issuing does, and so passes the same checks.
func (c Credential) Adopt(ctx context.Context, d *desk.Desk, actor desk.Actor) error {
	switch field := secretFields[c.Holder.Kind]; {
	case c.IsCode: // issuing it again would revive it if it is unused
		return membership.WithdrawCodes(ctx, d, actor, c.Holder, c.Person, actionAdopt)
	case c.Holder.Kind == identity.Device:
		return c.edit(ctx, d, actor, actionAdopt, c.Holder.SetMutation(identity.FieldInvitedBy, record.Ref(actor.Person)))
	default:
		return c.edit(ctx, d, actor, actionAdopt, c.Holder.SetMutation(field, c.Holder.Shown(field)))
	}
}

// Revoke ends a credential for which RevokesDevice is false.
func (c Credential) Revoke(ctx context.Context, d *desk.Desk, actor desk.Actor) error {
	if c.IsCode {
		return membership.RemovePerson(ctx, d, actor, c.Holder, c.Person)
	}
	return c.edit(ctx, d, actor, "edit", revocationOf(c.Holder))
}

// edit saves one mutation of the credential's record.
func (c Credential) edit(ctx context.Context, d *desk.Desk, actor desk.Actor, action string, m record.Mutation) error {
	_, err := d.Edit(ctx, actor, desk.Intent{Record: c.Holder.ID, Action: action, Mutations: []record.Mutation{m}})
	return err
}

// reissues reports whether a mutation only writes the current hash of a credential again.
func reissues(holder *record.State, m *record.Mutation) bool {
	return !holder.Archived && m.Op == record.OpSet && len(m.With) == 0 && m.Field == secretFields[holder.Kind] &&
		holder.Shown(m.Field).Equal(m.Value)
}

// guardIssuers refuses a mutation that would bring back a revoked credential, or make somebody else answer for a device.
func guardIssuers(c *desk.GuardContext) (*record.Reason, error) {
	m, state := c.Mutation, c.Existing(c.Mutation.Record)
	switch {
	case state == nil || m.Op.Redacts():
	case c.Action == actionAdopt && secretFields[state.Kind] != "" && (!reissues(state, m) || HasLapsed(c.Records, state)):
		return record.NewReason(fault.Conflict, CredentialSettled, nil), nil
	case c.IsAdministrator:
	case state.Kind == identity.Person && m.Writes(identity.FieldWasInactive),
		state.Kind == identity.Device && m.Writes(identity.FieldInvitedBy) && (len(m.With) > 0 || m.Value.AsRef() != c.Author):
		return desk.Forbidden(i18n.T("integration.issuerFixed", "Holdfast maintains this value itself. Leave it out of the edit.")), nil
	}
	return nil, nil
}
