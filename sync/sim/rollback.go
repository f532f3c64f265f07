package sim

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

// scheduleRollback copies a stopped desktop's folder and restores it in place some steps later, as a file-by-file restore does. The
// copy's clean marker matches the folder, so the device continues its incarnations from their old positions. At most one device per run
// is cloned or rolled back.
func (w *world) scheduleRollback() error {
	d := pick(w, w.desktops())
	if w.cloned || d.disk.limitedSpace > 0 || d == w.revocation.device {
		return nil
	}
	w.cloned, w.clonedID = true, d.ID()
	folder := filepath.Join(w.dir, d.name+".before")
	w.disconnect(d)
	if err := errors.Join(d.store.Close(), copyFolder(d.dir, folder), w.openUndamaged(d)); err != nil {
		return err
	}
	w.tracef("%s is backed up, to be put back in place", d.name)
	since := len(w.ledger.edits)
	w.scheduleAfter(10+w.rand.IntN(60), rareEvent{"put back", 0, func(w *world) error { return w.rollBack(d, folder, since) }})
	return nil
}

// rollBack overwrites a desktop's data with the older copy in folder, so that it forgets its later edits and may reuse their IDs. since is
// the number of edits that the run had saved when the copy was made. It skips a device that is gone, revoked, now a node or out of disk
// space, and one that has created a record since then, because other edits could depend on a creation that nobody would resubmit.
func (w *world) rollBack(d *device, folder string, since int) error {
	creates := func(e *savedEdit) bool { return e.by == d && e.creates }
	if d.gone || d.disk.limitedSpace > 0 || !slices.Contains(w.devices, d) || d.node || d == w.revocation.device ||
		slices.ContainsFunc(w.ledger.edits[min(since, len(w.ledger.edits)):], creates) {
		return nil
	}
	w.rolledBack = d
	return w.withDataLoss(d, func() error {
		w.tracef("%s is put back in place as it was", d.name)
		w.tally["put back in place"]++
		if err := d.store.Close(); err != nil {
			return err
		}
		if err := replaceContent(d.dir, folder); err != nil {
			return err
		}
		if err := w.openUndamaged(d); err != nil {
			return err
		}
		if w.chance(70) { // It writes before any peer can tell it what it has forgotten.
			for range 1 + w.rand.IntN(4) {
				before := len(w.ledger.edits)
				if err := w.editOn(d); err != nil {
					return err
				}
				if now := w.ledger.edits; len(now) > before &&
					slices.ContainsFunc(now[:before], func(e *savedEdit) bool { return e.id == now[before].id }) {
					w.tally["an id given twice"]++
				}
			}
		}
		return nil
	})
}

// markQuarantinedByPeers exempts from the checks the edits that a rolled-back device forgot and whose IDs it reused, provided that
// another device has them in quarantine. It marks them in ch.revocation.unsynced and counts them in the tally.
func (w *world) markQuarantinedByPeers(outcomes map[record.EditID]*record.Outcome) error {
	if w.rolledBack == nil {
		return nil
	}
	quarantinedByPeer := map[record.Hash]bool{}
	for _, d := range w.devices {
		quarantined, err := d.store.Quarantine(w.ctx)
		if err != nil {
			return err
		}
		for i := range quarantined {
			quarantinedByPeer[quarantined[i].Sealed.Hash()] = quarantinedByPeer[quarantined[i].Sealed.Hash()] ||
				d.ID() != w.rolledBack.ID()
		}
	}
	own, err := w.rolledBack.store.Quarantine(w.ctx)
	if err != nil {
		return err
	}
	for _, e := range w.ledger.edits {
		mine := slices.ContainsFunc(own, func(q store.Quarantined) bool { return q.Sealed.Hash() == e.hash })
		if o := outcomes[e.id]; e.by == w.rolledBack && !mine && quarantinedByPeer[e.hash] && (o == nil || o.Hash != e.hash) {
			w.tally["kept aside by others"]++
			w.revocation.unsynced[e] = true
		}
	}
	return nil
}

// replaceContent overwrites dir, a stopped store's folder, with the copy in folder. It adjusts the copy's clean-shutdown marker to
// identify dir, so that the store does not notice that it was restored.
func replaceContent(dir, folder string) error {
	var current, copied cleanMarker
	if err := errors.Join(readMarker(dir, &current), readMarker(folder, &copied)); err != nil {
		return err
	}
	entries, err := os.ReadDir(dir)
	if err != nil {
		return err
	}
	for _, e := range entries {
		if err := os.RemoveAll(filepath.Join(dir, e.Name())); err != nil {
			return err
		}
	}
	if err := os.CopyFS(dir, os.DirFS(folder)); err != nil {
		return fmt.Errorf("putting %s back: %w", dir, err)
	}
	copied.FolderDevice, copied.FolderNumber = current.FolderDevice, current.FolderNumber
	raw, err := record.Encode(copied)
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dir, markerName), raw, 0o600)
}
