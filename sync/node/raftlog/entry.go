package raftlog

import (
	"encoding/binary"
	"hash/crc32"
	"time"

	"github.com/hashicorp/raft"
)

// An entry is stored under its index (8 bytes, big-endian) as
//
//	type (1 byte) | term (uvarint) | appended at, Unix nanoseconds or 0 (varint) | bytes of extensions (uvarint) |
//	extensions | data | CRC-32C (4 bytes)
//
// The checksum covers the key too, so that an entry found under another index is refused.
const (
	checksumBytes = 4
	overheadBytes = 1 + 3*binary.MaxVarintLen64 + checksumBytes
	keyBytes      = 8
	entryBytesMin = 1 + 1 + 1 + 1 + checksumBytes
)

// keyOf returns an entry's bbolt key: its index in big-endian order, so that keys sort by index.
func keyOf(index uint64) []byte {
	return binary.BigEndian.AppendUint64(make([]byte, 0, keyBytes), index)
}

// encodeEntry returns the stored form of an entry, with a checksum that also covers its key.
func encodeEntry(key []byte, l *raft.Log) []byte {
	out := make([]byte, 0, overheadBytes+len(l.Extensions)+len(l.Data))
	out = append(out, byte(l.Type))
	out = binary.AppendUvarint(out, l.Term)
	out = binary.AppendVarint(out, nanoseconds(l.AppendedAt))
	out = binary.AppendUvarint(out, uint64(len(l.Extensions)))
	out = append(out, l.Extensions...)
	out = append(out, l.Data...)
	return appendChecksum(key, out)
}

// appendChecksum appends the checksum that stripChecksum verifies and removes. Every stored value carries one.
func appendChecksum(key, body []byte) []byte {
	return binary.BigEndian.AppendUint32(body, checksum(key, body))
}

// stripChecksum verifies a stored value's checksum and returns the value without it, or errDamaged.
func stripChecksum(key, raw []byte) ([]byte, error) {
	if len(raw) < checksumBytes {
		return nil, errDamaged
	}
	body, sum := raw[:len(raw)-checksumBytes], raw[len(raw)-checksumBytes:]
	if binary.BigEndian.Uint32(sum) != checksum(key, body) {
		return nil, errDamaged
	}
	return body, nil
}

// decodeEntry verifies a stored entry and decodes it into l, or returns errDamaged. It copies the bytes, because raw belongs to a
// transaction.
func decodeEntry(key, raw []byte, l *raft.Log) error {
	if len(key) != keyBytes || len(raw) < entryBytesMin {
		return errDamaged
	}
	body, err := stripChecksum(key, raw)
	if err != nil {
		return err
	}
	kind, body := raft.LogType(body[0]), body[1:]
	term, n := binary.Uvarint(body)
	if n <= 0 {
		return errDamaged
	}
	body = body[n:]
	appended, n := binary.Varint(body)
	if n <= 0 {
		return errDamaged
	}
	body = body[n:]
	extensions, n := binary.Uvarint(body)
	if n <= 0 || extensions > uint64(len(body)-n) {
		return errDamaged
	}
	body = body[n:]
	*l = raft.Log{
		Index:      binary.BigEndian.Uint64(key),
		Term:       term,
		Type:       kind,
		AppendedAt: timeOf(appended),
		Extensions: copyOf(body[:extensions]),
		Data:       copyOf(body[extensions:]),
	}
	return nil
}

// checksum returns the CRC-32C of key followed by body.
func checksum(key, body []byte) uint32 {
	table := crc32.MakeTable(crc32.Castagnoli) // made once by the library
	return crc32.Update(crc32.Checksum(key, table), table, body)
}

// nanoseconds returns t in Unix nanoseconds, or 0 for the zero time.
func nanoseconds(t time.Time) int64 {
	if t.IsZero() {
		return 0
	}
	return t.UnixNano()
}

// timeOf converts Unix nanoseconds to a UTC time, and 0 to the zero time.
func timeOf(nanoseconds int64) time.Time {
	if nanoseconds == 0 {
		return time.Time{}
	}
	return time.Unix(0, nanoseconds).UTC()
}

// copyOf returns a copy of b, or nil if b is empty, as Raft stored it.
func copyOf(b []byte) []byte { return append([]byte(nil), b...) }
