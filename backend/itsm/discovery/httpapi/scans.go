package httpapi

import (
	"cmp"
	"context"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/itsm/discovery"
	discoveryservice "holdfast/backend/itsm/discovery/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// StartDiscoveryScan says from where to scan.
type StartDiscoveryScan struct {
	Here bool `json:"here,omitempty" doc:"scan from this device instead of the range's node"`
}

type startScanInput struct {
	web.ByID
	Body StartDiscoveryScan
}

// startScan requests a scan. If the same device already has one of this range that has not ended, it returns that one.
func startScan(ctx context.Context, r *site.ReadContext, in *startScanInput) (discoveryservice.DiscoveryScan, error) {
	state, err := r.Find(ctx, discovery.KindRange, in.ID)
	if err := cmp.Or(site.CheckPermission(r.Services, discovery.Permission), err); err != nil {
		return discoveryservice.DiscoveryScan{}, err
	}
	s, here := discovery.RangeOf(state), identity.DeviceRecord(r.Device)
	device := cmp.Or(s.Node, here)
	if in.Body.Here {
		device = here
	}
	if err := cmp.Or(discoveryservice.CheckScan(r.Cache, s, device), discoveryservice.CheckSiteIsHeld(r, s)); err != nil {
		return discoveryservice.DiscoveryScan{}, err
	}
	if device != here && r.Sync.Status().Outage != nil {
		return discoveryservice.DiscoveryScan{}, fault.New(fault.Unavailable, discoveryservice.OpScan, i18n.T(
			"netscan.nodeUnreachable", "The sync nodes are unavailable. Scan from one of the range's laptops, or try again later.",
		))
	}
	for _, scan := range discoveryservice.ScansBy(r.Cache, s.ID, device) {
		if discovery.ProgressOf(scan).IsActive() {
			return discoveryservice.ScanView(r, scan), nil
		}
	}
	request := discoveryservice.ScanCreation(s, device)
	if request.ID = uuid.Must(uuid.NewV7()); device == here {
		site.SiteCache[discoveryservice.Queue](r.Services).Expect(request.ID)
	}
	scan, err := r.Desk.Create(ctx, r.Actor, request)
	if err != nil {
		return discoveryservice.DiscoveryScan{}, err
	}
	return discoveryservice.ScanView(r, scan), nil
}
