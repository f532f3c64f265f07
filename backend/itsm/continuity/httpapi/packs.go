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
	"holdfast/backend/core/i18n"
	"holdfast/backend/format/htmldoc"
	"holdfast/backend/format/pdf"
	"holdfast/backend/itsm/continuity/plan"
)

// PackSettings holds the settings and the status of this device's emergency pack.
type PackSettings struct {
	emergencypack.Order
	Encrypted  bool      `json:"encrypted,omitempty"`
	Passphrase string    `json:"passphrase,omitempty" writeOnly:"true" doc:"at least 12 characters; unchanged if omitted. It is not stored"`
	Written    time.Time `json:"written,omitzero" readOnly:"true" doc:"when the pack was last written to the folder"`
	Trouble    i18n.Text `json:"trouble,omitzero" readOnly:"true" doc:"why the pack is out of date"`
}

// registerPacks adds the routes that read and save the emergency pack's settings, and download it as PDF or HTML.
func (s routes) registerPacks(router *api.Router) {
	api.Handle(
		router, http.MethodGet, "/continuity/pack", "get-pack-order", "Get the emergency pack settings",
		api.WithReadContext(s.Server, getPackSettings),
	)
	api.Handle(
		router, http.MethodPut, "/continuity/pack", "order-pack",
		"Set the emergency pack's contents and the folder in which it is kept up to date",
		api.WithReadContext(s.Server, putPackSettings),
	)
	api.HandleDownload(
		router, "/continuity/pack/paper", "pack-paper", "Download the emergency pack as a PDF, which is never encrypted", api.MediaPDF,
		api.WithDocument(s.Server, downloadPackPDF),
	)
	api.HandleDownload(
		router, "/continuity/pack/page", "pack-page", "Download the emergency pack as a single HTML file", api.MediaHTML,
		api.WithDocument(s.Server, downloadPackHTML),
	)
}

// packStatus returns the settings and status of this device's emergency pack. An error in reading them is reported in Trouble.
func packStatus(v *api.Services) PackSettings {
	settings, err := v.EmergencyPack.State()
	if err != nil {
		settings.Trouble = fault.MessageOf(err)
	}
	return PackSettings{Order: settings.Order, Encrypted: settings.Lock != nil, Written: settings.Written, Trouble: settings.Trouble}
}

// getPackSettings returns the settings and status of this device's emergency pack, the continuity plans' offline PDF and HTML copy.
func getPackSettings(_ context.Context, r *api.ReadContext, _ *api.None) (PackSettings, error) {
	return packStatus(r.Services), nil
}

// putPackSettings validates and saves the emergency pack's settings, including its encryption, and returns the new status.
func putPackSettings(ctx context.Context, r *api.ReadContext, in *api.Body[PackSettings]) (PackSettings, error) {
	if err := validatePackSettings(ctx, r, in.Body.Order); err != nil {
		return PackSettings{}, err
	}
	err := r.EmergencyPack.Configure(ctx, in.Body.Order, in.Body.Encrypted, in.Body.Passphrase)
	return packStatus(r.Services), err
}

// validatePackSettings checks that the site and the emergency role in the settings exist, where they are set.
func validatePackSettings(ctx context.Context, r *api.ReadContext, order emergencypack.Order) error {
	site, err := r.SiteByCode(order.Site)
	if err == nil && site == nil && order.Site != "" {
		return fault.New(
			fault.Invalid, "api.checkOrder", i18n.T("continuity.unknownSite", "No site has the code “{{.code}}”.", "code", order.Site),
		)
	}
	if err == nil && order.Role != "" {
		_, err = r.Find(ctx, plan.KindRole, order.Role)
	}
	return err
}

// packInput requests a one-off pack. It does not affect the pack that is kept up to date.
type packInput struct {
	api.LocaleParams
	Site string `query:"site" doc:"a site's code; defaults to all"`
	Role string `query:"role" doc:"an emergency role's id; defaults to all"`
}

// downloadPackPDF renders a one-off emergency pack for a site and role as a PDF. It is never encrypted.
func downloadPackPDF(ctx context.Context, r *api.ReadContext, in *packInput, localizer api.Localizer) (*huma.StreamResponse, error) {
	files, err := renderPack(ctx, r, emergencypack.State{Order: emergencypack.Order{Site: in.Site, Role: in.Role}}, localizer)
	return api.DownloadBytes(api.MediaPDF, emergencypack.PDFName, files.PDF), err
}

// downloadPackHTML renders a one-off emergency pack for a site and role as one HTML file. It is encrypted if this device's pack is.
func downloadPackHTML(ctx context.Context, r *api.ReadContext, in *packInput, localizer api.Localizer) (*huma.StreamResponse, error) {
	settings, err := r.EmergencyPack.State()
	if err != nil {
		return nil, err
	}
	settings.Site, settings.Role = in.Site, in.Role
	files, err := renderPack(ctx, r, settings, localizer)
	return api.DownloadBytes(api.MediaHTML, emergencypack.HTMLName, files.HTML), err
}

// EmergencyPack renders the pack's files from this device's current data.
func EmergencyPack(ctx context.Context, v *api.Services, settings emergencypack.State) (emergencypack.Files, error) {
	localizer, err := (&api.LocaleParams{Language: settings.Language, Zone: settings.Zone}).Localizer(v)
	if err != nil {
		return emergencypack.Files{}, err
	}
	return renderPack(ctx, v.NewReadContext(), settings, localizer)
}

// renderPack renders the emergency pack as a PDF and an HTML page. If settings.Lock is set, it returns only the page, encrypted and
// with the PDF embedded.
func renderPack(
	ctx context.Context, r *api.ReadContext, settings emergencypack.State, localizer api.Localizer,
) (emergencypack.Files, error) {
	r = r.WithoutRestricted().NewReadContext() // whoever finds the pack can read it
	letter, err := r.Letterhead(localizer.Text(i18n.T("continuity.emergencyPack", "Emergency pack")), settings.Site, localizer)
	if err := cmp.Or(err, validatePackSettings(ctx, r, settings.Order)); err != nil {
		return emergencypack.Files{}, err
	}
	letter.Large = true
	sheets, page := pdf.New(letter), htmldoc.New(letter)
	if err := (&packBuilder{ReadContext: r, order: settings.Order, localizer: localizer}).render(ctx, sheets, page); err != nil {
		return emergencypack.Files{}, err
	}
	var pdf, html bytes.Buffer
	if err := sheets.Write(&pdf); err != nil {
		return emergencypack.Files{}, err
	}
	if settings.Lock != nil {
		err = page.WriteLocked(&html, settings.Lock, pdf.Bytes())
		return emergencypack.Files{HTML: html.Bytes()}, err
	}
	err = page.Write(&html)
	return emergencypack.Files{PDF: pdf.Bytes(), HTML: html.Bytes()}, err
}
