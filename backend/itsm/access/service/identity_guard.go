package service

import (
	"cmp"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// guardIdentities lets only administrators change the addresses and accounts of a protected person, or give them to somebody else. The
// refusals do not say why the person is protected, because that may be a restricted record.
func guardIdentities(c *desk.GuardContext) (*record.Reason, error) {
	isProtected := func(person *record.State) bool {
		return (person.ID != c.Author || c.Roles == nil) && isProtectedFrom(c.Records, c.Roles, person)
	}
	for i := range c.Mutations {
		m := &c.Mutations[i]
		if c.IsAdministrator || c.KindOf(m.Record) != identity.Person {
			continue
		}
		person := c.Existing(m.Record)
		if person != nil && changesIdentity(person, m) && isProtected(person) {
			return desk.Forbidden(i18n.T(
				"integration.identityProtected", "The sign-in of {{.name}} relies on this value, so only an administrator can change it.",
				"name", person.Text(identity.FieldTitle),
			)), nil
		}
		// Lists leave out archived people, so the role would look as if nobody had ever held it, and its votes would pass to other roles.
		if person != nil && (m.Op == record.OpArchive || m.Writes(record.FieldArchived)) && hasRoleOfApproverGroup(c.Desk, person) {
			return desk.Forbidden(i18n.T(
				"integration.approverArchived", "An approval policy asks this person's role, so only an administrator can archive them.",
			)), nil
		}
		if person != nil && appointsDeputy(person, m) && isProtected(person) {
			return desk.Forbidden(i18n.T(
				"integration.deputyOfProtected", "A deputy can vote for this person, so only an administrator can appoint one.",
			)), nil
		}
		if changesManager(person, m) && asksManagers(c.Records) {
			return desk.Forbidden(i18n.T(
				"integration.managerProtected", "Managers approve requests, so only an administrator can change whom a person reports to.",
			)), nil
		}
		if slices.ContainsFunc(shadowedBy(c.Records, person, m), isProtected) {
			return desk.Forbidden(i18n.T(
				"integration.identityTaken",
				"Another person signs in with this address or account, so only an administrator can assign it again. Use the existing person.",
			)), nil
		}
	}
	return nil, nil
}

// changesIdentity reports whether a mutation changes how a person signs in. Erasing an address gives it to nobody.
func changesIdentity(person *record.State, m *record.Mutation) bool {
	if m.Op.Redacts() || m.Op == record.OpArchive {
		return identity.IsActive(person) && m.Op == record.OpArchive
	}
	return desk.Overwrites(person, m, matchedFields...) || desk.Overwrites(person, m, identity.FieldFormerEmails)
}

func appointsDeputy(person *record.State, m *record.Mutation) bool {
	return !m.Op.Redacts() && slices.ContainsFunc(m.Pairs(), func(pair record.Pair) bool {
		return pair.Field == identity.FieldDeputy && len(pair.Value) > 0 && !person.Shown(pair.Field).Equal(pair.Value)
	})
}

// changesManager reports whether a mutation sets or removes the manager of a person, who is nil if they are new.
func changesManager(person *record.State, m *record.Mutation) bool {
	return !m.Op.Redacts() && slices.ContainsFunc(m.Pairs(), func(pair record.Pair) bool {
		return pair.Field == identity.FieldSuperior && !cmp.Or(person, &record.State{}).Shown(pair.Field).Equal(pair.Value)
	})
}

// shadowedBy returns the other active people whose address or account a mutation gives to a person, who is nil if they are new.
func shadowedBy(records *desk.RecordCache, person *record.State, m *record.Mutation) []*record.State {
	var gained []string
	for _, pair := range m.Pairs() {
		if slices.Contains(matchedFields, pair.Field) && !m.Op.Redacts() {
			gained = append(gained, identifiersIn(pair.Field, pair.Value)...)
		}
	}
	if person != nil {
		own := identifiersOf(person)
		if gained = slices.DeleteFunc(gained, func(key string) bool { return slices.Contains(own, key) }); reactivates(person, m) {
			gained = append(gained, own...)
		}
	}
	if len(gained) == 0 {
		return nil
	}
	// Imports and directories create and link thousands of people, which must not read everybody each time. That is safe because the
	// oldest holder of an address keeps it.
	var others []*record.State
	if person == nil || m.Field == identity.FieldDirectoryID && person.Text(m.Field) == "" && !strings.HasPrefix(gained[0], "mailto:") {
		others = likelyHolders(records, gained)
	} else {
		others = records.Find(identity.Person, nil)
	}
	return slices.DeleteFunc(others, func(other *record.State) bool {
		return other.ID == m.Record || !identity.IsActive(other) ||
			!slices.ContainsFunc(identifiersOf(other), func(key string) bool { return slices.Contains(gained, key) })
	})
}

// likelyHolders returns the people who have one of the identifiers as their main address or login, and all with an agent's role.
func likelyHolders(records *desk.RecordCache, identifiers []string) []*record.State {
	d := records.Desk()
	var roles []string
	for _, role := range d.Rulebook().Policy.Roles() {
		if role.Key != requesterRole {
			roles = append(roles, role.Key)
		}
	}
	ids := d.Having(identity.Person, map[string][]string{identity.FieldRoles: roles})
	for _, key := range identifiers {
		ids = append(ids, records.EverNamed(identity.Person, strings.TrimPrefix(key, "mailto:"))...)
	}
	return records.OfKind(identity.Person, ids)
}

func identifiersOf(person *record.State) (keys []string) {
	for _, field := range matchedFields {
		keys = append(keys, identifiersIn(field, person.Shown(field))...)
	}
	return keys
}

// identifiersIn returns the addresses or the account in one of matchedFields, in lower case and prefixed as in an identity.AddressBook.
func identifiersIn(field string, value record.Value) (keys []string) {
	text := strings.ToLower(strings.TrimSpace(value.AsText()))
	if text != "" && field != identity.FieldEmail && field != identity.FieldOtherEmails {
		return []string{text}
	}
	for address := range strings.FieldsSeq(addressSeparators.Replace(text)) {
		keys = append(keys, "mailto:"+address)
	}
	return keys
}

var addressSeparators = strings.NewReplacer(",", " ", ";", " ")

// reactivates reports whether a mutation may make an inactive person active.
func reactivates(person *record.State, m *record.Mutation) bool {
	return !identity.IsActive(person) && (m.Op == record.OpRestore || desk.Overwrites(person, m, identity.FieldActive))
}
