package configtest_test

import (
	"maps"
	"strings"
	"testing"

	"holdfast/backend/engine/config"
	"holdfast/backend/engine/policy"
	"holdfast/backend/itsm"
)

func releasedTree(t *testing.T) config.Tree {
	t.Helper()
	tree, err := config.FirstCommit()
	if err != nil {
		t.Fatal(err)
	}
	return tree
}

// withAdditions returns the configuration after the starter pack's additions, which must not be offered a second time.
func withAdditions(t *testing.T, tree config.Tree) *config.Configuration {
	t.Helper()
	additions, err := itsm.ConfigSchema().StarterAdditions(tree)
	if err != nil {
		t.Fatal(err)
	}
	maps.Copy(tree, additions)
	if again, err := itsm.ConfigSchema().StarterAdditions(tree); err != nil || len(again) > 0 {
		t.Errorf("offered again: %v, %v", again, err)
	}
	return load(t, tree)
}

func assertSameRights(t *testing.T, got, want *policy.Policy, roles ...string) {
	t.Helper()
	for _, role := range roles {
		for _, action := range want.Actions() {
			if is := got.May([]string{role}, action.Name).Allowed; is != want.May([]string{role}, action.Name).Allowed {
				t.Errorf("%s has %s: %t", role, action.Name, is)
			}
		}
	}
}

func TestTheStarterKeepsTheRightsOfAgents(t *testing.T) {
	assertSameRights(t, load(t, starter(t)).Policy, load(t, releasedTree(t)).Policy, "technician", "service-owner", "service-manager")
}

func TestAReleasedSiteIsOfferedTheStarterRoles(t *testing.T) {
	updated, want := withAdditions(t, releasedTree(t)), load(t, starter(t)).Policy
	for _, role := range want.Roles() {
		assertSameRights(t, updated.Policy, want, role.Key)
	}
	if len(updated.Notices) > 0 {
		t.Errorf("the draft has notices: %v", updated.Notices)
	}
}

func TestTheOfferedRolesKeepCustomisations(t *testing.T) {
	tree := releasedTree(t)
	tree["roles.yaml"] = strings.Replace(tree["roles.yaml"], `"ticket.*", article.edit`, "ticket.edit", 1) +
		"  - {key: change-manager, label: Ours, may: [ticket.create]}\n  - {key: robot, label: Robot, may: [record.export]}\n"
	tree["rights/ours.yaml"] = "rights:\n  - {role: requester, may: [problem.create]}\n"
	before := load(t, tree).Policy
	after := withAdditions(t, tree).Policy
	assertSameRights(t, after, before, "technician", "service-owner", "service-manager", "change-manager", "robot")
	if requester := []string{"requester"}; !after.May(requester, "problem.create").Allowed || after.May(requester, "asset.create").Allowed {
		t.Errorf("the roles are %v", after.Roles())
	}
}

func TestTheChangeManagerInheritsOnlyOutages(t *testing.T) {
	rights := load(t, starter(t)).Policy
	for _, action := range rights.Actions() {
		from, isInherited := rights.Inherited(action.Name)
		if isInherited && from.Name == policy.TicketEdit && policy.AreaOf(action.Name) != "outage" {
			t.Errorf("%s follows ticket.edit; name its area in the starter's rights", action.Name)
		}
	}
}
