package store

import (
	"bytes"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
)

// owed are the database's copies of saved edits that are not written yet. The journal has them, so they may wait: an edit that is decided first never needs
// one. It is guarded by Store.writing.
type owed struct {
	rows  map[string]owedRow // by key
	bytes int
}

// owedRow is a row as it is written, or the edit that it is made of only then: most are never written.
type owedRow struct {
	value []byte
	edit  *record.Edit
	bytes int
}

// owedBytesMax is where what is owed is written. An import that the group keeps up with stays below it.
const owedBytesMax = 6 << 20

func (o *owed) put(key []byte, row owedRow) {
	if o.rows == nil {
		o.rows = map[string]owedRow{}
	}
	row.bytes += len(key) + len(row.value)
	o.rows[string(key)] = row
	o.bytes += row.bytes
}

// has reports whether the database lacks the row.
func (o *owed) has(key []byte) bool {
	_, found := o.rows[string(key)]
	return found
}

// drop forgets a copy that nobody needs any more.
func (o *owed) drop(key []byte) {
	if row, found := o.rows[string(key)]; found {
		delete(o.rows, string(key))
		o.bytes -= row.bytes
	}
}

func (o *owed) sorted() ([]Row, error) {
	rows := make([]Row, 0, len(o.rows))
	for key, row := range o.rows {
		value := row.value
		if row.edit != nil {
			var err error
			if value, err = record.Encode(row.edit.Sealed); err != nil {
				return nil, fault.Wrap(err, fault.Internal, "store.payOwed", "A saved change could not be copied to the database. The journal has it.")
			}
		}
		rows = append(rows, Row{[]byte(key), value})
	}
	slices.SortFunc(rows, func(a, b Row) int { return bytes.Compare(a.Key, b.Key) })
	return rows, nil
}

// oweEdit notes that the database lacks its copy of a saved edit. The caller holds writing.
func (s *Store) oweEdit(e *record.Edit) {
	s.owed.put(editKey(famTentative, e.Space, e.ID), owedRow{edit: e, bytes: len(e.Sealed.Header) + len(e.Sealed.Payload) + len(e.Sealed.Signature)})
}

// payOwed writes what is owed, in as many transactions as it takes. A full disk puts it off. The caller holds writing.
func (s *Store) payOwed() error {
	if len(s.owed.rows) == 0 {
		return nil
	}
	err := s.room.check(s.owed.bytes)
	if fault.Is(err, fault.DiskFull) {
		return nil
	}
	rows, err := s.owed.sorted()
	if err != nil {
		return err
	}
	for batch := range batches(rows, txnBytesMax) {
		if err := s.db.transact(batch); err != nil {
			return err
		}
	}
	s.owed = owed{}
	return nil
}
