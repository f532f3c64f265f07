package program

import (
	"context"
	"errors"
	"time"

	"holdfast/app/device/upgrade"
	"holdfast/app/node/cluster"
	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/store"
	"holdfast/backend/itsm"
	"holdfast/backend/site"
	"holdfast/backend/site/broadcast"
	"holdfast/sync/enrol"
)

const (
	// diskCheckInterval is how often the free disk space is measured.
	diskCheckInterval = 2 * time.Second
	// resumePauseMax limits the pause between attempts to leave read-only mode, which doubles after each failure.
	resumePauseMax = 2 * time.Minute
)

// isDiskFull reports whether a lack of disk space caused err.
func isDiskFull(err error) bool {
	return fault.Is(err, fault.DiskFull) || diskfile.Code(err) == fault.DiskFull
}

// upgradeIfRoom upgrades the unlocked data folder to this version, if its disk has room for that and for saving afterwards. Otherwise it
// returns false, and the folder may only be opened read-only.
func (p *Program) upgradeIfRoom(ctx context.Context) (hasRoom bool, err error) {
	c := &p.config
	if store.CheckDisk(store.Disk{}, c.Data, upgrade.CopyBytes(c.Data, c.Version)).Full {
		return false, upgrade.PrepareReadOnly(c.Data)
	}
	if err = upgrade.Prepare(ctx, c.Data, c.Version, c.Wall()); isDiskFull(err) {
		c.Log.Warn("the upgrade is waiting for disk space", "error", err)
		return false, nil
	}
	return err == nil, err
}

// openExistingSite opens this device's store and starts its services as a member of an existing cluster. It opens the store read-only if
// tryWriting is false or the start runs out of disk space. If it fails, nothing is left running.
func (p *Program) openExistingSite(ctx context.Context, membership *enrol.Membership, tryWriting bool) (*activeSite, error) {
	s := &activeSite{program: p, kinds: itsm.Kinds()}
	var err error
	if tryWriting {
		if err = s.start(ctx, membership); isDiskFull(err) {
			p.config.Log.Warn("the disk became full during startup", "error", errors.Join(err, s.stopServices()))
			s = &activeSite{program: p, kinds: s.kinds, replica: s.replica, store: s.store, crashWarnings: s.crashWarnings}
		}
	}
	if !tryWriting || isDiskFull(err) {
		err = s.startReadOnly(ctx, membership)
	}
	if err != nil {
		return nil, errors.Join(err, s.close())
	}
	return s, nil
}

// startReadOnly starts the site's services on a read-only store. A store that a failed start has left open is kept, because it cannot be
// closed on a full disk.
func (s *activeSite) startReadOnly(ctx context.Context, membership *enrol.Membership) error {
	c := &s.program.config
	if s.store == nil {
		replica := cluster.ReplicaConfig{Membership: membership, ReadOnly: true, ExtraBytes: upgrade.CopyBytes(c.Data, c.Version)}
		if err := s.openReplica(ctx, replica); err != nil {
			return err
		}
	}
	s.store.RefuseWrites()
	c.Log.Warn("the disk is full, so Holdfast is read-only until space is freed", "neededBytes", s.store.Disk().NeededBytes)
	return s.startServices(ctx)
}

// watchDisk tells the interface when the disk fills up or the amount to free changes. Once there is room, it writes the unsaved drafts
// and reopens a read-only site for writing. It runs until ctx ends or the site is gone.
func (p *Program) watchDisk(ctx context.Context) {
	tick := time.NewTicker(diskCheckInterval)
	defer tick.Stop()
	var announced store.DiskStatus
	var nextAttempt time.Time
	pause := diskCheckInterval
	for s := p.currentSite(); s != nil; s = p.currentSite() {
		p.drafts.WriteUnsaved()
		disk := s.store.Disk()
		if disk.Full != announced.Full || disk.NeededBytes != announced.NeededBytes {
			announced = disk
			p.changes.Send(site.ChangeEvent{IDs: []string{}, Kinds: []string{}, Sync: true})
		}
		if !s.store.ReadOnly() {
			pause = diskCheckInterval
		} else if disk.NeededBytes == 0 && !time.Now().Before(nextAttempt) {
			p.resumeWriting(ctx, s)
			pause = min(2*pause, resumePauseMax)
			nextAttempt = time.Now().Add(pause)
		}
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
	}
}

// resumeWriting closes the read-only site s, upgrades the data folder if necessary and opens the site for writing. If that fails for any
// reason, it opens the site read-only again. Requests wait meanwhile, and failures are only logged.
func (p *Program) resumeWriting(ctx context.Context, s *activeSite) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.site != s {
		return
	}
	membership := s.replica.Trust.Membership()
	if err := s.close(); err != nil {
		p.config.Log.Warn("some components did not shut down cleanly", "error", err)
	}
	hasRoom, err := p.upgradeIfRoom(ctx)
	if p.site = nil; err == nil {
		p.site, err = p.openExistingSite(ctx, membership, hasRoom)
	}
	if err != nil && ctx.Err() == nil {
		p.config.Log.Error("saving could not be resumed yet", "error", err)
		if p.site, err = p.openExistingSite(ctx, membership, false); err != nil {
			p.config.Log.Error("the site could not be reopened; start Holdfast again", "error", err)
		}
	}
	p.changes.Send(site.ChangeEvent{IDs: []string{}, Kinds: []string{broadcast.AllKinds}, Config: true, Sync: true})
}
