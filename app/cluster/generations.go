package cluster

import (
	"context"

	"holdfast/app/drafts"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
	"holdfast/sync/generation"
)

// OpenBook brings up what this device knows of the cluster's recoveries.
func (s *Replica) OpenBook(ctx context.Context) error {
	var err error
	s.recovered = make(chan struct{}, 1)
	news := func(generation.Lineage) {
		select {
		case s.recovered <- struct{}{}:
		default:
		}
	}
	membership := s.Trust.Membership()
	if s.Book, err = generation.OpenBook(s.Store, membership.Cluster.String(), s.Trust.VerifyStatement, news); err != nil {
		return err
	}
	if membership.Recovery == nil {
		return nil
	}
	return s.Book.Learn(ctx, [][]byte{membership.Recovery})
}

// Refounder tells of the device that recovered the cluster last.
func (s *Replica) Refounder(device record.DeviceID) bool {
	latest := s.Book.Lineage().Latest()
	return latest != nil && latest.Founder == device
}

// newestRecovery gives what a joining device is told: the newest recovery's signed statement, or nil.
func (s *Replica) newestRecovery() []byte {
	all := s.Book.Statements()
	if len(all) == 0 || len(all[len(all)-1]) > recoveryToldMax {
		return nil
	}
	return all[len(all)-1]
}

// recoveryToldMax bounds a statement that travels with an enrolment; a longer one follows with the first session.
const recoveryToldMax = 32 << 10

// IsFenced reports whether this node belongs to a group that a recovery of the cluster has replaced: it decides nothing any more.
func (sh *Service) IsFenced() bool {
	return sh.replica.IsNode() && sh.replica.Book.Generation() > sh.place.Generation
}

// followRecoveries acts when a recovery of the cluster becomes known: a node of the group before stands down, and all sessions begin anew.
func (sh *Service) followRecoveries(life context.Context) {
	for {
		select {
		case <-life.Done():
			return
		case <-sh.replica.recovered:
		}
		if sh.node != nil && sh.IsFenced() {
			sh.log.Warn(
				"The cluster was recovered without this node. It stands down.",
				"generation",
				generation.Name(sh.replica.Book.Generation()),
			)
			sh.config.StandDown()
			return
		}
		sh.syncer.Renew()
	}
}

// fencedSentence says what a node that a recovery left behind is, and what to do with it.
func (sh *Service) fencedSentence(edits int) string {
	const said = "This site was begun anew without this node, which decides nothing any more."
	if edits > 0 {
		return said + " It hands over what the others lack: " + waiting(edits) + "."
	}
	return said + " To make it a node again, stop it and run holdfast rejoin with an invite for a node."
}

// reinstate makes the device that recovered the cluster one of its nodes, as soon as it leads. It reports whether it has to be called again.
func (sh *Service) reinstate(ctx context.Context) (again bool) {
	own := sh.device.ID()
	if !sh.replica.Refounder(own) {
		return false
	}
	identity := sh.replica.Trust.Identity()
	_, err := sh.replica.Desk.Cluster().Reinstate(ctx, desk.DeviceFacts{
		Key: sh.device.PublicKey(), Name: identity.Name, Role: string(enrol.Node), Site: identity.Site(), Person: identity.Person, Address: sh.Address(),
	})
	sh.try(ctx, "this device could not be entered as a node yet", err)
	return err != nil
}

// former gives the nodes that recoveries have left behind.
func (s *Replica) former() map[record.DeviceID]bool { return FormerNodes(s.Book) }

// IsExcluded reports whether a device has no part in the cluster any more: it was shut out, or it is a node that a recovery has left behind.
func (s *Replica) IsExcluded(device record.DeviceID) bool {
	return s.Roster.revoked(device) || s.former()[device]
}

// leftBehind gives the nodes of former with the name of the generation that began without them first.
func (s *Replica) leftBehind() map[record.DeviceID]string {
	behind := map[record.DeviceID]string{}
	for _, statement := range s.Book.Lineage() {
		for _, device := range statement.Former {
			if behind[device] == "" {
				behind[device] = generation.Name(statement.Generation)
			}
		}
	}
	return behind
}

// keepNumbers keeps the numbers that records had before a recovery took them back, so that they are still found by them.
func (s *Replica) keepNumbers(life context.Context) {
	changes := s.Store.Subscribe(1)
	defer changes.Close()
	for look := true; ; {
		if look {
			look = s.noteNumbers(life)
		}
		select {
		case <-life.Done():
			return
		case set, open := <-changes.C():
			if !open {
				return
			}
			look = look || set.Everything
		}
	}
}

// noteNumbers reports whether records are still without a new number.
func (s *Replica) noteNumbers(ctx context.Context) (again bool) {
	numbers, err := s.Store.WithdrawnNumbers()
	s.try(ctx, "the numbers from before the recovery cannot be read", err)
	for _, was := range numbers {
		state, err := s.Store.Committed(was.Record)
		if err != nil || state == nil || len(state.Shown(record.FieldNumber)) == 0 {
			again = true
			continue
		}
		if _, err = s.Desk.Cluster().FormerNumber(ctx, s.Maintainer(), was.Record, was.Number); err == nil {
			err = s.Store.ForgetWithdrawn(ctx, was)
		}
		again = again || err != nil
		s.try(ctx, "a number from before the recovery could not be kept yet", err)
	}
	return again
}

// RecoveryKey makes a new recovery key of the cluster in the place of the one before. It is kept nowhere, or until somebody says that it is written down.
func (sh Admin) RecoveryKey(ctx context.Context, keep bool) (string, error) {
	const op = "program.RecoveryKey"
	if sh.issuer == nil {
		return "", fault.New(fault.Forbidden, op, "This device cannot make a recovery key: only a sync node can. Make it there.")
	}
	if err := sh.mayManage(op); err != nil {
		return "", err
	}
	key, err := enrol.NewRecoveryKey(sh.random)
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
	sealed, err := sh.issuer.Authority.Seal(box)
	if err != nil {
		return "", err
	}
	if keep { // before it counts: the one before is void from then on
		if err := sh.config.Drafts.KeepUnwritten(drafts.Secrets{RecoveryKey: key.Text()}, sh.wall()); err != nil {
			return "", err
		}
	}
	edit, err := sh.replica.Desk.Cluster().KeepAuthority(ctx, desk.Actor{}, sealed, recipient)
	if err != nil {
		return "", err
	}
	return key.Text(), sh.replica.AwaitCommit(ctx, edit)
}

// FormerNodes gives the nodes that recoveries have left behind: they must not vote again under the ids that they have.
func FormerNodes(book *generation.Book) map[record.DeviceID]bool {
	former := map[record.DeviceID]bool{}
	for _, statement := range book.Lineage() {
		for _, device := range statement.Former {
			former[device] = true
		}
	}
	return former
}
