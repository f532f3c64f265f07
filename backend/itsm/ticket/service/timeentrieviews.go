package service

import (
	"context"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/pdf"
	"holdfast/backend/itsm/ticket/visit"
	"holdfast/backend/service/sla"
	"holdfast/backend/site"
)

// TimeEntry is work that somebody logged as a duration.
type TimeEntry struct {
	ID         string    `json:"id" doc:"the id of its record, which is of the kind visit"`
	Technician *site.Ref `json:"technician"`
	Mine       bool      `json:"mine"`
	Day        string    `json:"day" example:"2026-12-01" doc:"empty if the entry has no date"`
	Minutes    int64     `json:"minutes"`
	Note       string    `json:"note"`
	Pending    bool      `json:"pending" doc:"it has edits that are not synced yet"`
}

// splitTimeEntries separates the visits on site from the time entries, keeping their order.
func splitTimeEntries(reports []visit.Report) (onSite, entries []visit.Report) {
	for _, r := range reports {
		if r.IsTimeEntry() {
			entries = append(entries, r)
		} else {
			onSite = append(onSite, r)
		}
	}
	return onSite, entries
}

// timeEntryView converts a time entry to its API form.
func timeEntryView(v *site.Services, r visit.Report, pending bool) TimeEntry {
	entry := TimeEntry{
		ID: r.ID.String(), Technician: v.Ref(r.Technician), Mine: r.Technician == v.Actor.Person, Minutes: r.WorkMinutes(), Note: r.Done,
		Pending: pending,
	}
	if r.Left != 0 {
		entry.Day = sla.DateFromStored(r.Left.Time(), v.Zone()).String()
	}
	return entry
}

// PrintTimeEntries adds a job's time entries and its total time to a visit report. The notes are internal, so they are left out.
func PrintTimeEntries(p *pdf.Document, visits *JobVisits, localizer site.Localizer) {
	if len(visits.Entries) == 0 {
		return
	}
	p.Heading(localizer.Text(i18n.T("visit.loggedTime", "Logged time")))
	table := localizer.NewTable(
		i18n.T("visit.technician", "Technician"), i18n.T("visit.date", "Date"), i18n.T("visit.workTime", "Work time"),
	)
	for _, entry := range visits.Entries {
		date := ""
		if day, err := sla.ParseDate(entry.Day); err == nil {
			date = localizer.Date(day.Midnight(localizer.Location))
		}
		table.Rows = append(table.Rows, []string{entry.Technician.TitleOrEmpty(), date, localizer.Duration(entry.Minutes)})
	}
	p.Table(table)
	p.Text(timeSpent(visits.Total, localizer))
}

// PrintTimeSpent adds the total of a record's visits and time entries to its PDF, unless there are none.
func PrintTimeSpent(_ context.Context, r *site.ReadContext, d site.Document, state *record.State, localizer site.Localizer) error {
	reports, _, err := loadAllVisits(r.Services, state)
	if total := visit.TotalMinutes(reports); total > 0 {
		d.Text(timeSpent(total, localizer))
	}
	return err
}

func timeSpent(minutes int64, localizer site.Localizer) string {
	return localizer.Text(i18n.T("visit.timeSpent", "Total time spent: {{.duration}}", "duration", localizer.Duration(minutes)))
}
