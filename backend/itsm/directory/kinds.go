// Package directory defines the directories from which people, groups and devices are synced: LDAP, Entra ID and Google Workspace.
package directory

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
)

// Fields of directories, besides those in package connection.
const (
	FieldBase          = "search_base"
	FieldFilter        = "search_filter"
	FieldGroupBase     = "group_base"     // empty means FieldBase
	FieldGroupMappings = "group_mappings" // see people.GroupMappings
	FieldApplyUpdates  = "applies"        // if false, a directory sync is a dry run
	FieldMaxLeavers    = "leavers_allowed"
)

// Kinds returns the record kinds of directories.
func Kinds() []record.Kind {
	return []record.Kind{
		connection.Define(connection.KindDirectory, "Directory", connection.ServerFields(), []record.Definition{
			{Name: connection.FieldURL, Label: "Address (URL)", Rule: record.RuleRegister, Type: record.TypeText, Required: true},
			{Name: connection.FieldUser, Label: "User name", Rule: record.RuleRegister, Type: record.TypeText, Required: true},
			{Name: FieldBase, Label: "Search base", Rule: record.RuleRegister, Type: record.TypeText, Required: true},
			{Name: FieldFilter, Label: "Search filter", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldGroupBase, Label: "Search base for groups", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldGroupMappings, Label: "Group mappings", Rule: record.RuleRegister, Type: record.TypeEntry},
			{Name: FieldApplyUpdates, Label: "Import people (off: dry run only)", Rule: record.RuleRegister, Type: record.TypeFlag},
			{Name: FieldMaxLeavers, Label: "Maximum deactivations per run", Rule: record.RuleRegister, Type: record.TypeInteger},
		}),
		connection.Define(connection.KindEntra, "Entra ID directory", connection.ServerFields(), entraFields()),
		connection.Define(connection.KindGoogleDirectory, "Google Workspace directory", connection.ServerFields(), googleDirectoryFields()),
	}
}
