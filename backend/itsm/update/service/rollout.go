package service

import (
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/itsm/update"
	"holdfast/backend/site/operations"
)

// nodesToAwait names the current nodes that should run a version before the device ownID installs it. A node waits for nobody, and nobody
// waits for a node whose version is unknown.
func nodesToAwait(devices []operations.Device, ownID, version string) (names []string) {
	if slices.ContainsFunc(devices, func(d operations.Device) bool { return d.ID == ownID && d.Role == identity.RoleNode }) {
		return nil
	}
	for _, d := range devices {
		isCurrentNode := d.Role == identity.RoleNode && d.Revoked.IsZero() && d.LeftBehind == ""
		if isCurrentNode && update.VersionNumber(d.Version) != "" && update.CompareVersions(d.Version, version) < 0 {
			names = append(names, d.Name)
		}
	}
	return names
}

// waitingMessage explains the status Waiting.
func waitingMessage(nodes []string) i18n.Text {
	return i18n.T(
		"update.waitingForNodes",
		"Upgrade the sync nodes first. As far as this device knows, these still run an older version: {{.nodes}}.",
		"nodes", strings.Join(nodes, ", "),
	)
}
