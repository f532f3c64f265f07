package store

import (
	"context"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
)

// withdrawnName is the metadata prefix for withdrawn record numbers. The record's id, a slash and the number follow it.
const withdrawnName = "was/"

// WithdrawnNumber is a number that a record had before the commit that assigned it was withdrawn.
type WithdrawnNumber struct {
	Record record.ID
	Number string

	name        string
	replacement string // identifies the replacement of a space that withdrew the number
}

// WithdrawnNumbers returns the record numbers, such as "INC-LYO-00042", that were assigned in a history which a cluster recovery
// abandoned. They are ordered by record, and stay until ForgetWithdrawn is called.
func (s *Store) WithdrawnNumbers() ([]WithdrawnNumber, error) {
	r, err := s.reader()
	if err != nil {
		return nil, err
	}
	defer r.close()
	var all []WithdrawnNumber
	err = scan(r.txn, metaKey(withdrawnName), func(key, value []byte) error {
		name := string(key[1:])
		id, number, _ := strings.Cut(strings.TrimPrefix(name, withdrawnName), "/")
		if of, err := uuid.Parse(id); err == nil {
			all = append(all, WithdrawnNumber{Record: of, Number: number, name: name, replacement: string(value)})
		}
		return nil
	})
	return all, r.db.readFault(err, "store.WithdrawnNumbers")
}

// ForgetWithdrawn deletes an entry of WithdrawnNumbers. Call it once the former number has been stored elsewhere.
//
// The entry stays if the number was withdrawn again after w was read, because the caller then relied on a state that no longer exists.
// A restricted record's number is withdrawn twice: with its team's space, and with its placeholder in the site's space.
func (s *Store) ForgetWithdrawn(_ context.Context, w WithdrawnNumber) error {
	s.writing.Lock()
	defer s.writing.Unlock()
	if latest, err := s.Meta(w.name); err != nil || string(latest) != w.replacement {
		return err
	}
	return s.writeMeta(w.name, nil)
}
