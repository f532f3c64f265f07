package service

import (
	"context"
	"crypto/rand"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/pdf"
	"holdfast/backend/itsm/continuity/plan"
	"holdfast/backend/site"
	"holdfast/backend/site/print"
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

// PaperNumbersPDF returns label sheets with a new random batch of paper ticket numbers, and their name. Each number is on three labels:
// for the requester, for the paper form and for the faulty device. Nothing is saved.
func PaperNumbersPDF(r *site.ReadContext, localizer site.Localizer) (string, *pdf.Document, error) {
	const pages = 3
	var lot [5]byte
	if _, err := rand.Read(lot[:]); err != nil {
		return "", nil, err
	}
	sheet := print.LabelSheet("L7160")
	var labels []pdf.Label
	for _, number := range plan.PaperNumbers(r.Actor.Site, lot, pages*sheet.Down) {
		for _, name := range []i18n.Text{
			i18n.T("continuity.labelForRequester", "For the requester"), i18n.T("continuity.labelForForm", "For the paper form"),
			i18n.T("continuity.labelForDevice", "For the device"),
		} {
			labels = append(labels, pdf.Label{Code: number, Name: localizer.Text(name)})
		}
	}
	letter := pdf.Options{
		Title: localizer.Text(i18n.T("continuity.labels", "Labels")), Locale: localizer.Locale, Printed: r.AsOf.In(localizer.Location),
	}
	p, err := pdf.Labels(letter, sheet, 0, labels)
	return letter.Title, p, err
}
