// Package storewatch waits for changes of the store, and remembers how far a follower of the store has got.
package storewatch

import (
	"context"
	"encoding/binary"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/store"
)

// Until waits until condition holds, checking it now and after each change of the store. It returns the error of condition or ctx, or
// fault.Unavailable when the store closes.
func Until(ctx context.Context, s *store.Store, condition func() (bool, error)) error {
	changes := s.Subscribe(1)
	defer changes.Close()
	for {
		if done, err := condition(); done || err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case _, open := <-changes.C():
			if !open {
				return fault.New(
					fault.Unavailable, "program.until",
					i18n.T(
						"storeWatch.closing", "Holdfast is shutting down. Everything saved so far is safe; try again after the next start.",
					),
				)
			}
		}
	}
}

// Progress returns the count that SetProgress saved under name, or 0 if there is none.
func Progress(s *store.Store, name string) (int, error) {
	raw, err := s.Meta(name)
	if err != nil || len(raw) != 8 {
		return 0, err
	}
	return int(binary.BigEndian.Uint64(raw)), nil
}

// SetProgress saves a count, such as the number of redactions that an index has followed, in the store's metadata.
func SetProgress(ctx context.Context, s *store.Store, name string, count int) error {
	return s.SetMeta(ctx, name, binary.BigEndian.AppendUint64(nil, uint64(count)))
}
