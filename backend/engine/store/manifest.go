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
	end     int64 // offset after the last intact change set
	tables  map[uint64]badger.TableManifest
}

// readManifest reads Badger's manifest up to its last intact change set. A missing file is not an error; it sets missing.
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

// orphanTable is a table file that the manifest does not list.
type orphanTable struct {
	id     uint64
	key    uint64 // id of the data key that encrypts it, or 0
	newest uint64 // the version of its newest row
	err    error  // why it cannot be read, or nil
}

// orphanTables returns the tables that the manifest does not list, ordered by id. Badger deletes them when it opens the folder.
func (m *manifest) orphanTables(o badger.Options) ([]orphanTable, error) {
	entries, err := os.ReadDir(o.Dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	var all []orphanTable
	for _, e := range entries {
		id, isTable := table.ParseFileID(e.Name())
		if _, named := m.tables[id]; isTable && !named {
			all = append(all, orphanTable{id: id})
		}
	}
	if len(all) == 0 {
		return nil, nil
	}
	keys, err := openKeyRegistry(o)
	if err != nil {
		return nil, err
	}
	defer keys.Close()
	for i := range all {
		if all[i].inspect(o, keys); diskfile.IsInaccessible(all[i].err) {
			return nil, all[i].err
		}
	}
	slices.SortFunc(all, func(a, b orphanTable) int { return cmp.Compare(a.id, b.id) })
	return all, nil
}

// inspect opens a Badger table that the manifest does not list, and stores in t its encryption key's id and newest row version, or the
// error. It tries each key of the registry, because only the manifest would say which one is right.
func (t *orphanTable) inspect(o badger.Options, keys *badger.KeyRegistry) {
	o.ChecksumVerificationMode = options.OnTableRead
	if len(o.EncryptionKey) > 0 {
		t.key = 1
	}
	for ; ; t.key++ {
		key, err := keys.DataKey(t.key)
		if err != nil {
			t.err = cmp.Or(t.err, err)
			return
		}
		indexes, err := newIndexCache(o)
		if err != nil {
			t.err = err
			return
		}
		t.newest, t.err = checkTable(table.NewFilename(t.id, o.Dir), o, o.Compression, key, indexes)
		indexes.Close()
		if t.err == nil || diskfile.IsInaccessible(t.err) {
			return
		}
	}
}

// adoptOrphanTables adds back to a truncated manifest the tables that it no longer lists. A crash also leaves unlisted tables: those
// being written and those already compacted. Such a table either has no row newer than the listed tables, and is skipped, or its rows
// are in Badger's write-ahead log too, so that listing it is harmless.
func adoptOrphanTables(o badger.Options) error {
	m, err := readManifest(o)
	if err != nil {
		return err
	}
	all, err := m.orphanTables(o)
	if err != nil || len(all) == 0 {
		return err
	}
	named, err := newestListedVersion(o)
	if err != nil {
		return err
	}
	var adopted []orphanTable
	for _, s := range all {
		switch {
		case s.err != nil && m.missing:
			return fmt.Errorf("the manifest is missing, and a table is damaged: %w", s.err)
		case s.err == nil && s.newest > named:
			adopted = append(adopted, s)
		}
	}
	if len(adopted) == 0 {
		return nil
	}
	o.Logger.Warningf("the database manifest was missing %d tables; they were restored", len(adopted))
	return m.appendChangeSet(nil, adopted)
}

// newestListedVersion returns the newest row version in the listed tables. It skips tables that cannot be opened; the full check finds
// those.
func newestListedVersion(o badger.Options) (newest uint64, err error) {
	var mu sync.Mutex
	o.ChecksumVerificationMode = options.NoVerification
	err = eachTable(o, func(_, version uint64, tableErr error) error {
		mu.Lock()
		defer mu.Unlock()
		if tableErr == nil {
			newest = max(newest, version)
		}
		return nil
	})
	return newest, err
}

// prepareForSalvage makes a damaged folder readable. Tables that cannot be opened are removed from the manifest and renamed, because
// they would crash the process or stop Badger from opening. Intact unlisted tables are listed again, and an unreadable manifest is
// rebuilt from the existing tables.
func prepareForSalvage(o badger.Options) error {
	m, err := readManifest(o)
	if diskfile.IsInaccessible(err) {
		return err
	}
	if err != nil {
		if err := renameAsDamaged(m.path); err != nil {
			return err
		}
		if m, err = readManifest(o); err != nil {
			return err
		}
	}
	bad, err := unreadableTables(o)
	if err != nil {
		return err
	}
	all, err := m.orphanTables(o)
	if err != nil {
		return err
	}
	var adopted []orphanTable
	for _, s := range all {
		if s.err == nil {
			adopted = append(adopted, s)
		} else if err := renameAsDamaged(table.NewFilename(s.id, o.Dir)); err != nil {
			return err
		}
	}
	for _, id := range bad {
		if err := renameAsDamaged(table.NewFilename(id, o.Dir)); err != nil {
			return err
		}
	}
	if len(bad)+len(adopted) == 0 {
		return nil
	}
	return m.appendChangeSet(bad, adopted)
}

// unreadableTables returns the ids of the listed tables that cannot be opened.
func unreadableTables(o badger.Options) ([]uint64, error) {
	var mu sync.Mutex
	bad := map[uint64]bool{}
	err := eachTable(o, func(id, _ uint64, tableErr error) error {
		mu.Lock()
		defer mu.Unlock()
		if tableErr != nil {
			bad[id] = true
		}
		return nil
	})
	return slices.Sorted(maps.Keys(bad)), err
}

// renameAsDamaged moves a file aside by adding the damage suffix to its name. A missing file is not an error.
func renameAsDamaged(name string) error {
	if err := diskfile.Rename(name, name+damagedMark+"0"); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// Constants of Badger's manifest format: the header, which ends with the format version, and the protocol buffer tags and values of
// ManifestChangeSet.
const (
	manifestHead     = "Bdgr\x00\x00\x00\x08"
	changesField     = 1<<3 | 2
	idField          = 1 << 3
	operationField   = 2 << 3
	keyField         = 4 << 3
	compressionField = 6 << 3
	deleteOperation  = 1
)

// appendChangeSet appends one change set after the intact part of the manifest. It removes the tables in remove and adds those in adopt
// at level 0, where Badger resolves overlapping rows by version.
func (m *manifest) appendChangeSet(remove []uint64, adopt []orphanTable) error {
	var set []byte
	add := func(change []byte) {
		set = append(binary.AppendUvarint(append(set, changesField), uint64(len(change))), change...)
	}
	for _, id := range remove {
		add(append(binary.AppendUvarint([]byte{idField}, id), operationField, deleteOperation))
	}
	for _, s := range adopt {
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
