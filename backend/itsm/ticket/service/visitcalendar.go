package service

import (
	"cmp"
	"slices"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/icalendar"
	"holdfast/backend/format/markdown"
	"holdfast/backend/site"
)

// VisitCalendarPath is the path of the iCalendar feed of a technician's visits.
const VisitCalendarPath = "/visits.ics"

// VisitEvents returns a technician's planned visits as calendar entries. Finished ones stay for a month. A calendar is shared more widely
// than Holdfast, so restricted jobs are left out.
func VisitEvents(v *site.Services, technician record.ID) (events []icalendar.Event, err error) {
	r := v.WithoutRestricted().NewReadContext()
	jobs, err := listedJobs(r.Services, r.AsOf.AddDate(0, -1, 0), r.AsOf)
	for _, job := range jobs {
		if job.assignee != technician || job.slot.Start.IsZero() {
			continue
		}
		view, at := dispatchJob(r, job), cmp.Or(r.Cache.Site(job.Space.Site()), &record.State{})
		events = append(events, icalendar.Event{
			UID: "visit-" + view.ID, Summary: site.JoinNonEmpty(" ", cmp.Or(view.Number, view.Provisional), view.Title),
			Description: site.JoinNonEmpty(
				"\n", at.Text(identity.FieldTitle), view.Place, markdown.PlainText(at.Text(identity.FieldAddress)),
			),
			Status: icalendar.Confirmed, From: job.slot.Start, To: job.slot.End, Changed: job.Changed.Time(),
		})
	}
	slices.SortFunc(events, func(a, b icalendar.Event) int { return cmp.Or(a.From.Compare(b.From), cmp.Compare(a.UID, b.UID)) })
	return events, cmp.Or(err, r.Cache.Err())
}
