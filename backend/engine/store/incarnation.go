package store

import (
	"encoding/binary"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/engine/record"
)

// cleanMarker is written by a clean Close and records the end of each of this device's incarnations. If it is missing (first run,
// crash, files restored from a running store) or was written for another folder (a copy), every space starts a new incarnation.
type cleanMarker struct {
	FolderDevice uint64                   `cbor:"1,keyasint"`
	FolderNumber uint64                   `cbor:"2,keyasint"`
	Own          map[record.Space]ownTail `cbor:"3,keyasint"`
	JournalBytes int64                    `cbor:"4,keyasint"` // of the last segment
}

// writeCleanMarker records a clean shutdown in dir, with the folder's identity, the ends of this device's incarnations and the size of
// the last journal segment.
func writeCleanMarker(dir string, own map[record.Space]ownTail, journalBytes int64) error {
	device, number, err := folderIdentity(dir)
	if err != nil {
		return folderFault(err, "store.Close", dir)
	}
	raw, err := record.Encode(cleanMarker{device, number, own, journalBytes})
	if err != nil {
		return err
	}
	return diskfile.Replace(filepath.Join(dir, cleanName), raw, fileMode)
}

// takeCleanMarker reads and durably removes the file that records a clean shutdown in dir. Call it before writing anything else. It
// returns the zero marker if the file is missing, damaged or was copied from another folder.
func takeCleanMarker(dir string) (cleanMarker, error) {
	var m cleanMarker
	path := filepath.Join(dir, cleanName)
	raw, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return m, nil
	}
	if err == nil {
		err = os.Remove(path)
	}
	if err == nil {
		err = diskfile.SyncFolder(dir)
	}
	if err != nil {
		return m, folderFault(err, "store.Open", dir)
	}
	if record.Decode(raw, &m) != nil {
		return cleanMarker{}, nil // as after an unclean stop
	}
	device, number, err := folderIdentity(dir)
	if err != nil || device != m.FolderDevice || number != m.FolderNumber {
		return cleanMarker{}, nil
	}
	return m, nil
}

// ownTailIn returns the incarnation, sequence and hash of the edit that this device's next edit in a space follows. staged holds those
// of edits that are sealed but not saved yet, and takes precedence. If there is nothing to continue, it returns the start of a new,
// random incarnation.
func (s *Store) ownTailIn(space record.Space, staged map[record.Space]ownTail) (ownTail, error) {
	if tail, found := staged[space]; found {
		return tail, nil
	}
	if tail, found := s.ownTails[space]; found {
		return tail, nil
	}
	return s.newOwnTail()
}

// newOwnTail returns the start of a new, random incarnation of this device.
func (s *Store) newOwnTail() (ownTail, error) {
	var raw [8]byte
	if _, err := io.ReadFull(s.cfg.Random, raw[:]); err != nil {
		return ownTail{}, err
	}
	incarnation := record.Incarnation{Device: s.device, Number: binary.BigEndian.Uint64(raw[:])}
	if incarnation.HoldsClientActions() { // the random number happens to begin with their mark
		incarnation.Number >>= 1
	}
	return ownTail{Incarnation: incarnation}, nil
}

// dropEndedIncarnations forgets this device's incarnations if startNewIncarnations was called.
func (s *Store) dropEndedIncarnations() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.needsNewIncarnations {
		s.ownTails, s.needsNewIncarnations = map[record.Space]ownTail{}, false
		clear(s.actionTails)
	}
}

// startNewIncarnations makes this device's next edit in every space start a new incarnation.
func (s *Store) startNewIncarnations() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.needsNewIncarnations = true
}
