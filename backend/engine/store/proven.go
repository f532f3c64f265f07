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

// provenName is the file in a database folder that says which tables were read against the checksums of all their blocks, and what their bytes came to then. A
// table that still comes to the same need not be unfolded again, which takes ten times as long. The file is derived and disposable.
const provenName = "PROVEN"

// sum is what the bytes of a file come to.
type sum struct {
	Bytes    int64  `cbor:"1,keyasint"`
	Checksum uint32 `cbor:"2,keyasint"` // CRC-32C, as in the tables themselves
}

// sumBytes is how much of a file is read at once.
const sumBytes = 1 << 20

var sumBuffers = sync.Pool{New: func() any { return new([sumBytes]byte) }}

func sumOf(path string) (sum, error) {
	file, err := os.Open(path)
	if err != nil {
		return sum{}, err
	}
	defer file.Close()
	buffer := sumBuffers.Get().(*[sumBytes]byte)
	defer sumBuffers.Put(buffer)
	var s sum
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

// proven are the tables of a database folder that were found whole, by number.
type proven struct {
	folder string
	before map[uint64]sum // at the last start
	mu     sync.Mutex
	now    map[uint64]sum
}

// readProven reads what the last start noted; nothing where that cannot be read.
func readProven(folder string) *proven {
	p := &proven{folder: folder, now: map[uint64]sum{}}
	raw, err := os.ReadFile(filepath.Join(folder, provenName))
	end := len(raw) - 4
	if err != nil || end < 0 || binary.BigEndian.Uint32(raw[end:]) != crc32.Checksum(raw[:end], castagnoli) || record.Decode(raw[:end], &p.before) != nil {
		p.before = nil
	}
	return p
}

// holds reports whether a table is, byte for byte, as it was when it was found whole; otherwise check finds out.
func (p *proven) holds(id uint64, path string, check func() error) error {
	s, err := sumOf(path)
	if before, known := p.before[id]; err != nil || !known || before != s {
		if err := check(); err != nil {
			return err
		}
	}
	if err == nil {
		p.mu.Lock()
		p.now[id] = s
		p.mu.Unlock()
	}
	return nil
}

// carry goes on noting a table as it was, without a look at it; false where it was not noted.
func (p *proven) carry(id uint64) bool {
	before, known := p.before[id]
	if known {
		p.mu.Lock()
		p.now[id] = before
		p.mu.Unlock()
	}
	return known
}

// keep notes the tables for the next start.
func (p *proven) keep() error {
	if maps.Equal(p.before, p.now) {
		return nil
	}
	raw, err := record.Encode(p.now)
	if err != nil {
		return err
	}
	return diskfile.Replace(filepath.Join(p.folder, provenName), binary.BigEndian.AppendUint32(raw, crc32.Checksum(raw, castagnoli)), fileMode)
}

// Prove reads the tables that were written since the last start against their checksums, so that the next start need not. It is for quiet moments. What is
// damaged stays unproven: the next start finds it, and mends it. Tables that go meanwhile are passed over.
func (s *Store) Prove(ctx context.Context) error {
	r, err := s.reader()
	if err != nil {
		return err
	}
	defer r.close()
	o := databaseOptions(&s.cfg, r.db.folder)
	proven := readProven(r.db.folder)
	err = readTables(o, func(id uint64, path string, open func() (uint64, error)) error {
		if ctx.Err() != nil || proven.carry(id) {
			return ctx.Err()
		}
		err := proven.holds(id, path, func() error {
			_, wrong := open()
			return wrong
		})
		if err != nil {
			s.cfg.Log.Debug("A table could not be proven whole.", "error", err)
		}
		return nil
	})
	if err != nil {
		return err
	}
	return proven.keep()
}
