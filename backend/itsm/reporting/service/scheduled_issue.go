package connector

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
	reportingservice "holdfast/backend/itsm/reporting/service"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// issueReports generates each scheduled report once for each period of its schedule, and posts it as a reply on the report's
// record. Watchers receive the reply and the file by mail. A report with invalid settings gets a work note with the error instead.
func (c *Connector) issueReports(ctx context.Context) error {
	records := c.desk.CommittedRecords()
	for _, report := range records.Find(reporting.KindReport, nil) {
		day := reporting.IssueDay(reporting.SchedulePeriod(report), c.Services.Now().In(c.Services.ZoneOfSite(report.Space.Site())))
		m := &ticketservice.Message{ID: uuid.NewSHA1(report.ID, []byte(day)), Action: desk.ActionIssue}
		issued := slices.ContainsFunc(report.Fields[trait.FieldReplies].Items, func(item record.Item) bool { return item.ID == m.ID })
		refused := slices.ContainsFunc(report.Fields[trait.FieldNotes].Items, func(item record.Item) bool {
			return item.Edit == report.Changed.Edit
		})
		if day == "" || issued || refused && report.Changed.Author == (record.ID{}) {
			continue
		}
		switch file, err := reportingservice.RenderScheduledReport(ctx, c.Services, report); {
		case fault.Is(err, fault.Invalid), fault.Is(err, fault.NotFound): // invalid settings; the report is tried again after an edit
			m.ID, m.Note = uuid.NewSHA1(m.ID, []byte(report.Changed.Edit.String())), true
			m.Text = c.desk.LocaleFor(report).Text(fault.MessageOf(err))
		case err != nil:
			return err
		default:
			stored, err := c.StoreFile(ctx, file.Name, file.Media, bytes.NewReader(file.Content))
			if err != nil {
				return err
			}
			m.Text, m.Files = file.Name, []attachment.File{stored}
			if slices.ContainsFunc(records.Find(identity.Team, nil), identity.IsConfidential) {
				m.Text += "\n\n" + c.desk.LocaleFor(report).Text(i18n.T(
					"connector.reportOmitsRestricted", "Tickets and other records that are restricted to a team are not included in this report.",
				))
			}
		}
		if err := c.commit(ctx, ticketservice.MessageEdits(c.desk, report, m)...); err != nil {
			return err
		}
	}
	return records.Err()
}
