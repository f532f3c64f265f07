package site

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/approval"
)

// OutageDrill is the cause of an outage that a drill simulates.
const OutageDrill = "drill"

// Outage is a period in which this device has no working leader, so that its edits stay tentative.
type Outage struct {
	Cause    string    `json:"cause" enum:"no_node,no_leader,stalled,paused,drill"`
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

// Delays lists everything that waits for the end of an outage, and what works in the meantime.
type Delays struct {
	Delays       []Delay      `json:"delays" doc:"those with waiting items first, then those without a count"`
	Capabilities []Capability `json:"capabilities"`
	Revoked      []string     `json:"revoked,omitempty" doc:"the IDs of the revoked devices, which may still be listed as peers"`
}

// ListDelays returns the work of all areas that waits for a Raft leader, what this device can do without one, and the revoked devices.
func ListDelays(ctx context.Context, r *ReadContext) (Delays, error) {
	since := r.AsOf
	if outage := r.SyncStatus().Outage; outage != nil {
		since = outage.Since
	}
	delays, err := genericDelays(r)
	if err != nil {
		return Delays{}, err
	}
	capabilities := genericCapabilities(r)
	for _, module := range r.Extensions.All {
		if module.Capabilities != nil {
			capabilities = append(capabilities, module.Capabilities(r)...)
		}
		if module.Delays == nil {
			continue
		}
		ofModule, err := module.Delays(ctx, r, since)
		if err != nil {
			return Delays{}, err
		}
		delays = append(delays, ofModule...)
	}
	slices.SortStableFunc(delays, func(a, b Delay) int { return cmp.Compare(a.Rank(), b.Rank()) })
	view := Delays{Delays: delays, Capabilities: capabilities}
	for _, device := range r.Cache.Find(identity.Device, nil) {
		if isRevoked(device) {
			view.Revoked = append(view.Revoked, record.DeviceID(device.ID).String())
		}
	}
	return view, nil
}

// isRevoked reports whether a device's record, which may be nil, shows a committed or tentative revocation.
func isRevoked(device *record.State) bool {
	return device != nil && device.Shown(identity.FieldRevoked).AsText() != ""
}

// genericDelays lists the work that waits for a leader and belongs to no ITSM area. It counts tentative edits, provisional numbers,
// provisional approval decisions and uncommitted spare laptops, and names automation, publishing and invitations without a count.
func genericDelays(r *ReadContext) ([]Delay, error) {
	var numbers, approvals int
	for _, state := range r.TentativeRecords() {
		if r.Provisional(state) != "" && state.Text(trait.FieldNumber) == "" {
			numbers++
		}
		status := r.Desk.Approvals().ApprovalOf(state, r.Actor.Person)
		if status != nil && status.Provisional && (!status.Open || status.Result.Outcome != approval.Waiting) ||
			r.Desk.Approvals().HasProvisionalDirectDecision(state) {
			approvals++
		}
	}
	devices, err := r.Sync.ProvisionalDevices()
	devices = slices.DeleteFunc(devices, func(device record.DeviceID) bool { return isRevoked(r.Cache.Get(identity.DeviceRecord(device))) })
	return []Delay{
		{Key: "edits", Label: i18n.T("api.delayEdits", "Edits that are waiting for a node"), Count: new(r.Store.PendingCount())},
		{Key: "numbers", Label: i18n.T("api.delayNumbers", "Records with a provisional number"), Count: &numbers},
		{Key: "approvals", Label: i18n.T("api.delayApprovals", "Provisional approvals and rejections"), Count: &approvals},
		{Key: "devices", Label: i18n.T("api.delayDevices", "Spare laptops whose admission is not committed yet"), Count: new(len(devices))},
		{Key: "automation", Label: i18n.T("api.delayAutomation", "Automation rules, recurring records and automatic closing"), Count: nil},
		{Key: "configuration", Label: i18n.T("api.delayConfiguration", "Publishing the configuration"), Count: nil},
		{
			Key: "invitations", Label: i18n.T("api.delayInvitations", "Joining with an ordinary invitation, and wiping revoked devices"),
			Count: nil,
		},
	}, err
}

// genericCapabilities lists what every device can do without a leader (edit, show alerts, approve), and says which reachable devices, if
// any, are authorised to admit spare laptops.
func genericCapabilities(r *ReadContext) []Capability {
	admitting := r.NamesInReach(slices.DeleteFunc(r.Cache.Find(identity.Device, nil), func(device *record.State) bool {
		return !device.Shown(identity.FieldMayAdmit).AsFlag() || isRevoked(device)
	}))
	admission := Capability{
		Key: "spare_laptops",
		Sentence: i18n.T(
			"api.cannotAdmit", "Spare laptops can join this site only with the recovery key, because no device within reach may invite them.",
		),
	}
	if !r.IsOutage() {
		admission.Sentence = i18n.T(
			"api.cannotAdmitAnywhere",
			"While the nodes are down, spare laptops can join this site only with the recovery key. "+
				"To let a laptop invite them, edit it under Sync → Devices.",
		)
	}
	if len(admitting) > 0 {
		admission.Available = true
		admission.Sentence = i18n.T(
			"api.canAdmit", "Spare laptops can be admitted on: {{.devices}}.", "devices", strings.Join(admitting, ", "),
		)
	}
	return []Capability{
		{
			Key: "records", Available: true,
			Sentence: i18n.T(
				"api.canEdit", "You can work on tickets, changes and continuity plans. Laptops that reach each other keep syncing.",
			),
		},
		{
			Key: "alerts", Available: true,
			Sentence: i18n.T(
				"api.canAlert", "This device shows your on-call pages, SLA warnings, assignments and mentions for the records that it holds.",
			),
		},
		{
			Key: "approvals", Available: true,
			Sentence: i18n.T(
				"api.canApprove", "Approvers can decide on their laptops. Decisions are provisional until they are committed.",
			),
		},
		admission,
	}
}
