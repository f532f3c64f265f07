package cluster

import (
	"slices"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/sync/generation"
)

// FormerNodes returns the nodes that the recovery statements name as left behind. They must never vote again under the same ids.
func FormerNodes(history *generation.History) map[record.DeviceID]bool {
	former := map[record.DeviceID]bool{}
	for _, statement := range history.Lineage() {
		for _, device := range statement.Former {
			former[device] = true
		}
	}
	return former
}

// IsExcluded reports whether a device is revoked, is the desktop of an inactive person, or is a node that a recovery has left behind.
func (r *Replica) IsExcluded(device record.DeviceID) bool {
	return r.Roster.isRevoked(device) || r.isFormerNode(device)
}

// isFormerNode reports whether a recovery has left a node behind.
func (r *Replica) isFormerNode(device record.DeviceID) bool { return r.leftBehindIn(device) != "" }

// leftBehindIn returns the name of the first generation without a node, or "" for a current node or a desktop. A statement cannot name
// a node that joined after the restored backup was made, so such a node is left behind together with the node that admitted it.
func (r *Replica) leftBehindIn(device record.DeviceID) string {
	lineage := r.Generations.Lineage()
	var visited []record.DeviceID // a founder admits itself
	for len(lineage) > 0 && device != lineage.Latest().Founder && !slices.Contains(visited, device) {
		for _, statement := range lineage {
			if slices.Contains(statement.Former, device) {
				return generation.Name(statement.Generation)
			}
		}
		state, err := r.Store.View(identity.DeviceRecord(device))
		if err != nil || state == nil || state.Text(identity.FieldRole) != identity.RoleNode {
			break
		}
		visited, device = append(visited, device), state.Created.Edit.Device
	}
	return ""
}
