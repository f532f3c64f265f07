package plan

import (
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// Role is an emergency role. Holder and Deputy are zero if that person has left the organisation.
type Role struct {
	ID, Holder, Deputy, CalledBy record.ID
	Title, Hotline               string
}

// RoleOf reads a role. It returns false if the role is missing or archived.
func RoleOf(records Records, id record.ID) (Role, bool) {
	state := records.Get(id)
	if state == nil || state.Archived || state.Kind != KindRole {
		return Role{}, false
	}
	activePerson := func(field string) record.ID {
		if person := records.Get(state.Shown(field).AsRef()); person != nil && identity.IsActive(person) {
			return person.ID
		}
		return record.ID{}
	}
	role := Role{
		ID: id, Holder: activePerson(FieldHolder), CalledBy: state.Shown(FieldCalledBy).AsRef(), Title: titleOf(state),
		Hotline: state.Shown(FieldHotline).AsText(),
	}
	if deputy := activePerson(FieldDeputy); deputy != role.Holder {
		role.Deputy = deputy
	}
	return role, true
}

// RolesOf returns the roles that perform the steps, by id.
func RolesOf(records Records, steps []Step) map[record.ID]Role {
	roles := map[record.ID]Role{}
	for i := range steps {
		if role, found := RoleOf(records, steps[i].Role); found {
			roles[role.ID] = role
		}
	}
	return roles
}

// CallTreeNode is a role's position in the call tree.
type CallTreeNode struct {
	Role
	Depth int // the number of calls needed to reach it
}

// CallTree returns every role once, each followed by the roles that it calls. Roles that call each other in a cycle start their own
// tree, so nobody is left out.
func CallTree(roles []Role) (tree []CallTreeNode) {
	calls, known, placed := map[record.ID][]Role{}, map[record.ID]bool{}, map[record.ID]bool{}
	for _, role := range roles {
		known[role.ID] = true
		calls[role.CalledBy] = append(calls[role.CalledBy], role)
	}
	var place func(role Role, depth int)
	place = func(role Role, depth int) {
		if placed[role.ID] {
			return
		}
		placed[role.ID] = true
		tree = append(tree, CallTreeNode{Role: role, Depth: depth})
		for _, called := range calls[role.ID] {
			place(called, depth+1)
		}
	}
	for _, role := range roles {
		if !known[role.CalledBy] {
			place(role, 0)
		}
	}
	for _, role := range roles {
		place(role, 0)
	}
	return tree
}
