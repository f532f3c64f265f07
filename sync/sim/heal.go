package sim

import (
	"errors"
	"fmt"

	"holdfast/backend/engine/record"
)

// maxHealRounds limits the rounds of syncing until every edit is decided and known everywhere.
const maxHealRounds = 200

// heal repairs the network and the disks, finishes the upgrades, and syncs all devices with the final leader until they have converged and
// no former numbers or follow-up edits of moves remain to be saved. Halfway through maxHealRounds it calls readmitToUnblock for the revoked
// device, and after the last round it fails with a convergence error.
func (w *world) heal() error {
	w.tracef("everything is repaired")
	clear(w.partitionSide)
	for _, d := range w.devices {
		if d.disk.limitedSpace > 0 {
			if err := w.freeDisk(d); err != nil {
				return err
			}
		}
	}
	for len(w.links) > 0 {
		w.cut(w.links[0])
	}
	if err := w.finishUpgrades(); err != nil {
		return err
	}
	w.admission.leaderless = false
	leader := w.finalLeader()
	for n := range maxHealRounds {
		if n == maxHealRounds/2 {
			if err := w.readmitToUnblock(leader); err != nil {
				return err
			}
		}
		for _, d := range w.devices {
			if d != leader && !w.areLinked(d, leader) {
				if err := w.connect(leader, d); err != nil {
					return err
				}
			}
		}
		if err := w.syncRound(leader); err != nil {
			return err
		}
		if err := w.registerIfMissing(leader, n); err != nil {
			return err
		}
		if !w.hasConverged(leader) || w.checkTeamsSettled(leader) != nil {
			continue
		}
		savedNumbers, err := w.saveAllFormerNumbers()
		if err != nil {
			return err
		}
		proposed, err := w.proposeMoveFollowUps(leader)
		if err != nil || !savedNumbers && !proposed && w.convergedOnce {
			return err
		}
		w.convergedOnce = w.convergedOnce || !savedNumbers && !proposed
	}
	return errors.Join(w.convergenceError(), w.checkTeamsSettled(leader))
}

// syncRound lets each device do its background work and poll its sessions. It then delivers all messages in flight, lets the leader decide
// its pending edits, and applies the result on all nodes.
func (w *world) syncRound(leader *device) error {
	for _, d := range w.devices {
		if err := errors.Join(w.saveFormerNumbers(d), w.leaveIfOutsider(d), w.poll(d)); err != nil {
			return err
		}
	}
	for all := w.endpointsWithFrames(); len(all) > 0; all = w.endpointsWithFrames() {
		if err := w.deliver(pick(w, all)); err != nil {
			return err
		}
	}
	if err := w.catchUp(leader); err != nil {
		return err
	}
	if err := w.proposeEntries(leader); err != nil {
		return err
	}
	for _, n := range w.nodes() {
		if err := w.catchUp(n); err != nil {
			return err
		}
	}
	return nil
}

// hasConverged reports whether syncing is complete: no frames are in flight, the leader has committed any spare laptop's admission, each
// live session's peer has confirmed everything, and all devices except a revoked one are at the leader's frontiers without pending edits.
func (w *world) hasConverged(leader *device) bool {
	if len(w.endpointsWithFrames()) > 0 || w.admission.spare != nil && !w.isRecordedOn(leader.store) {
		return false
	}
	for _, d := range w.devices {
		if excluded, err := w.isExcluded(d, leader); excluded && err == nil {
			continue
		}
		for _, space := range d.spaces {
			if d.store.PendingIn(space) > 0 || d.store.Frontier(space) != leader.store.Frontier(space) {
				return false
			}
		}
	}
	for _, l := range w.links {
		for _, e := range l.ends {
			if st := e.session.Status(); st.Live && !st.Covered {
				return false
			}
		}
	}
	return true
}

// convergenceError describes each device's frontiers and pending edits after healing has failed.
func (w *world) convergenceError() error {
	all := []error{errors.New("the devices do not come together")}
	for _, d := range w.devices {
		for _, space := range d.spaces {
			f := d.store.Frontier(space)
			text := fmt.Sprintf(
				"%s stands in %s at %d %s with %d pending", d.name, space, f.Commit, f.Digest.String()[:8], d.store.PendingIn(space),
			)
			pending := d.store.Pending(space)
			for _, e := range pending[:min(len(pending), 5)] {
				text += fmt.Sprintf(", holds %s (%s)", shortID(e.ID), e.Action)
			}
			all = append(all, errors.New(text))
		}
	}
	return errors.Join(all...)
}

// settleAndCheck lets a device finish its background work, then checks what must hold at every instant: commits only grow unless a
// recovery abandoned them, and all devices of a generation have the same ones. It records the device's frontiers and chain hashes for
// later checks, and cuts its links that a revocation forbids.
func (w *world) settleAndCheck(d *device) error {
	if err := d.store.Settle(w.ctx); err != nil {
		return err
	}
	for _, space := range d.spaces {
		f := d.store.Frontier(space)
		if w.recovery.tail[f.Chain] {
			f.Space = space
			d.lastFrontiers[space] = f
			continue // Others may have had a different history up to here.
		}
		chain := w.chains[branch{space, f.Generation}]
		for uint64(len(chain)) <= f.Commit {
			chain = append(chain, record.Hash{})
		}
		w.chains[branch{space, f.Generation}] = chain
		if chain[f.Commit] == (record.Hash{}) {
			chain[f.Commit] = f.Chain
		}
		if chain[f.Commit] != f.Chain {
			return fmt.Errorf("%s has another history of %s at %d", d.name, space, f.Commit)
		}
		if previous := d.lastFrontiers[space]; f.Commit < previous.Commit && !w.recovery.lineage.IsAbandoned(previous) {
			return fmt.Errorf("%s went back in %s from %d to %d", d.name, space, previous.Commit, f.Commit)
		}
		f.Space = space
		d.lastFrontiers[space] = f
	}
	return w.cutRevokedLinks(d)
}
