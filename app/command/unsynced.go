package command

import (
	"context"
	"net/http"
	"os"
	"path/filepath"
	"slices"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
)

// unsyncedWarning describes the data that may exist only on this device. It returns "" if other devices have everything.
func (e *environment) unsyncedWarning(ctx context.Context) string {
	status, err := e.fetchStatus(ctx)
	if fault.Is(err, api.CodeNotSetUp) {
		return ""
	}
	if err != nil {
		return "Whether other devices have all changes cannot be told. " + fault.SentenceOf(err)
	}
	_, raftErr := os.Stat(filepath.Join(e.data, "raft"))
	const backUp = "holdfast backup FILE keeps a copy."
	switch {
	case status.Waiting > 0:
		return pendingEditsWarning(status.Waiting) + " Start Holdfast and let it share; " + backUp
	case raftErr != nil:
		return ""
	case len(status.Peers) == 0:
		return "This device knows no other one: all records of " + status.Cluster.Name + " may be here alone. " + backUp
	case slices.ContainsFunc(status.Peers, func(peer api.Peer) bool { return peer.Role == "node" && peer.Covered }):
		return ""
	}
	return "This device is a node, or began its site: others rely on it, and may not have all that it agreed to. Hand its work to another node first; " + backUp
}

// fetchStatus returns this device's status, whether or not Holdfast is running.
func (e *environment) fetchStatus(ctx context.Context) (status api.Status, err error) {
	err = e.withClient(ctx, func(conn *client) error { return conn.call(ctx, http.MethodGet, "/status", nil, &status) })
	return status, err
}

func pendingEditsWarning(count int) string {
	return pluralise(count, "change waits", "changes wait") + " to be agreed, and may be on no other device."
}
