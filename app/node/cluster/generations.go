package cluster

import (
	"context"

	"holdfast/app/device/drafts"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/wakeup"
	"holdfast/backend/desk"
	"holdfast/backend/desk/membership"
	"holdfast/backend/desk/restriction"
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
	"holdfast/sync/generation"
)

// OpenGenerations loads the history of the cluster's recoveries into r.Generations, and adds the recovery statement that came with this
// device's membership, if any.
func (r *Replica) OpenGenerations(ctx context.Context) error {
	var err error
	r.recovered = make(chan struct{}, 1)
	notify := func(generation.Lineage) { wakeup.Signal(r.recovered) }
	membership := r.Trust.Membership()
	if r.Generations, err = generation.OpenHistory(r.Store, membership.Cluster.String(), r.Trust.VerifyStatement, notify); err != nil {
		return err
	}
	if membership.Recovery == nil {
		return nil
	}
	return r.Generations.Learn(ctx, [][]byte{membership.Recovery})
}

// IsLatestFounder reports whether the device carried out the cluster's latest recovery.
func (r *Replica) IsLatestFounder(device record.DeviceID) bool {
	latest := r.Generations.Lineage().Latest()
	return latest != nil && latest.Founder == device
}

// latestRecoveryStatement returns the signed statement of the latest recovery for a joining device, or nil if there is none or it is
// too large.
func (r *Replica) latestRecoveryStatement() []byte {
	all := r.Generations.Statements()
	if len(all) == 0 || len(all[len(all)-1]) > maxEnrolmentStatementBytes {
		return nil
	}
	return all[len(all)-1]
}

// maxEnrolmentStatementBytes limits a statement that is sent with an enrolment. A larger one follows in the first session.
const maxEnrolmentStatementBytes = 32 << 10

// IsFenced reports whether this node belongs to a Raft cluster that a recovery has replaced. Such a node decides nothing.
func (s *Service) IsFenced() bool {
	return s.replica.IsNode() && s.replica.Generations.Generation() > s.place.Generation
}

// followRecoveries reacts when a recovery becomes known: a node of the replaced Raft cluster stands down, and any other device restarts
// its sessions.
func (s *Service) followRecoveries(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-s.replica.recovered:
		}
		if s.node != nil && s.IsFenced() {
			s.log.Warn(
				"the cluster was recovered without this node, so it steps down",
				"generation",
				generation.Name(s.replica.Generations.Generation()),
			)
			s.config.StandDown()
			return
		}
		s.syncer.RestartSessions()
	}
}

// fencedMessage tells the user that the cluster was recovered without this node. edits is the number of edits that the node still has
// to send to the other nodes; if it is zero, the message explains how to rejoin.
func (s *Service) fencedMessage(edits int) i18n.Text {
	message := i18n.T("cluster.fenced", "The cluster was recovered without this node, so it no longer commits edits.")
	if edits > 0 {
		return i18n.Join(
			" ", message,
			i18n.N(
				"cluster.fencedHandover", edits, "It is handing over {{.count}} edit that the other nodes do not have.",
				"It is handing over {{.count}} edits that the other nodes do not have.",
			),
		)
	}
	return i18n.Join(
		" ", message,
		i18n.T("cluster.fencedRejoin", "To make it a node again, stop it and run holdfast rejoin with an invitation for a node."),
	)
}

// registerFounder records this device as a node if it carried out the latest recovery. The leader calls it; it returns true if it must
// be called again.
func (s *Service) registerFounder(ctx context.Context) (again bool) {
	own := s.device.ID()
	if !s.replica.IsLatestFounder(own) {
		return false
	}
	identity := s.replica.Trust.Identity()
	_, err := membership.Reinstate(ctx, s.replica.Desk, membership.DeviceInfo{
		Key: s.device.PublicKey(), Name: identity.Name, Role: string(enrol.Node), Site: identity.Site(), Person: identity.Person,
		Address: s.Address(),
	})
	s.warnOnError(ctx, "this device could not be registered as a node yet", err)
	return err != nil
}

// watchWithdrawn reports the erasures, restrictions and record numbers that a recovery withdrew, until ctx ends.
func (r *Replica) watchWithdrawn(ctx context.Context) {
	changes := r.Store.Subscribe(1)
	defer changes.Close()
	for checkNow := true; ; {
		if checkNow {
			hasErasures := r.reportWithdrawnErasures(ctx) // first, because a device's edits are decided in order
			checkNow = r.claimWithdrawnNumbers(ctx) || hasErasures
		}
		select {
		case <-ctx.Done():
			return
		case set, open := <-changes.C():
			if !open {
				return
			}
			checkNow = checkNow || set.Everything
		}
	}
}

// reportWithdrawnErasures reports to the leader each erasure and restriction of an abandoned history. It returns true while the cluster has
// not repeated them all.
func (r *Replica) reportWithdrawnErasures(ctx context.Context) (again bool) {
	for _, withdrawn := range r.Store.WithdrawnErasures() {
		isDone, err := restriction.ReportWithdrawn(ctx, r.Desk, r.Maintainer(), withdrawn)
		if isDone {
			err = r.Store.ForgetWithdrawnErasure(withdrawn)
		}
		again = again || !isDone || err != nil
		r.warnOnError(ctx, "an erasure or a restriction from before the recovery could not be reported yet", err)
	}
	return again
}

// claimWithdrawnNumbers reports to the leader each record number that was assigned in an abandoned history.
// It returns true if it must be called again, because a record has no new number yet or saving failed.
func (r *Replica) claimWithdrawnNumbers(ctx context.Context) (again bool) {
	numbers, err := r.Store.WithdrawnNumbers()
	r.warnOnError(ctx, "the record numbers from before the recovery cannot be read", err)
	for _, withdrawn := range numbers {
		claimed, err := restriction.ClaimNumber(ctx, r.Desk, r.Maintainer(), r.device.ID(), withdrawn.Record, withdrawn.Number)
		if claimed {
			err = r.Store.ForgetWithdrawn(ctx, withdrawn)
		}
		again = again || !claimed || err != nil
		r.warnOnError(ctx, "a record number from before the recovery could not be claimed yet", err)
	}
	return again
}

// RecoveryKey creates a recovery key that replaces the cluster's previous one, waits for the commit and returns the key's text. Only a
// sync node can. The key is not stored, except that with keep it is held until somebody confirms having written it down.
func (s *Service) RecoveryKey(ctx context.Context, keep bool) (string, error) {
	const op = "program.RecoveryKey"
	if s.issuer == nil {
		return "", fault.New(
			fault.Forbidden, op, i18n.T("cluster.recoveryKeyNeedsNode", "Only a sync node can create a recovery key. Create it on a node."),
		)
	}
	if err := s.checkMayManage(ctx, op); err != nil {
		return "", err
	}
	key, err := enrol.NewRecoveryKey(s.random)
	if err != nil {
		return "", err
	}
	recipient, err := key.PublicKey()
	if err != nil {
		return "", err
	}
	box, err := key.BoxKey()
	if err != nil {
		return "", err
	}
	sealed, err := s.issuer.Authority.Seal(box)
	if err != nil {
		return "", err
	}
	if keep { // first, because the edit invalidates the previous key
		if err := s.config.Drafts.SaveUnconfirmedSecrets(drafts.Secrets{RecoveryKey: key.Text()}, s.wall()); err != nil {
			return "", err
		}
	}
	edit, err := membership.StoreAuthority(ctx, s.replica.Desk, desk.Actor{}, sealed, recipient)
	if err != nil {
		return "", err
	}
	return key.Text(), s.replica.AwaitCommit(ctx, edit)
}
