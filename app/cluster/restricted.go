package cluster

import (
	"sync"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

// MayHold reports whether a device may store a restricted space, by this device's committed records. This desktop may store none once a
// node has said that its person is inactive, because it then receives no records that would tell it so.
func (r *Replica) MayHold(device record.DeviceID, space record.Space) bool {
	if device == r.device.ID() && r.isReportedInactive() {
		return false
	}
	return identity.MayHold(r.organisation.current(r.Store), device, space)
}

// organisationCache keeps the decoded devices, people and teams until the organisation's next commit, after which every session of a
// node asks for them again at the same time.
type organisationCache struct {
	mu      sync.Mutex
	records *organisationRecords
}

// current returns a reader of the organisation's committed records that is at least as new as the store was at the call.
func (c *organisationCache) current(from *store.Store) record.Reader {
	c.mu.Lock()
	defer c.mu.Unlock()
	if at := from.Frontier(record.Organisation); c.records == nil || c.records.at != at {
		c.records = &organisationRecords{store: from, at: at}
	}
	return c.records
}

// organisationRecords reads each committed record of the organisation once.
type organisationRecords struct {
	store  *store.Store
	at     record.Frontier
	states sync.Map
}

// Committed implements record.Reader.
func (o *organisationRecords) Committed(id record.ID) (*record.State, error) {
	if known, found := o.states.Load(id); found {
		return known.(*record.State), nil
	}
	state, err := o.store.CommittedIn(record.Organisation, id)
	if state != nil && err == nil {
		o.states.Store(id, state)
	}
	return state, err
}
