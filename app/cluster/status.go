package cluster

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"time"

	"holdfast/app/api"
	"holdfast/app/prefs"
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
	"holdfast/sync/syncer"
	"holdfast/sync/transport"
)

// startSyncer begins to share with peers, unless the person chose to work offline.
func (sh *Service) startSyncer(ctx, life context.Context) error {
	config := syncer.Config{
		Store: sh.replica.Store, Credentials: sh.replica.Trust, Dialer: sh.dialer, Listener: sh.listener.Protocol(transport.Session),
		Addresses: sh.Addresses, Devices: sh.replica.Roster, Files: sh.config.Files, Paused: sh.config.Prefs.Get().SyncPaused, Wall: sh.wall, Log: sh.log,
	}
	config.Version = sh.config.Version
	met := make(chan struct{}, 1)
	config.Generations, config.LeftBehind = sh.replica.Book, sh.replica.former
	if sh.node != nil {
		config.Group, config.Generation, config.Witness = sh.node, sh.place.Generation, sh.lost.Witness
	}
	sh.company = newCompany(sh)
	config.Foremost, config.Whispered = sh.config.SyncFirst, sh.company.hear
	config.Met = func(peer transport.Peer) {
		sh.company.room.Met()
		sh.running.Go(func() { sh.compareClocks(life, peer) })
		select {
		case met <- struct{}{}:
		default:
		}
	}
	var err error
	if sh.syncer, err = syncer.New(ctx, config); err != nil {
		return err
	}
	sh.onClose(sh.syncer.Close)
	sh.replica.inactive.Store(new(sh.syncer.Inactive))
	sh.running.Go(func() { sh.tellStatus(life) })
	sh.running.Go(func() { sh.followRecoveries(life) })
	sh.running.Go(func() { sh.keepVersions(life, met) })
	sh.running.Go(func() { sh.replica.keepNumbers(life) })
	sh.running.Go(func() { sh.keepRenewed(life) })
	sh.running.Go(func() { sh.keepNearby(life) })
	sh.running.Go(func() { sh.keepCompared(life) })
	return nil
}

// tellStatus lets the interface know when sharing stands differently.
func (sh *Service) tellStatus(life context.Context) {
	changes, done := sh.syncer.Changes()
	defer done()
	for {
		select {
		case <-life.Done():
			return
		case <-changes:
			if sh.obeyWipe() {
				return
			}
			sh.noteWhole(life)
			sh.config.Changes.Send(api.ChangeEvent{IDs: []string{}, Kinds: []string{}, Sync: true})
		}
	}
}

// noteWhole notes that a replica whose database was rebuilt has caught up with a node, or, as a node, with its group. Whoever is a group of one has nobody to
// compare with: it is whole if it stands, before anything new is made, where it stood.
func (sh *Service) noteWhole(ctx context.Context) {
	status := sh.syncer.Status()
	if status.State != syncer.UpToDate {
		return
	}
	caught := slices.ContainsFunc(status.Peers, func(peer syncer.PeerStatus) bool { return peer.Role == enrol.Node && peer.Covered })
	if sh.node != nil && len(sh.stopped()) == 0 {
		caught = caught || !sh.alone() || !sh.compared.Load() && sh.replica.Store.CaughtUp()
		sh.compared.Store(true)
	}
	if caught {
		sh.try(ctx, "that the data is whole again could not be noted", sh.replica.Store.Completed(ctx))
	}
}

// alone reports whether this device is a group of one.
func (sh *Service) alone() bool {
	members, err := sh.node.Members()
	return err == nil && len(members) == 1
}

// checkIncomplete is the name of the check that lacking gives.
const checkIncomplete = "incomplete"

// lacking says that a group of one was damaged and may lack what was agreed, if that is so.
func (sh *Service) lacking() []api.Check {
	if sh.node == nil || !sh.alone() {
		return nil
	}
	if aside, err := sh.replica.Store.Incomplete(); err != nil || aside == "" || !sh.compared.Load() {
		return nil
	}
	return []api.Check{{Name: checkIncomplete, Sentence: "This site's only node was damaged, and a part of what was agreed may be missing. " +
		"If another device of the site is left, follow \"holdfast runbook rebuild-from-a-laptop\"; if none is, \"holdfast runbook restore\"."}}
}

// introductions gives whom a joining device should know: this device first.
func (sh *Service) introductions() []enrol.Peer {
	identity := sh.replica.Trust.Identity()
	known := []enrol.Peer{{
		Device: identity.Device, ID: identity.Device.String(), Role: identity.Role, Name: identity.Name, Addresses: sh.Addresses(),
	}}
	if sh.syncer == nil {
		return known
	}
	return append(known, sh.syncer.Known()...)
}

// heldBy gives how far a node says that it is in a space.
func (sh *Service) heldBy(device record.DeviceID, space record.Space) uint64 {
	return sh.syncer.Held(device, space)
}

// Status says how sharing stands.
func (sh *Service) Status() api.SyncStatus {
	status := sh.syncer.Status()
	membership := sh.replica.Trust.Membership()
	view := api.SyncStatus{
		Device: api.DeviceSelf{NamedID: api.NamedID{ID: sh.device.ID().String(), Name: sh.replica.Trust.Identity().Name}},
		State:  string(status.State), Sentence: sentence(&status, sh.config.Zone()), Embedded: sh.place.Embedded && sh.node != nil,
		Cluster: api.NamedID{ID: membership.Cluster.String(), Name: membership.ClusterName}, Peers: make([]api.Peer, 0, len(status.Peers)),
	}
	if view.ShutOut = shutOut(&status); view.ShutOut {
		view.Sentence = sh.shutOutSentence()
	}
	if view.LeftBehind = sh.IsFenced(); view.LeftBehind {
		view.Sentence = sh.fencedSentence(status.Waiting)
	}
	if behind := sh.replica.clock.isBehind(); behind > 0 {
		view.Clock = api.ClockStatus{Suspicious: true, Sentence: fmt.Sprintf(
			"This computer's clock is %s behind those of the sync nodes. What you write bears their time. Set the clock right.", behind.Round(time.Minute),
		)}
	}
	view.Notices = append(sh.notices(&status), sh.olderNode(status.Peers)...)
	// These warnings take precedence over what the sessions report.
	if wrong := slices.Concat(sh.stopped(), sh.historyChecks(&status)); len(wrong) > 0 {
		view.Sentence = wrong[0].Sentence
		if status.State == syncer.UpToDate {
			view.State = string(syncer.Sharing)
		}
	}
	sh.reportInactive(&view)
	if !status.Since.IsZero() {
		view.Since = &status.Since
	}
	if a := status.Arriving; a != nil {
		view.Arriving = &api.Arriving{Records: int(a.Records), Of: int(a.Of), PerSecond: int(a.PerSecond), SecondsLeft: int(a.Left.Seconds())}
	}
	for i := range status.Peers {
		view.Peers = append(view.Peers, sh.peer(&status.Peers[i]))
	}
	return view
}

// notices are the checks that its person should see wherever they work.
func (sh *Service) notices(status *syncer.Status) []api.Check {
	configuration, err := sh.config.Configuration.Checks()
	if err != nil {
		sh.log.Warn("what happened to the configuration's folder cannot be told", "error", err)
	}
	return slices.Concat(
		sh.stopped(), sh.historyChecks(status), sh.lacking(), sh.recoveredCommits(), sh.replica.renumberedChecks(context.Background()), sh.replica.putBack(),
		configuration, sh.replica.mendedChecks(),
	)
}

func (sh *Service) peer(p *syncer.PeerStatus) api.Peer {
	known, _ := sh.replica.Tables.Row(record.ID(p.Device)) // its certificate may have an older name
	view := api.Peer{
		Device: p.Device.String(), Name: cmp.Or(known.Title, p.Name), Role: string(p.Role), Address: p.Address, Person: sh.replica.PersonRef(p.Person),
		Connected: p.Connected, Covered: p.Covered,
	}
	if !p.LastExchange.IsZero() {
		view.LastExchange = &p.LastExchange
	}
	if p.Trouble != nil {
		view.Error = &api.Trouble{Code: string(p.Trouble.Code), Sentence: p.Trouble.Sentence}
	}
	return view
}

// shutOutSentence says what came of a device that the cluster has shut out. A desktop can be let in again, a node joins as a new one.
func (sh *Service) shutOutSentence() string {
	if sh.replica.IsNode() && !sh.place.Embedded {
		return "This node was taken out of the group, and nobody shares with it any more. To make it a node again, stop it and run holdfast rejoin with an invite for a node."
	}
	return "An administrator shut this device out. Nobody shares with it any more; what is on it is kept. Ask an administrator."
}

// shutOut reports whether nobody shares with this device because the cluster has shut it out. It is told so by whoever refuses it.
func shutOut(status *syncer.Status) bool {
	return status.State == syncer.CutOff && slices.ContainsFunc(status.Peers, func(p syncer.PeerStatus) bool {
		return p.Trouble != nil && p.Trouble.Code == enrol.DeviceRevoked
	})
}

// sentence says how sharing stands, as a colleague would.
func sentence(status *syncer.Status, zone *time.Location) string {
	switch status.State {
	case syncer.Sharing:
		return "Sharing…"
	case syncer.Waiting:
		return waiting(status.Waiting) + "."
	case syncer.CutOff:
		return "Cut off since " + clockTime(status.Since, zone) + " — everything you do is kept and shared when a peer is back."
	case syncer.Paused:
		return "Working offline since " + clockTime(status.Since, zone) + " — everything you do is kept and shared when you go online again."
	}
	return "Up to date."
}

func waiting(n int) string {
	if n == 1 {
		return "1 change waiting"
	}
	return strconv.Itoa(n) + " changes waiting"
}

func clockTime(at time.Time, zone *time.Location) string { return at.In(zone).Format("15:04") }

// Pause works offline until Resume, over restarts too.
func (sh *Service) Pause() error {
	sh.syncer.Pause()
	return sh.config.Prefs.Update(func(s *prefs.Settings) { s.SyncPaused = true })
}

// Resume shares again.
func (sh *Service) Resume() error {
	sh.syncer.Resume()
	return sh.config.Prefs.Update(func(s *prefs.Settings) { s.SyncPaused = false })
}

// obeyWipe removes this device's data once a node has told it to. It gives false as long as nobody has.
func (sh *Service) obeyWipe() bool {
	status := sh.syncer.Status()
	for i := range status.Peers {
		if trouble := status.Peers[i].Trouble; trouble != nil && trouble.Code == enrol.WipeAsked {
			sh.config.Wipe()
			return true
		}
	}
	return false
}
