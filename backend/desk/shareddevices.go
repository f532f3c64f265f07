package desk

import (
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
)

// The actions of edits that change who works on a device.
const (
	actionShare      = "share"
	actionUnshare    = "unshare"
	actionSignInCode = "sign_in_code"
)

// Unavailable returns why nobody can be added to a device or get a sign-in code for it, or the empty text.
func (s Sharing) Unavailable(device *record.State) i18n.Text {
	switch {
	case device.Text(identity.FieldRevoked) != "":
		return i18n.T("desk.shareRevoked", "This device is revoked, so nobody can sign in on it.")
	case device.Ref(identity.FieldPerson) == (record.ID{}):
		return i18n.T("desk.shareServer", "This sync node belongs to nobody, so people cannot work on it. Share a desktop instead.")
	}
	return i18n.Text{}
}

// IssueCode stores a sign-in code on a device in place of the person's earlier ones, and adds the person to the device if necessary.
func (s Sharing) IssueCode(ctx context.Context, actor Actor, device *record.State, code identity.SignInCode) error {
	const op = "desk.IssueSignInCode"
	if why := s.Unavailable(device); !why.IsZero() {
		return fault.New(fault.Conflict, op, why)
	}
	person, err := s.editor.Find(op, code.Person)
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
	return s.save(ctx, actor, device, action, mutations)
}

// Remove takes a person and their sign-in codes off a device. The owner cannot be removed.
func (s Sharing) Remove(ctx context.Context, actor Actor, device *record.State, person record.ID) error {
	if !slices.Contains(device.Refs(identity.FieldPeople), person) {
		return fault.New(
			fault.Invalid, "desk.RemoveDevicePerson",
			i18n.T("desk.unshareUnknown", "This computer is not shared with that person. Its owner cannot be removed."),
		)
	}
	return s.save(ctx, actor, device, actionUnshare, append(
		codeRemovals(device, person), record.Mutation{Op: record.OpRemove, Field: identity.FieldPeople, Value: record.Ref(person)},
	))
}

// WithdrawCodes removes a person's sign-in codes from a device. They stay on the device, with any PIN that they have chosen.
func (s Sharing) WithdrawCodes(ctx context.Context, actor Actor, device *record.State, person record.ID, action string) error {
	return s.save(ctx, actor, device, action, codeRemovals(device, person))
}

// save checks and saves an edit of a device. It bypasses Desk.Edit, which refuses sign-in codes.
func (s Sharing) save(ctx context.Context, actor Actor, device *record.State, action string, mutations []record.Mutation) error {
	for i := range mutations {
		mutations[i].Record = device.ID
		device.FillSeen(&mutations[i])
	}
	draft := record.Draft{Space: device.Space, Author: actor.Person, Action: action, Mutations: mutations}
	if err := s.editor.CheckLocally("desk.Share", draft); err != nil {
		return err
	}
	_, err := s.store.Append(ctx, draft)
	return err
}

// refuseChosenSignInCode refuses an ordinary edit that writes a sign-in code. With one, a passer-by or an API token could set the PIN of
// the person in whose name they act.
func refuseChosenSignInCode(mutations []record.Mutation) error {
	if !slices.ContainsFunc(mutations, func(m record.Mutation) bool { return m.Writes(identity.FieldSignInCodes) }) {
		return nil
	}
	return fault.New(fault.Forbidden, "desk.Change", i18n.T(
		"desk.signInCodeEdited", "Sign-in codes cannot be edited. Create a new one in the device's list of users.",
	))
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

// Codes returns a person's sign-in codes for a device, including expired ones. Peers pass on tentative edits without checking their
// authors' rights, so a tentative code from another device counts only if the leader would accept its edit.
func (s Sharing) Codes(device *record.State, person record.ID) (codes []identity.SignInCode) {
	tentative := s.tentative(device.ID)
	isTrusted := func(id record.EditID) bool {
		at := slices.IndexFunc(tentative, func(e *record.Edit) bool { return e.ID == id })
		return at < 0 || identity.DeviceRecord(id.Device) == device.ID || s.decider.Permit(s.store, tentative[at]) == nil
	}
	for _, element := range device.Fields[identity.FieldSignInCodes].Elements {
		if code := identity.SignInCodeFrom(element.Value); code.Person == person && slices.ContainsFunc(element.Adds, isTrusted) {
			codes = append(codes, code)
		}
	}
	return codes
}

// ExcludingTeams returns the teams with restricted records to which all of a device's people belong, but not the newcomer. A desktop
// stops holding those records when the newcomer is added.
func (s Sharing) ExcludingTeams(r record.Reader, device *record.State, newcomer record.ID) (teams []record.ID) {
	people := identity.PeopleOf(device)
	for _, id := range s.having(identity.Team, nil) {
		team, err := r.Committed(id)
		if err == nil && identity.IsConfidential(team) && identity.MayShareDesktop(r, people, id) &&
			!identity.MayShareDesktop(r, append(people, newcomer), id) {
			teams = append(teams, id)
		}
	}
	return teams
}

// MayJoin reports whether a person may add themselves to a device without an administrator. It must be a desktop of their site that is
// already shared, they must be an agent, and it must not cost the device any restricted records.
func (s Sharing) MayJoin(r record.Reader, device *record.State, person record.ID) bool {
	state, err := r.Committed(person)
	if err != nil || state == nil || device.Text(identity.FieldRole) != identity.RoleDesktop || len(identity.PeopleOf(device)) < 2 {
		return false
	}
	return slices.Contains(identity.SitesOf(device), state.Text(identity.FieldSite)) &&
		s.rulebook().Policy.May(state.Texts(identity.FieldRoles), policy.TicketEdit).Allowed &&
		len(s.ExcludingTeams(r, device, person)) == 0
}

// touchesOnlyOwnSignIn reports whether an edit only adds or removes its author, or their sign-in codes, on one device on which they work or
// which they may join. That needs no permission; doing it for somebody else needs the one to invite devices.
func (s Sharing) touchesOnlyOwnSignIn(r record.Reader, author record.ID, mutations []record.Mutation) (bool, error) {
	concernsOther := func(m record.Mutation) bool {
		isOwn := m.Field == identity.FieldPeople && m.Value.AsRef() == author ||
			m.Field == identity.FieldSignInCodes && identity.SignInCodeFrom(m.Value).Person == author
		return !isOwn || m.Record != mutations[0].Record || m.Op != record.OpAdd && m.Op != record.OpRemove || len(m.With) > 0
	}
	if len(mutations) == 0 || slices.ContainsFunc(mutations, concernsOther) {
		return false, nil
	}
	device, err := r.Committed(mutations[0].Record)
	if err != nil || device == nil || device.Kind != identity.Device {
		return false, err
	}
	return slices.Contains(identity.PeopleOf(device), author) || s.MayJoin(r, device, author), nil
}

// awaitsAuthor reports whether an edit must wait, because an earlier edit that adds its author to its device is not decided yet. The two
// can be in different spaces, which the leader decides independently.
func (s Sharing) awaitsAuthor(device *record.State, e *record.Edit) bool {
	if e.Author == (record.ID{}) || slices.Contains(identity.PeopleOf(device), e.Author) {
		return false
	}
	addsAuthor := func(m record.Mutation) bool {
		return m.Record == device.ID && m.Op == record.OpAdd && m.Field == identity.FieldPeople && m.Value.AsRef() == e.Author
	}
	isUndecided := slices.ContainsFunc(s.tentative(device.ID), func(other *record.Edit) bool {
		return other.Time < e.Time && slices.ContainsFunc(other.Mutations, addsAuthor)
	})
	if isUndecided {
		return true
	}
	// That edit may have been committed since the leader read the device. Its next attempt then reads the current record.
	current, err := s.store.Committed(device.ID)
	return err == nil && current != nil && slices.Contains(identity.PeopleOf(current), e.Author)
}
