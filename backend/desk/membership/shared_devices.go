package membership

import (
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// The actions of edits that change who works on a device.
const (
	actionShare      = "share"
	actionUnshare    = "unshare"
	actionSignInCode = "sign_in_code"
)

// WhyNotShareable returns why nobody can be added to a device or get a sign-in code for it, or the empty text.
func WhyNotShareable(d *desk.Desk, device *record.State) i18n.Text {
	switch {
	case device.Text(identity.FieldRevoked) != "":
		return i18n.T("desk.shareRevoked", "This device is revoked, so nobody can sign in on it.")
	case device.Ref(identity.FieldPerson) == (record.ID{}):
		return i18n.T("desk.shareServer", "This sync node belongs to nobody, so people cannot work on it. Share a desktop instead.")
	}
	return i18n.Text{}
}

// IssueCode stores a sign-in code on a device in place of the person's earlier ones, and adds the person to the device if necessary.
func IssueCode(ctx context.Context, d *desk.Desk, actor desk.Actor, device *record.State, code identity.SignInCode) error {
	const op = "desk.IssueSignInCode"
	if why := WhyNotShareable(d, device); !why.IsZero() {
		return fault.New(fault.Conflict, op, why)
	}
	person, err := d.Find(op, code.Person)
	if err != nil {
		return err
	}
	if person.Kind != identity.Person || !identity.IsActive(person) {
		return fault.New(fault.Invalid, op, i18n.T("desk.shareInactive", "Only an active person can sign in. Choose another person."))
	}
	action := actionSignInCode
	mutations := append(codeRemovals(device, code.Person), record.Mutation{
		Op: record.OpAdd, Field: identity.FieldSignInCodes, Value: code.Value(),
	})
	if !slices.Contains(identity.PeopleOf(device), code.Person) {
		action = actionShare
		mutations = append(mutations, record.Mutation{Op: record.OpAdd, Field: identity.FieldPeople, Value: record.Ref(code.Person)})
	}
	return save(ctx, d, actor, device, action, mutations)
}

// RemovePerson takes a person and their sign-in codes off a device. The owner cannot be removed.
func RemovePerson(ctx context.Context, d *desk.Desk, actor desk.Actor, device *record.State, person record.ID) error {
	if !slices.Contains(device.Refs(identity.FieldPeople), person) {
		return fault.New(
			fault.Invalid, "desk.RemoveDevicePerson",
			i18n.T("desk.unshareUnknown", "This computer is not shared with that person. Its owner cannot be removed."),
		)
	}
	return save(ctx, d, actor, device, actionUnshare, append(
		codeRemovals(device, person), record.Mutation{Op: record.OpRemove, Field: identity.FieldPeople, Value: record.Ref(person)},
	))
}

// WithdrawCodes removes a person's sign-in codes from a device. They stay on the device, with any PIN that they have chosen.
func WithdrawCodes(ctx context.Context, d *desk.Desk, actor desk.Actor, device *record.State, person record.ID, action string) error {
	return save(ctx, d, actor, device, action, codeRemovals(device, person))
}

// save checks and saves an edit of a device. It bypasses Desk.Edit, which refuses sign-in codes.
func save(ctx context.Context, d *desk.Desk, actor desk.Actor, device *record.State, action string, mutations []record.Mutation) error {
	for i := range mutations {
		mutations[i].Record = device.ID
		device.FillSeen(&mutations[i])
	}
	draft := record.Draft{Space: device.Space, Author: actor.Person, Action: action, Mutations: mutations}
	if err := d.CheckLocally("desk.Share", draft); err != nil {
		return err
	}
	_, err := d.Store().Append(ctx, draft)
	return err
}

// codeRemovals returns the mutations that withdraw a person's sign-in codes from a device.
func codeRemovals(device *record.State, person record.ID) (mutations []record.Mutation) {
	for _, element := range device.Fields[identity.FieldSignInCodes].Elements {
		if identity.SignInCodeFrom(element.Value).Person == person {
			mutations = append(mutations, record.Mutation{Op: record.OpRemove, Field: identity.FieldSignInCodes, Value: element.Value})
		}
	}
	return mutations
}

// SignInCodes returns a person's sign-in codes for a device, including expired ones. Peers pass on tentative edits without checking their
// authors' rights, so a tentative code from another device counts only if the leader would accept its edit.
func SignInCodes(d *desk.Desk, device *record.State, person record.ID) (codes []identity.SignInCode) {
	tentative := d.TentativeEdits(device.ID)
	isTrusted := func(id record.EditID) bool {
		at := slices.IndexFunc(tentative, func(e *record.Edit) bool { return e.ID == id })
		return at < 0 || identity.DeviceRecord(id.Device) == device.ID || d.Permit(d.Store(), tentative[at]) == nil
	}
	for _, element := range device.Fields[identity.FieldSignInCodes].Elements {
		if code := identity.SignInCodeFrom(element.Value); code.Person == person && slices.ContainsFunc(element.Adds, isTrusted) {
			codes = append(codes, code)
		}
	}
	return codes
}

// AwaitsAuthor reports whether an edit must wait, because an earlier edit that adds its author to its device is not decided yet. The two
// can be in different spaces, which the leader decides independently.
func AwaitsAuthor(d *desk.Desk, device *record.State, e *record.Edit) bool {
	if e.Author == (record.ID{}) || slices.Contains(identity.PeopleOf(device), e.Author) {
		return false
	}
	addsAuthor := func(m record.Mutation) bool {
		return m.Record == device.ID && m.Op == record.OpAdd && m.Field == identity.FieldPeople && m.Value.AsRef() == e.Author
	}
	isUndecided := slices.ContainsFunc(d.TentativeEdits(device.ID), func(other *record.Edit) bool {
		return other.Time < e.Time && slices.ContainsFunc(other.Mutations, addsAuthor)
	})
	if isUndecided {
		return true
	}
	// That edit may have been committed since the leader read the device. Its next attempt then reads the current record.
	current, err := d.Store().Committed(device.ID)
	return err == nil && current != nil && slices.Contains(identity.PeopleOf(current), e.Author)
}
