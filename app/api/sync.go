package api

import (
	"context"
	"net/http"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/sync/generation"
)

// upToDate is the sync state in which a peer has everything that this device has.
const upToDate = "up_to_date"

// SyncStatus reports the state of synchronisation, as text for users and as numbers for scripts.
type SyncStatus struct {
	State       string               `json:"state" enum:"up_to_date,sharing,waiting,cut_off,paused"`
	Since       *time.Time           `json:"since"`
	Sentence    i18n.Text            `json:"sentence"`
	Waiting     int                  `json:"waiting" doc:"the number of tentative edits"`
	Decisions   int                  `json:"decisions" doc:"the number of conflicts and parked edits that need a decision"`
	Revoked     bool                 `json:"shutOut,omitempty" doc:"an administrator revoked this device, so it no longer syncs"`
	Inactive    bool                 `json:"inactive,omitempty" doc:"this device's person is inactive, so it no longer syncs"`
	LeftBehind  bool                 `json:"leftBehind,omitempty" doc:"the cluster was recovered without this node, so it no longer votes"`
	Embedded    bool                 `json:"embedded" doc:"this device runs a site alone and has no peers yet"`
	Cluster     NamedID              `json:"cluster"`
	Device      DeviceSelf           `json:"device"`
	Spaces      []SpaceStatus        `json:"spaces"`
	Peers       []Peer               `json:"peers"`
	Clock       ClockStatus          `json:"clock"`
	InitialSync *InitialSyncProgress `json:"arriving,omitempty" doc:"the progress of this device's first sync, while it runs"`
	Outage      *Outage              `json:"outage,omitempty" doc:"present while this device has no working leader, even if other desktops are reachable"`
	Notices     []Check              `json:"notices,omitempty" doc:"urgent notices about this device's data"`
	Disk        *DiskStatus          `json:"disk,omitempty" doc:"present while a full disk makes this device read-only"`
}

// InitialSyncProgress is the progress of a device's first sync.
type InitialSyncProgress struct {
	Records     int `json:"records" doc:"the number of records received; their history follows afterwards"`
	Of          int `json:"of"`
	PerSecond   int `json:"perSecond" doc:"the recent rate; 0 if unknown"`
	SecondsLeft int `json:"secondsLeft" doc:"until all records are received; 0 if unknown or complete"`
}

// DeviceSelf is this device.
type DeviceSelf struct {
	NamedID
	Person *Ref   `json:"person"`
	Site   string `json:"site"`
}

// SpaceStatus is this device's sync position in one space.
type SpaceStatus struct {
	Space      string    `json:"space"`
	Label      i18n.Text `json:"label" doc:"the name to show; a restricted space is named by its site and team"`
	Generation string    `json:"generation"`
	Commit     string    `json:"commit"`
	Digest     string    `json:"digest"`
	Pending    int       `json:"pending"`
}

// Peer is a device with which this one syncs.
type Peer struct {
	Device       string     `json:"device"`
	Name         string     `json:"name"`
	Role         string     `json:"role"`
	Address      string     `json:"address"`
	Person       *Ref       `json:"person,omitempty"`
	Connected    bool       `json:"connected"`
	LastExchange *time.Time `json:"lastExchange"`
	Covered      bool       `json:"covered" doc:"the peer has everything that this device has"`
	Error        *SyncError `json:"error,omitempty"`
}

// SyncError is an error code with a message for users.
type SyncError struct {
	Code     string    `json:"code"`
	Sentence i18n.Text `json:"sentence"`
}

// ClockStatus reports whether this device's clock seems wrong.
type ClockStatus struct {
	Suspicious bool      `json:"suspicious"`
	Sentence   i18n.Text `json:"sentence,omitzero"`
}

// Members lists the nodes of the Raft cluster.
type Members struct {
	Members []Member  `json:"members"`
	Warning i18n.Text `json:"warning,omitzero"`
	// Starting is true for a short time after each start.
	Starting     bool `json:"starting,omitempty" doc:"this node has just started and does not know the leader yet"`
	ObservedOnly bool `json:"seen,omitempty" doc:"this device is not in the Raft cluster and reports only what it has observed"`
	// Outside is set on a node that was removed, was left behind by a recovery, or is expected at another address. The other nodes may
	// be healthy.
	Outside i18n.Text `json:"outside,omitzero" doc:"why this node is not part of the Raft cluster, and what to do about it"`
}

// Member is one node of the Raft cluster.
type Member struct {
	ID      string `json:"id"`
	Name    string `json:"name"`
	Address string `json:"address"`
	Voter   bool   `json:"voter"`
	Leader  bool   `json:"leader"`
	Healthy bool   `json:"healthy"`
	Unknown bool   `json:"unknown,omitempty" doc:"this device cannot tell whether the node is reachable; the leader can"`
	Lag     string `json:"lag"`
}

// InviteRequest describes the device to invite.
type InviteRequest struct {
	Role   string `json:"role" enum:"desktop,node"`
	Site   string `json:"site,omitempty"`
	Person string `json:"person,omitempty" doc:"the id of the person who will work on the device"`
	Hours  int    `json:"hours,omitempty" minimum:"1" maximum:"720" doc:"how long it can be used; defaults to 24, and is at most 1 on a laptop"`
	// RecoveryKey is used once and never stored.
	RecoveryKey string `json:"recoveryKey,omitempty" doc:"the cluster's recovery key, with which any laptop can invite a desktop for an existing person"`
}

// Invite lets one device join.
type Invite struct {
	ID        string     `json:"id" doc:"used to withdraw the invitation"`
	Person    *Ref       `json:"person,omitempty" doc:"the invited person"`
	Text      string     `json:"text,omitempty" doc:"shown only once"`
	QRPNG     string     `json:"qrPng,omitempty" doc:"the invitation as a base64-encoded PNG image"`
	Role      string     `json:"role"`
	Expires   time.Time  `json:"expires"`
	Addresses []string   `json:"addresses" nullable:"true"`
	Used      *time.Time `json:"used"`
}

// RecoveryKey is the key with which a cluster is recovered when most of its nodes are lost.
type RecoveryKey struct {
	Key string `json:"key" doc:"shown only once and never stored"`
}

// Invites lists valid and used invites, but not withdrawn ones.
type Invites struct {
	Invites []Invite `json:"invites"`
	Method  string   `json:"method" enum:"node,authorised_device,recovery_key,none" doc:"how this device can invite others"`
}

// The values of Invites.Method that are not methods of admission without a node.
const (
	InviteAsNode      = "node"
	InviteUnavailable = "none"
)

// registerSync adds the routes for sync status, tentative and parked edits, Raft membership, cluster health, backups, the recovery key
// and invites.
func (s syncRoutes) registerSync(router *Router) {
	s.registerBackups(router)
	Handle(router, http.MethodGet, "/sync", "sync-status", "Get the sync status", s.syncStatus)
	Handle(router, http.MethodPost, "/sync/pause", "sync-pause", "Pause syncing and work offline", s.syncPause)
	Handle(router, http.MethodPost, "/sync/resume", "sync-resume", "Resume syncing", s.syncResume)
	Handle(router, http.MethodGet, "/sync/waiting", "sync-waiting", "List the edits that are not committed yet", s.listPendingEdits)
	Handle(
		router,
		http.MethodPost,
		"/sync/give-up",
		"give-up-changes",
		"Discard edits that are blocked or parked because their record no longer exists",
		s.discardEdits,
	)
	Handle(
		router, http.MethodPost, "/sync/retry", "retry-change",
		"Retry an edit that was not applied, against the current record", s.retryEdit,
	)
	Handle(
		router, http.MethodGet, "/sync/delays", "sync-delays", "List the work that waits for the end of an outage",
		WithReadContext(s.Server, listDelays),
	)
	Handle(router, http.MethodGet, "/sync/members", "sync-members", "List the nodes of the Raft cluster", s.listMembers)
	Handle(router, http.MethodPost, "/sync/members/{id}/promote", "promote-member", "Promote a node to a voter", s.promoteMember)
	Handle(router, http.MethodPost, "/sync/members/{id}/remove", "remove-member", "Remove a node from the Raft cluster", s.removeMember)
	Handle(
		router, http.MethodGet, "/sync/renumbered", "sync-renumbered",
		"List the records that were renumbered when the cluster was recovered",
		s.listRenumbered,
	)
	Handle(
		router, http.MethodGet, "/sync/care", "sync-care", "Get the cluster's recovery status and health checks",
		s.getClusterHealth,
	)
	Handle(
		router,
		http.MethodPost,
		"/sync/backup",
		"make-backup",
		"Back up this device to an encrypted file, and verify it with a test restore",
		s.createBackup,
	)
	Handle(
		router,
		http.MethodPost,
		"/sync/recovery-key",
		"make-recovery-key",
		"Create the cluster's recovery key, which invalidates the previous one",
		s.createRecoveryKey,
	)
	Handle(router, http.MethodPost, "/sync/invites", "create-invite", "Invite a device", s.createInvite)
	Handle(router, http.MethodGet, "/sync/invites", "list-invites", "List the invitations and whether they were used", s.listInvites)
	Handle(
		router, http.MethodPost, "/sync/invites/{id}/withdraw", "withdraw-invite", "Withdraw an unused invitation",
		s.withdrawInvite,
	)
}

func (s syncRoutes) syncStatus(ctx context.Context, _ *None) (*Body[SyncStatus], error) {
	v, err := s.Services(ctx, "api.syncStatus")
	if err != nil {
		return nil, err
	}
	return Respond(syncStatusView(ctx, v))
}

// syncStatusView returns the sync layer's status, completed with the tentative edit count, each space's position, clock and corruption
// notices, and the number of conflicts to decide. A full disk hides the outage and, unless the device is revoked, replaces the message.
func syncStatusView(ctx context.Context, v *Services) (SyncStatus, error) {
	status := v.Sync.Status()
	status.Waiting = v.Store.PendingCount()
	status.Device.Person, status.Device.Site = v.Ref(v.Actor.Person), v.Actor.Site
	if known := v.deviceName(v.Device); known.Name != "" { // a device that was just restored has no record yet
		status.Device.NamedID = known
	}
	health := v.Store.Health()
	if !health.ClockSuspicion.IsZero() {
		status.Clock = ClockStatus{true, health.ClockSuspicion}
	}
	if status.Disk = diskStatusOf(health.Disk); status.Disk != nil && !status.Revoked {
		status.Sentence = status.Disk.Sentence
	}
	if status.Disk != nil { // the full disk, not the nodes, stops the sync, and the outage notice would claim that work is saved
		status.Outage = nil
	}
	if health.TablesDamaged {
		status.Notices = append(status.Notices, corruptionCheck)
	}
	// incomplete data is not restored automatically
	incomplete := slices.ContainsFunc(status.Notices, func(notice Check) bool { return notice.Name == "incomplete" })
	if health.Rebuilt != "" && !incomplete {
		status.Notices = append(status.Notices, Check{Name: "rebuilt", Sentence: rebuiltMessage(health.Rebuilt), About: health.Rebuilt})
	}
	status.Spaces = []SpaceStatus{}
	for _, f := range v.Store.Frontiers() {
		status.Spaces = append(status.Spaces, SpaceStatus{
			Space: string(f.Space), Label: spaceLabel(v, f.Space), Generation: generation.Name(f.Generation),
			Commit: formatUint(f.Commit), Digest: f.Digest.String(), Pending: v.Store.PendingIn(f.Space),
		})
	}
	decisions, err := countDecisions(ctx, v)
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
			"api.syncConflicts", decisions, "{{.count}} sync conflict needs your decision.",
			"{{.count}} sync conflicts need your decision.",
		),
	)
}

// countDecisions counts the conflicting fields and parked edits that the actor can review. A record with two conflicting fields counts
// twice.
func countDecisions(ctx context.Context, v *Services) (int, error) {
	conflicts, err := conflictedFields(ctx, v)
	if err != nil {
		return 0, err
	}
	parked, err := reviewableEdits(ctx, v)
	return len(conflicts) + len(parked), err
}

type backupInput struct {
	Body struct {
		File string `json:"file" doc:"an absolute path on this computer; the file must not exist"`
	}
}

// Backup describes a backup file that was verified by restoring it.
type Backup struct {
	File    string    `json:"file"`
	At      time.Time `json:"at"`
	Bytes   int64     `json:"bytes"`
	Files   int       `json:"files" doc:"the number of attachments in the backup"`
	Waiting int       `json:"waiting" doc:"the number of tentative edits in the backup"`
	Spaces  int       `json:"spaces"`

	DamagedFiles int `json:"damagedFiles,omitempty" doc:"attachments that are left out because this device's copy is damaged"`
}

// createBackup writes an encrypted backup to a path on this computer, verifies it by restoring it, and responds with its summary.
func (s syncRoutes) createBackup(ctx context.Context, in *backupInput) (*Body[Backup], error) {
	v, err := s.Services(ctx, "api.backup")
	if err != nil {
		return nil, err
	}
	return Respond(v.Sync.Backup(ctx, in.Body.File))
}

type recoveryKeyInput struct {
	Keep bool `query:"keep" doc:"retain the key until it is confirmed as written down; see /setup/secrets"`
}

// createRecoveryKey creates the cluster's recovery key, which invalidates the previous one, and responds with it.
func (s syncRoutes) createRecoveryKey(ctx context.Context, in *recoveryKeyInput) (*Body[RecoveryKey], error) {
	v, err := s.Services(ctx, "api.recoveryKey")
	if err != nil {
		return nil, err
	}
	key, err := v.Sync.RecoveryKey(ctx, in.Keep)
	return Respond(RecoveryKey{key}, err)
}

// syncPause stops synchronisation until it is resumed, across restarts too, and responds with the sync status.
func (s syncRoutes) syncPause(ctx context.Context, _ *None) (*Body[SyncStatus], error) {
	return s.switchSync(ctx, "api.syncPause", Sync.Pause)
}

// syncResume resumes synchronisation after a pause, and responds with the sync status.
func (s syncRoutes) syncResume(ctx context.Context, _ *None) (*Body[SyncStatus], error) {
	return s.switchSync(ctx, "api.syncResume", Sync.Resume)
}

// switchSync pauses or resumes synchronisation by calling act, and responds with the sync status.
func (s syncRoutes) switchSync(ctx context.Context, op string, act func(Sync) error) (*Body[SyncStatus], error) {
	v, err := s.Services(ctx, op)
	if err != nil {
		return nil, err
	}
	if err := act(v.Sync); err != nil {
		return nil, err
	}
	return Respond(syncStatusView(ctx, v))
}

// listMembers responds with the nodes of the Raft cluster and their health.
func (s syncRoutes) listMembers(ctx context.Context, _ *None) (*Body[Members], error) {
	v, err := s.Services(ctx, "api.members")
	if err != nil {
		return nil, err
	}
	return Respond(v.Sync.Members(ctx))
}

type memberInput struct {
	ID string `path:"id"`
}

// promoteMember makes a node a Raft voter, and responds with the members.
func (s syncRoutes) promoteMember(ctx context.Context, in *memberInput) (*Body[Members], error) {
	return s.changeMember(ctx, in.ID, Sync.Promote)
}

// removeMember revokes a node and removes it from the Raft cluster, and responds with the remaining members.
func (s syncRoutes) removeMember(ctx context.Context, in *memberInput) (*Body[Members], error) {
	return s.changeMember(ctx, in.ID, Sync.Remove)
}

// changeMember promotes or removes the Raft node with an id by calling act, and responds with the members.
func (s syncRoutes) changeMember(ctx context.Context, id string, act func(Sync, context.Context, string) error) (*Body[Members], error) {
	v, err := s.Services(ctx, "api.changeMember")
	if err != nil {
		return nil, err
	}
	if err := act(v.Sync, ctx, id); err != nil {
		return nil, err
	}
	return Respond(v.Sync.Members(ctx))
}

type inviteInput struct{ Body InviteRequest }

// createInvite creates an invite for one device and responds with its text and QR code, which are shown only this once.
func (s syncRoutes) createInvite(ctx context.Context, in *inviteInput) (*Body[Invite], error) {
	v, err := s.Services(ctx, "api.invite")
	if err != nil {
		return nil, err
	}
	return Respond(v.Sync.Invite(ctx, in.Body))
}

// withdrawInvite cancels an unused invite that this device created.
func (s syncRoutes) withdrawInvite(ctx context.Context, in *struct {
	ID string `path:"id"`
}) (*Body[emptyResponse], error) {
	v, err := s.Services(ctx, "api.withdrawInvite")
	if err != nil {
		return nil, err
	}
	return Respond(emptyResponse{}, v.Sync.WithdrawInvite(ctx, in.ID))
}

// listInvites responds with the invites that this device created and has not withdrawn.
func (s syncRoutes) listInvites(ctx context.Context, _ *None) (*Body[Invites], error) {
	v, err := s.Services(ctx, "api.invites")
	if err != nil {
		return nil, err
	}
	invites, err := v.Sync.Invites(ctx)
	return Respond(Invites{invites, v.Sync.InviteMethod()}, err)
}
