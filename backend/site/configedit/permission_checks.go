package configedit

import (
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/policy"
	"holdfast/backend/site"
)

// requesterRole is the role of people who are not agents.
const requesterRole = "requester"

// PermissionChecks returns failed checks while everybody may do what a new site allows only agents, for those who can change that.
func PermissionChecks(r *Editor) []site.Check {
	if r.CheckPermission(policy.ConfigPublish) != nil {
		return nil
	}
	checks := exportChecks(r)
	if _, isUnnamed := r.Desk.Rulebook().Policy.Inherited(policy.NoteRead); isUnnamed {
		checks = append(checks, site.Check{Name: "outdated_roles", Sentence: i18n.T(
			"api.checkOutdatedRoles",
			"The roles come from an earlier release, so every role may read internal notes. Under Configuration → New in the starter pack, add the current roles to the draft, and publish.",
		)})
	}
	return checks
}

// exportChecks returns a failed check while everybody can export.
func exportChecks(r *Editor) []site.Check {
	rules := r.Desk.Rulebook().Policy
	isOpen := func(permission string) bool { return rules.May([]string{requesterRole}, permission).Allowed }
	check := site.Check{Name: "export_permissions"}
	switch {
	case r.IsUnenforced(policy.RecordExport):
		check.Sentence = i18n.T(
			"api.checkExportsUnenforced",
			"Everybody can export all records and search for personal data. Under Configuration → Export permissions, turn on “Require a permission for exports”, and publish.",
		)
	case slices.ContainsFunc([]string{policy.RecordExport, policy.ListExport, policy.PrivacySearch, policy.AuditExport}, isOpen):
		check.Sentence = i18n.T(
			"api.checkRequestersExport",
			"Everybody with the role “{{.role}}” can export records. Under Configuration → Roles, take its export permissions away, and publish.",
			"role", rules.RoleLabel(requesterRole),
		)
	default:
		return nil
	}
	return []site.Check{check}
}
