package httpapi

import (
	"bytes"
	"cmp"
	"context"
	"net/http"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
	"holdfast/app/emergencypack"
	"holdfast/backend/core/fault"
	"holdfast/backend/format/htmldoc"
	"holdfast/backend/format/pdf"
	"holdfast/backend/itsm/continuity/plan"
)

// PackOrder is what goes into this device's emergency pack, and how that stands.
type PackOrder struct {
	emergencypack.Order
	Encrypted  bool      `json:"encrypted,omitempty"`
	Passphrase string    `json:"passphrase,omitempty" writeOnly:"true" doc:"at least 12 characters; left out, it stays as it is. It is not kept"`
	Written    time.Time `json:"written,omitzero" readOnly:"true" doc:"into the folder"`
	Trouble    string    `json:"trouble,omitempty" readOnly:"true" doc:"why it is not current"`
}

func (s routes) registerPacks(router huma.API) {
	api.Handle(router, http.MethodGet, "/continuity/pack", "get-pack-order", "What goes into the emergency pack", api.WithReading(s.Server, packOrder))
	api.Handle(router, http.MethodPut, "/continuity/pack", "order-pack", "Say what goes into it, and where it is kept current", api.WithReading(s.Server, orderPack))
	api.HandleDownload(router, "/continuity/pack/paper", "pack-paper", "The emergency pack to print, never encrypted", api.MediaPDF, api.WithDocument(s.Server, packPaper))
	api.HandleDownload(router, "/continuity/pack/page", "pack-page", "The emergency pack as one file for any browser", api.MediaHTML, api.WithDocument(s.Server, packPage))
}

func packStanding(v *api.Services) PackOrder {
	kept, err := v.Pack.Kept()
	if err != nil {
		kept.Trouble = fault.SentenceOf(err)
	}
	return PackOrder{Order: kept.Order, Encrypted: kept.Lock != nil, Written: kept.Written, Trouble: kept.Trouble}
}

func packOrder(_ context.Context, r *api.Reading, _ *api.None) (PackOrder, error) {
	return packStanding(r.Services), nil
}

func orderPack(ctx context.Context, r *api.Reading, in *api.Body[PackOrder]) (PackOrder, error) {
	if err := checkOrder(ctx, r, in.Body.Order); err != nil {
		return PackOrder{}, err
	}
	err := r.Pack.Place(ctx, in.Body.Order, in.Body.Encrypted, in.Body.Passphrase)
	return packStanding(r.Services), err
}

func checkOrder(ctx context.Context, r *api.Reading, order emergencypack.Order) error {
	site, err := r.SiteByCode(order.Site)
	if err == nil && site == nil && order.Site != "" {
		return fault.Newf(fault.Invalid, "api.checkOrder", "No site has the code %q.", order.Site)
	}
	if err == nil && order.Role != "" {
		_, err = r.Find(ctx, plan.KindRole, order.Role)
	}
	return err
}

// packInput asks for one pack, and changes nothing of the one that is kept current.
type packInput struct {
	api.Reader
	Site string `query:"site" doc:"a site's code; all when left out"`
	Role string `query:"role" doc:"an emergency role's id; all when left out"`
}

func packPaper(ctx context.Context, r *api.Reading, in *packInput, reader api.Localizer) (*huma.StreamResponse, error) {
	files, err := packFiles(ctx, r, emergencypack.Kept{Order: emergencypack.Order{Site: in.Site, Role: in.Role}}, reader)
	return api.DownloadBytes(api.MediaPDF, emergencypack.PaperName, files.Paper), err
}

func packPage(ctx context.Context, r *api.Reading, in *packInput, reader api.Localizer) (*huma.StreamResponse, error) {
	kept, err := r.Pack.Kept()
	if err != nil {
		return nil, err
	}
	kept.Site, kept.Role = in.Site, in.Role
	files, err := packFiles(ctx, r, kept, reader)
	return api.DownloadBytes(api.MediaHTML, emergencypack.PageName, files.Page), err
}

// EmergencyPack makes the files of an order from what this device holds now.
func EmergencyPack(ctx context.Context, v *api.Services, kept emergencypack.Kept) (emergencypack.Files, error) {
	reader, err := (&api.Reader{Language: kept.Language, Zone: kept.Zone}).Localizer(v)
	if err != nil {
		return emergencypack.Files{}, err
	}
	return packFiles(ctx, v.NewReading(), kept, reader)
}

func packFiles(ctx context.Context, r *api.Reading, kept emergencypack.Kept, reader api.Localizer) (emergencypack.Files, error) {
	letter, err := r.Letterhead(reader.Translate("Emergency pack"), kept.Site, reader)
	if err := cmp.Or(err, checkOrder(ctx, r, kept.Order)); err != nil {
		return emergencypack.Files{}, err
	}
	letter.Large = true
	sheets, page := pdf.New(letter), htmldoc.New(letter)
	if err := (&packing{Reading: r, order: kept.Order, reader: reader}).layOut(ctx, sheets, page); err != nil {
		return emergencypack.Files{}, err
	}
	var pdf, html bytes.Buffer
	if err := sheets.Write(&pdf); err != nil {
		return emergencypack.Files{}, err
	}
	if kept.Lock != nil {
		err = page.WriteLocked(&html, kept.Lock, pdf.Bytes())
		return emergencypack.Files{Page: html.Bytes()}, err
	}
	err = page.Write(&html)
	return emergencypack.Files{Paper: pdf.Bytes(), Page: html.Bytes()}, err
}
