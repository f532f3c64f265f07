package directory

import (
	"slices"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
)

// Fields of cloud directories.
const (
	FieldAdministrator   = "admin_email" // the Google user whom the service account acts as
	FieldScopeGroup      = "scope_group" // empty means all accounts
	FieldOrgUnit         = "org_unit"
	FieldGuests          = "include_guests"
	FieldTakeOver        = "take_over_people"
	FieldIntuneDevices   = "intune_devices"
	FieldPersonalDevices = "personal_devices"
	FieldChromeDevices   = "chromeos_devices"
	FieldMobileDevices   = "mobile_devices"
)

// ImportsDevices reports whether a directory is set to import any managed devices.
func ImportsDevices(directory *record.State) bool {
	return slices.ContainsFunc([]string{FieldIntuneDevices, FieldChromeDevices, FieldMobileDevices}, func(field string) bool {
		return directory.Shown(field).AsFlag()
	})
}

// entraFields defines the settings of Microsoft Entra ID and Intune.
func entraFields() []record.Definition {
	return slices.Concat([]record.Definition{
		{Name: connection.FieldTenant, Label: "Tenant ID", Rule: record.RuleRegister, Type: record.TypeText, Required: true},
		{Name: connection.FieldClient, Label: "Client ID", Rule: record.RuleRegister, Type: record.TypeText, Required: true},
		{Name: FieldIntuneDevices, Label: "Import Intune devices", Rule: record.RuleRegister, Type: record.TypeFlag},
		{Name: FieldPersonalDevices, Label: "Include personal devices", Rule: record.RuleRegister, Type: record.TypeFlag},
	}, cloudDirectoryFields(), []record.Definition{
		{Name: connection.FieldGraphURL, Label: "Graph address (URL)", Rule: record.RuleRegister, Type: record.TypeText},
	})
}

// googleDirectoryFields defines the settings of Google Workspace.
func googleDirectoryFields() []record.Definition {
	return slices.Concat([]record.Definition{
		{Name: FieldAdministrator, Label: "Administrator email", Rule: record.RuleRegister, Type: record.TypeText, Required: true},
		{Name: FieldChromeDevices, Label: "Import ChromeOS devices", Rule: record.RuleRegister, Type: record.TypeFlag},
		{Name: FieldMobileDevices, Label: "Import mobile devices", Rule: record.RuleRegister, Type: record.TypeFlag},
		{Name: FieldOrgUnit, Label: "Limit to organisational unit", Rule: record.RuleRegister, Type: record.TypeText},
	}, cloudDirectoryFields(), []record.Definition{
		{Name: connection.FieldAdminAPIURL, Label: "Admin SDK address (URL)", Rule: record.RuleRegister, Type: record.TypeText},
	})
}

// cloudDirectoryFields defines the settings that both providers have.
func cloudDirectoryFields() []record.Definition {
	return []record.Definition{
		{Name: FieldScopeGroup, Label: "Limit to group", Rule: record.RuleRegister, Type: record.TypeText},
		{Name: FieldGuests, Label: "Include guests", Rule: record.RuleRegister, Type: record.TypeFlag},
		{Name: FieldGroupMappings, Label: "Group mappings", Rule: record.RuleRegister, Type: record.TypeEntry},
		{Name: FieldApplyUpdates, Label: "Apply results (off: dry run only)", Rule: record.RuleRegister, Type: record.TypeFlag},
		{Name: FieldMaxLeavers, Label: "Maximum deactivations per run", Rule: record.RuleRegister, Type: record.TypeInteger},
		{Name: FieldTakeOver, Label: "Take over people of archived directories", Rule: record.RuleRegister, Type: record.TypeFlag},
		{Name: connection.FieldSite, Label: "Target site", Rule: record.RuleRegister, Type: record.TypeRef, Target: identity.Site},
		{Name: connection.FieldSignInURL, Label: "Sign-in address (URL)", Rule: record.RuleRegister, Type: record.TypeText},
	}
}
