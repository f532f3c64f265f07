package service

import (
	"fmt"
	"strconv"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/itsm/ticket/visit"
	"holdfast/backend/service/metrics"
	"holdfast/backend/site"
)

// computedFields returns the fields that no record of a kind stores. For tickets these are their values in the metrics.
func (b *reportBuilder) computedFields(kind *record.Kind) []*field {
	if kind.Name == visit.Visit {
		return []*field{b.entryType()}
	}
	if !ticket.IsTicket(kind.Name) {
		if kind.Has(trait.HasWorkflow) {
			return []*field{b.timeToCompletion()}
		}
		return nil
	}
	fields := []*field{b.dimensionField(metrics.Kind), b.dimensionField(metrics.Customer), b.dimensionField(metrics.Policy)}
	for _, metric := range metrics.Standard() {
		if metric.Unit == metrics.Minutes && metric.HasStatistics() {
			duration := b.newField(metric.Name, metric.Label, metrics.Minutes)
			duration.number = pointValue(metric.Event)
			fields = append(fields, duration)
		}
	}
	rating := b.newField("rating", i18n.T("reporting.satisfactionRating", "Satisfaction rating"), metrics.Number)
	rating.number = pointValue(metrics.Rated)
	reassignments := b.newField("reassignments", i18n.T("reporting.reassignments", "Reassignments"), metrics.Number)
	reassignments.number = func(facts *metrics.Facts, f *metrics.Packed) (count int64, found bool) {
		for range facts.Points(f, metrics.Reassigned) {
			count++
		}
		return count, true
	}
	return append(fields, rating, reassignments, b.breachedField())
}

// pointValue reads the value of a fact's only point of an event.
func pointValue(event metrics.Event) numberFunc {
	return func(facts *metrics.Facts, f *metrics.Packed) (int64, bool) {
		for p := range facts.Points(f, event) {
			return p.Value, true
		}
		return 0, false
	}
}

// breachedField says whether a ticket has breached any SLA target so far.
func (b *reportBuilder) breachedField() *field {
	breached, now := b.newField("breached", i18n.T("reporting.slaBreached", "SLA breached"), typeChoice), b.AsOf.UnixMilli()
	breached.attribute = func() *metrics.Attribute {
		return metrics.SingleKey(func(facts *metrics.Facts, f *metrics.Packed) string {
			for p := range facts.Points(f, metrics.Breached) {
				if p.At <= now {
					return metrics.Yes
				}
			}
			return metrics.No
		})
	}
	return b.withChoices(breached, b.flagChoices)
}

// timeToCompletion is the time from a record's creation until it was resolved or, without that step, closed.
func (b *reportBuilder) timeToCompletion() *field {
	duration := b.newField("time_to_completion", i18n.T("reporting.timeToCompletion", "Time to completion"), metrics.Minutes)
	created, resolved := b.storedNumber(metrics.FieldCreated), b.storedNumber(trait.FieldResolvedAt)
	closed := b.storedNumber(trait.FieldClosedAt)
	duration.number = func(facts *metrics.Facts, f *metrics.Packed) (int64, bool) {
		start, _ := created(facts, f)
		end, ended := resolved(facts, f)
		if !ended {
			end, ended = closed(facts, f)
		}
		return max(end-start, 0), ended
	}
	return duration
}

var weekdays = []i18n.Text{
	i18n.T("reporting.monday", "Monday"), i18n.T("reporting.tuesday", "Tuesday"), i18n.T("reporting.wednesday", "Wednesday"),
	i18n.T("reporting.thursday", "Thursday"), i18n.T("reporting.friday", "Friday"), i18n.T("reporting.saturday", "Saturday"),
	i18n.T("reporting.sunday", "Sunday"),
}

// timeOfEventFields returns the day of the week and the hour of the day, for reports that count events or dated records.
func (b *reportBuilder) timeOfEventFields() []*field {
	if len(b.kinds) == 0 || b.q.Event == metrics.Open {
		return nil
	}
	var days, hours []site.Choice
	for i, name := range weekdays {
		days = append(days, b.choice(strconv.Itoa(i+1), name))
	}
	for hour := range 24 {
		hours = append(hours, site.Choice{Key: strconv.Itoa(hour), Label: fmt.Sprintf("%02d:00", hour)})
	}
	fromMonday := func(at time.Time) int { return int(at.Weekday()+6) % 7 }
	return []*field{
		b.timeOfEventField("weekday", i18n.T("reporting.weekday", "Day of the week"), days, fromMonday),
		b.timeOfEventField("hour", i18n.T("reporting.hour", "Hour of the day"), hours, time.Time.Hour),
	}
}

// timeOfEventField returns a field whose value is the choice that index selects for the local time of a point.
func (b *reportBuilder) timeOfEventField(name string, label i18n.Text, choices []site.Choice, index func(time.Time) int) *field {
	f := b.withChoices(b.newField(name, label, typeChoice), func() []site.Choice { return choices })
	f.attribute = func() *metrics.Attribute {
		var keys []string
		for _, choice := range choices {
			keys = append(keys, choice.Key)
		}
		return metrics.PointKey(keys, func(p *metrics.Point) string { return keys[index(time.UnixMilli(p.At).In(b.localizer.Location))] })
	}
	return f
}
