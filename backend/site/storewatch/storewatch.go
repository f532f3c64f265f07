// Package storewatch waits for changes of the store, and remembers how far a follower of the store has got.
package storewatch

import (
	"context"
	"encoding/binary"
	"log/slog"
	"time"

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

// The delay before OnEachChange repeats a failed call doubles between these bounds, so that a lasting failure does not flood the log.
const (
	minRetryDelay = time.Second
	maxRetryDelay = 5 * time.Minute
)

// OnEachChange calls do now and after each change of the store, until ctx ends or the store closes. Errors are logged with the message
// failure. A failed call is also repeated after a delay, because the store of a quiet cluster may not change for a long time.
func OnEachChange(ctx context.Context, s *store.Store, log *slog.Logger, failure string, do func(context.Context) error) {
	changes := s.Subscribe(1)
	defer changes.Close()
	delay := minRetryDelay
	for {
		var retry <-chan time.Time
		if err := do(ctx); err == nil {
			delay = minRetryDelay
		} else if ctx.Err() == nil {
			log.Error(failure, "error", err)
			retry = time.After(delay)
			delay = min(2*delay, maxRetryDelay)
		}
		select {
		case <-ctx.Done():
			return
		case <-retry:
		case _, open := <-changes.C():
			if !open {
				return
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
