package api

import (
	"context"
	"net/http"

	"holdfast/backend/core/fault"
	"holdfast/backend/site"
	"holdfast/backend/site/conflict"
	"holdfast/backend/site/operations"
	"holdfast/backend/web"
)

// RecoveryKey is the key with which a cluster is recovered when most of its nodes are lost.
type RecoveryKey struct {
	Key string `json:"key" doc:"shown only once and never stored"`
}

// Invites lists valid and used invites, but not withdrawn ones.
type Invites struct {
	Invites []operations.Invite `json:"invites"`
	Method  string              `json:"method" enum:"node,authorised_device,recovery_key,none" doc:"how this device can invite others"`
}

// The values of Invites.Method that are not methods of admission without a node.
const (
	InviteAsNode      = "node"
	InviteUnavailable = "none"
)

// registerSync adds the routes for sync status, tentative and parked edits, Raft membership, cluster health, backups, the recovery key
// and invites.
func (s *routes) registerSync(router *web.Router) {
	s.registerBackups(router)
	web.Handle(
		router, http.MethodGet, "/sync", "sync-status", "Get the sync status", web.WithoutInput(s.monitor, operations.SyncStatusView),
	)
	web.Handle(
		router, http.MethodPost, "/sync/pause", "sync-pause", "Pause syncing and work offline", web.WithoutInput(s.WithParts(), syncPause),
	)
	web.Handle(router, http.MethodPost, "/sync/resume", "sync-resume", "Resume syncing", s.resumeSync)
	web.Handle(
		router, http.MethodGet, "/sync/waiting", "sync-waiting", "List the edits that are not committed yet",
		web.WithReadContext(s.reviewer, listPendingEdits),
	)
	web.Handle(
		router, http.MethodPost, "/sync/give-up", "give-up-changes",
		"Discard edits that are blocked or parked because their record no longer exists", web.WithBody(s.reviewer, conflict.DiscardEdits),
	)
	web.Handle(
		router, http.MethodPost, "/sync/retry", "retry-change",
		"Retry an edit that was not applied, against the current record", web.WithBody(s.reviewer, conflict.RetryEdit),
	)
	web.Handle(
		router, http.MethodGet, "/sync/delays", "sync-delays", "List the work that waits for the end of an outage",
		web.WithoutInput(s.backlog, operations.ListDelays),
	)
	web.Handle(
		router, http.MethodGet, "/sync/members", "sync-members", "List the nodes of the Raft cluster",
		method(s.cluster, operations.Cluster.Members),
	)
	web.Handle(
		router, http.MethodPost, "/sync/members/{id}/promote", "promote-member", "Promote a node to a voter",
		web.WithReadContext(s.cluster, promoteMember),
	)
	web.Handle(
		router, http.MethodPost, "/sync/members/{id}/remove", "remove-member", "Remove a node from the Raft cluster",
		web.WithReadContext(s.cluster, removeMember),
	)
	web.Handle(
		router, http.MethodGet, "/sync/renumbered", "sync-renumbered",
		"List the records that were renumbered when the cluster was recovered",
		web.WithoutInput(s.monitor, operations.ListRenumbered),
	)
	web.Handle(
		router, http.MethodGet, "/sync/care", "sync-care", "Get the cluster's recovery status and health checks",
		web.WithoutInput(s.monitor, operations.GetClusterHealth),
	)
	web.Handle(
		router, http.MethodPost, "/sync/backup", "make-backup",
		"Back up this device to an encrypted file, and verify it with a test restore", web.WithBody(s.cluster, createBackup),
	)
	web.Handle(
		router, http.MethodPost, "/sync/recovery-key", "make-recovery-key",
		"Create the cluster's recovery key, which invalidates the previous one", web.WithReadContext(s.cluster, createRecoveryKey),
	)
	web.Handle(
		router, http.MethodPost, "/sync/invites", "create-invite", "Invite a device", methodWithBody(s.cluster, operations.Cluster.Invite),
	)
	web.Handle(
		router, http.MethodGet, "/sync/invites", "list-invites", "List the invitations and whether they were used",
		web.WithoutInput(s.cluster, listInvites),
	)
	web.Handle(
		router, http.MethodPost, "/sync/invites/{id}/withdraw", "withdraw-invite", "Withdraw an unused invitation",
		web.WithReadContext(s.cluster, withdrawInvite),
	)
	web.Handle(
		router, http.MethodPost, "/sync/settle", "settle", "Wait until this device's edits are committed",
		web.WithBody(s.reviewer, conflict.WaitForCommit),
	)
	web.Handle(
		router, http.MethodGet, "/sync/edit-mark", "edit-mark", "Mark the edits that this device has made so far",
		web.WithoutInput(s.reviewer, conflict.GetEditMark),
	)
}

type BackupInputBody struct {
	File string `json:"file" doc:"an absolute path on this computer; the file must not exist"`
}

// createBackup writes an encrypted backup to a path on this computer, verifies it by restoring it, and responds with its summary.
func createBackup(ctx context.Context, cluster operations.Cluster, in *BackupInputBody) (operations.Backup, error) {
	return cluster.Backup(ctx, in.File)
}

type recoveryKeyInput struct {
	Keep bool `query:"keep" doc:"retain the key until it is confirmed as written down; see /setup/secrets"`
}

// createRecoveryKey creates the cluster's recovery key, which invalidates the previous one, and responds with it.
func createRecoveryKey(ctx context.Context, cluster operations.Cluster, in *recoveryKeyInput) (RecoveryKey, error) {
	key, err := cluster.RecoveryKey(ctx, in.Keep)
	return RecoveryKey{key}, err
}

// syncPause stops synchronisation until it is resumed, across restarts too, and responds with the sync status.
func syncPause(ctx context.Context, r *web.Request) (site.SyncStatus, error) {
	if err := r.Parts.Cluster.Pause(); err != nil {
		return site.SyncStatus{}, err
	}
	return operations.SyncStatusView(ctx, newMonitor(r))
}

// resumeSync repeats a request that finds the site closed, because the first news after a pause can make the device reopen it.
func (s *routes) resumeSync(ctx context.Context, in *web.None) (*web.Body[site.SyncStatus], error) {
	resume := web.WithoutInput(s.WithParts(), syncResume)
	if status, err := resume(ctx, in); !fault.Is(err, fault.Unavailable) {
		return status, err
	}
	return resume(ctx, in)
}

// syncResume resumes synchronisation after a pause, and responds with the sync status.
func syncResume(ctx context.Context, r *web.Request) (site.SyncStatus, error) {
	if err := r.Parts.Cluster.Resume(); err != nil {
		return site.SyncStatus{}, err
	}
	return operations.SyncStatusView(ctx, newMonitor(r))
}

type idInput struct {
	ID string `path:"id"`
}

// promoteMember makes a node a Raft voter, and responds with the members.
func promoteMember(ctx context.Context, cluster operations.Cluster, in *idInput) (site.Members, error) {
	if err := cluster.Promote(ctx, in.ID); err != nil {
		return site.Members{}, err
	}
	return cluster.Members(ctx)
}

// removeMember revokes a node and removes it from the Raft cluster, and responds with the remaining members.
func removeMember(ctx context.Context, cluster operations.Cluster, in *idInput) (site.Members, error) {
	if err := cluster.Remove(ctx, in.ID); err != nil {
		return site.Members{}, err
	}
	return cluster.Members(ctx)
}

// withdrawInvite cancels an unused invite that this device created.
func withdrawInvite(ctx context.Context, cluster operations.Cluster, in *idInput) (emptyResponse, error) {
	return emptyResponse{}, cluster.WithdrawInvite(ctx, in.ID)
}

// listInvites responds with the invites that this device created and has not withdrawn.
func listInvites(ctx context.Context, cluster operations.Cluster) (Invites, error) {
	invites, err := cluster.Invites(ctx)
	return Invites{invites, cluster.InviteMethod()}, err
}
