package httpapi

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/site"
	"holdfast/backend/site/emergencypack"
	"holdfast/backend/web"
)

// registerPacks adds the routes that read and save the emergency pack's settings, and download it as PDF or HTML.
func (s routes) registerPacks(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/continuity/pack", "get-pack-order", "Get the emergency pack settings",
		web.WithoutInput(s.Server, continuityservice.GetPackSettings),
	)
	web.Handle(
		router, http.MethodPut, "/continuity/pack", "order-pack",
		"Set the emergency pack's contents and the folder in which it is kept up to date",
		web.WithReadContext(s.Server, putPackSettings),
	)
	web.HandleDownload(
		router, "/continuity/pack/paper", "pack-paper", "Download the emergency pack as a PDF, which is never encrypted", site.MediaPDF,
		web.WithDocument(s.Server, downloadPackPDF),
	)
	web.HandleDownload(
		router, "/continuity/pack/page", "pack-page", "Download the emergency pack as a single HTML file", site.MediaHTML,
		web.WithDocument(s.Server, downloadPackHTML),
	)
}

// putPackSettings validates and saves the emergency pack's settings, including its encryption, and returns the new status.
func putPackSettings(
	ctx context.Context, r *site.ReadContext, in *web.Body[continuityservice.PackSettings],
) (continuityservice.PackSettings, error) {
	if err := continuityservice.ValidatePackSettings(ctx, r, in.Body.Order); err != nil {
		return continuityservice.PackSettings{}, err
	}
	err := r.EmergencyPack.Configure(ctx, in.Body.Order, in.Body.Encrypted, in.Body.Passphrase)
	return continuityservice.PackStatus(r.Services), err
}

// packInput requests a one-off pack. It does not affect the pack that is kept up to date.
type packInput struct {
	site.LocaleParams
	Site string `query:"site" doc:"a site's code; defaults to all"`
	Role string `query:"role" doc:"an emergency role's id; defaults to all"`
}

// downloadPackPDF renders a one-off emergency pack for a site and role as a PDF. It is never encrypted.
func downloadPackPDF(ctx context.Context, r *site.ReadContext, in *packInput, localizer site.Localizer) (*huma.StreamResponse, error) {
	files, err := continuityservice.RenderPack(
		ctx, r, emergencypack.State{Order: emergencypack.Order{Site: in.Site, Role: in.Role}}, localizer,
	)
	return web.DownloadBytes(site.MediaPDF, emergencypack.PDFName, files.PDF), err
}

// downloadPackHTML renders a one-off emergency pack for a site and role as one HTML file. It is encrypted if this device's pack is.
func downloadPackHTML(ctx context.Context, r *site.ReadContext, in *packInput, localizer site.Localizer) (*huma.StreamResponse, error) {
	settings, err := r.EmergencyPack.State()
	if err != nil {
		return nil, err
	}
	settings.Site, settings.Role = in.Site, in.Role
	files, err := continuityservice.RenderPack(ctx, r, settings, localizer)
	return web.DownloadBytes(site.MediaHTML, emergencypack.HTMLName, files.HTML), err
}
