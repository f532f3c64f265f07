package api

import (
	"context"
	"net/http"
	"slices"
	"strconv"

	"holdfast/backend/core/i18n"
	"holdfast/backend/site"
	"holdfast/backend/web"
	"holdfast/sync/generation"
)

// upToDate is the sync state in which a peer has everything that this device has.
const upToDate = "up_to_date"

// RecoveryKey is the key with which a cluster is recovered when most of its nodes are lost.
type RecoveryKey struct {
	Key string `json:"key" doc:"shown only once and never stored"`
}

// Invites lists valid and used invites, but not withdrawn ones.
type Invites struct {
	Invites []site.Invite `json:"invites"`
	Method  string        `json:"method" enum:"node,authorised_device,recovery_key,none" doc:"how this device can invite others"`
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
	web.Handle(router, http.MethodGet, "/sync", "sync-status", "Get the sync status", web.WithoutInput(s.Server, syncStatusView))
	web.Handle(
		router, http.MethodPost, "/sync/pause", "sync-pause", "Pause syncing and work offline", web.WithoutInput(s.Server, syncPause),
	)
	web.Handle(router, http.MethodPost, "/sync/resume", "sync-resume", "Resume syncing", web.WithoutInput(s.Server, syncResume))
	web.Handle(
		router, http.MethodGet, "/sync/waiting", "sync-waiting", "List the edits that are not committed yet",
		web.WithReadContext(s.Server, listPendingEdits),
	)
	web.Handle(
		router,
		http.MethodPost,
		"/sync/give-up",
		"give-up-changes",
		"Discard edits that are blocked or parked because their record no longer exists",
		web.WithBody(s.Server, discardEdits),
	)
	web.Handle(
		router, http.MethodPost, "/sync/retry", "retry-change",
		"Retry an edit that was not applied, against the current record", web.WithBody(s.Server, retryEdit),
	)
	web.Handle(
		router, http.MethodGet, "/sync/delays", "sync-delays", "List the work that waits for the end of an outage",
		web.WithoutInput(s.Server, listDelays),
	)
	web.Handle(
		router, http.MethodGet, "/sync/members", "sync-members", "List the nodes of the Raft cluster",
		web.WithoutInput(s.Server, listMembers),
	)
	web.Handle(
		router, http.MethodPost, "/sync/members/{id}/promote", "promote-member", "Promote a node to a voter",
		web.WithReadContext(s.Server, promoteMember),
	)
	web.Handle(
		router, http.MethodPost, "/sync/members/{id}/remove", "remove-member", "Remove a node from the Raft cluster",
		web.WithReadContext(s.Server, removeMember),
	)
	web.Handle(
		router, http.MethodGet, "/sync/renumbered", "sync-renumbered",
		"List the records that were renumbered when the cluster was recovered",
		web.WithoutInput(s.Server, listRenumbered),
	)
	web.Handle(
		router, http.MethodGet, "/sync/care", "sync-care", "Get the cluster's recovery status and health checks",
		web.WithoutInput(s.Server, getClusterHealth),
	)
	web.Handle(
		router,
		http.MethodPost,
		"/sync/backup",
		"make-backup",
		"Back up this device to an encrypted file, and verify it with a test restore",
		web.WithBody(s.Server, createBackup),
	)
	web.Handle(
		router,
		http.MethodPost,
		"/sync/recovery-key",
		"make-recovery-key",
		"Create the cluster's recovery key, which invalidates the previous one",
		web.WithReadContext(s.Server, createRecoveryKey),
	)
	web.Handle(router, http.MethodPost, "/sync/invites", "create-invite", "Invite a device", web.WithBody(s.Server, createInvite))
	web.Handle(
		router, http.MethodGet, "/sync/invites", "list-invites", "List the invitations and whether they were used",
		web.WithoutInput(s.Server, listInvites),
	)
	web.Handle(
		router, http.MethodPost, "/sync/invites/{id}/withdraw", "withdraw-invite", "Withdraw an unused invitation",
		web.WithReadContext(s.Server, withdrawInvite),
	)
}

// syncStatusView returns the sync layer's status, completed with the tentative edit count, each space's position, clock and corruption
// notices, and the number of conflicts to decide. A full disk hides the outage and, unless the device is revoked, replaces the message.
func syncStatusView(ctx context.Context, r *site.ReadContext) (site.SyncStatus, error) {
	status := r.Sync.Status()
	status.Waiting = r.Store.PendingCount()
	status.Device.Person, status.Device.Site = r.Ref(r.Actor.Person), r.Actor.Site
	if known := r.DeviceName(r.Device); known.Name != "" { // a device that was just restored has no record yet
		status.Device.NamedID = known
	}
	health := r.Store.Health()
	if !health.ClockSuspicion.IsZero() {
		status.Clock = site.ClockStatus{Suspicious: true, Sentence: health.ClockSuspicion}
	}
	if status.Disk = site.DiskStatusOf(health.Disk); status.Disk != nil && !status.Revoked {
		status.Sentence = status.Disk.Sentence
	}
	if status.Disk != nil { // the full disk, not the nodes, stops the sync, and the outage notice would claim that work is saved
		status.Outage = nil
	}
	if health.TablesDamaged {
		status.Notices = append(status.Notices, site.CorruptionCheck)
	}
	// incomplete data is not restored automatically
	incomplete := slices.ContainsFunc(status.Notices, func(notice site.Check) bool { return notice.Name == "incomplete" })
	if health.Rebuilt != "" && !incomplete {
		status.Notices = append(
			status.Notices, site.Check{Name: "rebuilt", Sentence: site.RebuiltMessage(health.Rebuilt), About: health.Rebuilt},
		)
	}
	status.Spaces = []site.SpaceStatus{}
	for _, f := range r.Store.Frontiers() {
		status.Spaces = append(status.Spaces, site.SpaceStatus{
			Space: string(f.Space), Label: spaceLabel(r.Services, f.Space), Generation: generation.Name(f.Generation),
			Commit: strconv.FormatUint(f.Commit, 10), Digest: f.Digest.String(), Pending: r.Store.PendingIn(f.Space),
		})
	}
	decisions, err := site.CountDecisions(ctx, r.Services)
	status.Decisions = decisions
	status.Sentence = appendDecisionCount(status.State, status.Sentence, decisions)
	return status, err
}

// appendDecisionCount adds the number of sync conflicts and parked edits to the sync status message, unless it is zero. It replaces the
// message of a device that is up to date, which can still have conflicts.
func appendDecisionCount(state string, message i18n.Text, decisions int) i18n.Text {
	if decisions == 0 {
		return message
	}
	if state == upToDate {
		message = i18n.T("api.everythingSynced", "Everything is synced.")
	}
	return i18n.Join(
		" ", message,
		i18n.N(
			"api.syncConflicts", decisions, "{{.count}} sync conflict needs a decision.",
			"{{.count}} sync conflicts need a decision.",
		),
	)
}

type BackupInputBody struct {
	File string `json:"file" doc:"an absolute path on this computer; the file must not exist"`
}

// createBackup writes an encrypted backup to a path on this computer, verifies it by restoring it, and responds with its summary.
func createBackup(ctx context.Context, r *site.ReadContext, in *BackupInputBody) (site.Backup, error) {
	return r.Sync.Backup(ctx, in.File)
}

type recoveryKeyInput struct {
	Keep bool `query:"keep" doc:"retain the key until it is confirmed as written down; see /setup/secrets"`
}

// createRecoveryKey creates the cluster's recovery key, which invalidates the previous one, and responds with it.
func createRecoveryKey(ctx context.Context, r *site.ReadContext, in *recoveryKeyInput) (RecoveryKey, error) {
	key, err := r.Sync.RecoveryKey(ctx, in.Keep)
	return RecoveryKey{key}, err
}

// syncPause stops synchronisation until it is resumed, across restarts too, and responds with the sync status.
func syncPause(ctx context.Context, r *site.ReadContext) (site.SyncStatus, error) {
	if err := r.Sync.Pause(); err != nil {
		return site.SyncStatus{}, err
	}
	return syncStatusView(ctx, r)
}

// syncResume resumes synchronisation after a pause, and responds with the sync status.
func syncResume(ctx context.Context, r *site.ReadContext) (site.SyncStatus, error) {
	if err := r.Sync.Resume(); err != nil {
		return site.SyncStatus{}, err
	}
	return syncStatusView(ctx, r)
}

// listMembers responds with the nodes of the Raft cluster and their health.
func listMembers(ctx context.Context, r *site.ReadContext) (site.Members, error) {
	return r.Sync.Members(ctx)
}

type idInput struct {
	ID string `path:"id"`
}

// promoteMember makes a node a Raft voter, and responds with the members.
func promoteMember(ctx context.Context, r *site.ReadContext, in *idInput) (site.Members, error) {
	if err := r.Sync.Promote(ctx, in.ID); err != nil {
		return site.Members{}, err
	}
	return r.Sync.Members(ctx)
}

// removeMember revokes a node and removes it from the Raft cluster, and responds with the remaining members.
func removeMember(ctx context.Context, r *site.ReadContext, in *idInput) (site.Members, error) {
	if err := r.Sync.Remove(ctx, in.ID); err != nil {
		return site.Members{}, err
	}
	return r.Sync.Members(ctx)
}

// createInvite creates an invite for one device and responds with its text and QR code, which are shown only this once.
func createInvite(ctx context.Context, r *site.ReadContext, in *site.InviteRequest) (site.Invite, error) {
	return r.Sync.Invite(ctx, *in)
}

// withdrawInvite cancels an unused invite that this device created.
func withdrawInvite(ctx context.Context, r *site.ReadContext, in *idInput) (emptyResponse, error) {
	return emptyResponse{}, r.Sync.WithdrawInvite(ctx, in.ID)
}

// listInvites responds with the invites that this device created and has not withdrawn.
func listInvites(ctx context.Context, r *site.ReadContext) (Invites, error) {
	invites, err := r.Sync.Invites(ctx)
	return Invites{invites, r.Sync.InviteMethod()}, err
}
