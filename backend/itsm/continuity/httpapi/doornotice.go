package httpapi

import (
	"context"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/i18n"
	"holdfast/backend/format/markdown"
	"holdfast/backend/format/pdf"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// downloadStatusPDF returns the current and planned outages as a door notice in large type. A current outage has a blank for the number
// to call, because the usual one may be affected.
func downloadStatusPDF(
	_ context.Context, r *site.ReadContext, _ *site.LocaleParams, localizer site.Localizer,
) (*huma.StreamResponse, error) {
	letter, err := r.Letterhead(localizer.Text(i18n.T("continuity.itStatus", "IT status")), "", localizer)
	if err != nil {
		return nil, err
	}
	letter.Large = true
	notice, board := pdf.New(letter), continuityservice.BuildStatusBoard(r, 1)
	notice.Title("", letter.Title+" · "+localizer.DateTimeWithZone(board.At))
	if len(board.Current) == 0 {
		notice.Poster(localizer.Text(i18n.T("continuity.noOutages", "No known outages.")))
	}
	for i, view := range slices.Concat(board.Current, board.Coming) {
		message := markdown.Unescape(markdown.StripMarkers(view.Message))
		texts := append(view.Sentences(board.At, localizer), strings.Split(message, "\n")...)
		if i < len(board.Current) {
			texts = append(texts, continuityservice.WithBlank(localizer.Text(continuityservice.NoticeContact)))
		}
		notice.Poster(view.Outage.Title, texts...)
	}
	return web.DownloadPDF(letter.Title, notice)
}
