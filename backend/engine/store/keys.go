package store

import (
	"encoding/binary"

	"holdfast/backend/engine/record"
)

// The key families of the database. A key starts with its family. Numbers are big-endian so that keys sort by them. A space is encoded
// as its length in one byte followed by its name, and an edit id as device, incarnation and sequence.
//
//	family  rest of the key             value                                                  scope
//	B       space, blob hash            first record of the referencing edit, or empty         committed
//	C       space, commit               Commit                                                 committed
//	D       space, commit               redactionRow                                           committed
//	E       space, edit id              commit number                                          committed
//	H       space, record, commit       record.EncodeChanges of that commit                    committed
//	P       space, edit id              Commit of an unresolved parked edit                    committed
//	Q       space, device, incarnation  committedSequence                                      committed
//	S       space, record               record.EncodeState                                     committed
//	X       space, record               empty; marks an open conflict or duplicate             committed
//	F       space                       record.Frontier                                        committed
//	R                                   RaftPosition                                           nodes only
//	T       space, edit id              record.Sealed                                          tentative
//	Z       space, edit id, hash        Quarantined                                            local
//	I       space                       importMarker                                           local
//	N       key of a committed row      staged value that will replace that row                local
//	O       space, edit id              Commit of this device's edit, kept after log trimming  local
//	L       space, device, incarnation  committedSequence when left, or as far as handed over  local
//	M       name                        metadata value                                         local
//	J                                   redo marker: the number of redo rows                   local
//	K       number                      redo rows                                              local
const (
	famBlob       = 'B'
	famCommit     = 'C'
	famRedacted   = 'D'
	famEdit       = 'E'
	famHistory    = 'H'
	famParked     = 'P'
	famSequence   = 'Q'
	famState      = 'S'
	famConflict   = 'X'
	famFrontier   = 'F'
	famRaft       = 'R'
	famTentative  = 'T'
	famQuarantine = 'Z'
	famImport     = 'I'
	famStaged     = 'N'
	famOwn        = 'O'
	famLeft       = 'L'
	famMeta       = 'M'
	famRedo       = 'J'
	famRedoRows   = 'K'
)

// spaceFamilies lists, in ascending order, the key families that make up a space's committed state. The frontier is transferred
// separately.
const spaceFamilies = "BCDEHPQSX"

// maxKeyBytes is an upper bound on the length of any key.
const maxKeyBytes = 192

// stagedKey returns the key under which an imported row is staged before it replaces the row at key.
func stagedKey(key []byte) []byte {
	return append(append(make([]byte, 0, 1+len(key)), famStaged), key...)
}

// spaceKey returns the prefix of the database keys of one family and space: the family's byte, the length of the space's name, and the
// name.
func spaceKey(family byte, space record.Space) []byte {
	key := make([]byte, 0, 2+len(space)+40)
	key = append(key, family, byte(len(space)))
	return append(key, space...)
}

// numberKey returns the database key of a row that is identified by a commit number. The keys sort by that number.
func numberKey(family byte, space record.Space, n uint64) []byte {
	return binary.BigEndian.AppendUint64(spaceKey(family, space), n)
}

// recordKey returns the database key of a record's row in a family, or the prefix of its rows if it has several.
func recordKey(family byte, space record.Space, id record.ID) []byte {
	return append(spaceKey(family, space), id[:]...)
}

// historyKey returns the database key of the history rows that one commit added to a record.
func historyKey(space record.Space, id record.ID, commit uint64) []byte {
	return binary.BigEndian.AppendUint64(recordKey(famHistory, space, id), commit)
}

// incarnationKey returns the database key of an incarnation's row in a family, which is also the prefix of the keys of its edits.
func incarnationKey(family byte, space record.Space, i record.Incarnation) []byte {
	return binary.BigEndian.AppendUint64(append(spaceKey(family, space), i.Device[:]...), i.Number)
}

// editKey returns the database key of an edit's row in a family. The keys of one incarnation sort by sequence.
func editKey(family byte, space record.Space, id record.EditID) []byte {
	return binary.BigEndian.AppendUint64(incarnationKey(family, space, id.Incarnation), id.Sequence)
}

// quarantineKey returns the database key of a quarantined edit. It includes the hash, because different edits may claim the same id.
func quarantineKey(space record.Space, id record.EditID, hash record.Hash) []byte {
	return append(editKey(famQuarantine, space, id), hash[:]...)
}

// metaKey returns the database key of a local metadata value; see Store.Meta.
func metaKey(name string) []byte { return append([]byte{famMeta}, name...) }

// redoKey returns the database key of the n-th batch of a write that is too large for one transaction; see prepareRedo.
func redoKey(n int) []byte { return binary.BigEndian.AppendUint32([]byte{famRedoRows}, uint32(n)) }

// splitSpace parses a per-space key and returns the space and the bytes after it.
func splitSpace(key []byte) (space record.Space, rest []byte, ok bool) {
	if len(key) < 2 || len(key) < 2+int(key[1]) {
		return "", nil, false
	}
	end := 2 + int(key[1])
	return record.Space(key[2:end]), key[end:], true
}

// splitEdit parses an edit id from the part of a database key that follows the space's name, and returns false if rest is too short.
// Sequence is zero if the key names only an incarnation.
func splitEdit(rest []byte) (record.EditID, bool) {
	var id record.EditID
	if len(rest) < 24 {
		return id, false
	}
	copy(id.Device[:], rest)
	id.Number = binary.BigEndian.Uint64(rest[16:])
	if len(rest) >= 32 {
		id.Sequence = binary.BigEndian.Uint64(rest[24:])
	}
	return id, true
}

// committedSequence is the value of a sequence row.
type committedSequence struct {
	Sequence uint64
	Hash     record.Hash
}

// encode returns the 40-byte value of a sequence row: the big-endian sequence, then the hash.
func (c committedSequence) encode() []byte {
	return append(binary.BigEndian.AppendUint64(make([]byte, 0, 40), c.Sequence), c.Hash[:]...)
}

// decodeSequence decodes the value of a sequence row. It returns false if the row is absent or has the wrong length.
func decodeSequence(raw []byte) (committedSequence, bool) {
	if len(raw) != 40 {
		return committedSequence{}, false
	}
	return committedSequence{binary.BigEndian.Uint64(raw), record.Hash(raw[8:])}, true
}
