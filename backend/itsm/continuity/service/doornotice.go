package service

import (
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/site"
)

// NoticeContact labels the blank on a door notice for the number to call.
var NoticeContact = i18n.T("pack.noticeContact", "For urgent matters, call:")

// WithBlank returns a label above a line to fill in by hand.
func WithBlank(label string) string { return label + "\n" + strings.Repeat("_", 44) }

// addDoorNotice adds a chapter to the emergency pack: an "IT outage" poster with blanks, to be filled in by hand when nothing can be
// printed.
func (p *packBuilder) addDoorNotice() {
	var fields []string
	for _, label := range []i18n.Text{
		i18n.T("pack.noticeAffected", "Affected services:"), i18n.T("pack.noticeSince", "Since:"),
		i18n.T("pack.noticeExpected", "Expected until:"), i18n.T("pack.noticeWorkaround", "In the meantime, please:"),
		NoticeContact, i18n.T("pack.noticeNextUpdate", "Next update:"),
	} {
		fields = append(fields, WithBlank(p.localizer.Text(label)))
	}
	p.chapters = append(p.chapters, chapter{label: p.localizer.Text(
		i18n.T("pack.doorNotice", "Door notice"),
	), write: func(d site.Document) {
		d.Poster(p.localizer.Text(i18n.T("pack.noticeHeadline", "IT outage")), fields...)
	}})
}
