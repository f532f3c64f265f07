package membership_test

import (
	"testing"

	"holdfast/backend/desk"
	"holdfast/backend/desk/membership"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/desktest"
)

// An invited person can work even if they were imported, and so have no role.
func TestAnInvitedPersonGetsTheDefaultRole(t *testing.T) {
	for name, c := range map[string]struct {
		active bool
		roles  []string
		want   []string
	}{
		"from an imported list": {active: true, want: []string{membership.RoleTechnician}},
		"with a role already":   {active: true, roles: []string{"requester"}, want: []string{"requester"}},
		"who has left":          {},
	} {
		t.Run(name, func(t *testing.T) {
			h := desktest.New(t)
			mei := record.ID{15: 77}
			creation := desk.Creation{ID: mei, Kind: identity.Person, Fields: map[string]record.Value{
				identity.FieldTitle: record.Text("Mei Lin"), identity.FieldActive: record.Flag(c.active),
			}, Elements: map[string][]record.Value{}}
			for _, role := range c.roles {
				creation.Elements[identity.FieldRoles] = append(creation.Elements[identity.FieldRoles], record.Text(role))
			}
			if _, err := h.Create(t.Context(), desktest.Admin, creation); err != nil {
				t.Fatal(err)
			}
			facts := membership.DeviceInfo{
				Key: h.DeviceKey("c"), Name: "Mei's laptop", Role: identity.RoleDesktop, Site: "LYO", Person: mei,
			}
			for range 2 { // as when the answer to the first was lost
				if _, err := membership.Admit(t.Context(), h.Desk, facts, "", false); err != nil {
					t.Fatal(err)
				}
			}
			var got []string
			for _, role := range h.States[mei].Fields[identity.FieldRoles].Elements {
				got = append(got, role.Value.AsText())
			}
			if len(got) != len(c.want) || len(got) == 1 && got[0] != c.want[0] {
				t.Errorf("roles %q, want %q", got, c.want)
			}
		})
	}
}
