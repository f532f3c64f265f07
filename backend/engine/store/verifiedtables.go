package store

import (
	"context"
	"encoding/binary"
	"hash/crc32"
	"io"
	"maps"
	"os"
	"path/filepath"
	"sync"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/engine/record"
)

// verifiedTablesName is the file in a database folder that lists the tables whose blocks were all verified, with a checksum of each
// file. A table that still has that checksum need not be decompressed again, which takes ten times as long. The file is a cache and can
// be deleted.
const verifiedTablesName = "PROVEN"

// fileChecksum is the length and checksum of a whole file.
type fileChecksum struct {
	Bytes    int64  `cbor:"1,keyasint"`
	Checksum uint32 `cbor:"2,keyasint"` // CRC-32C, as in the tables themselves
}

// checksumBufferBytes is how much of a file is read at once.
const checksumBufferBytes = 1 << 20

var checksumBuffers = sync.Pool{New: func() any { return new([checksumBufferBytes]byte) }}

// checksumFile returns the length and CRC-32C of a whole file.
func checksumFile(path string) (fileChecksum, error) {
	file, err := os.Open(path)
	if err != nil {
		return fileChecksum{}, err
	}
	defer file.Close()
	buffer := checksumBuffers.Get().(*[checksumBufferBytes]byte)
	defer checksumBuffers.Put(buffer)
	var s fileChecksum
	for {
		n, err := file.Read(buffer[:])
		s.Bytes += int64(n)
		s.Checksum = crc32.Update(s.Checksum, castagnoli, buffer[:n])
		if err == io.EOF {
			return s, nil
		}
		if err != nil {
			return s, err
		}
	}
}

// verifiedTables tracks the tables of a database folder that were found intact, by table id.
type verifiedTables struct {
	folder   string
	previous map[uint64]fileChecksum // at the last start
	mu       sync.Mutex
	current  map[uint64]fileChecksum
}

// readVerifiedTables loads the checksums of the database table files that the previous start verified. An unreadable list counts as empty.
func readVerifiedTables(folder string) *verifiedTables {
	p := &verifiedTables{folder: folder, current: map[uint64]fileChecksum{}}
	raw, err := os.ReadFile(filepath.Join(folder, verifiedTablesName))
	end := len(raw) - 4
	if err != nil || end < 0 || binary.BigEndian.Uint32(raw[end:]) != crc32.Checksum(raw[:end], castagnoli) ||
		record.Decode(raw[:end], &p.previous) != nil {
		p.previous = nil
	}
	return p
}

// verify records a table as intact if its checksum is unchanged since it was last verified, or else if check succeeds. It returns the
// error of reading the file or of check.
func (t *verifiedTables) verify(id uint64, path string, check func() error) error {
	s, err := checksumFile(path)
	if err != nil {
		return err
	}
	if before, known := t.previous[id]; !known || before != s {
		if err := check(); err != nil {
			return err
		}
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.current[id] = s
	return nil
}

// carryOver keeps a database table on the list of verified ones without reading it again. It returns false if the list that was saved
// earlier does not include the table.
func (t *verifiedTables) carryOver(id uint64) bool {
	before, known := t.previous[id]
	if known {
		t.mu.Lock()
		t.current[id] = before
		t.mu.Unlock()
	}
	return known
}

// save writes the checksums of the verified database table files for the next start, if they changed.
func (t *verifiedTables) save() error {
	if maps.Equal(t.previous, t.current) {
		return nil
	}
	raw, err := record.Encode(t.current)
	if err != nil {
		return err
	}
	return diskfile.Replace(
		filepath.Join(t.folder, verifiedTablesName), binary.BigEndian.AppendUint32(raw, crc32.Checksum(raw, castagnoli)), fileMode,
	)
}

// VerifyNewTables verifies the tables written since the last start, so that the next start can skip them. It is meant for idle moments.
// A damaged table stays unverified, so the next start finds and repairs it. Tables deleted in the meantime are skipped.
func (s *Store) VerifyNewTables(ctx context.Context) error {
	if s.ReadOnly() {
		return nil
	}
	r, err := s.reader()
	if err != nil {
		return err
	}
	defer r.close()
	o := databaseOptions(&s.cfg, r.db.folder)
	verified := readVerifiedTables(r.db.folder)
	err = readTables(o, func(id uint64, path string, open func() (uint64, error)) error {
		if ctx.Err() != nil || verified.carryOver(id) {
			return ctx.Err()
		}
		err := verified.verify(id, path, func() error {
			_, tableErr := open()
			return tableErr
		})
		if err != nil {
			s.cfg.Log.Debug("a database table could not be verified", "error", err)
		}
		return nil
	})
	if err != nil {
		return err
	}
	return verified.save()
}
