package print

import (
	"cmp"
	"slices"
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/format/markdown"
	"holdfast/backend/format/pdf"
	"holdfast/backend/site"
)

// Letterhead returns the options for a PDF: its title, language, print time and letterhead. If the configured letterhead is incomplete, the
// site with that code ("" for the reader's) supplies a missing name, and its address lines are appended.
func (v *Printer) Letterhead(title, siteCode string, localizer site.Localizer) (pdf.Options, error) {
	letterhead := pdf.Options{Title: title, Locale: localizer.Locale, Printed: v.Now().In(localizer.Location)}
	v.Brand(&letterhead)
	if letterhead.Organisation != "" && len(letterhead.Address) > 0 {
		return letterhead, nil
	}
	state, err := v.SiteByCode(cmp.Or(siteCode, v.Site))
	if err != nil || state == nil {
		return letterhead, err
	}
	letterhead.Organisation = cmp.Or(letterhead.Organisation, state.Shown(identity.FieldTitle).AsText())
	letterhead.Address = slices.Clone(letterhead.Address) // the configuration's slice is shared by all requests
	for line := range strings.Lines(markdown.PlainText(state.Shown(identity.FieldAddress).AsText())) {
		if line = strings.TrimSpace(line); line != "" {
			letterhead.Address = append(letterhead.Address, line)
		}
	}
	return letterhead, nil
}

// LabelSheet returns the page layout for printing adhesive labels that has the given key in pdf.Sheets. It panics for an unknown key.
func LabelSheet(key string) pdf.Sheet {
	sheets := pdf.Sheets()
	return sheets[slices.IndexFunc(sheets, func(s pdf.Sheet) bool { return s.Key == key })]
}
