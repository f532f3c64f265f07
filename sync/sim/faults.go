package sim

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"holdfast/backend/core/fault"
)

// restart stops a device cleanly and starts it again. Sometimes its disk is unreadable at first, which must change nothing.
func (w *world) restart() error {
	d := pick(w, w.devices)
	w.tracef("%s restarts", d.name)
	w.disconnect(d)
	if err := d.store.Close(); err != nil {
		return err
	}
	if w.chance(30) {
		if err := w.tryOpenUnreadable(d); err != nil {
			return err
		}
	}
	return w.openUndamaged(d)
}

// tryOpenUnreadable makes a device's disk unreadable for one attempt to open its store, and counts this fault in the tally. It returns an
// error unless opening fails with a clear message.
func (w *world) tryOpenUnreadable(d *device) error {
	w.tracef("%s cannot read its disk", d.name)
	w.tally["unreadable"]++
	d.disk.unreadable = true
	defer func() { d.disk.unreadable = false }()
	entries, err := os.ReadDir(filepath.Join(d.dir, "journal"))
	if err != nil || len(entries) == 0 {
		return err // there is nothing to read yet
	}
	if err = w.openStore(d); err == nil {
		return errors.Join(fmt.Errorf("%s opened without reading its journal", d.name), d.store.Close())
	}
	if fault.CodeOf(err) == "" || fault.SentenceOf(err) == "" {
		return fmt.Errorf("%s says in no sentence that its disk cannot be read: %w", d.name, err)
	}
	return nil
}

// crash kills a random device or cuts its power, and reopens it. After a kill the disk holds all that was written; after a power cut
// unsynced writes may be missing.
func (w *world) crash() error {
	d := pick(w, w.devices)
	switch {
	case w.chance(40):
		w.tracef("%s is killed", d.name)
		return w.killAndReopen(d, d.dir)
	case w.chance(50):
		return w.cutPowerWhileSaving(d)
	case !w.mayLoseData(d):
		return nil
	}
	w.tally["power cut"]++
	return w.withDataLoss(d, func() error {
		w.tracef("%s has a power cut", d.name)
		since, part := d.memoryTableStart, w.rand.Float64()
		return w.reopen(d, d.dir, func(dir string) error { return dropUnsyncedWrites(dir, since, part) })
	})
}

// killAndReopen disconnects a device, kills it and restarts it on a copy of a folder.
func (w *world) killAndReopen(d *device, folder string) error {
	w.disconnect(d)
	return w.reopen(d, folder, func(string) error { return nil })
}

// reopen stops a device abruptly and opens it on a copy of a folder, after change has modified the copy.
func (w *world) reopen(d *device, folder string, change func(dir string) error) error {
	d.reopenCount++
	newDir := filepath.Join(w.dir, fmt.Sprintf("%s.%d", d.name, d.reopenCount))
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
	d.dir, d.disk = newDir, newDisk(w.rand.Uint64())
	return w.openUndamaged(d)
}

// maxSavesToPowerCut limits the saves needed to reach the write at which the power fails.
const maxSavesToPowerCut = 12

// cutPowerWhileSaving cuts the power at one of the journal's next writes. Acknowledged saves must survive, and the others must be
// complete or absent.
func (w *world) cutPowerWhileSaving(d *device) error {
	w.tracef("%s has a power cut while it saves", d.name)
	w.tally["stop while saving"]++
	w.disconnect(d)
	d.disk.powerCutAt = d.disk.writes + 1 + w.rand.IntN(6)
	for range maxSavesToPowerCut {
		if d.disk.hasLostPower() {
			break
		}
		if err := w.editOn(d); err != nil {
			return err
		}
	}
	if err := w.killAndReopen(d, d.dir); err != nil {
		return err
	}
	w.adoptUnacknowledged(d)
	return nil
}

// toggleFullDisk fills a random device's disk and sometimes restarts the device, or frees the disk if it is full.
func (w *world) toggleFullDisk() error {
	d := pick(w, w.devices)
	if d.disk.limitedSpace > 0 {
		return w.freeDisk(d)
	}
	d.disk.limitedSpace = pick(w, []uint64{nearlyFull, completelyFull})
	w.tracef("the disk of %s fills up to %d MiB", d.name, d.disk.limitedSpace>>20)
	if w.chance(50) {
		w.disconnect(d)
		if err := d.store.Close(); err != nil {
			return err
		}
		return w.openUndamaged(d)
	}
	return nil
}

// freeDisk ends a simulated shortage of disk space on a device.
func (w *world) freeDisk(d *device) error {
	w.tracef("the disk of %s has room again", d.name)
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
func (w *world) damageDatabase() error {
	d := pick(w, w.devices)
	if !w.mayLoseData(d) || d.disk.limitedSpace > 0 {
		return nil
	}
	return w.withDataLoss(d, func() error {
		if err := d.store.Close(); err != nil {
			return err
		}
		what, err := damageRandomFile(d.dir, d.disk.random)
		if err != nil {
			return err
		}
		w.tracef("the database of %s is damaged: %s", d.name, what)
		if err := w.openStore(d); err != nil {
			return err
		}
		if d.store.Health().Rebuilt != "" {
			w.tracef("%s sets its database aside", d.name)
			w.tally["rebuilt"]++
		}
		return nil
	})
}

// backUp keeps a copy of a random device's folder for restoreBackup, taken while it runs or after a clean stop. Half of the time an
// existing backup is kept instead.
func (w *world) backUp() error {
	d := pick(w, w.devices)
	if w.backups[d] != "" && w.chance(50) {
		return nil
	}
	w.tracef("%s is backed up", d.name)
	folder := filepath.Join(w.dir, fmt.Sprintf("%s.old%d", d.name, w.tally["backup"]))
	running := w.chance(50)
	if !running {
		w.disconnect(d)
		if err := d.store.Close(); err != nil {
			return err
		}
	}
	if err := copyFolder(d.dir, folder); err != nil {
		return err
	}
	w.backups[d] = folder
	if running {
		return nil
	}
	return w.openUndamaged(d)
}

// restoreBackup restarts a random device on its backup, if it has one and may lose data.
func (w *world) restoreBackup() error {
	d := pick(w, w.devices)
	folder := w.backups[d]
	if folder == "" || !w.mayLoseData(d) {
		return nil
	}
	w.tracef("%s is restored from an old copy", d.name)
	w.tally["restored"]++
	return w.withDataLoss(d, func() error { return w.reopen(d, folder, func(string) error { return nil }) })
}

// The times of a clock that lost its battery and of one that is set decades ahead.
var (
	longAgo  = time.Date(1970, 1, 1, 0, 0, 0, 0, time.UTC)
	farAhead = time.Date(2099, 12, 31, 0, 0, 0, 0, time.UTC)
)

// skewClock sets a device's clock to a wrong time, sometimes absurdly so, or corrects it.
func (w *world) skewClock() error {
	d := pick(w, w.devices)
	d.skew = pick(w, []time.Duration{0, 0, -2 * time.Hour, 3 * time.Minute, 26 * time.Hour, longAgo.Sub(w.now), farAhead.Sub(w.now)})
	w.tracef("%s's clock says %s", d.name, w.now.Add(d.skew).Format(time.DateOnly))
	return nil
}
