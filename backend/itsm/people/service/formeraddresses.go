package service

import (
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/desk/merging"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// keepFormerAddress remembers the main address that an edit replaces, whatever its route. One that is erased or undone is not kept.
func keepFormerAddress(c *desk.EffectContext) []record.Mutation {
	_, isEdited := c.Edited[identity.FieldEmail]
	if !isEdited || c.State.Kind != identity.Person || c.State.Archived ||
		slices.ContainsFunc(c.Edit.Mutations, func(m record.Mutation) bool { return m.Op.Redacts() }) {
		return nil
	}
	before, err := c.Reader.Committed(c.State.ID)
	if err != nil || before == nil {
		return nil
	}
	former := identity.WithFormerEmails(c.State, before.Text(identity.FieldEmail))
	if merging.IsReversal(c.Edit.Action) {
		former = identity.WithFormerEmails(c.State)
	}
	if former.Equal(c.State.Shown(identity.FieldFormerEmails)) {
		return nil
	}
	return []record.Mutation{c.State.SetMutation(identity.FieldFormerEmails, former)}
}
