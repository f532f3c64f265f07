package store

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/options"
	"github.com/dgraph-io/badger/v4/table"

	"holdfast/backend/core/diskfile"
)

// manifest is Badger's list of a folder's tables, as far as it can be read.
type manifest struct {
	path    string
	missing bool
	end     int64 // behind the last whole set of changes
	tables  map[uint64]badger.TableManifest
}

func readManifest(o badger.Options) (manifest, error) {
	m := manifest{path: filepath.Join(o.Dir, badger.ManifestFilename)}
	file, err := os.Open(m.path)
	if errors.Is(err, fs.ErrNotExist) {
		m.missing = true
		return m, nil
	}
	if err != nil {
		return m, err
	}
	defer file.Close()
	read, end, err := badger.ReplayManifestFile(file, o.ExternalMagicVersion, o)
	m.end, m.tables = end, read.Tables
	return m, err
}

// stray is a table that lies in a database folder and is not named by the manifest.
type stray struct {
	id     uint64
	key    uint64 // the number of the data key that it is encrypted with; 0: none
	newest uint64 // the version of its newest row
	wrong  error  // it cannot be read
}

// strays gives the tables that the manifest does not name, in the order of their numbers. Badger removes them when it opens the folder.
func (m *manifest) strays(o badger.Options) ([]stray, error) {
	entries, err := os.ReadDir(o.Dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	var all []stray
	for _, e := range entries {
		id, isTable := table.ParseFileID(e.Name())
		if _, named := m.tables[id]; isTable && !named {
			all = append(all, stray{id: id})
		}
	}
	if len(all) == 0 {
		return nil, nil
	}
	keys, err := dataKeys(o)
	if err != nil {
		return nil, err
	}
	defer keys.Close()
	for i := range all {
		all[i].read(o, keys)
	}
	slices.SortFunc(all, func(a, b stray) int { return cmp.Compare(a.id, b.id) })
	return all, nil
}

// read looks with which of the folder's keys the table is whole: only a manifest would say.
func (s *stray) read(o badger.Options, keys *badger.KeyRegistry) {
	o.ChecksumVerificationMode = options.OnTableRead
	if len(o.EncryptionKey) > 0 {
		s.key = 1
	}
	for ; ; s.key++ {
		key, err := keys.DataKey(s.key)
		if err != nil {
			s.wrong = cmp.Or(s.wrong, err)
			return
		}
		indexes, err := indexCache(o)
		if err != nil {
			s.wrong = err
			return
		}
		s.newest, s.wrong = checkTable(table.NewFilename(s.id, o.Dir), o, o.Compression, key, indexes)
		indexes.Close()
		if s.wrong == nil {
			return
		}
	}
}

// adoptStrays puts tables back that a manifest without its end does not name any more. A stop also leaves tables that are not named: those that were being
// written, and those that were already joined to others. They hold no row that is newer than all rows of the named ones, or one that is in a log of Badger too,
// so that it does no harm to name them.
func adoptStrays(o badger.Options) error {
	m, err := readManifest(o)
	if err != nil {
		return err
	}
	all, err := m.strays(o)
	if err != nil || len(all) == 0 {
		return err
	}
	named, err := newestNamed(o)
	if err != nil {
		return err
	}
	var adopted []stray
	for _, s := range all {
		switch {
		case s.wrong != nil && m.missing:
			return fmt.Errorf("the manifest is missing, and a table is damaged: %w", s.wrong)
		case s.wrong == nil && s.newest > named:
			adopted = append(adopted, s)
		}
	}
	if len(adopted) == 0 {
		return nil
	}
	o.Logger.Warningf("The database's list of its tables lacked %d of them; they were put back.", len(adopted))
	return m.change(nil, adopted)
}

// newestNamed gives the version of the newest row of all tables that the manifest names and that can be opened; the others are found when all are checked.
func newestNamed(o badger.Options) (newest uint64, err error) {
	var mu sync.Mutex
	o.ChecksumVerificationMode = options.NoVerification
	err = eachTable(o, func(_, version uint64, wrong error) error {
		mu.Lock()
		defer mu.Unlock()
		if wrong == nil {
			newest = max(newest, version)
		}
		return nil
	})
	return newest, err
}

// leaveOut makes a folder that was set aside readable: tables that cannot even be opened leave the manifest and get another name, as some would end the program
// and others keep Badger from opening anything; those that only a lost part of the manifest named are named again, and a manifest that cannot be read is made
// anew from the tables that there are.
func leaveOut(o badger.Options) error {
	m, err := readManifest(o)
	if err != nil {
		if err := setFileAside(m.path); err != nil {
			return err
		}
		if m, err = readManifest(o); err != nil {
			return err
		}
	}
	bad, err := unreadable(o)
	if err != nil {
		return err
	}
	all, err := m.strays(o)
	if err != nil {
		return err
	}
	var adopted []stray
	for _, s := range all {
		if s.wrong == nil {
			adopted = append(adopted, s)
		} else if err := setFileAside(table.NewFilename(s.id, o.Dir)); err != nil {
			return err
		}
	}
	for _, id := range bad {
		if err := setFileAside(table.NewFilename(id, o.Dir)); err != nil {
			return err
		}
	}
	if len(bad)+len(adopted) == 0 {
		return nil
	}
	return m.change(bad, adopted)
}

// unreadable gives the named tables that cannot be opened.
func unreadable(o badger.Options) ([]uint64, error) {
	var mu sync.Mutex
	bad := map[uint64]bool{}
	err := eachTable(o, func(id, _ uint64, wrong error) error {
		mu.Lock()
		defer mu.Unlock()
		if wrong != nil {
			bad[id] = true
		}
		return nil
	})
	return slices.Sorted(maps.Keys(bad)), err
}

func setFileAside(name string) error {
	if err := diskfile.Rename(name, name+asideMark+"0"); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// Of Badger's manifest: its head, which ends in the number of the format, and the numbers of fields and values in the encoding of protocol buffers
// (ManifestChangeSet).
const (
	manifestHead     = "Bdgr\x00\x00\x00\x08"
	changesField     = 1<<3 | 2
	idField          = 1 << 3
	operationField   = 2 << 3
	keyField         = 4 << 3
	compressionField = 6 << 3
	leaveOperation   = 1
)

// change adds one set of changes behind what can be read of a manifest: tables that leave, and tables that come to level 0, where Badger looks at the versions
// of rows.
func (m *manifest) change(leave []uint64, come []stray) error {
	var set []byte
	add := func(change []byte) {
		set = append(binary.AppendUvarint(append(set, changesField), uint64(len(change))), change...)
	}
	for _, id := range leave {
		add(append(binary.AppendUvarint([]byte{idField}, id), operationField, leaveOperation))
	}
	for _, s := range come {
		change := binary.AppendUvarint([]byte{idField}, s.id)
		change = binary.AppendUvarint(append(change, keyField), s.key)
		add(append(change, compressionField, byte(options.Snappy)))
	}
	raw := binary.BigEndian.AppendUint32(nil, uint32(len(set)))
	raw = append(binary.BigEndian.AppendUint32(raw, crc32.Checksum(set, castagnoli)), set...)
	if m.missing {
		return diskfile.Replace(m.path, append([]byte(manifestHead), raw...), fileMode)
	}
	f, err := os.OpenFile(m.path, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	if err = f.Truncate(m.end); err == nil {
		_, err = f.WriteAt(raw, m.end)
	}
	return errors.Join(err, f.Sync(), f.Close())
}
