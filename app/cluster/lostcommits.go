package cluster

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"holdfast/app/api"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
	"holdfast/sync/lostcommit"
	"holdfast/sync/session"
	"holdfast/sync/syncer"
)

// The names of the checks about a node that was restored from an old copy.
const (
	checkRestoredRecovering = "restored_recovering"
	checkRestoredStopped    = "restored_stopped"
	checkRestoredUnresolved = "restored_unresolved"
	checkRestoredRecovered  = "restored_recovered"
)

const (
	// ownGenerationName is the store's named value with the generation that this node began by itself.
	ownGenerationName = "own_generation"
	// generationsDailyMax bounds the generations that are begun without an administrator.
	generationsDailyMax = 8
)

// openTracker comes before the Raft member starts, so that a node that was stopped decides nothing after a restart either.
func (sh *Service) openTracker() (err error) {
	s := sh.replica
	sh.lost, err = lostcommit.Open(lostcommit.Config{
		Store: s.Store, Devices: s.Roster, Generations: s.Book, Excluded: s.untrusted, Wall: s.wall, Log: s.log,
	})
	return err
}

// untrusted reports whether a device is revoked or left behind. A tentative revocation counts, because a stopped leader cannot commit one.
func (s *Replica) untrusted(device record.DeviceID) bool {
	state, err := s.Store.View(identity.DeviceRecord(device))
	return s.IsExcluded(device) || s.Trust.Revoked(device) || err == nil && state != nil && len(state.Shown(identity.FieldRevoked)) > 0
}

// startTracker recovers lost commits for as long as this device is a node.
func (sh *Service) startTracker(_, life context.Context) error {
	switch {
	case sh.node != nil:
		sh.running.Go(func() {
			sh.lost.Run(life, lostcommit.Host{
				Group: sh.node, Peers: sh.syncer, Begin: sh.beginGeneration,
				MayBegin: func() bool { return sh.alone() && sh.mayBeginGeneration() },
				Changed: func() {
					sh.raiseAlert()
					sh.config.Changes.Send(api.ChangeEvent{IDs: []string{}, Kinds: []string{}, Sync: true})
				},
			})
		})
	case sh.IsFenced() && sh.replica.Refounder(sh.device.ID()):
		sh.running.Go(func() { sh.succeedOwnGeneration(life) })
	}
	return nil
}

// mayBeginGeneration reports whether no other node would be left behind. Peers count too: nodes may have joined since the copy was made.
func (sh *Service) mayBeginGeneration() bool {
	s, recent := sh.replica, 0
	for _, statement := range s.Book.Lineage() {
		if s.wall().Sub(time.Unix(statement.Begun, 0)).Abs() < 24*time.Hour {
			recent++
		}
	}
	others := slices.ContainsFunc(sh.syncer.Status().Peers, func(p syncer.PeerStatus) bool {
		return p.Role == enrol.Node && p.Device != s.device.ID() && !s.IsExcluded(p.Device)
	})
	return sh.issuer != nil && recent < generationsDailyMax && !others && sh.replica.soleNode()
}

// beginGeneration does what holdfast recover does, on the running node. Learning of the statement makes the node enter its site again,
// where joinOwnGeneration completes the step; after a crash the next start does.
func (sh *Service) beginGeneration(ctx context.Context, abandoned []record.Frontier) error {
	s := sh.replica
	if sh.IsFenced() && sh.node != nil {
		return nil // it is standing down already
	}
	if sh.node != nil {
		if err := sh.node.Barrier(ctx); err != nil {
			return err
		}
	}
	next := NewGeneration{Folder: s.folder, Store: s.Store, Cluster: s.Trust.Membership().Cluster.String(), Authority: sh.issuer.Authority}
	signed, err := next.Sign(ctx, s.Book, abandoned)
	if err != nil {
		return err
	}
	if err := s.Store.SetMeta(ctx, ownGenerationName, strconv.AppendUint(nil, signed.Number, 10)); err != nil {
		return err
	}
	if err := s.Store.Sync(); err != nil {
		return err
	}
	s.log.Warn("This node begins a new generation, in which desktops hand over the commits that it lacks.")
	return s.Book.Learn(ctx, [][]byte{signed.Statement})
}

// joinOwnGeneration makes this node the first voter of a generation that it has just begun, with a new Raft log.
func (sh *Service) joinOwnGeneration(context.Context, context.Context) error {
	newest := sh.replica.Book.Generation()
	own, err := sh.replica.Store.Meta(ownGenerationName)
	if err != nil || !sh.IsFenced() || string(own) != strconv.FormatUint(newest, 10) {
		return err
	}
	if err := sh.folder.SetRaftLogAside(); err != nil {
		return err
	}
	sh.place.Generation, sh.place.Refounds = newest, true
	return sh.remember()
}

// succeedOwnGeneration is for the only node of a cluster whose copy is older than a generation that it began itself. It has stood down, and
// nobody else can lead: so it catches up with the desktops, and then begins the next generation.
func (sh *Service) succeedOwnGeneration(life context.Context) {
	for settled := 0; ; {
		select {
		case <-life.Done():
			return
		case <-time.After(leaveTick):
		}
		if settled++; !sh.caughtUpWithPeers() {
			settled = 0
		}
		if settled < 2 || !sh.mayBeginGeneration() {
			continue
		}
		err := sh.beginGeneration(life, nil)
		if err == nil {
			sh.config.Restart()
			return
		}
		sh.try(life, "a new generation could not be begun yet", err)
	}
}

// caughtUpWithPeers reports whether some peer is connected, and none holds commits that this device can still take in.
func (sh *Service) caughtUpWithPeers() bool {
	var spaces []session.SpaceStatus
	for _, peer := range sh.syncer.Status().Peers {
		spaces = append(spaces, sh.syncer.Spaces(peer.Device)...)
	}
	return len(spaces) > 0 && !slices.ContainsFunc(spaces, func(s session.SpaceStatus) bool {
		return s.Theirs.Commit > s.Mine.Commit && !sh.replica.Book.Left(s.Mine)
	})
}

// raiseAlert passes this node's own evidence on to the other devices.
func (sh *Service) raiseAlert() {
	if sh.node == nil {
		return
	}
	status, alert := sh.lost.Status(), session.AlertRecovering
	switch {
	case len(status.Witnesses) == 0:
		alert = session.AlertNone
	case len(sh.standingApart()) > 0:
		alert = session.AlertNodesApart
	case !status.Stopped:
		alert = session.AlertUnresolved
	case status.Manual:
		alert = session.AlertStopped
	}
	sh.syncer.SetAlert(alert)
}

// historyChecks gives the one warning about lost or diverged commits. The cluster's alert comes before a desktop's own comparison,
// which cannot tell restored nodes from nodes that differ from each other, so that every device names the same runbook.
func (sh *Service) historyChecks(status *syncer.Status) []api.Check {
	apart := sh.standingApart()
	if sh.node != nil && len(apart) > 0 {
		return apart
	}
	found := "A sync node appears to have been restored from an old copy: it lacks changes that were committed and that other devices hold" +
		sh.witnessNames(status.Peers) + ". "
	const runbook = "An administrator needs to follow \"holdfast runbook restored-node\"."
	switch status.Alert {
	case session.AlertUnresolved:
		return []api.Check{{Name: checkRestoredUnresolved, Sentence: found + "Ticket numbers may be issued twice. " + runbook}}
	case session.AlertStopped:
		return []api.Check{{Name: checkRestoredStopped, Sentence: found + "It has stopped issuing ticket numbers. Your work is saved. " + runbook}}
	case session.AlertRecovering:
		return []api.Check{{
			Name:     checkRestoredRecovering,
			Sentence: found + "It has stopped issuing ticket numbers while it recovers them. Your work is saved. Keep those devices connected.",
		}}
	case session.AlertNodesApart:
		return []api.Check{{
			Name: checkApart,
			Sentence: "The sync nodes hold different committed changes, as after a restore from an old copy. New tickets may wait for a number. " +
				"Your work is saved. An administrator needs to follow \"holdfast runbook nodes-apart\".",
		}}
	default:
		return apart
	}
}

// witnessNames lists in parentheses the devices that hold the lost commits. Only the node that has the evidence knows them.
func (sh *Service) witnessNames(peers []syncer.PeerStatus) string {
	if sh.node == nil {
		return ""
	}
	witnesses := sh.lost.Status().Witnesses
	if len(witnesses) == 0 {
		return ""
	}
	names := make([]string, 0, len(witnesses))
	for _, peer := range peers {
		if slices.Contains(witnesses, peer.Device) {
			names = append(names, sh.peer(&peer).Name)
		}
	}
	return " (" + cmp.Or(strings.Join(names, ", "), witnesses[0].String()) + ")"
}

// recoveredCommits says for a week that lost commits were recovered.
func (sh *Service) recoveredCommits() []api.Check {
	if sh.node == nil {
		return nil
	}
	status := sh.lost.Status()
	if len(status.Witnesses) > 0 || sh.wall().Sub(status.Recovered).Abs() > putBackTold {
		return nil
	}
	return []api.Check{{
		Name: checkRestoredRecovered,
		Sentence: "This node lacked committed changes, as after a restore from an old copy, and has recovered them from other devices. " +
			"A ticket that had to be renumbered is still found by its former number.",
	}}
}
