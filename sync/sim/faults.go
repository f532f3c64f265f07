package sim

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"holdfast/backend/core/fault"
)

// faults injects device failures: crashes, damaged or full disks, restores, clones and wrong clocks.
type faults struct{ *world }

// faults returns the world's fault injection.
func (w *world) faults() faults { return faults{w} }

// restart stops a device cleanly and starts it again. Sometimes its disk is unreadable at first, which must change nothing.
func (f faults) restart() error {
	d := pick(f.world, f.devices)
	f.tracef("%s restarts", d.name)
	f.network().disconnect(d)
	if err := d.store.Close(); err != nil {
		return err
	}
	if f.chance(30) {
		if err := f.tryOpenUnreadable(d); err != nil {
			return err
		}
	}
	return f.openUndamaged(d)
}

// tryOpenUnreadable makes a device's disk unreadable for one attempt to open its store, and counts this fault in the tally. It returns an
// error unless opening fails with a clear message.
func (f faults) tryOpenUnreadable(d *device) error {
	f.tracef("%s cannot read its disk", d.name)
	f.tally["unreadable"]++
	d.disk.unreadable = true
	defer func() { d.disk.unreadable = false }()
	entries, err := os.ReadDir(filepath.Join(d.dir, "journal"))
	if err != nil || len(entries) == 0 {
		return err // there is nothing to read yet
	}
	if err = f.openStore(d); err == nil {
		return errors.Join(fmt.Errorf("%s opened without reading its journal", d.name), d.store.Close())
	}
	if fault.CodeOf(err) == "" || fault.SentenceOf(err) == "" {
		return fmt.Errorf("%s says in no sentence that its disk cannot be read: %w", d.name, err)
	}
	return nil
}

// crash kills a random device or cuts its power, and reopens it. After a kill the disk holds all that was written; after a power cut
// unsynced writes may be missing.
func (f faults) crash() error {
	d := pick(f.world, f.devices)
	switch {
	case f.chance(40):
		f.tracef("%s is killed", d.name)
		return f.killAndReopen(d, d.dir)
	case f.chance(50):
		return f.cutPowerWhileSaving(d)
	case !f.mayLoseData(d):
		return nil
	}
	f.tally["power cut"]++
	return f.withDataLoss(d, func() error {
		f.tracef("%s has a power cut", d.name)
		since, part := d.memoryTableStart, f.rand.Float64()
		return f.reopen(d, d.dir, func(dir string) error { return dropUnsyncedWrites(dir, since, part) })
	})
}

// killAndReopen disconnects a device, kills it and restarts it on a copy of a folder.
func (f faults) killAndReopen(d *device, folder string) error {
	f.network().disconnect(d)
	return f.reopen(d, folder, func(string) error { return nil })
}

// reopen stops a device abruptly and opens it on a copy of a folder, after change has modified the copy.
func (f faults) reopen(d *device, folder string, change func(dir string) error) error {
	d.reopenCount++
	newDir := filepath.Join(f.dir, fmt.Sprintf("%s.%d", d.name, d.reopenCount))
	if err := copyFolder(folder, newDir); err != nil {
		return err
	}
	if err := errors.Join(d.disk.truncateUnsynced(d.dir, newDir), change(newDir)); err != nil {
		return err
	}
	lostPower := d.disk.hasLostPower()
	if err := d.store.Close(); err != nil && !lostPower {
		return err
	}
	d.dir, d.disk = newDir, newDisk(f.rand.Uint64())
	return f.openUndamaged(d)
}

// maxSavesToPowerCut limits the saves needed to reach the write at which the power fails.
const maxSavesToPowerCut = 12

// cutPowerWhileSaving cuts the power at one of the journal's next writes. Acknowledged saves must survive, and the others must be
// complete or absent.
func (f faults) cutPowerWhileSaving(d *device) error {
	f.tracef("%s has a power cut while it saves", d.name)
	f.tally["stop while saving"]++
	f.network().disconnect(d)
	d.disk.powerCutAt = d.disk.writes + 1 + f.rand.IntN(6)
	for range maxSavesToPowerCut {
		if d.disk.hasLostPower() {
			break
		}
		if err := f.users().editOn(d); err != nil {
			return err
		}
	}
	if err := f.killAndReopen(d, d.dir); err != nil {
		return err
	}
	f.users().adoptUnacknowledged(d)
	return nil
}

// toggleFullDisk fills a random device's disk and sometimes restarts the device, or frees the disk if it is full.
func (f faults) toggleFullDisk() error {
	d := pick(f.world, f.devices)
	if d.disk.limitedSpace > 0 {
		return f.freeDisk(d)
	}
	d.disk.limitedSpace = pick(f.world, []uint64{nearlyFull, completelyFull})
	f.tracef("the disk of %s fills up to %d MiB", d.name, d.disk.limitedSpace>>20)
	if f.chance(50) {
		f.network().disconnect(d)
		if err := d.store.Close(); err != nil {
			return err
		}
		return f.openUndamaged(d)
	}
	return nil
}

// freeDisk ends a simulated shortage of disk space on a device.
func (f faults) freeDisk(d *device) error {
	f.tracef("the disk of %s has room again", d.name)
	d.disk.limitedSpace = 0
	return nil
}

// isExpectedDiskFull reports whether a device's full disk explains an error, and if so traces and counts it.
func (w *world) isExpectedDiskFull(d *device, err error) bool {
	if d.disk.limitedSpace == 0 || !fault.Is(err, fault.DiskFull) {
		return false
	}
	w.tracef("%s has no room", d.name)
	w.tally["refused by a full disk"]++
	return true
}

// damageDatabase closes a random device's store, damages a file of its database and opens it again, unless that device may not lose data.
// The store must open, with what it can salvage and what its journal and peers hold.
func (f faults) damageDatabase() error {
	d := pick(f.world, f.devices)
	if !f.mayLoseData(d) || d.disk.limitedSpace > 0 {
		return nil
	}
	return f.withDataLoss(d, func() error {
		if err := d.store.Close(); err != nil {
			return err
		}
		what, err := damageRandomFile(d.dir, d.disk.random)
		if err != nil {
			return err
		}
		f.tracef("the database of %s is damaged: %s", d.name, what)
		if err := f.openStore(d); err != nil {
			return err
		}
		if d.store.Health().Rebuilt != "" {
			f.tracef("%s sets its database aside", d.name)
			f.tally["rebuilt"]++
		}
		return nil
	})
}

// backUp keeps a copy of a random device's folder for restoreBackup, taken while it runs or after a clean stop. Half of the time an
// existing backup is kept instead.
func (f faults) backUp() error {
	d := pick(f.world, f.devices)
	if f.backups[d] != "" && f.chance(50) {
		return nil
	}
	f.tracef("%s is backed up", d.name)
	folder := filepath.Join(f.dir, fmt.Sprintf("%s.old%d", d.name, f.tally["backup"]))
	running := f.chance(50)
	if !running {
		f.network().disconnect(d)
		if err := d.store.Close(); err != nil {
			return err
		}
	}
	if err := copyFolder(d.dir, folder); err != nil {
		return err
	}
	f.backups[d] = folder
	if running {
		return nil
	}
	return f.openUndamaged(d)
}

// restoreBackup restarts a random device on its backup, if it has one and may lose data.
func (f faults) restoreBackup() error {
	d := pick(f.world, f.devices)
	folder := f.backups[d]
	if folder == "" || !f.mayLoseData(d) {
		return nil
	}
	f.tracef("%s is restored from an old copy", d.name)
	f.tally["restored"]++
	return f.withDataLoss(d, func() error { return f.reopen(d, folder, func(string) error { return nil }) })
}

// The times of a clock that lost its battery and of one that is set decades ahead.
var (
	longAgo  = time.Date(1970, 1, 1, 0, 0, 0, 0, time.UTC)
	farAhead = time.Date(2099, 12, 31, 0, 0, 0, 0, time.UTC)
)

// skewClock sets a device's clock to a wrong time, sometimes absurdly so, or corrects it.
func (f faults) skewClock() error {
	d := pick(f.world, f.devices)
	d.skew = pick(f.world, []time.Duration{0, 0, -2 * time.Hour, 3 * time.Minute, 26 * time.Hour, longAgo.Sub(f.now), farAhead.Sub(f.now)})
	f.tracef("%s's clock says %s", d.name, f.now.Add(d.skew).Format(time.DateOnly))
	return nil
}
