package policy_test

import (
	"strings"
	"testing"

	"pgregory.net/rapid"

	"holdfast/backend/engine/policy"
)

func roles() []policy.Role {
	return []policy.Role{
		{Key: "requester", Label: "Requester", May: []string{policy.TicketCreate}},
		{Key: "technician", Label: "Technician", May: []string{"ticket.*", policy.ArticleEdit}},
		{Key: "manager", Label: "Service manager", May: []string{"ticket.*", policy.ConfigPublish}},
		{Key: "admin", May: []string{policy.Everything}},
	}
}

func newPolicy(t testing.TB) *policy.Policy {
	t.Helper()
	p, err := policy.New(roles())
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestMay(t *testing.T) {
	p := newPolicy(t)
	cases := []struct {
		held    string
		action  string
		allowed bool
		reason  string
	}{
		{"requester", policy.TicketCreate, true, "The role “Requester” has the permission “create tickets”."},
		{
			"requester", policy.TicketEdit, false,
			"Your role (Requester) does not have the permission “edit tickets”. Required role: Technician, Service manager or admin.",
		},
		{"technician", policy.TicketImport, true, "The role “Technician” has the permission “import tickets”."},
		{
			"technician", policy.ConfigPublish, false,
			"Your role (Technician) does not have the permission “publish configuration”. Required role: Service manager or admin.",
		},
		{"requester technician", policy.ArticleEdit, true, "The role “Technician” has the permission “edit articles”."},
		{"admin", "something.new", true, "The role “admin” has the permission “something.new”."},
		{
			"technician", "something.new", false,
			"Your role (Technician) does not have the permission “something.new”. Required role: admin.",
		},
		{
			"",
			policy.TicketEdit,
			false,
			"You have no role at this site, so you do not have the permission “edit tickets”. Required role: Technician, Service manager or admin.",
		},
		{
			"ghost",
			policy.TicketCreate,
			false,
			"You have no role at this site, so you do not have the permission “create tickets”. Required role: Requester, Technician, Service manager or admin.",
		},
		{
			"technician", "ticketing.edit", false,
			"Your role (Technician) does not have the permission “ticketing.edit”. Required role: admin.",
		},
	}
	for _, c := range cases {
		if got := p.May(strings.Fields(c.held), c.action); got.Allowed != c.allowed || got.Reason.String() != c.reason {
			t.Errorf("%q %s: %+v", c.held, c.action, got)
		}
	}
	if !p.Has("admin") || p.Has("ghost") || len(p.Roles()) != 4 {
		t.Error("the list of roles is not what was given")
	}
}

func TestFindings(t *testing.T) {
	cases := []struct {
		name, path, what string
		spoil            func(r []policy.Role) []policy.Role
	}{
		{"no key", "roles[0]", "has no key", func(r []policy.Role) []policy.Role { r[0].Key = ""; return r }},
		{"twice", "roles[1].key", `“requester” is defined twice`, func(r []policy.Role) []policy.Role { r[1].Key = "requester"; return r }},
		{"nobody could repair it", "roles", "nobody could change it again", func(r []policy.Role) []policy.Role { return r[:2] }},
	}
	for _, c := range cases {
		spoilt := c.spoil(roles())
		findings := policy.Check(spoilt)
		if len(findings) != 1 || findings[0].Path != c.path || !strings.Contains(findings[0].What.String(), c.what) {
			t.Errorf("%s: %+v", c.name, findings)
		}
		if _, err := policy.New(spoilt); err == nil {
			t.Errorf("%s: accepted", c.name)
		}
	}
}

// An unknown action may belong to a newer version, so it is reported and grants nothing.
func TestAnUnknownActionIsANotice(t *testing.T) {
	for _, action := range []string{"ticket.fly", "planes.*"} {
		list := roles()
		list[0].May = []string{action}
		findings := policy.Check(list)
		if len(findings) != 1 || !findings[0].Notice || findings[0].Path != "roles[0].may[0]" ||
			!strings.Contains(findings[0].What.String(), action) {
			t.Errorf("%s: %+v", action, findings)
		}
		if _, err := policy.New(list); err != nil {
			t.Errorf("%s: %v", action, err)
		}
	}
}

// More roles never allow less, and every action has a label that makes a sentence.
func TestMoreRolesNeverAllowLess(t *testing.T) {
	p := newPolicy(t)
	var actions []string
	for _, a := range policy.Actions() {
		actions = append(actions, a.Name)
		if a.Label == "" || strings.Contains(p.May(nil, a.Name).Reason.String(), a.Name) {
			t.Errorf("%s has no label", a.Name)
		}
	}
	keys := rapid.SliceOf(rapid.SampledFrom([]string{"requester", "technician", "manager", "admin", "ghost"}))
	rapid.Check(t, func(t *rapid.T) {
		some, more, action := keys.Draw(t, "some"), keys.Draw(t, "more"), rapid.SampledFrom(actions).Draw(t, "action")
		if p.May(some, action).Allowed && !p.May(append(more, some...), action).Allowed {
			t.Fatalf("%v may %s, with %v too not", some, action, more)
		}
	})
}
