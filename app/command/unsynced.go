package command

import (
	"context"
	"net/http"
	"os"
	"path/filepath"
	"slices"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// unsyncedWarning warns that edits may exist only on this device: some are tentative, this is a node whose data no other node is known to
// hold, or the status cannot be read. Otherwise it is empty. It does not consider drafts or attachments.
func (e *environment) unsyncedWarning(ctx context.Context) i18n.Text {
	status, err := e.fetchStatus(ctx)
	if fault.Is(err, web.CodeNotSetUp) {
		return i18n.Text{}
	}
	if err != nil {
		return i18n.T(
			"command.syncStateUnknown", "It could not be checked whether all edits are synced. {{.reason}}", "reason", fault.MessageOf(err),
		)
	}
	_, raftErr := os.Stat(filepath.Join(e.data, "raft"))
	backUp := i18n.T("command.backUpHint", "To keep a copy, run “holdfast backup FILE”.")
	switch {
	case status.Waiting > 0:
		return i18n.T(
			"command.syncFirst", "{{.warning}} Start Holdfast and let it sync. {{.backUp}}", "warning", pendingEditsWarning(status.Waiting),
			"backUp", backUp,
		)
	case raftErr != nil:
		return i18n.Text{}
	case len(status.Peers) == 0:
		return i18n.T(
			"command.onlyDevice",
			"This device knows no other devices, so it may hold the only copy of the records of {{.cluster}}. {{.backUp}}", "cluster",
			status.Cluster.Name, "backUp", backUp,
		)
	case slices.ContainsFunc(status.Peers, func(peer site.Peer) bool { return peer.Role == "node" && peer.Covered }):
		return i18n.Text{}
	}
	return i18n.T(
		"command.nodeInUse",
		"This device is a node or created its site. Other devices rely on it and may not have all edits that it committed. Hand over to another node first. {{.backUp}}",
		"backUp", backUp,
	)
}

// fetchStatus returns this device's status, whether or not Holdfast is running.
func (e *environment) fetchStatus(ctx context.Context) (status api.Status, err error) {
	err = e.withClient(ctx, func(conn *client) error { return conn.call(ctx, http.MethodGet, "/status", nil, &status) })
	return status, err
}

// pendingEditsWarning returns the warning that count edits are not synced yet and may exist only on this device.
func pendingEditsWarning(count int) i18n.Text {
	return i18n.N(
		"command.unsyncedEdits", count, "{{.count}} edit is not synced yet and may exist only on this device.",
		"{{.count}} edits are not synced yet and may exist only on this device.",
	)
}
