package service

import (
	"cmp"
	"context"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/pdf"
	"holdfast/backend/itsm/asset"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
	"holdfast/backend/site/print"
)

const sheetTicketsMax = 200

// printSheet returns the sheet that a technician takes to a site. Paper is easily left behind, so it has no restricted tickets.
func printSheet(ctx context.Context, r *site.ReadContext, id string, l site.Localizer) (string, *pdf.Document, error) {
	state, err := r.Find(ctx, identity.Site, id)
	if err != nil {
		return "", nil, err
	}
	code, name := state.Text(identity.FieldCode), state.Text(identity.FieldTitle)
	l.Location = r.ZoneOfSite(code)
	what := l.Text(i18n.T("branch.sheet", "Site sheet"))
	letter, err := print.For(r.Services).Letterhead(what+" "+name, code, l)
	if err != nil {
		return "", nil, err
	}
	sheet := pdf.New(letter)
	sheet.Title(what, name+" ("+code+")")
	kind, _ := r.Kinds.Kind(identity.Site)
	for _, field := range []string{identity.FieldAddress, identity.FieldAccessNotes} {
		if definition, _ := kind.Field(field); state.Text(field) != "" {
			sheet.Heading(l.Term(definition.Label))
			sheet.Markdown(state.Text(field), true)
		}
	}
	section := func(heading i18n.Text, table pdf.Table) {
		if len(table.Rows) > 0 {
			sheet.Heading(l.Text(heading))
			sheet.Table(table)
		}
	}
	contacts := l.NewTable(i18n.Term("Name"), i18n.Term("Phone"), i18n.Term("Email"))
	for _, contact := range contactsOf(r, state) {
		contacts.Rows = append(contacts.Rows, []string{contact.Name, contact.Phone, contact.Email})
	}
	section(i18n.Term("Local contacts"), contacts)
	lines := l.NewTable(i18n.Term("Number"), i18n.Term("Name"), i18n.Term("Location"))
	unrestricted := r.WithoutRestricted().NewReadContext()
	for _, line := range linesAt(unrestricted, code) {
		lines.Rows = append(lines.Rows, []string{line.Text(record.FieldNumber), line.Text(asset.FieldName), line.Text(asset.FieldLocation)})
	}
	section(i18n.T("branch.lines", "Internet lines"), lines)
	tickets := l.NewTable(i18n.Term("Number"), i18n.Term("Title"), i18n.Term("Location"), i18n.Term("Assignee"), i18n.Term("Due date"))
	jobs, _ := ticketservice.WorkAtSite(unrestricted, code, sheetTicketsMax+1)
	for _, job := range jobs[:min(len(jobs), sheetTicketsMax)] {
		due := ""
		if job.Due != nil {
			due = l.DateTime(*job.Due)
		}
		tickets.Rows = append(
			tickets.Rows, []string{cmp.Or(job.Number, job.Provisional), job.Title, job.Place, job.Assignee.TitleOrEmpty(), due},
		)
	}
	section(i18n.T("branch.openTickets", "Open tickets"), tickets)
	if len(jobs) > sheetTicketsMax {
		sheet.Note(
			l.Text(i18n.T("branch.moreTickets", "Only the {{.count}} tickets that are due first are listed.", "count", sheetTicketsMax)),
		)
	}
	if !r.Desk.SyncsSite(code) {
		sheet.Note(l.Text(i18n.T("branch.notSynced", "This device does not sync the site, so its tickets and lines are missing.")))
	}
	return letter.Title, sheet, cmp.Or(r.Cache.Err(), unrestricted.Cache.Err())
}
