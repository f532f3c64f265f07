package site

import (
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Outage is a period in which this device has no working leader, so that its edits stay tentative.
type Outage struct {
	Cause    string    `json:"cause" enum:"no_node,no_leader,stalled,paused"`
	Since    time.Time `json:"since" doc:"the last contact with a node or leader; if stalled, since when edits have waited"`
	Sentence i18n.Text `json:"sentence"`
}

// Delay is one type of work that waits for the end of an outage.
type Delay struct {
	Key   string    `json:"key" doc:"a stable name, such as mail"`
	Label i18n.Text `json:"label"`
	Count *int      `json:"count" doc:"how many items wait, as far as this device knows; null if it cannot know"`
}

// Capability is something that this device can or cannot do without a leader.
type Capability struct {
	Key       string    `json:"key" doc:"a stable name, such as approvals"`
	Available bool      `json:"available"`
	Sentence  i18n.Text `json:"sentence"`
	Failure   i18n.Text `json:"failure,omitzero" doc:"why the latest attempt failed, if it did"`
}

// Rank returns the sort position of a type of delayed work: 0 if items are waiting, 1 if their number is unknown, and 2 if none are.
func (d Delay) Rank() int {
	switch {
	case d.Count == nil:
		return 1
	case *d.Count == 0:
		return 2
	}
	return 0
}

// tentativeRecords is the result of TentativeRecords, as a type of its own for Memo.
type tentativeRecords []*record.State

// TentativeRecords returns the records of all kinds that have tentative edits. It reads them once for each context, and keeps read errors
// for r.Cache.Err.
func (r *ReadContext) TentativeRecords() []*record.State {
	return Memo(r, func() (all tentativeRecords) {
		for _, id := range r.Tables.Matching(query.FacetMark, query.MarkPending) {
			if state := r.Cache.Get(id); state != nil && state.Pending > 0 {
				all = append(all, state)
			}
		}
		return all
	})
}

// SyncStatus returns the sync layer's status, which it reads once for each context.
func (r *ReadContext) SyncStatus() SyncStatus { return Memo(r, r.Sync.Status) }

// IsOutage reports whether this device has no working leader.
func (r *ReadContext) IsOutage() bool { return r.SyncStatus().Outage != nil }

// NamesInReach returns the names of those given devices that are this device or a connected peer. While there is a working leader it
// returns all names, because laptops then sync through a node, so a missing connection says nothing about them.
func (r *ReadContext) NamesInReach(devices []*record.State) (names []string) {
	peers := r.SyncStatus().Peers
	for _, state := range devices {
		device := record.DeviceID(state.ID)
		isConnected := slices.ContainsFunc(peers, func(p Peer) bool { return p.Connected && p.Device == device.String() })
		if isConnected || device == r.Device || !r.IsOutage() {
			names = append(names, state.Text(trait.FieldTitle))
		}
	}
	return names
}
