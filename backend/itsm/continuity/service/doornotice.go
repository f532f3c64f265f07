package service

import (
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/format/markdown"
	"holdfast/backend/format/pdf"
	"holdfast/backend/site"
	"holdfast/backend/site/print"
)

// NoticeContact labels the blank on a door notice for the number to call.
var NoticeContact = i18n.T("pack.noticeContact", "For urgent matters, call:")

// withBlank returns a label above a line to fill in by hand.
func withBlank(label string) string { return label + "\n" + strings.Repeat("_", 44) }

// addDoorNotice adds a chapter to the emergency pack: an "IT outage" poster with blanks, to be filled in by hand when nothing can be
// printed.
func (p *packBuilder) addDoorNotice() {
	var fields []string
	for _, label := range []i18n.Text{
		i18n.T("pack.noticeAffected", "Affected services:"), i18n.T("pack.noticeSince", "Since:"),
		i18n.T("pack.noticeExpected", "Expected until:"), i18n.T("pack.noticeWorkaround", "In the meantime, please:"),
		NoticeContact, i18n.T("pack.noticeNextUpdate", "Next update:"),
	} {
		fields = append(fields, withBlank(p.localizer.Text(label)))
	}
	p.chapters = append(p.chapters, chapter{label: p.localizer.Text(
		i18n.T("pack.doorNotice", "Door notice"),
	), write: func(d site.Document) {
		d.Poster(p.localizer.Text(i18n.T("pack.noticeHeadline", "IT outage")), fields...)
	}})
}

// StatusPDF returns the current and planned outages as a door notice in large type, and its name. A current outage has a blank for the
// number to call, because the usual one may be affected.
func StatusPDF(r *site.ReadContext, localizer site.Localizer) (string, *pdf.Document, error) {
	letter, err := print.For(r.Services).Letterhead(localizer.Text(i18n.T("continuity.itStatus", "IT status")), "", localizer)
	if err != nil {
		return "", nil, err
	}
	letter.Large = true
	notice, board := pdf.New(letter), BuildStatusBoard(r, 1)
	notice.Title("", letter.Title+" · "+localizer.DateTimeWithZone(board.At))
	if len(board.Current) == 0 {
		notice.Poster(localizer.Text(i18n.T("continuity.noOutages", "No known outages.")))
	}
	for i, view := range slices.Concat(board.Current, board.Coming) {
		message := markdown.PlainText(view.Message)
		texts := append(view.Sentences(board.At, localizer), strings.Split(message, "\n")...)
		if i < len(board.Current) {
			texts = append(texts, withBlank(localizer.Text(NoticeContact)))
		}
		notice.Poster(view.Outage.Title, texts...)
	}
	return letter.Title, notice, nil
}
