package httpapi

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/app/scheduler"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/discovery"
	discoveryservice "holdfast/backend/itsm/discovery/service"
)

const opScan = "api.startDiscoveryScan"

// DiscoveryScan is a scan's progress, as far as it has synced.
type DiscoveryScan struct {
	ID       string      `json:"id"`
	Status   string      `json:"status" enum:"queued,running,completed,cancelled,failed"`
	Scanner  string      `json:"scanner" doc:"the name of the scanning computer"`
	Started  time.Time   `json:"started,omitzero"`
	Updated  time.Time   `json:"updated"`
	Total    int         `json:"total" doc:"the number of addresses"`
	Done     int         `json:"done"`
	Found    int         `json:"found" doc:"the number of addresses that answered"`
	WithSNMP int         `json:"withSnmp"`
	Warnings []i18n.Text `json:"warnings"`
}

// IsActive reports whether the scan has yet to end.
func (s DiscoveryScan) IsActive() bool { return discovery.Progress{Status: s.Status}.IsActive() }

// StartDiscoveryScan says from where to scan.
type StartDiscoveryScan struct {
	Here bool `json:"here,omitempty" doc:"scan from this device instead of the range's node"`
}

type startScanInput struct {
	api.ByID
	Body StartDiscoveryScan
}

// ScanJob returns the job that runs a device's scans.
func ScanJob() scheduler.Job {
	return scheduler.Job{
		Name: "discovery", On: scheduler.OnEveryDevice, Interval: 2 * time.Second, Failure: "a network scan could not be recorded",
		Run: func(ctx context.Context, env *scheduler.Env) error {
			services := scheduler.State[api.Services](env)
			return api.SiteCache[discoveryservice.Queue](services).RunDue(ctx, env, services.Unseal)
		},
	}
}

func scanView(r *api.ReadContext, scan *record.State) DiscoveryScan {
	p := discovery.ProgressOf(scan)
	return DiscoveryScan{
		ID: scan.ID.String(), Status: p.Status, Scanner: r.Desk.NameOf(scan.Ref(discovery.FieldScanner)), Started: p.Started,
		Updated: p.Updated, Total: p.Total, Done: p.Done, Found: p.Found, WithSNMP: p.WithSNMP, Warnings: p.Warnings(),
	}
}

// startScan requests a scan. If the same device already has one of this range that has not ended, it returns that one.
func startScan(ctx context.Context, r *api.ReadContext, in *startScanInput) (DiscoveryScan, error) {
	state, err := r.Find(ctx, discovery.KindRange, in.ID)
	if err := cmp.Or(api.CheckPermission(r.Services, discovery.Permission), err); err != nil {
		return DiscoveryScan{}, err
	}
	s, here := discovery.RangeOf(state), identity.DeviceRecord(r.Device)
	device := cmp.Or(s.Node, here)
	if in.Body.Here {
		device = here
	}
	if err := cmp.Or(discoveryservice.CheckScan(r.Cache, s, device), checkSiteIsHeld(r, s)); err != nil {
		return DiscoveryScan{}, err
	}
	if device != here && r.Sync.Status().Outage != nil {
		return DiscoveryScan{}, fault.New(fault.Unavailable, opScan, i18n.T(
			"netscan.nodeUnreachable", "The sync nodes are unavailable. Scan from one of the range's laptops, or try again later.",
		))
	}
	for _, scan := range discoveryservice.ScansBy(r.Cache, s.ID, device) {
		if discovery.ProgressOf(scan).IsActive() {
			return scanView(r, scan), nil
		}
	}
	request := discoveryservice.ScanCreation(s, device)
	if request.ID = uuid.Must(uuid.NewV7()); device == here {
		api.SiteCache[discoveryservice.Queue](r.Services).Expect(request.ID)
	}
	scan, err := r.Desk.Create(ctx, r.Actor, request)
	if err != nil {
		return DiscoveryScan{}, err
	}
	return scanView(r, scan), nil
}

// checkSiteIsHeld fails on a desktop that does not sync the range's site, and so has neither its scans nor its assets.
func checkSiteIsHeld(r *api.ReadContext, s discovery.Range) error {
	device := r.Cache.Get(identity.DeviceRecord(r.Device))
	if device == nil || discoveryservice.IsNode(device) || slices.Contains(identity.SitesOf(device), s.Site) {
		return nil
	}
	return fault.New(fault.Forbidden, opScan, i18n.T(
		"netscan.otherSite", "This computer does not sync the site {{.site}}. Scan and review this range on one that does.", "site", s.Site,
	))
}

// cancelScan asks the scanning device to stop. It does nothing if the scan has ended.
func cancelScan(ctx context.Context, r *api.ReadContext, in *api.ByID) (DiscoveryScan, error) {
	scan, err := r.Find(ctx, discovery.KindScan, in.ID)
	if err != nil {
		return DiscoveryScan{}, err
	}
	view := scanView(r, scan)
	if view.IsActive() {
		view.Status = discovery.Cancelled
		_, err = r.Edit(ctx, scan.ID, "edit", scan.SetMutation(discovery.FieldCancelled, record.Flag(true)))
	}
	return view, err
}
