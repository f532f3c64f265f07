package connector

import (
	"bytes"
	"context"
	"slices"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/reporting"
	reportingapi "holdfast/backend/itsm/reporting/httpapi"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/service/metrics"
)

// issueReports makes each scheduled report once for the week or month that has ended, and says so on it. Its watchers get that by mail, with the file.
func (c *Connector) issueReports(ctx context.Context) error {
	shelf := c.desk.AgreedShelf()
	for _, report := range shelf.All(reporting.KindReport, nil) {
		ended, unscheduled := metrics.PeriodCalled(report.Text(reporting.FieldSchedule), c.Services.Now().In(c.Services.ZoneOfSite(report.Space.Site())))
		m := &ticketservice.Message{ID: uuid.NewSHA1(report.ID, []byte(ended.To.Format(time.DateOnly))), Action: desk.ActionIssue}
		issued := slices.ContainsFunc(report.Fields[trait.FieldReplies].Items, func(item record.Item) bool { return item.ID == m.ID })
		refused := slices.ContainsFunc(report.Fields[trait.FieldNotes].Items, func(item record.Item) bool { return item.Edit == report.Changed.Edit })
		if unscheduled != nil || issued || refused && report.Changed.Author == (record.ID{}) {
			continue
		}
		switch file, err := reportingapi.Issue(ctx, c.Services, report); {
		case fault.Is(err, fault.Invalid): // it asks wrongly, and is tried again once it is changed
			m.ID, m.Text, m.Note = uuid.NewSHA1(m.ID, []byte(report.Changed.Edit.String())), fault.SentenceOf(err), true
		case err != nil:
			return err
		default:
			stored, err := c.StoreFile(ctx, file.Name, file.Media, bytes.NewReader(file.Content))
			if err != nil {
				return err
			}
			m.Text, m.Files = file.Name, []attachment.File{stored}
		}
		if err := c.agree(ctx, ticketservice.MessageEdits(c.desk, report, m)...); err != nil {
			return err
		}
	}
	return shelf.Err()
}
