package desk

import (
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// WithoutInactive removes inactive and archived people from ids, in place.
func WithoutInactive(r record.Reader, ids []record.ID) []record.ID {
	return slices.DeleteFunc(ids, func(id record.ID) bool { return IsInactive(r, id) })
}

// PersonInactive is the code of an edit whose author is inactive or archived.
const PersonInactive fault.Code = "person_inactive"

// LastAdministrator is the code of an edit that would leave the organisation without an active administrator.
const LastAdministrator fault.Code = "last_administrator"

// IsInactive reports whether a person is known and is inactive or archived. An unknown person's record may still be on its way.
func IsInactive(r record.Reader, id record.ID) bool {
	person, err := r.Committed(id)
	return err == nil && person != nil && person.Kind == identity.Person && !identity.IsActive(person)
}

// IsInactive reports whether a person is inactive or archived, as far as this device knows.
func (d *Desk) IsInactive(person record.ID) bool { return IsInactive(d.Views(), person) }

// refuseInactiveAuthor refuses every edit of an inactive person, including those that need no role, such as votes.
func refuseInactiveAuthor(r record.Reader, author record.ID) *record.Reason {
	if !IsInactive(r, author) {
		return nil
	}
	if ShowsTentative(r) {
		return record.NewReason(
			PersonInactive,
			i18n.T(
				"desk.accountInactive", "Your account is inactive, so you cannot change anything. Ask an administrator to reactivate it.",
			),
			nil,
		)
	}
	return record.NewReason(
		PersonInactive,
		i18n.T(
			"desk.authorInactive", "The author of this edit is inactive. Review the edit and apply it in your own name if it is correct.",
		),
		nil,
	)
}

// endsLockout reports whether an edit only reactivates its author, an administrator, while no administrator is active. Earlier releases
// allowed that state, and nobody else could end it.
func (d *Desk) endsLockout(r record.Reader, author record.ID, mutations []record.Mutation) (bool, error) {
	if slices.ContainsFunc(mutations, func(m record.Mutation) bool { return m.Record != author || !reactivates(&m) }) {
		return false, nil
	}
	person, err := r.Committed(author)
	if err != nil || person == nil || !d.includesAdministrator(person.Texts(identity.FieldRoles)) {
		return false, err
	}
	other, err := d.hasOtherAdministrator(r, author, nil)
	return !other, err
}

// reactivates reports whether a mutation only restores an archived record or sets a person's active flag.
func reactivates(m *record.Mutation) bool {
	return len(m.With) == 0 && (m.Op == record.OpRestore || m.Op == record.OpSet && m.Field == identity.FieldActive && m.Value.AsFlag())
}

// includesAdministrator reports whether roles make an administrator: somebody who can grant roles, and so restore every other right.
func (d *Desk) includesAdministrator(roles []string) bool {
	return d.Rulebook().Policy.May(roles, policy.RoleGrant).Allowed
}

// remainsAdministrator reports whether a person is an active administrator both before and after the mutations.
func (d *Desk) remainsAdministrator(person *record.State, mutations []record.Mutation) bool {
	roles := person.Texts(identity.FieldRoles)
	if !identity.IsActive(person) || !d.includesAdministrator(roles) {
		return false
	}
	if active := ValuesSetBy(mutations)[person.ID][identity.FieldActive]; len(active) > 0 && !active.AsFlag() {
		return false
	}
	for i := range mutations {
		switch m := &mutations[i]; {
		case m.Record != person.ID:
		case m.Op == record.OpArchive:
			return false
		case m.Op == record.OpAdd && m.Field == identity.FieldRoles:
			roles = append(roles, m.Value.AsText())
		case m.Op == record.OpRemove && m.Field == identity.FieldRoles:
			roles = slices.DeleteFunc(roles, func(role string) bool { return role == m.Value.AsText() })
		}
	}
	return d.includesAdministrator(roles)
}

// hasOtherAdministrator reports whether anybody but except is an active administrator before and after the mutations. It reads every
// person, because the index of roles may lag behind a role that was just granted.
func (d *Desk) hasOtherAdministrator(r record.Reader, except record.ID, mutations []record.Mutation) (bool, error) {
	for _, id := range d.Having(identity.Person, nil) {
		person, err := r.Committed(id)
		if err != nil {
			return false, err
		}
		if id != except && person != nil && d.remainsAdministrator(person, mutations) {
			return true, nil
		}
	}
	return false, nil
}

// IsLastAdministrator reports whether a person is the only active administrator, and so cannot be deactivated.
func (d *Desk) IsLastAdministrator(id record.ID) (bool, error) {
	person, err := d.store.View(id)
	if err != nil || person == nil || !d.remainsAdministrator(person, nil) {
		return false, err
	}
	other, err := d.hasOtherAdministrator(d.Views(), id, nil)
	return !other, err
}

// protectLastAdministrator refuses to deactivate, archive or demote the last active administrator. It also applies to imports and the
// system.
func (d *Desk) protectLastAdministrator(r record.Reader, mutations []record.Mutation) (*record.Reason, error) {
	for i := range mutations {
		m := &mutations[i]
		if m.Op != record.OpArchive && m.Field != identity.FieldRoles && !m.Writes(identity.FieldActive) {
			continue
		}
		person, err := r.Committed(m.Record)
		if err != nil {
			return nil, err
		}
		if person == nil || person.Kind != identity.Person || !d.remainsAdministrator(person, nil) ||
			d.remainsAdministrator(person, mutations) {
			continue
		}
		if other, err := d.hasOtherAdministrator(r, person.ID, mutations); other || err != nil {
			return nil, err
		}
		return record.NewReason(
			LastAdministrator,
			i18n.T(
				"desk.lastAdministrator",
				"The last active administrator cannot be deactivated, archived or lose that role. Make another person an administrator first.",
			),
			nil,
		), nil
	}
	return nil, nil
}

// checkAssignee refuses to assign a record to an inactive person, in whose queue nobody would see it, or to one who may not read it. An
// existing assignment may stay.
func (d *Desk) checkAssignee(state *record.State, mutations []record.Mutation) error {
	assignee := ValuesSetBy(mutations)[state.ID][trait.FieldAssignee].AsRef()
	if assignee == (record.ID{}) || assignee == state.Ref(trait.FieldAssignee) || !d.IsInactive(assignee) {
		return d.checkAssigneeIsMember(state, mutations)
	}
	return fault.New(fault.Invalid, "desk.Change", i18n.T("desk.assigneeInactive", "The assignee is inactive. Choose an active person."))
}
