package service

import (
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
)

// guardDevices refuses to let a device work in a protected person's name, or as a node, which works in everybody's.
func guardDevices(c *desk.GuardContext) (*record.Reason, error) {
	for i := range c.Mutations {
		m := &c.Mutations[i]
		if c.IsAdministrator || m.Op == record.OpRemove || c.KindOf(m.Record) != identity.Device {
			continue
		}
		for _, pair := range m.Pairs() {
			var person *record.State
			switch pair.Field {
			case identity.FieldPerson, identity.FieldPeople:
				person = c.Records.Get(pair.Value.AsRef())
			case identity.FieldSignInCodes:
				person = c.Records.Get(identity.SignInCodeFrom(pair.Value).Person)
			case identity.FieldRole:
				if pair.Value.AsText() != identity.RoleDesktop && !c.Desk.Rulebook().Policy.May(c.Roles, policy.ClusterManage).Allowed {
					return desk.Forbidden(i18n.T(
						"integration.nodeByClusterManager",
						"Adding a sync node needs the permission to manage cluster members. Ask an administrator.",
					)), nil
				}
			}
			if person != nil && person.ID != c.Author && isProtectedFrom(c.Records, c.Roles, person) {
				return desk.Forbidden(i18n.T(
					"integration.deviceOfProtected", "Only an administrator can set up a device for {{.name}}.",
					"name", person.Text(identity.FieldTitle),
				)), nil
			}
		}
	}
	return nil, nil
}
