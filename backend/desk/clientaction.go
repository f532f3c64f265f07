package desk

import (
	"context"
	"crypto/sha256"
	"encoding/binary"
	"maps"
	"slices"
	"sync/atomic"
	"time"

	"holdfast/backend/engine/record"
)

// ForClientAction returns a copy of the desk for one action of a client. Its new ids follow from the action's, so that every node makes
// the same records and entries. prepare may change or refuse the drafts of each save. The client may have been offline, so the
// copy accepts what an earlier configuration allowed, as the leader does.
func ForClientAction(d *Desk, action record.ID, at time.Time, prepare func([]record.Draft) error) *Desk {
	own := *d
	own.clientActedAt = at
	var issued atomic.Uint32
	own.newID = func() (record.ID, error) { return derivedID(action, issued.Add(1)), nil }
	own.store = preparingStore{d.store, prepare}
	return &own
}

// derivedID returns the n-th id of an action. Like other version 7 UUIDs, they ascend, which orders the list entries of one edit.
func derivedID(action record.ID, n uint32) record.ID {
	sum := sha256.Sum256(binary.BigEndian.AppendUint32(action[:], n))
	id := action
	binary.BigEndian.PutUint16(id[6:], 0x7000|uint16(n&0xFFF))
	copy(id[8:], sum[:])
	id[8] = id[8]&0x3F | 0x80
	return id
}

// preparingStore passes drafts through a function before it saves them.
type preparingStore struct {
	Store
	prepare func([]record.Draft) error
}

// Append prepares copies of the drafts and saves them.
func (s preparingStore) Append(ctx context.Context, drafts ...record.Draft) ([]record.EditID, error) {
	if len(drafts) == 0 {
		return nil, nil
	}
	drafts = slices.Clone(drafts)
	if err := s.prepare(drafts); err != nil {
		return nil, err
	}
	return s.Store.Append(ctx, drafts...)
}

// AssumingStatus returns a copy of a record whose workflow field holds the status that a client last saw, and a desk that shows this copy.
// A transition is then prepared as on a device that was offline, and the leader decides whether it still applies.
func (d *Desk) AssumingStatus(state *record.State, field, status string) (*Desk, *record.State) {
	assumed := *state
	assumed.Fields = maps.Clone(state.Fields)
	assumed.Fields[field] = record.Field{
		Rule: record.RuleState, Values: []record.Held{{Origin: state.Created, Value: record.Text(status)}},
	}
	own := *d
	own.store = assumingStore{d.store, &assumed}
	return &own, &assumed
}

// assumingStore shows one record in a given state.
type assumingStore struct {
	Store
	assumed *record.State
}

// View returns the assumed record, or any other with its tentative edits.
func (s assumingStore) View(id record.ID) (*record.State, error) {
	if id == s.assumed.ID {
		return s.assumed, nil
	}
	return s.Store.View(id)
}
