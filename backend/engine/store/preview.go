package store

import (
	"context"
	"errors"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
)

// previewMax bounds how many records of a space are shown before the others.
const previewMax = 2000

// Preview gives what the snapshot holds of records, in the order asked for and up to maxBytes, as ImportRecordsFirst previews them. Records that it lacks are
// passed over.
func (n *SpaceSnapshot) Preview(ids []record.ID, maxBytes int) (states [][]byte, err error) {
	for _, id := range ids {
		state, err := get(n.reader.txn, recordKey(famState, n.frontier.Space, id))
		if err != nil {
			return nil, n.reader.db.readFault(err, "store.SnapshotSpace")
		}
		if maxBytes -= len(state); maxBytes < 0 {
			break
		}
		if state != nil {
			states = append(states, state)
		}
	}
	return states, nil
}

// Preview lets readers see some records while the others are on their way. They are kept in memory alone: nothing is built on them, and what the digest has
// proven takes their place. Where readers see the space already, nothing happens.
func (i *SpaceImport) Preview(states [][]byte) error {
	c := change{previews: make(map[record.ID]*record.State, len(states))}
	for _, raw := range states[:min(len(states), previewMax)] {
		state, err := record.DecodeState(raw)
		if err == nil && state.Space != i.frontier.Space {
			err = errors.New("a record is of another space")
		}
		if err != nil {
			return fault.Wrap(err, fault.Invalid, "store.ImportSpace", "The first records of the other device cannot be read. They were refused.")
		}
		c.previews[state.ID] = state
		c.records = append(c.records, state.ID)
	}
	s := i.store
	s.writing.Lock()
	defer s.writing.Unlock()
	s.mu.RLock()
	_, shown := s.shown[i.frontier.Space]
	shown = shown || i.staged || len(s.previews)+len(states) > previewMax
	s.mu.RUnlock()
	if shown {
		return nil
	}
	return s.commit(&c)
}

// forgetPreviews drops the previews of a space. The caller holds mu.
func (s *Store) forgetPreviews(space record.Space) (some bool) {
	for id, state := range s.previews {
		if state.Space == space {
			delete(s.previews, id)
			some = true
		}
	}
	return some
}

// previewed gives the records that are previewed, in no order.
func (w *walk) previewed(ctx context.Context, yield func(*record.State) error) error {
	for _, state := range w.previews {
		if err := hand(ctx, yield, w.view(state)); err != nil {
			return err
		}
	}
	return nil
}
