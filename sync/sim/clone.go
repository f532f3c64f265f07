package sim

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"holdfast/backend/engine/record"
	"holdfast/sync/session"
)

// cloneDesktop copies a desktop's disk, including its key, and runs both copies, as after restoring an image on a second machine. It
// happens at most once per run. If the device was stopped cleanly, both copies believe that they may continue its incarnations.
func (w *world) cloneDesktop() error {
	d := pick(w, w.devices)
	if d.node || w.cloned || d.disk.limitedSpace > 0 || w.revocation.device == d {
		return nil
	}
	w.cloned, w.clonedID = true, d.ID()
	w.disconnect(d)
	running := w.chance(30)
	w.tracef("%s is cloned, running: %v", d.name, running)
	twin := *d
	twin.name, twin.claims, twin.lastFrontiers = d.name+"'", session.NewClaims(), map[record.Space]record.Frontier{}
	twin.dir, twin.random, twin.disk = filepath.Join(w.dir, twin.name), newRandomSource(w.rand.Uint64()), newDisk(w.rand.Uint64())
	copied := func() error { return copyFolder(d.dir, twin.dir) }
	stopped := func() error { return d.store.Close() }
	order := []func() error{stopped, copied, func() error { return w.matchCleanMarker(d, &twin) }}
	if running {
		order = []func() error{copied, stopped}
	}
	for _, do := range order {
		if err := do(); err != nil {
			return err
		}
	}
	w.devices = append(w.devices, &twin)
	err := w.openUndamaged(d)
	return errors.Join(err, w.openUndamaged(&twin))
}

// matchCleanMarker makes twin, a copy of the stopped device d, unable to notice that it is a copy, as on a cloned virtual disk. It rewrites
// twin's CLEAN file, which a store leaves at a clean shutdown, so that it identifies twin's folder but lists d's incarnations.
func (w *world) matchCleanMarker(d, twin *device) error {
	var original, copied cleanMarker
	if err := readMarker(d.dir, &original); err != nil {
		return err
	}
	if err := w.openUndamaged(twin); err != nil {
		return err
	}
	if err := twin.store.Close(); err != nil {
		return err
	}
	if err := readMarker(twin.dir, &copied); err != nil {
		return err
	}
	copied.Own = original.Own
	raw, err := record.Encode(copied)
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(twin.dir, markerName), raw, 0o600)
}

// markerName and cleanMarker mirror the store's clean marker, which names its folder and the positions of the device's incarnations.
const markerName = "CLEAN"

type cleanMarker struct {
	FolderDevice uint64       `cbor:"1,keyasint"`
	FolderNumber uint64       `cbor:"2,keyasint"`
	Own          record.Value `cbor:"3,keyasint"`
	JournalBytes int64        `cbor:"4,keyasint"`
}

// readMarker decodes the CLEAN file that a store leaves in dir at a clean shutdown. It identifies the folder and says how far the
// device's incarnations have got.
func readMarker(dir string, into *cleanMarker) error {
	raw, err := os.ReadFile(filepath.Join(dir, markerName))
	if err != nil {
		return err
	}
	return record.Decode(raw, into)
}

// finalOutcome returns the outcome of an edit. If another edit was committed under the same ID, it returns the outcome of the edit's
// resubmission and counts that in the tally. An edit without either is an error, unless its device is gone.
func (w *world) finalOutcome(e *savedEdit, outcomes map[record.EditID]*record.Outcome) (*record.Outcome, error) {
	if o := outcomes[e.id]; o != nil && o.Hash == e.hash {
		return o, nil
	}
	if e.by.gone {
		return nil, nil
	}
	quarantined, err := e.by.store.Quarantine(w.ctx)
	if err != nil {
		return nil, err
	}
	for _, q := range quarantined {
		if q.Edit == e.id && q.Sealed.Hash() == e.hash && !q.NewID.IsZero() {
			w.tally["offered again"]++
			return outcomes[q.NewID], nil
		}
	}
	text := ""
	for _, q := range quarantined {
		text += fmt.Sprintf(" %s=>%s(%v)", shortID(q.Edit), shortID(q.NewID), q.Reissue)
	}
	return nil, fmt.Errorf("edit %s lost its id on %s and was not offered again:%s", shortID(e.id), e.by.name, text)
}
