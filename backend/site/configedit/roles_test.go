//holdfast:serial

package configedit_test

import (
	"context"
	"slices"
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/policy"
	"holdfast/backend/itsm/desktest"
	"holdfast/backend/site/configedit"
)

// draftRoles is a repository whose draft holds nothing but roles.
type draftRoles struct {
	configedit.Repository
	access config.Access
}

func (d *draftRoles) Access(context.Context) (config.Access, []configedit.ConfigProblem, error) {
	return d.access, nil, nil
}

func (d *draftRoles) EditAccess(_ context.Context, edit func(config.Access) (config.Access, error)) error {
	edited, err := edit(d.access)
	if err == nil {
		d.access = edited
	}
	return err
}

func TestARoleIsAddedOnceAndThenGivenARight(t *testing.T) {
	h := desktest.New(t)
	editor := &configedit.Editor{Repository: &draftRoles{access: config.Access{Policy: h.Rules.Policy}}, Desk: h.Desk, Kinds: h.Kinds()}
	add := &configedit.RoleEdit{Op: "add", Role: "night_shift", Label: "Night shift"}
	_, err := configedit.EditRoles(t.Context(), editor, add)
	desktest.Must(t, err)
	if _, err := configedit.EditRoles(t.Context(), editor, add); !fault.Is(err, fault.Conflict) {
		t.Errorf("adding the role again gives %v", err)
	}
	matrix, err := configedit.EditRoles(t.Context(), editor, &configedit.RoleEdit{Op: "grant", Role: add.Role, Name: policy.ConfigPublish})
	desktest.Must(t, err)
	isGranted := func(right configedit.Right) bool {
		return right.Name == policy.ConfigPublish && right.Holders[add.Role] != ""
	}
	if !slices.ContainsFunc(matrix.Areas, func(area configedit.RightArea) bool { return slices.ContainsFunc(area.Rights, isGranted) }) {
		t.Error("the matrix does not show the granted right")
	}
}
