package api

import (
	"bytes"
	"cmp"
	"context"
	"net/http"
	"time"

	"github.com/danielgtaylor/huma/v2"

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

func (s *Server) registerPacks(router huma.API) {
	Handle(router, http.MethodGet, "/continuity/pack", "get-pack-order", "What goes into the emergency pack", WithReading(s, (*Reading).packOrder))
	Handle(router, http.MethodPut, "/continuity/pack", "order-pack", "Say what goes into it, and where it is kept current", WithReading(s, (*Reading).orderPack))
	HandleDownload(router, "/continuity/pack/paper", "pack-paper", "The emergency pack to print, never encrypted", mediaPDF, WithDocument(s, (*Reading).packPaper))
	HandleDownload(router, "/continuity/pack/page", "pack-page", "The emergency pack as one file for any browser", mediaHTML, WithDocument(s, (*Reading).packPage))
}

func (v *Services) packStanding() PackOrder {
	kept, err := v.Pack.Kept()
	if err != nil {
		kept.Trouble = fault.SentenceOf(err)
	}
	return PackOrder{Order: kept.Order, Encrypted: kept.Lock != nil, Written: kept.Written, Trouble: kept.Trouble}
}

func (r *Reading) packOrder(_ context.Context, _ *None) (PackOrder, error) {
	return r.packStanding(), nil
}

func (r *Reading) orderPack(ctx context.Context, in *Body[PackOrder]) (PackOrder, error) {
	if err := r.checkOrder(ctx, in.Body.Order); err != nil {
		return PackOrder{}, err
	}
	err := r.Pack.Place(ctx, in.Body.Order, in.Body.Encrypted, in.Body.Passphrase)
	return r.packStanding(), err
}

func (r *Reading) checkOrder(ctx context.Context, order emergencypack.Order) error {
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
	Reader
	Site string `query:"site" doc:"a site's code; all when left out"`
	Role string `query:"role" doc:"an emergency role's id; all when left out"`
}

func (r *Reading) packPaper(ctx context.Context, in *packInput, reader Localizer) (*huma.StreamResponse, error) {
	files, err := r.packFiles(ctx, emergencypack.Kept{Order: emergencypack.Order{Site: in.Site, Role: in.Role}}, reader)
	return DownloadBytes(mediaPDF, emergencypack.PaperName, files.Paper), err
}

func (r *Reading) packPage(ctx context.Context, in *packInput, reader Localizer) (*huma.StreamResponse, error) {
	kept, err := r.Pack.Kept()
	if err != nil {
		return nil, err
	}
	kept.Site, kept.Role = in.Site, in.Role
	files, err := r.packFiles(ctx, kept, reader)
	return DownloadBytes(mediaHTML, emergencypack.PageName, files.Page), err
}

// EmergencyPack makes the files of an order from what this device holds now.
func (v *Services) EmergencyPack(ctx context.Context, kept emergencypack.Kept) (emergencypack.Files, error) {
	reader, err := (&Reader{Language: kept.Language, Zone: kept.Zone}).Localizer(v)
	if err != nil {
		return emergencypack.Files{}, err
	}
	return v.NewReading().packFiles(ctx, kept, reader)
}

func (r *Reading) packFiles(ctx context.Context, kept emergencypack.Kept, reader Localizer) (emergencypack.Files, error) {
	letter, err := r.Letterhead(reader.Translate("Emergency pack"), kept.Site, reader)
	if err := cmp.Or(err, r.checkOrder(ctx, kept.Order)); err != nil {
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
