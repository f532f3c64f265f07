package service

import (
	"bytes"
	"context"
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/reporting"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/scheduler"
	"holdfast/backend/site"
)

// ScheduledReportsJob returns the leader's job that issues the reports that are due. v renders them.
func ScheduledReportsJob(p *scheduler.Poller, v *site.Services) scheduler.Job {
	issue := func(ctx context.Context, p *scheduler.Poller) error { return issueReports(ctx, p, v) }
	return p.Task("scheduled-reports", i18n.T("jobs.scheduledReports", "Scheduled reports"), issue)
}

// issueReports generates each scheduled report once for each period of its schedule, and posts it as a reply on the report's
// record. Watchers receive the reply and the file by mail. A report with invalid settings gets a work note with the error instead.
func issueReports(ctx context.Context, p *scheduler.Poller, v *site.Services) error {
	records := p.Desk.CommittedRecords()
	for _, report := range records.Find(reporting.KindReport, nil) {
		day := reporting.IssueDay(reporting.SchedulePeriod(report), p.Now().In(v.ZoneOfSite(report.Space.Site())))
		m := &ticketservice.Message{ID: uuid.NewSHA1(report.ID, []byte(day)), Action: desk.ActionIssue}
		issued := slices.ContainsFunc(report.Fields[trait.FieldReplies].Items, func(item record.Item) bool { return item.ID == m.ID })
		refused := slices.ContainsFunc(report.Fields[trait.FieldNotes].Items, func(item record.Item) bool {
			return item.Edit == report.Changed.Edit
		})
		if day == "" || issued || refused && report.Changed.Author == (record.ID{}) {
			continue
		}
		switch file, err := RenderScheduledReport(ctx, v, report); {
		case fault.Is(err, fault.Invalid), fault.Is(err, fault.NotFound): // invalid settings; the report is tried again after an edit
			m.ID, m.Note = uuid.NewSHA1(m.ID, []byte(report.Changed.Edit.String())), true
			m.Text = p.Desk.LocaleFor(report).Text(fault.MessageOf(err))
		case err != nil:
			return err
		default:
			stored, err := p.StoreFile(ctx, file.Name, file.Media, bytes.NewReader(file.Content))
			if err != nil {
				return err
			}
			m.Text, m.Files = file.Name, []attachment.File{stored}
			if slices.ContainsFunc(records.Find(identity.Team, nil), identity.IsConfidential) {
				m.Text += "\n\n" + p.Desk.LocaleFor(report).Text(i18n.T(
					"connector.reportOmitsRestricted", "Tickets and other records that are restricted to a team are not included in this report.",
				))
			}
		}
		if err := p.Commit(ctx, ticketservice.MessageEdits(p.Desk, report, m)...); err != nil {
			return err
		}
	}
	return records.Err()
}
