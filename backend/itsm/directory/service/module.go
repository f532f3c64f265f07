// Package service guards the settings of directories, and maps their groups to roles and teams.
package service

import (
	"context"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/itsm/connection"
	connectionservice "holdfast/backend/itsm/connection/service"
	"holdfast/backend/itsm/directory"
	"holdfast/backend/site"
)

// Module returns what the directory area adds to the desk.
func Module() desk.Module {
	rules := map[string]desk.KindRules{}
	for _, kind := range connection.DirectoryKinds() {
		rules[kind] = desk.KindRules{Permission: directoryPermission}
	}
	return desk.Module{
		Kinds: directory.Kinds(), Rules: rules, Guards: []desk.Guard{{Stage: desk.ProtectedFacts, Check: guardMappedDirectory}},
	}
}

// Extension returns what the area tells the generic views and operations about its records.
func Extension() site.Extension {
	cloud := site.Presenter{Validate: ValidateCloudDirectory}
	return site.Extension{
		Kinds:         map[string]site.Presenter{connection.KindEntra: cloud, connection.KindGoogleDirectory: cloud},
		DescribeEntry: DescribeGroupMappings,
		Delays:        listDelays,
	}
}

// listDelays names the directory, if there is one, as something that waits for a leader.
func listDelays(_ context.Context, r *site.ReadContext, _ time.Time) (all []site.Delay, _ error) {
	if len(connectionservice.Active(r.Cache, connection.DirectoryKinds()...)) > 0 {
		all = append(all, site.Delay{Key: "directory", Label: i18n.T("integration.delayDirectory", "Updates from the directory")})
	}
	return all, r.Cache.Err()
}
