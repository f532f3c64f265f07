package service

import (
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/access"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/directory"
)

// signInRules returns the permission rules of two kinds. Editing the settings of browser access needs the permission to grant roles.
// Editing a sign-in method needs no permission, except to erase it, because guardSignIn decides who may do so.
func signInRules() map[string]desk.KindRules {
	return map[string]desk.KindRules{
		connection.KindBrowserAccess: {Permission: func(*record.Mutation) string { return policy.RoleGrant }},
		access.KindSignInMethod:      {IsUnrestricted: func(m *record.Mutation) bool { return !m.Op.Redacts() }},
	}
}

// guardSignIn refuses an edit through which its author could sign in to browser access as somebody else, or get at another team's
// restricted records.
func guardSignIn(c *desk.GuardContext) (*record.Reason, error) {
	for i := range c.Mutations {
		m := &c.Mutations[i]
		state, kind := c.Existing(m.Record), c.KindOf(m.Record)
		var reason *record.Reason
		switch {
		case m.Op.Redacts() && kind != connection.KindDirectory:
		case kind == access.KindSignInMethod:
			reason = checkSignInMethod(c, state, m)
		case c.IsAdministrator:
		case state != nil && redirectsSignIn(c.Records, state, m):
			reason = desk.Forbidden(i18n.T(
				"integration.signInTrusted",
				"Sign-in to browser access relies on this value, so only an administrator can change it.",
			))
		default:
			reason = checkRestrictedAccess(c, kind, state, m)
		}
		if reason != nil {
			return reason, nil
		}
	}
	return nil, nil
}

// guardBrowserSettings refuses an invalid value for a setting of browser access.
func guardBrowserSettings(c *desk.GuardContext) (*record.Reason, error) {
	m := c.Mutation
	problem := access.ValidateBrowserSetting(m.Field, m.Value)
	if problem.IsZero() || m.Op == record.OpRemove || m.Op.Redacts() {
		return nil, nil
	}
	createsAccess := func(other record.Mutation) bool {
		return other.Record == m.Record && other.Kind == connection.KindBrowserAccess
	}
	state := c.Records.Get(m.Record)
	if state != nil && state.Kind == connection.KindBrowserAccess || slices.ContainsFunc(c.Mutations, createsAccess) {
		return desk.Invalid(problem), nil
	}
	return nil, c.Records.Err()
}

// checkSignInMethod lets people create setup links and adopt or remove sign-in methods for themselves, and administrators for anybody.
// Only nodes write credentials. state is nil if the edit creates the record.
func checkSignInMethod(c *desk.GuardContext, state *record.State, m *record.Mutation) *record.Reason {
	owner := c.Author
	linkFields := []string{identity.FieldTitle, identity.FieldPerson, access.FieldLinkHash, access.FieldLinkUntil}
	switch {
	case state != nil && (m.Op == record.OpArchive || m.Op == record.OpSettle && m.Field == "") && len(m.With) == 0,
		state != nil && reissues(state, m) && !isUnused(c.Desk, state):
		owner = state.Ref(identity.FieldPerson)
	case state == nil && (m.Op == record.OpCreate || m.Op == record.OpSet && slices.Contains(linkFields, m.Field)) && len(m.With) == 0:
		if m.Field == identity.FieldPerson {
			owner = m.Value.AsRef()
		}
	default:
		return desk.Forbidden(i18n.T(
			"integration.signInMethodFixed", "A sign-in method cannot be edited or restored. Create a new setup link instead.",
		))
	}
	if owner == c.Author || c.IsAdministrator {
		return nil
	}
	return desk.Forbidden(i18n.T("integration.signInMethodOfOther", "Only an administrator can manage another person's sign-in methods."))
}

// redirectsSignIn reports whether a mutation changes which account signs in as an agent or approver: a field by which accounts are matched
// to such a person, or the server of the directory that checks passwords. Paused browser access counts, because it can be resumed.
func redirectsSignIn(records *desk.RecordCache, state *record.State, m *record.Mutation) bool {
	switch state.Kind {
	case identity.Person:
		return desk.Overwrites(state, m, matchedFields...) && HasAgentOrApproverRole(records.Desk().Rulebook(), state) &&
			len(records.Find(connection.KindBrowserAccess, nil)) > 0
	case connection.KindDirectory:
		usesIt := func(settings *record.State) bool { return settings.Ref(access.FieldDirectory) == state.ID }
		return desk.Overwrites(state, m, connection.FieldURL, connection.FieldCertificate, directory.FieldBase, directory.FieldFilter) &&
			slices.ContainsFunc(records.Find(connection.KindBrowserAccess, nil), usesIt)
	}
	return false
}
