package store

import (
	"context"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// Settle waits until the appender has finished its current write and its pending background work: reissuing lost edits and trimming the
// journal. It does not flush the deferred rows of saved edits to the database.
func (s *Store) Settle(ctx context.Context) error {
	done := make(chan struct{})
	select {
	case s.settleRequests <- done:
	case <-s.stop:
		return errClosed
	case <-ctx.Done():
		return fault.Wrap(
			ctx.Err(), fault.Unavailable, "store.Settle",
			i18n.T("store.waitCancelled", "Waiting was cancelled. The operation continues in the background."),
		)
	}
	<-done
	return nil
}

// runPendingWork reissues lost edits and trims the journal, each if it was signalled, until no signal is pending.
func (s *Store) runPendingWork() {
	for {
		select {
		case <-s.reissueSignal:
			s.reissueLost()
			continue
		default:
		}
		select {
		case <-s.trimSignal:
			s.trimJournal()
		default:
			return
		}
	}
}
