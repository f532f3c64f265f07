package httpapi

import (
	"context"
	"io"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/i18n"
	"holdfast/backend/format/atom"
	"holdfast/backend/format/htmldoc"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/site"
	"holdfast/backend/site/print"
	"holdfast/backend/web"
)

// downloadStatusHTML returns the status page as an HTML file, with the availability and the outages of the last in.Days days.
func downloadStatusHTML(
	_ context.Context, r *site.ReadContext, in *continuityservice.StatusInput, localizer site.Localizer,
) (*huma.StreamResponse, error) {
	letter, err := print.For(r.Services).Letterhead(localizer.Text(i18n.T("continuity.itStatus", "IT status")), "", localizer)
	if err != nil {
		return nil, err
	}
	page := htmldoc.New(letter)
	continuityservice.BuildStatusBoard(r.At(in.Site), in.Days).Render(page, localizer)
	return web.Download(site.MediaHTML, "status.html", func(_ context.Context, w io.Writer) error { return page.Write(w) }), nil
}

func downloadStatusPDF(
	_ context.Context, r *site.ReadContext, _ *site.LocaleParams, localizer site.Localizer,
) (*huma.StreamResponse, error) {
	name, notice, err := continuityservice.StatusPDF(r, localizer)
	if err != nil {
		return nil, err
	}
	return web.DownloadPDF(name, notice)
}

// downloadStatusFeed returns the status updates of all services as an Atom feed.
func downloadStatusFeed(
	_ context.Context, r *site.ReadContext, _ *site.LocaleParams, localizer site.Localizer,
) (*huma.StreamResponse, error) {
	feed, err := continuityservice.StatusFeed(r, localizer, nil)
	if err != nil {
		return nil, err
	}
	return web.Download(atom.MediaType, "status.atom", func(_ context.Context, w io.Writer) error { return feed.Write(w) }), nil
}
