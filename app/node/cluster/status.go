package cluster

import (
	"cmp"
	"context"
	"slices"
	"time"

	"holdfast/app/device/prefs"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/sync/enrol"
	"holdfast/sync/session"
	"holdfast/sync/syncer"
	"holdfast/sync/transport"
)

// startSyncer starts the sync sessions, paused if the user chose to work offline, and the background work that depends on them. On a
// read-only store, the sessions are paused and no background work starts.
func (s *Service) startSyncer(ctx, serviceCtx context.Context) error {
	config := syncer.Config{
		Store: s.replica.Store, Credentials: s.replica.Trust, Dialer: s.dialer, Listener: s.listener.Protocol(transport.Session),
		Addresses: s.Addresses, Devices: s.replica.Roster, Files: s.config.Files, Paused: s.config.Prefs.Get().SyncPaused, Wall: s.wall,
		MayHold: s.replica.MayHold, MembershipRevision: s.replica.MembershipRevision, Log: s.log, Gateway: s.ownGateway(),
	}
	config.Version, config.Paused = s.config.Version, config.Paused || s.replica.Store.ReadOnly()
	if settings := s.config.Prefs.Get(); settings.SyncPaused && settings.SyncPausedAt != 0 {
		config.PausedAt = time.Unix(settings.SyncPausedAt, 0)
	}
	config.Generations, config.IsAbandoned = s.replica.Generations, s.replica.isFormerNode
	if s.node != nil {
		config.Raft, config.Generation, config.Witness = s.node, s.place.Generation, s.lostCommits.Witness
	}
	s.presence = newPresenceService(s)
	s.marks = &markExchange{service: s, wake: make(chan struct{}, 1)}
	s.readiness = make(chan ReadinessEvent, readinessEventsMax)
	config.SyncFirst, config.OnEphemeral = s.config.SyncFirst, s.receiveEphemeral
	config.Drill, config.Recall = s.config.Drill, s.config.Recall
	config.OnSessionStart = func(peer transport.Peer) {
		s.presence.tracker.PeerConnected()
		s.marks.connect(peer.Identity)
		s.queueReadiness(ReadinessEvent{From: peer.Device, IsNewSession: true})
		s.running.Go(func() { s.handleClockSkew(serviceCtx, peer) })
	}
	config.OnOutdated = func(peer enrol.Identity, version string) { s.noteOutdated(serviceCtx, peer, version) }
	var err error
	if s.syncer, err = syncer.New(ctx, config); err != nil {
		return err
	}
	s.startedSyncer.Store(s.syncer)
	s.onClose(s.syncer.Close)
	s.running.Go(s.answerProbes)
	s.replica.inactive.Store(new(s.syncer.Inactive))
	if s.replica.Store.ReadOnly() {
		return nil
	}
	s.running.Go(func() { s.watchSyncStatus(serviceCtx) })
	s.running.Go(func() { s.followRecoveries(serviceCtx) })
	s.running.Go(func() { s.marks.run(serviceCtx) })
	s.running.Go(func() { s.watchVersions(serviceCtx) })
	s.running.Go(func() { s.replica.watchWithdrawn(serviceCtx) })
	s.running.Go(func() { s.exchangeProvisionalCertificate(serviceCtx) })
	s.running.Go(func() { s.runDiscovery(serviceCtx) })
	s.running.Go(func() { s.watchDivergence(serviceCtx) })
	return nil
}

// watchSyncStatus notifies the interface whenever the sync status changes, marks a rebuilt store as complete once it has caught up, and
// obeys a request to wipe the device.
func (s *Service) watchSyncStatus(serviceCtx context.Context) {
	changes, done := s.syncer.Changes()
	defer done()
	s.markCompleteIfCaughtUp(serviceCtx) // the syncer is already running and may have caught up before this subscription
	for {
		select {
		case <-serviceCtx.Done():
			return
		case <-changes:
			if s.wipeIfRequested() {
				return
			}
			s.markCompleteIfCaughtUp(serviceCtx)
			s.config.Changes.Send(site.ChangeEvent{IDs: []string{}, Kinds: []string{}, Sync: true})
		}
	}
}

// markCompleteIfCaughtUp marks a rebuilt database as complete once it has caught up with a node or, on a node, with its Raft cluster. A
// single node has nobody to compare with, so it is checked once, before any new edit, against its position before the damage.
func (s *Service) markCompleteIfCaughtUp(ctx context.Context) {
	status := s.syncer.Status()
	if status.State != syncer.UpToDate {
		return
	}
	caught := slices.ContainsFunc(status.Peers, func(peer syncer.PeerStatus) bool { return peer.Role == enrol.Node && peer.Covered })
	if s.node != nil && len(s.haltChecks()) == 0 {
		caught = caught || !s.isSingleMember() || !s.comparedAfterRebuild.Load() && s.replica.Store.CaughtUp()
		s.comparedAfterRebuild.Store(true)
	}
	if caught {
		s.warnOnError(ctx, "the data could not be marked as complete", s.replica.Store.MarkComplete(ctx))
	}
}

// isSingleMember reports whether this node is the only member of its Raft cluster.
func (s *Service) isSingleMember() bool {
	members, err := s.node.Members()
	return err == nil && len(members) == 1
}

// checkIncomplete names the health check that incompleteDataChecks returns.
const checkIncomplete = "incomplete"

// incompleteDataChecks returns a warning if the only node was damaged and may lack commits.
func (s *Service) incompleteDataChecks() []site.Check {
	if s.node == nil || !s.isSingleMember() {
		return nil
	}
	if aside, err := s.replica.Store.Incomplete(); err != nil || aside == "" || !s.comparedAfterRebuild.Load() {
		return nil
	}
	return []site.Check{{
		Name: checkIncomplete,
		Sentence: i18n.T(
			"cluster.incomplete",
			"This site's only node was damaged, and some committed edits may be missing. If the site has another device, follow “holdfast runbook rebuild-from-a-laptop”. Otherwise follow “holdfast runbook restore”.",
		),
	}}
}

// knownPeers returns the devices that a joining device should know, this one first.
func (s *Service) knownPeers() []enrol.Peer {
	identity := s.replica.Trust.Identity()
	known := []enrol.Peer{{
		Device: identity.Device, ID: identity.Device.String(), Role: identity.Role, Name: identity.Name, Addresses: s.Addresses(),
	}}
	if s.syncer == nil {
		return known
	}
	return append(known, s.syncer.KnownPeers()...)
}

// commitHeldBy returns the newest commit of a space that a node has reported holding. For a restricted space that the session with the node
// does not sync, it returns this device's own newest commit, so that the space does not hold up the node's promotion.
func (s *Service) commitHeldBy(device record.DeviceID, space record.Space) uint64 {
	isCarried := func(item session.SpaceStatus) bool { return item.Space == space }
	if space.IsRestricted() && !slices.ContainsFunc(s.syncer.Spaces(device), isCarried) {
		return s.replica.Store.Frontier(space).Commit
	}
	return s.syncer.PeerCommit(device, space)
}

// Status returns the sync status for the interface, with peers, notices, the progress of an initial sync and a warning if this computer's
// clock is behind. Its message puts a revocation, a recovery, damage or an inactive person before the state of the sessions.
func (s *Service) Status() site.SyncStatus {
	status := s.syncer.Status()
	if status.State == syncer.Offline && !status.Outage.IsZero() { // only the outage's start survives a restart
		status.Since = status.Outage.Since
	}
	membership := s.replica.Trust.Membership()
	view := site.SyncStatus{
		Device: site.DeviceSelf{NamedID: site.NamedID{ID: s.device.ID().String(), Name: s.replica.Trust.Identity().Name}},
		State:  string(status.State), Sentence: statusMessage(&status, s.wall(), s.config.Zone()),
		Embedded: s.place.Embedded && s.node != nil,
		Cluster:  site.NamedID{ID: membership.Cluster.String(), Name: membership.ClusterName},
		Peers:    make([]site.Peer, 0, len(status.Peers)),
	}
	s.reportFiles(&view, &status)
	view.Outage = outageView(status.Outage, s.wall(), s.config.Zone())
	if status.Outage.Cause == syncer.OutageDrill || view.Outage != nil && status.State != syncer.Offline && status.State != syncer.Paused {
		view.Sentence = view.Outage.Sentence // being in sync with other desktops is not being up to date
	}
	if s.replica.Store.ReadOnly() { // sync and the Raft member are not running, so nothing is known about the nodes
		view.Embedded, view.Outage = s.place.Embedded && s.replica.IsNode(), nil
	}
	if view.Revoked = isRefusedAsRevoked(&status); view.Revoked {
		view.Sentence = s.revokedMessage()
	}
	if view.LeftBehind = s.IsFenced(); view.LeftBehind {
		view.Sentence = s.fencedMessage(status.Waiting)
	}
	if behind := s.replica.clock.lag(); behind > 0 {
		view.Clock = site.ClockStatus{
			Suspicious: true,
			Sentence: i18n.T(
				"cluster.clockBehind",
				"This computer's clock is {{.lag}} behind the sync nodes. Your edits are stamped with the nodes' time. Correct the clock.",
				"lag", behind.Round(time.Minute),
			),
		}
	}
	refusals := refusalNotices(&status)
	if len(refusals) > 0 && !view.LeftBehind && !view.Revoked && status.State != syncer.Paused {
		view.Sentence = refusals[0].Sentence
	}
	view.Notices = slices.Concat(s.notices(&status), refusals, s.olderNodeChecks(status.Peers), s.outdatedNodeNotices(status.Peers))
	// These warnings take precedence over what the sessions report.
	if warnings := slices.Concat(s.haltChecks(), s.historyChecks(&status)); len(warnings) > 0 {
		view.Sentence = warnings[0].Sentence
		if status.State == syncer.UpToDate {
			view.State = string(syncer.Syncing)
		}
	}
	s.reportInactive(&view)
	if !status.Since.IsZero() {
		view.Since = &status.Since
	}
	if a := status.Import; a != nil {
		view.InitialSync = &site.InitialSyncProgress{
			Records: int(a.Records), Of: int(a.Total), PerSecond: int(a.PerSecond), SecondsLeft: int(a.Left.Seconds()),
		}
	}
	for i := range status.Peers {
		// A former node that reappears is shown while it hands over its edits.
		if peer := &status.Peers[i]; peer.Connected || !s.replica.IsExcluded(peer.Device) {
			view.Peers = append(view.Peers, s.peerView(peer))
		}
	}
	return view
}

// reportFiles says whether files are on their way or held back. Once all edits are synced, that becomes the message.
func (s *Service) reportFiles(view *site.SyncStatus, status *syncer.Status) {
	message := view.Sentence
	switch policy, _ := s.config.Files.Policy(); {
	case status.Uploading:
		view.Files, message = site.FilesUploading, i18n.T("cluster.uploadingFiles", "All edits are synced. Files are still uploading.")
	case status.Downloading:
		view.Files = site.FilesDownloading
		message = i18n.T("cluster.downloadingFiles", "All edits are synced. Files are still downloading.")
	case policy.Metered:
		view.Files = site.FilesMetered
		message = i18n.T("cluster.metered", "All edits are synced. On this metered connection, files are downloaded on request.")
	}
	if status.State == syncer.UpToDate {
		view.Sentence = message
	}
}

// notices returns the warnings that the user should see on every screen.
func (s *Service) notices(status *syncer.Status) []site.Check {
	configuration, err := s.config.Configuration.Checks()
	if err != nil {
		s.log.Warn("the state of the configuration folder cannot be read", "error", err)
	}
	return slices.Concat(
		s.haltChecks(), s.historyChecks(status), s.incompleteDataChecks(), s.recoveredCommitChecks(),
		s.replica.renumberedChecks(context.Background()), s.replica.rollbackChecks(), configuration, s.replica.repairedFileChecks(),
	)
}

// peerView converts a peer's status to its API form, with the name from its device record.
func (s *Service) peerView(p *syncer.PeerStatus) site.Peer {
	known, _ := s.replica.Tables.Row(record.ID(p.Device)) // its certificate may have an older name
	view := site.Peer{
		Device: p.Device.String(), Name: cmp.Or(known.Title, p.Name), Role: string(p.Role), Address: p.Address,
		Person: s.replica.PersonRef(p.Person), Connected: p.Connected, Covered: p.Covered,
	}
	if !p.LastExchange.IsZero() {
		view.LastExchange = &p.LastExchange
	}
	if p.LastError != nil {
		view.Error = &site.SyncError{Code: string(p.LastError.Code), Sentence: p.LastError.Sentence}
	}
	return view
}

// revokedMessage tells the user that this device was revoked. A desktop can be reinstated; a node must join as a new device.
func (s *Service) revokedMessage() i18n.Text {
	if s.replica.IsNode() && !s.place.Embedded {
		return i18n.T(
			"cluster.nodeRemoved",
			"This node was removed from the cluster and no longer syncs. To make it a node again, stop it and run holdfast rejoin with an invitation for a node.",
		)
	}
	return i18n.T(
		"cluster.revoked",
		"An administrator revoked this device, so it no longer syncs. Its data is still saved on it. Contact an administrator.",
	)
}

// lastingRefusals are the refusals that last until somebody acts, and have no message of their own in the status.
var lastingRefusals = []fault.Code{
	fault.ClockSkewed, enrol.CertificateExpired, enrol.NotEnrolled, enrol.OtherCluster, session.CodeProtocol, session.CodeSameDevice,
}

// refusalNotices returns why the nodes that answer refuse this device, such as for its clock, unless one of them is connected.
func refusalNotices(status *syncer.Status) (notices []site.Check) {
	for _, peer := range status.Peers {
		switch {
		case peer.Role != enrol.Node:
		case peer.Connected:
			return nil
		case peer.LastError != nil && len(notices) == 0 && slices.Contains(lastingRefusals, peer.LastError.Code):
			notices = append(notices, site.Check{Name: string(peer.LastError.Code), Sentence: peer.LastError.Sentence})
		}
	}
	return notices
}

// isRefusedAsRevoked reports whether this device is offline because it was revoked, which it learns from a peer that refuses it.
func isRefusedAsRevoked(status *syncer.Status) bool {
	return status.State == syncer.Offline && slices.ContainsFunc(status.Peers, func(p syncer.PeerStatus) bool {
		return p.LastError != nil && p.LastError.Code == enrol.DeviceRevoked
	})
}

// statusMessage describes the sync status in one sentence.
func statusMessage(status *syncer.Status, now time.Time, zone *time.Location) i18n.Text {
	switch status.State {
	case syncer.Syncing:
		return i18n.T("cluster.syncing", "Syncing…")
	case syncer.Waiting:
		return i18n.N("cluster.waiting", status.Waiting, "{{.count}} edit not synced yet.", "{{.count}} edits not synced yet.")
	case syncer.Offline:
		return i18n.T(
			"cluster.offline", "Offline since {{.time}}. Your work is saved and will be synced when another device is reachable.", "time",
			clockTime(status.Since, now, zone),
		)
	case syncer.Paused:
		return i18n.T(
			"cluster.paused", "Working offline since {{.time}}. Your work is saved and will be synced when you go online again.", "time",
			clockTime(status.Since, now, zone),
		)
	}
	return i18n.T("cluster.upToDate", "Up to date.")
}

// clockTime formats the time of day in zone, such as "14:05", with its date unless that is today.
func clockTime(at, now time.Time, zone *time.Location) string {
	if at = at.In(zone); at.Format(time.DateOnly) != now.In(zone).Format(time.DateOnly) {
		return at.Format("2006-01-02 15:04")
	}
	return at.Format("15:04")
}

// Pause stops syncing until Resume, across restarts too.
func (s *Service) Pause() error {
	s.syncer.Pause()
	return s.config.Prefs.Update(func(settings *prefs.Settings) {
		if !settings.SyncPaused {
			settings.SyncPaused, settings.SyncPausedAt = true, s.wall().Unix()
		}
	})
}

// Resume starts syncing again, and clears the saved setting that keeps it paused across restarts. It fails with fault.DiskFull on a
// read-only store.
func (s *Service) Resume() error {
	if s.replica.Store.ReadOnly() {
		return s.replica.Store.CheckWritable()
	}
	s.syncer.Resume()
	return s.config.Prefs.Update(func(settings *prefs.Settings) { settings.SyncPaused, settings.SyncPausedAt = false, 0 })
}

// wipeIfRequested starts erasing this device's data if a node has requested it, and reports whether it did.
func (s *Service) wipeIfRequested() bool {
	status := s.syncer.Status()
	for i := range status.Peers {
		if lastErr := status.Peers[i].LastError; lastErr != nil && lastErr.Code == enrol.WipeAsked {
			s.isWiping.Store(true)
			s.config.Wipe()
			return true
		}
	}
	return false
}
