package httpapi

import (
	"context"

	"github.com/danielgtaylor/huma/v2"

	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/site"
	"holdfast/backend/site/emergencypack"
	"holdfast/backend/web"
)

func getPackSettings(_ context.Context, r *web.Request) (continuityservice.PackSettings, error) {
	return continuityservice.PackStatus(r.Parts.EmergencyPack), nil
}

func putPackSettings(
	ctx context.Context, r *web.Request, in *web.Body[continuityservice.PackSettings],
) (continuityservice.PackSettings, error) {
	return continuityservice.SavePackSettings(ctx, r.ReadContext, r.Parts.EmergencyPack, in.Body)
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
func downloadPackHTML(ctx context.Context, r *web.Request, in *packInput, localizer site.Localizer) (*huma.StreamResponse, error) {
	settings, err := r.Parts.EmergencyPack.State()
	if err != nil {
		return nil, err
	}
	settings.Site, settings.Role = in.Site, in.Role
	files, err := continuityservice.RenderPack(ctx, r.ReadContext, settings, localizer)
	return web.DownloadBytes(site.MediaHTML, emergencypack.HTMLName, files.HTML), err
}
