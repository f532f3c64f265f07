package api

import (
	"context"
	"net/http"
	"slices"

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
	web.Handle(router, http.MethodGet, "/sync", "sync-status", "Get the sync status", s.syncStatus)
	web.Handle(router, http.MethodPost, "/sync/pause", "sync-pause", "Pause syncing and work offline", s.syncPause)
	web.Handle(router, http.MethodPost, "/sync/resume", "sync-resume", "Resume syncing", s.syncResume)
	web.Handle(router, http.MethodGet, "/sync/waiting", "sync-waiting", "List the edits that are not committed yet", s.listPendingEdits)
	web.Handle(
		router,
		http.MethodPost,
		"/sync/give-up",
		"give-up-changes",
		"Discard edits that are blocked or parked because their record no longer exists",
		s.discardEdits,
	)
	web.Handle(
		router, http.MethodPost, "/sync/retry", "retry-change",
		"Retry an edit that was not applied, against the current record", s.retryEdit,
	)
	web.Handle(
		router, http.MethodGet, "/sync/delays", "sync-delays", "List the work that waits for the end of an outage",
		web.WithReadContext(s.Server, listDelays),
	)
	web.Handle(router, http.MethodGet, "/sync/members", "sync-members", "List the nodes of the Raft cluster", s.listMembers)
	web.Handle(router, http.MethodPost, "/sync/members/{id}/promote", "promote-member", "Promote a node to a voter", s.promoteMember)
	web.Handle(router, http.MethodPost, "/sync/members/{id}/remove", "remove-member", "Remove a node from the Raft cluster", s.removeMember)
	web.Handle(
		router, http.MethodGet, "/sync/renumbered", "sync-renumbered",
		"List the records that were renumbered when the cluster was recovered",
		s.listRenumbered,
	)
	web.Handle(
		router, http.MethodGet, "/sync/care", "sync-care", "Get the cluster's recovery status and health checks",
		s.getClusterHealth,
	)
	web.Handle(
		router,
		http.MethodPost,
		"/sync/backup",
		"make-backup",
		"Back up this device to an encrypted file, and verify it with a test restore",
		s.createBackup,
	)
	web.Handle(
		router,
		http.MethodPost,
		"/sync/recovery-key",
		"make-recovery-key",
		"Create the cluster's recovery key, which invalidates the previous one",
		s.createRecoveryKey,
	)
	web.Handle(router, http.MethodPost, "/sync/invites", "create-invite", "Invite a device", s.createInvite)
	web.Handle(router, http.MethodGet, "/sync/invites", "list-invites", "List the invitations and whether they were used", s.listInvites)
	web.Handle(
		router, http.MethodPost, "/sync/invites/{id}/withdraw", "withdraw-invite", "Withdraw an unused invitation",
		s.withdrawInvite,
	)
}

func (s *routes) syncStatus(ctx context.Context, _ *web.None) (*web.Body[site.SyncStatus], error) {
	v, err := s.Services(ctx, "api.syncStatus")
	if err != nil {
		return nil, err
	}
	return web.Respond(syncStatusView(ctx, v))
}

// syncStatusView returns the sync layer's status, completed with the tentative edit count, each space's position, clock and corruption
// notices, and the number of conflicts to decide. A full disk hides the outage and, unless the device is revoked, replaces the message.
func syncStatusView(ctx context.Context, v *site.Services) (site.SyncStatus, error) {
	status := v.Sync.Status()
	status.Waiting = v.Store.PendingCount()
	status.Device.Person, status.Device.Site = v.Ref(v.Actor.Person), v.Actor.Site
	if known := v.DeviceName(v.Device); known.Name != "" { // a device that was just restored has no record yet
		status.Device.NamedID = known
	}
	health := v.Store.Health()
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
	for _, f := range v.Store.Frontiers() {
		status.Spaces = append(status.Spaces, site.SpaceStatus{
			Space: string(f.Space), Label: spaceLabel(v, f.Space), Generation: generation.Name(f.Generation),
			Commit: formatUint(f.Commit), Digest: f.Digest.String(), Pending: v.Store.PendingIn(f.Space),
		})
	}
	decisions, err := site.CountDecisions(ctx, v)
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

type backupInput struct {
	Body struct {
		File string `json:"file" doc:"an absolute path on this computer; the file must not exist"`
	}
}

// createBackup writes an encrypted backup to a path on this computer, verifies it by restoring it, and responds with its summary.
func (s *routes) createBackup(ctx context.Context, in *backupInput) (*web.Body[site.Backup], error) {
	v, err := s.Services(ctx, "api.backup")
	if err != nil {
		return nil, err
	}
	return web.Respond(v.Sync.Backup(ctx, in.Body.File))
}

type recoveryKeyInput struct {
	Keep bool `query:"keep" doc:"retain the key until it is confirmed as written down; see /setup/secrets"`
}

// createRecoveryKey creates the cluster's recovery key, which invalidates the previous one, and responds with it.
func (s *routes) createRecoveryKey(ctx context.Context, in *recoveryKeyInput) (*web.Body[RecoveryKey], error) {
	v, err := s.Services(ctx, "api.recoveryKey")
	if err != nil {
		return nil, err
	}
	key, err := v.Sync.RecoveryKey(ctx, in.Keep)
	return web.Respond(RecoveryKey{key}, err)
}

// syncPause stops synchronisation until it is resumed, across restarts too, and responds with the sync status.
func (s *routes) syncPause(ctx context.Context, _ *web.None) (*web.Body[site.SyncStatus], error) {
	return s.switchSync(ctx, "api.syncPause", site.Sync.Pause)
}

// syncResume resumes synchronisation after a pause, and responds with the sync status.
func (s *routes) syncResume(ctx context.Context, _ *web.None) (*web.Body[site.SyncStatus], error) {
	return s.switchSync(ctx, "api.syncResume", site.Sync.Resume)
}

// switchSync pauses or resumes synchronisation by calling act, and responds with the sync status.
func (s *routes) switchSync(ctx context.Context, op string, act func(site.Sync) error) (*web.Body[site.SyncStatus], error) {
	v, err := s.Services(ctx, op)
	if err != nil {
		return nil, err
	}
	if err := act(v.Sync); err != nil {
		return nil, err
	}
	return web.Respond(syncStatusView(ctx, v))
}

// listMembers responds with the nodes of the Raft cluster and their health.
func (s *routes) listMembers(ctx context.Context, _ *web.None) (*web.Body[site.Members], error) {
	v, err := s.Services(ctx, "api.members")
	if err != nil {
		return nil, err
	}
	return web.Respond(v.Sync.Members(ctx))
}

type memberInput struct {
	ID string `path:"id"`
}

// promoteMember makes a node a Raft voter, and responds with the members.
func (s *routes) promoteMember(ctx context.Context, in *memberInput) (*web.Body[site.Members], error) {
	return s.changeMember(ctx, in.ID, site.Sync.Promote)
}

// removeMember revokes a node and removes it from the Raft cluster, and responds with the remaining members.
func (s *routes) removeMember(ctx context.Context, in *memberInput) (*web.Body[site.Members], error) {
	return s.changeMember(ctx, in.ID, site.Sync.Remove)
}

// changeMember promotes or removes the Raft node with an id by calling act, and responds with the members.
func (s *routes) changeMember(
	ctx context.Context, id string, act func(site.Sync, context.Context, string) error,
) (*web.Body[site.Members], error) {
	v, err := s.Services(ctx, "api.changeMember")
	if err != nil {
		return nil, err
	}
	if err := act(v.Sync, ctx, id); err != nil {
		return nil, err
	}
	return web.Respond(v.Sync.Members(ctx))
}

type inviteInput struct{ Body site.InviteRequest }

// createInvite creates an invite for one device and responds with its text and QR code, which are shown only this once.
func (s *routes) createInvite(ctx context.Context, in *inviteInput) (*web.Body[site.Invite], error) {
	v, err := s.Services(ctx, "api.invite")
	if err != nil {
		return nil, err
	}
	return web.Respond(v.Sync.Invite(ctx, in.Body))
}

// withdrawInvite cancels an unused invite that this device created.
func (s *routes) withdrawInvite(ctx context.Context, in *struct {
	ID string `path:"id"`
}) (*web.Body[emptyResponse], error) {
	v, err := s.Services(ctx, "api.withdrawInvite")
	if err != nil {
		return nil, err
	}
	return web.Respond(emptyResponse{}, v.Sync.WithdrawInvite(ctx, in.ID))
}

// listInvites responds with the invites that this device created and has not withdrawn.
func (s *routes) listInvites(ctx context.Context, _ *web.None) (*web.Body[Invites], error) {
	v, err := s.Services(ctx, "api.invites")
	if err != nil {
		return nil, err
	}
	invites, err := v.Sync.Invites(ctx)
	return web.Respond(Invites{invites, v.Sync.InviteMethod()}, err)
}
