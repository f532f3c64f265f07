package api

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/sync/generation"
)

// upToDate is the state in which a peer has all that this device has.
const upToDate = "up_to_date"

// SyncStatus says how sharing goes, in words for people and figures for scripts.
type SyncStatus struct {
	State      string        `json:"state" enum:"up_to_date,sharing,waiting,cut_off,paused"`
	Since      *time.Time    `json:"since"`
	Sentence   string        `json:"sentence"`
	Waiting    int           `json:"waiting" doc:"changes that are not agreed yet"`
	Decisions  int           `json:"decisions" doc:"conflicts and parked changes that wait for a person"`
	ShutOut    bool          `json:"shutOut,omitempty" doc:"an administrator shut this device out: nobody shares with it any more"`
	Inactive   bool          `json:"inactive,omitempty" doc:"this device's person is inactive, so it no longer syncs"`
	LeftBehind bool          `json:"leftBehind,omitempty" doc:"the site was begun anew without this node, which decides nothing any more"`
	Embedded   bool          `json:"embedded" doc:"this device is a site of its own and shares with nobody yet"`
	Cluster    NamedID       `json:"cluster"`
	Device     DeviceSelf    `json:"device"`
	Spaces     []SpaceStatus `json:"spaces"`
	Peers      []Peer        `json:"peers"`
	Clock      ClockStatus   `json:"clock"`
	Arriving   *Arriving     `json:"arriving,omitempty" doc:"the first sync of this device, while it goes on"`
	Notices    []Check       `json:"notices,omitempty" doc:"what happened to this device's data that its person should know at once"`
}

// Arriving is how far a first sync is.
type Arriving struct {
	Records     int `json:"records" doc:"how many are here; when all are, their history follows"`
	Of          int `json:"of"`
	PerSecond   int `json:"perSecond" doc:"over the last seconds; 0: not known yet"`
	SecondsLeft int `json:"secondsLeft" doc:"until all records are here; 0: not known yet, or they are"`
}

// DeviceSelf is this device.
type DeviceSelf struct {
	NamedID
	Person *Ref   `json:"person"`
	Site   string `json:"site"`
}

// SpaceStatus is how far this device is in one space.
type SpaceStatus struct {
	Space      string `json:"space"`
	Generation string `json:"generation"`
	Commit     string `json:"commit"`
	Digest     string `json:"digest"`
	Pending    int    `json:"pending"`
}

// Peer is another device that this one shares with.
type Peer struct {
	Device       string     `json:"device"`
	Name         string     `json:"name"`
	Role         string     `json:"role"`
	Address      string     `json:"address"`
	Person       *Ref       `json:"person,omitempty"`
	Connected    bool       `json:"connected"`
	LastExchange *time.Time `json:"lastExchange"`
	Covered      bool       `json:"covered" doc:"the peer has everything that this device has"`
	Error        *Trouble   `json:"error,omitempty"`
}

// Trouble is what went wrong with a peer, in a sentence.
type Trouble struct {
	Code     string `json:"code"`
	Sentence string `json:"sentence"`
}

// ClockStatus tells whether this device's clock looks right.
type ClockStatus struct {
	Suspicious bool   `json:"suspicious"`
	Sentence   string `json:"sentence,omitempty"`
}

// Members are the voters of the group that agrees on the order of changes.
type Members struct {
	Members []Member `json:"members"`
	Warning string   `json:"warning,omitempty"`
	// Starting is so for a moment after each start.
	Starting bool `json:"starting,omitempty" doc:"this node has just been started and does not know yet who leads"`
	Seen     bool `json:"seen,omitempty" doc:"this device takes no part in agreeing: it tells of the nodes what it has seen of them itself"`
	// Outside is so on a node that was taken out, left behind by a recovery, or is looked for elsewhere. The other nodes may be well.
	Outside string `json:"outside,omitempty" doc:"why this node takes no part in agreeing, and what to do about it"`
}

// Member is one node of the group.
type Member struct {
	ID      string `json:"id"`
	Name    string `json:"name"`
	Address string `json:"address"`
	Voter   bool   `json:"voter"`
	Leader  bool   `json:"leader"`
	Healthy bool   `json:"healthy"`
	Unknown bool   `json:"unknown,omitempty" doc:"whether it answers this device cannot tell; on a node, the leader knows"`
	Lag     string `json:"lag"`
}

// InviteWish says whom an invite is for.
type InviteWish struct {
	Role   string `json:"role" enum:"desktop,node"`
	Site   string `json:"site,omitempty"`
	Person string `json:"person,omitempty" doc:"the id of the person who will work on the device"`
	Hours  int    `json:"hours,omitempty" minimum:"1" maximum:"720" doc:"how long it can be used; 24 when left out"`
}

// Invite lets one device join.
type Invite struct {
	ID        string     `json:"id" doc:"to take it back"`
	Person    *Ref       `json:"person,omitempty" doc:"for whom it is"`
	Text      string     `json:"text,omitempty" doc:"shown once"`
	QRPNG     string     `json:"qrPng,omitempty" doc:"the same as a PNG picture, base64"`
	Role      string     `json:"role"`
	Expires   time.Time  `json:"expires"`
	Addresses []string   `json:"addresses" nullable:"true"`
	Used      *time.Time `json:"used"`
}

// RecoveryKey is the key with which a cluster is recovered when most of its nodes are lost.
type RecoveryKey struct {
	Key string `json:"key" doc:"shown once and kept nowhere"`
}

// Invites are the invites that can still be used, and used ones; none that were taken back.
type Invites struct {
	Invites []Invite `json:"invites"`
}

func (s syncRoutes) registerSync(router huma.API) {
	Handle(router, http.MethodGet, "/sync", "sync-status", "How sharing goes", s.syncStatus)
	Handle(router, http.MethodPost, "/sync/pause", "sync-pause", "Work offline: share nothing until resumed", s.syncPause)
	Handle(router, http.MethodPost, "/sync/resume", "sync-resume", "Share again", s.syncResume)
	Handle(router, http.MethodGet, "/sync/waiting", "sync-waiting", "Changes that are not agreed yet", s.waiting)
	Handle(
		router,
		http.MethodPost,
		"/sync/give-up",
		"give-up-changes",
		"Give up changes that wait for a record which is gone, or that are parked because of one",
		s.giveUp,
	)
	Handle(router, http.MethodPost, "/sync/retry", "retry-change", "Make a change that could not be applied anew, against the record as it is now", s.retry)
	Handle(router, http.MethodGet, "/sync/members", "sync-members", "Nodes that agree on the order of changes", s.members)
	Handle(router, http.MethodPost, "/sync/members/{id}/promote", "promote-member", "Give a node a vote", s.promote)
	Handle(router, http.MethodPost, "/sync/members/{id}/remove", "remove-member", "Take a node out of the group", s.remove)
	Handle(router, http.MethodGet, "/sync/renumbered", "sync-renumbered", "Records that had other numbers before the cluster was recovered", s.renumbered)
	Handle(router, http.MethodGet, "/sync/care", "sync-care", "What makes the cluster recoverable, and what needs a person", s.care)
	Handle(
		router,
		http.MethodPost,
		"/sync/backup",
		"make-backup",
		"Write everything that this device holds into an encrypted file, and prove it by restoring it",
		s.backup,
	)
	Handle(
		router,
		http.MethodPost,
		"/sync/recovery-key",
		"make-recovery-key",
		"Make the key with which the cluster is recovered; the one before is void",
		s.recoveryKey,
	)
	Handle(router, http.MethodPost, "/sync/invites", "create-invite", "Invite a device", s.invite)
	Handle(router, http.MethodGet, "/sync/invites", "list-invites", "Invites and whether they were used", s.invites)
	Handle(router, http.MethodPost, "/sync/invites/{id}/withdraw", "withdraw-invite", "Take back an invite that nobody has used", s.withdrawInvite)
}

func (s syncRoutes) syncStatus(ctx context.Context, _ *None) (*Body[SyncStatus], error) {
	v, err := s.Services("api.syncStatus")
	if err != nil {
		return nil, err
	}
	return Respond(syncStatusView(ctx, v))
}

// syncStatusView completes what the syncer says with what the store and the tables know.
func syncStatusView(ctx context.Context, v *Services) (SyncStatus, error) {
	status := v.Sync.Status()
	status.Waiting = v.Store.PendingCount()
	status.Device.Person, status.Device.Site = v.Ref(v.Actor.Person), v.Actor.Site
	if known := v.device(v.Device); known.Name != "" { // one that was just restored has no record yet
		status.Device.NamedID = known
	}
	health := v.Store.Health()
	if health.ClockSuspicion != "" {
		status.Clock = ClockStatus{true, health.ClockSuspicion}
	}
	if health.Decayed {
		status.Notices = append(status.Notices, decayed)
	}
	lacks := slices.ContainsFunc(status.Notices, func(notice Check) bool { return notice.Name == "incomplete" }) // then it does not come back by itself
	if health.Rebuilt != "" && !lacks {
		status.Notices = append(status.Notices, Check{Name: "rebuilt", Sentence: setAside(health.Rebuilt), About: health.Rebuilt})
	}
	status.Spaces = []SpaceStatus{}
	for _, f := range v.Store.Frontiers() {
		status.Spaces = append(status.Spaces, SpaceStatus{
			Space: string(
				f.Space,
			), Generation: generation.Name(f.Generation), Commit: number(f.Commit), Digest: f.Digest.String(), Pending: v.Store.PendingIn(f.Space),
		})
	}
	decisions, err := countDecisions(ctx, v)
	status.Decisions = decisions
	status.Sentence = withDecisions(status.State, status.Sentence, decisions)
	return status, err
}

// withDecisions says in one sentence how sharing stands and what waits for a person: being up to date does not mean that nothing is left to do.
func withDecisions(state, sentence string, decisions int) string {
	if decisions == 0 {
		return sentence
	}
	if state == upToDate {
		sentence = "Everything is shared."
	}
	if decisions == 1 {
		return sentence + " 1 thing needs your decision."
	}
	return fmt.Sprintf("%s %d things need your decision.", sentence, decisions)
}

// countDecisions counts what the review shows: a record whose title and text are both in conflict counts twice.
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
		File string `json:"file" doc:"a whole path on this computer; the file must not exist"`
	}
}

// Backup is a file that was proven to restore everything that this device held.
type Backup struct {
	File    string    `json:"file"`
	At      time.Time `json:"at"`
	Bytes   int64     `json:"bytes"`
	Files   int       `json:"files" doc:"attached files in it"`
	Waiting int       `json:"waiting" doc:"changes in it that were not agreed yet"`
	Spaces  int       `json:"spaces"`

	DamagedFiles int `json:"damagedFiles,omitempty" doc:"attachments that are left out because this device's copy is damaged"`
}

func (s syncRoutes) backup(ctx context.Context, in *backupInput) (*Body[Backup], error) {
	v, err := s.Services("api.backup")
	if err != nil {
		return nil, err
	}
	return Respond(v.Sync.Backup(ctx, in.Body.File))
}

type recoveryKeyInput struct {
	Keep bool `query:"keep" doc:"keep it until it is written down: see /setup/secrets"`
}

func (s syncRoutes) recoveryKey(ctx context.Context, in *recoveryKeyInput) (*Body[RecoveryKey], error) {
	v, err := s.Services("api.recoveryKey")
	if err != nil {
		return nil, err
	}
	key, err := v.Sync.RecoveryKey(ctx, in.Keep)
	return Respond(RecoveryKey{key}, err)
}

func (s syncRoutes) syncPause(ctx context.Context, _ *None) (*Body[SyncStatus], error) {
	return s.switchSync(ctx, "api.syncPause", Sync.Pause)
}

func (s syncRoutes) syncResume(ctx context.Context, _ *None) (*Body[SyncStatus], error) {
	return s.switchSync(ctx, "api.syncResume", Sync.Resume)
}

func (s syncRoutes) switchSync(ctx context.Context, op string, act func(Sync) error) (*Body[SyncStatus], error) {
	v, err := s.Services(op)
	if err != nil {
		return nil, err
	}
	if err := act(v.Sync); err != nil {
		return nil, err
	}
	return Respond(syncStatusView(ctx, v))
}

func (s syncRoutes) members(ctx context.Context, _ *None) (*Body[Members], error) {
	v, err := s.Services("api.members")
	if err != nil {
		return nil, err
	}
	return Respond(v.Sync.Members(ctx))
}

type memberInput struct {
	ID string `path:"id"`
}

func (s syncRoutes) promote(ctx context.Context, in *memberInput) (*Body[Members], error) {
	return s.changeMember(ctx, in.ID, Sync.Promote)
}

func (s syncRoutes) remove(ctx context.Context, in *memberInput) (*Body[Members], error) {
	return s.changeMember(ctx, in.ID, Sync.Remove)
}

func (s syncRoutes) changeMember(ctx context.Context, id string, act func(Sync, context.Context, string) error) (*Body[Members], error) {
	v, err := s.Services("api.changeMember")
	if err != nil {
		return nil, err
	}
	if err := act(v.Sync, ctx, id); err != nil {
		return nil, err
	}
	return Respond(v.Sync.Members(ctx))
}

type inviteInput struct{ Body InviteWish }

func (s syncRoutes) invite(ctx context.Context, in *inviteInput) (*Body[Invite], error) {
	v, err := s.Services("api.invite")
	if err != nil {
		return nil, err
	}
	return Respond(v.Sync.Invite(ctx, in.Body))
}

func (s syncRoutes) withdrawInvite(ctx context.Context, in *struct {
	ID string `path:"id"`
}) (*Body[nothing], error) {
	v, err := s.Services("api.withdrawInvite")
	if err != nil {
		return nil, err
	}
	return Respond(nothing{}, v.Sync.WithdrawInvite(ctx, in.ID))
}

func (s syncRoutes) invites(ctx context.Context, _ *None) (*Body[Invites], error) {
	v, err := s.Services("api.invites")
	if err != nil {
		return nil, err
	}
	invites, err := v.Sync.Invites(ctx)
	return Respond(Invites{invites}, err)
}
