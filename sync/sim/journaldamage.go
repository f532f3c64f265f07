package sim

import (
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"

	"holdfast/backend/core/i18n"
)

// Header sizes in bytes in the store's journal. A segment starts with a magic number and the previous segment's size, and a frame with
// its length and checksum.
const (
	segmentHeaderBytes = 12
	frameHeaderBytes   = 8
)

// damageJournal damages a frame in the middle of a device's journal. The store must report it, keep what it can read, and continue. The
// frame's edits, and those that cannot be synced without them, may be lost.
func (w *world) damageJournal() error {
	d := pick(w, w.devices)
	if !w.mayLoseData(d) || d.disk.limitedSpace > 0 {
		return nil
	}
	return w.withDataLoss(d, func() error {
		if err := d.store.Close(); err != nil {
			return err
		}
		if w.chance(50) { // as after a kill
			if err := os.Remove(filepath.Join(d.dir, markerName)); err != nil {
				return err
			}
		}
		hit, err := corruptFrame(d.dir, d.disk.random)
		if err != nil {
			return err
		}
		if err := w.openStore(d); err != nil {
			return err
		}
		reported := d.store.Health().Damage
		w.tracef("the journal of %s is damaged: %v, told of %d faults", d.name, hit, len(reported))
		w.tally["scratched"] += btoi(hit)
		d.journalDamaged = d.journalDamaged || hit
		if hit && !slices.ContainsFunc(reported, func(message i18n.Text) bool { return !message.IsZero() }) {
			return fmt.Errorf("%s does not say that its journal is damaged", d.name)
		}
		if err := d.store.Close(); err != nil {
			return err
		}
		return w.openUndamaged(d) // The damage is reported only once.
	})
}

// corruptFrame flips bytes in a journal frame that is not the last of its segment. It returns false if there is no such frame.
func corruptFrame(dir string, random *rand.Rand) (bool, error) {
	segments, err := filepath.Glob(filepath.Join(dir, "journal", "*.log"))
	if err != nil || len(segments) == 0 {
		return false, err
	}
	path := segments[random.IntN(len(segments))]
	raw, err := os.ReadFile(path)
	if err != nil {
		return false, err
	}
	var frames []int64
	for at := int64(segmentHeaderBytes); at+frameHeaderBytes < int64(len(raw)); {
		length := int64(binary.LittleEndian.Uint32(raw[at:]))
		if length == 0 || at+frameHeaderBytes+length > int64(len(raw)) {
			break
		}
		frames = append(frames, at)
		at += frameHeaderBytes + length
	}
	if len(frames) < 2 {
		return false, nil
	}
	at := frames[random.IntN(len(frames)-1)]
	return true, flipBytes(path, at+frameHeaderBytes+int64(random.IntN(20)))
}
