package configtest_test

import (
	"strings"
	"testing"

	"holdfast/backend/engine/config"
	"holdfast/backend/engine/policy"
	"holdfast/backend/itsm"
)

// editRoles applies an edit of the roles matrix to a tree.
func editRoles(tree config.Tree, edit func(*policy.Policy) (*policy.Policy, error)) (config.Tree, error) {
	return itsm.ConfigSchema().EditAccess(tree, func(access config.Access) (_ config.Access, err error) {
		access.Policy, err = edit(access.Policy)
		return access, err
	})
}

func TestOneBoxOfTheMatrixChangesNoOtherRight(t *testing.T) {
	tree := starter(t)
	for _, step := range []struct {
		role, right string
		granted     bool
	}{
		{"finance", "problem.edit", true}, {"technician", "change.resolve", false}, {"technician", "ticket.assign", false},
		{"service-manager", "service.edit", false}, {"requester", "asset.*", true}, {"service-manager", "audit_pack.export", false},
		{"technician", "problem.*", false}, {"finance", "*", true},
	} {
		before, _ := itsm.ConfigSchema().LoadAccess(tree)
		tick := func(p *policy.Policy) (*policy.Policy, error) {
			return p.WithRight(step.role, step.right, step.granted)
		}
		var err error
		if tree, err = editRoles(tree, tick); err != nil {
			t.Fatalf("%+v: %v", step, err)
		}
		after, _ := itsm.ConfigSchema().LoadAccess(tree)
		prefix, isWildcard := strings.CutSuffix(step.right, "*")
		isTarget := func(name string) bool { return name == step.right || isWildcard && strings.HasPrefix(name, prefix) }
		for _, action := range before.Policy.Actions() {
			from, _ := before.Policy.Inherited(action.Name)
			was, is := before.Policy.Holders(action.Name), after.Policy.Holders(action.Name)
			for _, role := range before.Policy.Roles() {
				want := was[role.Key] != ""
				if role.Key == step.role && isTarget(action.Name) {
					want = step.granted
				} else if role.Key == step.role && isTarget(from.Name) {
					continue // it may follow the right that it inherits
				}
				if (is[role.Key] != "") != want {
					t.Errorf("after %+v, %s has %s: %t", step, role.Key, action.Name, !want)
				}
			}
		}
	}
	if notices := load(t, tree).Notices; len(notices) > 0 || !strings.HasPrefix(tree["roles.yaml"], "# A person") ||
		strings.Contains(tree["roles.yaml"], "problem") {
		t.Errorf("roles.yaml has lost its comment or has notices: %v\n%s", notices, tree["roles.yaml"])
	}
}

func TestRemovingARoleWidensNoOtherRole(t *testing.T) {
	tree := starter(t)
	delete(tree, "rights/roles.yaml") // so that problems inherit
	tree["rights/problems.yaml"] = "rights:\n  - role: problem-manager\n    may: [\"problem.*\"]\n"
	tree["roles.yaml"] += "  - key: problem-manager\n    label: Problem manager\n    may: []\n"
	tree, err := editRoles(tree, func(p *policy.Policy) (*policy.Policy, error) { return p.WithoutRole("problem-manager") })
	if err != nil {
		t.Fatal(err)
	}
	if roles := load(t, tree).Policy; roles.Has("problem-manager") || roles.May([]string{"technician"}, "problem.edit").Allowed {
		t.Errorf("the role remains, or technicians inherit the rights for problems again: %v", roles.Roles())
	}
	tree, err = editRoles(tree, func(p *policy.Policy) (*policy.Policy, error) { return p.WithInheritance("problem") })
	if err != nil || !load(t, tree).Policy.May([]string{"technician"}, "problem.edit").Allowed {
		t.Errorf("problems do not inherit again: %v", err)
	}
}

func TestOnlyNewSitesSeparateDuties(t *testing.T) {
	released, err := config.FirstCommit()
	if err != nil {
		t.Fatal(err)
	}
	if duties := load(t, released).Duties; duties != (policy.Duties{}) {
		t.Errorf("an upgraded site has %+v", duties)
	}
	if additions, _ := itsm.ConfigSchema().StarterAdditions(released); additions[config.FileDuties] != "" {
		t.Error("the starter pack's additions turn the rules on")
	}
	if duties := load(t, starter(t)).Duties; !duties.ChangeApproval || !duties.AccessGrants {
		t.Errorf("a new site has %+v", duties)
	}
}
