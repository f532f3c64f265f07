package service

import (
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/format/pdf"
	"holdfast/backend/format/tabular"
	"holdfast/backend/site"
	"holdfast/backend/site/print"
)

// DocumentParams holds the query parameters of the export of a governance document.
type DocumentParams struct {
	site.LocaleParams
	Format     string `query:"format" enum:"pdf,xlsx,csv" default:"pdf"`
	Restricted bool   `query:"restricted" doc:"also include the restricted records that you may read"`
}

// Params gives access to the parameters of an input that embeds them.
func (p *DocumentParams) Params() *DocumentParams { return p }

// Document is a register for an auditor, in the reader's language and independent of the file format.
type Document struct {
	FileName, Title string
	Facts           []pdf.Field // short values, such as the version
	texts           []pdf.Field // sections before the summary, such as the scope
	Summary         tabular.Sheet
	Notes           []string
	MissingSites    site.MissingSites // set if the document counts the records of sites
	Entries         tabular.Sheet     // one value in each column, for spreadsheets
	Printed         pdf.Table         // the same entries in the few columns that fit a page
}

var summaryTitle = i18n.T("governance.documentSummary", "Summary")

// CoverSheet returns the first sheet of the workbook, with everything but the entries.
func (d *Document) CoverSheet(localizer site.Localizer) *tabular.Sheet {
	cover := d.Summary
	cover.Name, cover.Intro = localizer.Text(summaryTitle), []string{d.Title}
	for _, field := range slices.Concat(d.Facts, d.texts) {
		cover.Intro = append(cover.Intro, field.Name+": "+field.Value)
	}
	cover.Intro = append(cover.Intro, d.Notes...)
	return &cover
}

// AddExportDetails states who exported the document, when, and whether it may include restricted records. It returns the letterhead.
func (d *Document) AddExportDetails(r *site.ReadContext, restricted bool, localizer site.Localizer) (pdf.Options, error) {
	letterhead, err := print.For(r.Services).Letterhead(d.Title, "", localizer)
	if err != nil {
		return letterhead, err
	}
	d.Facts = slices.Concat([]pdf.Field{
		{Name: localizer.Text(i18n.T("governance.documentOrganisation", "Organisation")), Value: letterhead.Organisation},
		{Name: localizer.Text(i18n.T("governance.documentDate", "As of")), Value: localizer.DateTimeWithZone(r.AsOf)},
	}, d.Facts, []pdf.Field{
		{
			Name:  localizer.Text(i18n.T("governance.documentAuthor", "Exported by")),
			Value: orDash(r.Desk.NameOf(r.Actor.Person)),
		},
	})
	restriction := localizer.Text(i18n.T("governance.documentUnrestricted", "Records that are restricted to a team are not included."))
	if restricted {
		restriction = localizer.Text(i18n.T("governance.documentRestricted", "Confidential: may include restricted records."))
		letterhead.Marking = restriction
	}
	d.Notes = append(slices.DeleteFunc(d.Notes, func(note string) bool { return note == "" }), restriction)
	d.Notes = d.MissingSites.Notes(localizer.Locale, d.Notes)
	return letterhead, nil
}
