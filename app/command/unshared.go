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

// unshared says what this device may be the only one to have; "" where the site's nodes have agreed to all its changes.
func (e *environment) unshared(ctx context.Context) string {
	status, err := e.standing(ctx)
	if fault.Is(err, api.CodeNotSetUp) {
		return ""
	}
	if err != nil {
		return "Whether other devices have all changes cannot be told. " + fault.SentenceOf(err)
	}
	_, noLog := os.Stat(filepath.Join(e.data, "raft"))
	const backUp = "holdfast backup FILE keeps a copy."
	switch {
	case status.Waiting > 0:
		return changesWait(status.Waiting) + " Start Holdfast and let it share; " + backUp
	case noLog != nil:
		return ""
	case len(status.Peers) == 0:
		return "This device knows no other one: all records of " + status.Cluster.Name + " may be here alone. " + backUp
	case slices.ContainsFunc(status.Peers, func(peer api.Peer) bool { return peer.Role == "node" && peer.Covered }):
		return ""
	}
	return "This device is a node, or began its site: others rely on it, and may not have all that it agreed to. Hand its work to another node first; " + backUp
}

// standing asks how this device stands, whether Holdfast runs or not.
func (e *environment) standing(ctx context.Context) (status api.Status, err error) {
	err = e.using(ctx, func(to *client) error { return to.call(ctx, http.MethodGet, "/status", nil, &status) })
	return status, err
}

func changesWait(count int) string {
	return counted(count, "change waits", "changes wait") + " to be agreed, and may be on no other device."
}
