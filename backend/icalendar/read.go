package icalendar

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	ics "github.com/arran4/golang-ical"
	"github.com/teambition/rrule-go"

	"holdfast/backend/core/fault"
	"holdfast/backend/sla"
)

const (
	icsDate = "20060102"
	icsTime = "20060102T150405"
)

// Bounds of a calendar file.
const (
	bytesMax   = 4 << 20
	timesMax   = 1000
	repeatsMax = 200_000 // that are gone through, those in the past too
)

func parse(op, text string) (*ics.Calendar, error) {
	if len(text) > bytesMax {
		return nil, fault.New(fault.Invalid, op, "This calendar file is larger than 4 MB. Export a shorter time.")
	}
	calendar, err := ics.ParseCalendar(strings.NewReader(strings.TrimPrefix(text, "\ufeff")))
	return calendar, fault.Wrap(err, fault.Invalid, op, "This is no calendar file. Take one whose name ends in .ics.")
}

func said(event *ics.VEvent, name ics.ComponentProperty) string {
	if property := event.GetProperty(name); property != nil {
		return strings.TrimSpace(property.Value)
	}
	return ""
}

const opTimes = "icalendar.ReadTimes"

// reading is a file whose events are being spread out into single times.
type reading struct {
	zone     *time.Location
	before   time.Time
	replaced map[string][]time.Time // by UID: the repetitions that stand in the file by themselves
	repeats  int
	times    []sla.Span
	foreign  string
}

// ReadTimes gives the times of all events that begin before an instant, in order, each repetition by itself and ending by the clock on the wall; of more than
// 1,000, the last. Days, and times whose zone is unknown, are those of zone; foreign names such a zone. Its faults are fault.Invalid.
func ReadTimes(text string, zone *time.Location, before time.Time) (times []sla.Span, foreign string, err error) {
	calendar, err := parse(opTimes, text)
	if err != nil {
		return nil, "", err
	}
	r := &reading{zone: zone, before: before, replaced: map[string][]time.Time{}}
	for _, event := range calendar.Events() {
		r.replaced[event.Id()] = append(r.replaced[event.Id()], r.instants(event, ics.ComponentPropertyRecurrenceId)...)
	}
	for _, event := range calendar.Events() {
		if err := r.spread(event); err != nil {
			return nil, "", err
		}
	}
	if len(r.times) == 0 {
		return nil, "", fault.New(fault.Invalid, opTimes, "This file names no times with a start and an end.")
	}
	slices.SortFunc(r.times, func(a, b sla.Span) int { return a.From.Compare(b.From) })
	return r.times[max(len(r.times)-timesMax, 0):], r.foreign, nil
}

// instants gives what all properties of a name say, each in its own zone.
func (r *reading) instants(event *ics.VEvent, name ics.ComponentProperty) []time.Time {
	var all []time.Time
	for _, property := range event.GetProperties(name) {
		zone := r.zone
		for _, called := range property.ICalParameters["TZID"] {
			if known, err := time.LoadLocation(called); err == nil {
				zone = known
			} else if outlooks := ics.WindowsTimezoneToIANA(called); outlooks != nil {
				zone = outlooks
			} else {
				r.foreign = called
			}
		}
		for value := range strings.SplitSeq(strings.TrimSpace(property.Value), ",") {
			for _, layout := range []string{icsTime + "Z07", icsTime, icsDate} {
				if at, err := time.ParseInLocation(layout, value, zone); err == nil {
					all = append(all, at)
				}
			}
		}
	}
	return all
}

// onWall gives the instant at which clocks in a zone show what they show at another one in its own.
func onWall(at time.Time, zone *time.Location) time.Time {
	return time.Date(at.Year(), at.Month(), at.Day(), at.Hour(), at.Minute(), at.Second(), 0, zone)
}

var duration = regexp.MustCompile(`^\+?P(?:(\d{1,3})W)?(?:(\d{1,4})D)?T?(?:(\d{1,4})H)?(?:(\d{1,6})M)?(?:(\d{1,8})S)?$`)

// length gives how far the clock on the wall goes on during an event.
func (r *reading) length(event *ics.VEvent, start time.Time) time.Duration {
	const day = 24 * time.Hour
	if ends := r.instants(event, ics.ComponentPropertyDtEnd); len(ends) > 0 {
		return onWall(ends[0].In(start.Location()), time.UTC).Sub(onWall(start, time.UTC))
	}
	var length time.Duration
	if parts := duration.FindStringSubmatch(said(event, ics.ComponentPropertyDuration)); parts != nil {
		for i, unit := range []time.Duration{7 * day, day, time.Hour, time.Minute, time.Second} {
			count, _ := strconv.Atoi(parts[i+1]) // none where it is left out
			length += time.Duration(count) * unit
		}
	} else if len(said(event, ics.ComponentPropertyDtStart)) == len(icsDate) {
		length = day
	}
	return length
}

func (r *reading) spread(event *ics.VEvent) error {
	starts := r.instants(event, ics.ComponentPropertyDtStart)
	if len(starts) == 0 || strings.EqualFold(said(event, ics.ComponentPropertyStatus), Cancelled) {
		return nil
	}
	length := r.length(event, starts[0])
	if rule := said(event, ics.ComponentPropertyRrule); rule != "" {
		var err error
		if starts, err = r.repetitions(rule, starts[0]); err != nil {
			return err
		}
	}
	left := r.instants(event, ics.ComponentPropertyExdate)
	if said(event, ics.ComponentPropertyRecurrenceId) == "" {
		left = append(left, r.replaced[event.Id()]...)
	}
	for _, start := range append(starts, r.instants(event, ics.ComponentPropertyRdate)...) {
		end := onWall(onWall(start, time.UTC).Add(length), start.Location())
		if start.Before(r.before) && end.After(start) && !slices.ContainsFunc(left, start.Equal) {
			r.times = append(r.times, sla.Span{From: start, To: end})
		}
	}
	return nil
}

// repetitions reckons in UTC as on a wall clock: the library gets the hours of a clock change wrong.
func (r *reading) repetitions(text string, first time.Time) (starts []time.Time, err error) {
	tooIntricate := fault.New(fault.Invalid, opTimes, "An event repeats in a way that cannot be read, or more than daily. Export its times one by one.")
	defer func() {
		if recover() != nil { // it reads beyond its tables for the 53rd Sunday of a month, and in the year 0
			starts, err = nil, tooIntricate
		}
	}()
	zone := first.Location()
	options, err := rrule.StrToROptionInLocation(text, zone)
	if err != nil || options.Freq > rrule.DAILY || options.Interval > timesMax {
		return nil, tooIntricate
	}
	if options.Until.IsZero() || options.Until.After(r.before) {
		options.Until = r.before
	}
	options.Dtstart, options.Until = onWall(first, time.UTC), onWall(options.Until.In(zone), time.UTC)
	rule, err := rrule.NewRRule(*options)
	if err != nil {
		return nil, tooIntricate
	}
	next := rule.Iterator()
	for at, more := next(); more; at, more = next() {
		if r.repeats++; r.repeats > repeatsMax {
			return nil, tooIntricate
		}
		starts = append(starts, onWall(at, zone))
	}
	return starts, nil
}
