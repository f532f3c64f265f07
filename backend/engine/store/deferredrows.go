package store

import (
	"bytes"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

// deferredRows buffers the database rows of saved edits. The journal already holds the edits, so the rows can wait, and an edit that is
// committed first never needs one. It is guarded by Store.writing.
type deferredRows struct {
	rows  map[string]deferredRow // by key
	bytes int
}

// deferredRow holds either a row's value or the edit to encode on flushing. Most rows are never written, so encoding is lazy.
type deferredRow struct {
	value []byte
	edit  *record.Edit
	bytes int
}

// deferredBytesMax is the buffer size that triggers a flush. An import stays below it as long as the leader keeps up.
const deferredBytesMax = 6 << 20

// put buffers a row under its key and adds its size to the total.
func (r *deferredRows) put(key []byte, row deferredRow) {
	if r.rows == nil {
		r.rows = map[string]deferredRow{}
	}
	row.bytes += len(key) + len(row.value)
	r.rows[string(key)] = row
	r.bytes += row.bytes
}

// has reports whether the row is buffered and therefore not in the database yet.
func (r *deferredRows) has(key []byte) bool {
	_, found := r.rows[string(key)]
	return found
}

// drop removes the row with this key from the buffer of rows that wait to be written to the database, if it is there.
func (r *deferredRows) drop(key []byte) {
	if row, found := r.rows[string(key)]; found {
		delete(r.rows, string(key))
		r.bytes -= row.bytes
	}
}

// sortedRows encodes the buffered rows and returns them in key order.
func (r *deferredRows) sortedRows() ([]Row, error) {
	rows := make([]Row, 0, len(r.rows))
	for key, row := range r.rows {
		value := row.value
		if row.edit != nil {
			var err error
			if value, err = record.Encode(row.edit.Sealed); err != nil {
				return nil, fault.Wrap(
					err, fault.Internal, "store.payOwed",
					i18n.T("store.copyFailed", "A saved edit could not be copied to the database. It is safe in the journal."),
				)
			}
		}
		rows = append(rows, Row{[]byte(key), value})
	}
	slices.SortFunc(rows, func(a, b Row) int { return bytes.Compare(a.Key, b.Key) })
	return rows, nil
}

// deferEditRow buffers the database row of a saved edit. The caller holds writing.
func (s *Store) deferEditRow(e *record.Edit) {
	s.deferred.put(editKey(famTentative, e.Space, e.ID), deferredRow{
		edit: e, bytes: len(e.Sealed.Header) + len(e.Sealed.Payload) + len(e.Sealed.Signature),
	})
}

// flushDeferred writes the buffered rows in as many transactions as needed and empties the buffer. If the disk is full it keeps them and
// returns nil. The caller holds writing.
func (s *Store) flushDeferred() error {
	if len(s.deferred.rows) == 0 {
		return nil
	}
	err := s.diskGuard.check(s.deferred.bytes)
	if fault.Is(err, fault.DiskFull) {
		return nil
	}
	rows, err := s.deferred.sortedRows()
	if err != nil {
		return err
	}
	for batch := range batches(rows, txnBytesMax) {
		if err := s.db.transact(batch); err != nil {
			return err
		}
	}
	s.deferred = deferredRows{}
	return nil
}
