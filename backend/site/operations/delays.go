package operations

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/approval"
	"holdfast/backend/site"
)

// Backlog finds the work that waits for a leader, as one reader may see it.
type Backlog struct {
	OutageView

	Desk               *desk.Desk
	Cache              *desk.RecordCache
	Person             record.ID
	AsOf               time.Time
	Provisional        func(*record.State) string // returns a record's provisional number
	PendingCount       func() int
	ProvisionalDevices func() ([]record.DeviceID, error)
}

// OutageView is what a request knows of an outage. site.ReadContext documents its methods.
type OutageView interface {
	SyncStatus() site.SyncStatus
	IsOutage() bool
	NamesInReach(devices []*record.State) []string
	TentativeRecords() []*record.State
	AreaDelays(ctx context.Context, since time.Time) ([]site.Delay, []site.Capability, error)
}

// Delays lists everything that waits for the end of an outage, and what works in the meantime.
type Delays struct {
	Delays       []site.Delay      `json:"delays" doc:"those with waiting items first, then those without a count"`
	Capabilities []site.Capability `json:"capabilities"`
	Revoked      []string          `json:"revoked,omitempty" doc:"the IDs of the revoked devices, which may still be listed as peers"`
}

// ListDelays returns the work of all areas that waits for a Raft leader, what this device can do without one, and the revoked devices.
func ListDelays(ctx context.Context, r *Backlog) (Delays, error) {
	since := r.AsOf
	if outage := r.SyncStatus().Outage; outage != nil {
		since = outage.Since
	}
	delays, err := genericDelays(r)
	if err != nil {
		return Delays{}, err
	}
	ofAreas, capabilities, err := r.AreaDelays(ctx, since)
	if err != nil {
		return Delays{}, err
	}
	delays, capabilities = append(delays, ofAreas...), append(genericCapabilities(r), capabilities...)
	slices.SortStableFunc(delays, func(a, b site.Delay) int { return cmp.Compare(a.Rank(), b.Rank()) })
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
func genericDelays(r *Backlog) ([]site.Delay, error) {
	var numbers, decisions int
	for _, state := range r.TentativeRecords() {
		if r.Provisional(state) != "" && state.Text(trait.FieldNumber) == "" {
			numbers++
		}
		status := approvals.Of(r.Desk, state, r.Person)
		if status != nil && status.Provisional && (!status.Open || status.Result.Outcome != approval.Waiting) ||
			approvals.HasProvisionalDirectDecision(r.Desk, state) {
			decisions++
		}
	}
	devices, err := r.ProvisionalDevices()
	devices = slices.DeleteFunc(devices, func(device record.DeviceID) bool { return isRevoked(r.Cache.Get(identity.DeviceRecord(device))) })
	return []site.Delay{
		{Key: "edits", Label: i18n.T("api.delayEdits", "Edits that are waiting for a node"), Count: new(r.PendingCount())},
		{Key: "numbers", Label: i18n.T("api.delayNumbers", "Records with a provisional number"), Count: &numbers},
		{Key: "approvals", Label: i18n.T("api.delayApprovals", "Provisional approvals and rejections"), Count: &decisions},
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
func genericCapabilities(r *Backlog) []site.Capability {
	admitting := r.NamesInReach(slices.DeleteFunc(r.Cache.Find(identity.Device, nil), func(device *record.State) bool {
		return !device.Shown(identity.FieldMayAdmit).AsFlag() || isRevoked(device)
	}))
	admission := site.Capability{
		Key: "spare_laptops",
		Sentence: i18n.T(
			"api.cannotAdmit", "Spare laptops can join this site only with the recovery key, because no device within reach may invite them.",
		),
	}
	if !r.IsOutage() {
		admission.Sentence = i18n.T(
			"api.cannotAdmitAnywhere",
			"While the nodes are down, spare laptops can join this site only with the recovery key. "+
				"An administrator can let a laptop invite them, under Administration → Devices.",
		)
	}
	if len(admitting) > 0 {
		admission.Available = true
		admission.Sentence = i18n.T(
			"api.canAdmit", "Spare laptops can be admitted on: {{.devices}}.", "devices", strings.Join(admitting, ", "),
		)
	}
	return []site.Capability{
		{
			Key: "records", Available: true,
			Sentence: i18n.T(
				"api.canEdit", "You can work on tickets, assets and continuity plans. Laptops that reach each other keep syncing.",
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
