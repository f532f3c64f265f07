package service

import (
	"context"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/continuity/plan"
	"holdfast/backend/site"
)

// PaperNumberIssuer is the desktop that issues ticket numbers on paper, elected among the site's connected desktops.
type PaperNumberIssuer struct {
	Device site.Ref  `json:"device"`
	Person *site.Ref `json:"person,omitempty"`
	You    bool      `json:"you"`
}

// GetPaperNumberIssuer returns which desktop issues paper ticket numbers, among this device and the connected desktops of its site,
// with its user and whether it is this device. The choice is computed and not saved.
func GetPaperNumberIssuer(_ context.Context, r *site.ReadContext) (PaperNumberIssuer, error) {
	own := identity.DeviceRecord(r.Device)
	desktops := []record.ID{own}
	for _, peer := range r.Sync.Status().Peers {
		id, _ := site.ParseID(peer.Device) // an invalid id matches no record
		device := r.Cache.Get(id)
		if peer.Connected && device != nil && device.Shown(identity.FieldSite).AsText() == r.Actor.Site &&
			len(device.Shown(identity.FieldPerson)) > 0 {
			desktops = append(desktops, id)
		}
	}
	elected := plan.ElectNumberIssuer(desktops)
	issuer := PaperNumberIssuer{Device: *r.Ref(elected), You: elected == own}
	if device := r.Cache.Get(elected); device != nil {
		issuer.Person = r.Ref(device.Shown(identity.FieldPerson).AsRef())
	}
	return issuer, nil
}
