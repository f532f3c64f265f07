package automation

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/google/uuid"
	"github.com/teambition/rrule-go"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/service/sla"
)

// Shift says what becomes of a day on which the calendar is closed.
type Shift string

// What becomes of it.
const (
	ShiftAfter  Shift = "next open day"
	ShiftBefore Shift = "open day before"
	ShiftSkip   Shift = "left out"
)

// Shifts gives all of them as they stand in files.
func Shifts() []string { return []string{string(ShiftAfter), string(ShiftBefore), string(ShiftSkip)} }

var periods = map[string]rrule.Frequency{"day": rrule.DAILY, "week": rrule.WEEKLY, "month": rrule.MONTHLY, "year": rrule.YEARLY}

// Periods gives what a recurring record can come every one of, as files write it.
func Periods() []string { return []string{"day", "week", "month", "year"} }

// Recurring is a record that is made again and again.
type Recurring struct {
	File   string // the configuration file that defines it
	Key    string // the name of its file
	Label  string
	Kind   string
	Sites  []string // codes; empty: each site
	Fields map[string]string
	Tags   []string
	Plan   Plan
}

// Plan says on which days something comes back.
type Plan struct {
	days     *rrule.RRule // in UTC, as days without a zone
	seconds  int          // of the local day
	calendar *sla.Calendar
	shift    Shift
}

// Repetition is a plan as people write it.
type Repetition struct {
	Every    string   // one of Periods
	Interval int      // every how many; 0: 1
	Days     []string // of a week: monday; of a month: 15, last, first monday, last friday; of a year: 12-24
	From     sla.Date // the first day that counts; intervals are counted from there
	Seconds  int      // of the local day
	Closed   Shift
}

// begun is the first day that counts where a plan names none. It is a Monday, so that every other week means the same everywhere.
var begun = sla.Date{Year: 2024, Month: time.January, Day: 1}

// NewPlan reads a repetition. Its days and times are those of the calendar. The error is a sentence for whoever wrote it.
func NewPlan(r Repetition, calendar *sla.Calendar) (Plan, error) {
	const op = "automation.NewPlan"
	from := r.From
	if from == (sla.Date{}) {
		from = begun
	}
	frequency, known := periods[r.Every]
	if !known {
		return Plan{}, fault.Newf(fault.Invalid, op, "Something can come every %s, not every %q.", strings.Join(Periods(), ", "), r.Every)
	}
	options := rrule.ROption{Freq: frequency, Interval: max(r.Interval, 1), Dtstart: midnight(from)}
	for _, day := range r.Days {
		if err := addDay(&options, r.Every, day); err != nil {
			return Plan{}, err
		}
	}
	days, err := rrule.NewRRule(options)
	if err != nil {
		return Plan{}, fault.Wrap(err, fault.Invalid, op, "These days cannot be reckoned.")
	}
	return Plan{days: days, seconds: r.Seconds, calendar: calendar, shift: r.Closed}, nil
}

func midnight(d sla.Date) time.Time { return time.Date(d.Year, d.Month, d.Day, 0, 0, 0, 0, time.UTC) }

var weekdays = map[string]rrule.Weekday{
	"monday": rrule.MO, "tuesday": rrule.TU, "wednesday": rrule.WE, "thursday": rrule.TH, "friday": rrule.FR, "saturday": rrule.SA, "sunday": rrule.SU,
}

var places = map[string]int{"first": 1, "second": 2, "third": 3, "fourth": 4, "last": -1}

var yearDay = regexp.MustCompile(`^(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])$`)

// addDay adds one of the days of a period.
func addDay(o *rrule.ROption, every, day string) error {
	weekday, isWeekday := weekdays[day]
	place, ofMonth, _ := strings.Cut(day, " ")
	placed, namesWeekday := weekdays[ofMonth]
	number, err := strconv.Atoi(day)
	switch {
	case every == "week" && isWeekday:
		o.Byweekday = append(o.Byweekday, weekday)
	case every == "month" && err == nil && number >= 1 && number <= 31:
		o.Bymonthday = append(o.Bymonthday, number)
	case every == "month" && day == "last":
		o.Bymonthday = append(o.Bymonthday, -1)
	case every == "month" && places[place] != 0 && namesWeekday:
		o.Byweekday = append(o.Byweekday, placed.Nth(places[place]))
	case every == "year" && yearDay.MatchString(day) && len(o.Bymonth) == 0:
		month, _ := strconv.Atoi(day[:2])
		date, _ := strconv.Atoi(day[3:])
		o.Bymonth, o.Bymonthday = []int{month}, []int{date}
	default:
		return fault.New(fault.Invalid, "automation.addDay", fmt.Sprintf("%q is no day of a %s. %s", day, every, dayExamples[every]))
	}
	return nil
}

var dayExamples = map[string]string{
	"day": "Leave days out, or say every: week.", "week": "Such as monday.", "month": "Such as 15, last, first monday or last friday.", "year": "One such as 12-24.",
}

// shiftMax is how many days a closed one can move: beyond that the calendar never opens.
const shiftMax = 60

// Last gives when something came back last, up to an instant; zero: not in the 60 days before. A day may be closed, and its record comes on another one then;
// several on one day are one.
func (p *Plan) Last(now time.Time) time.Time {
	today := sla.DateOf(now.In(p.calendar.Zone()))
	var last time.Time
	for _, day := range p.days.Between(midnight(today.Add(-shiftMax)), midnight(today.Add(shiftMax)), true) {
		date, comes := p.open(sla.DateOf(day))
		if !comes {
			continue
		}
		if at := p.calendar.At(date, p.seconds); !at.After(now) && at.After(last) {
			last = at
		}
	}
	return last
}

// nextDays is how far ahead Next looks: what comes once a year is in it.
const nextDays = 800

// Next gives the next times at which something comes back, at most count.
func (p *Plan) Next(now time.Time, count int) []time.Time {
	next := p.Between(now, now.AddDate(0, 0, nextDays))
	return next[:min(len(next), count)]
}

// Between gives the times after one instant and before another at which something comes back, in order and in the calendar's zone.
func (p *Plan) Between(from, to time.Time) []time.Time {
	first, last := sla.DateOf(from.In(p.calendar.Zone())), sla.DateOf(to.In(p.calendar.Zone()))
	var next []time.Time
	for _, day := range p.days.Between(midnight(first.Add(-shiftMax)), midnight(last.Add(shiftMax)), true) {
		date, comes := p.open(sla.DateOf(day))
		if !comes {
			continue
		}
		if at := p.calendar.At(date, p.seconds); at.After(from) && at.Before(to) {
			next = append(next, at.In(p.calendar.Zone()))
		}
	}
	slices.SortFunc(next, time.Time.Compare)
	return slices.CompactFunc(next, time.Time.Equal)
}

// open gives the day on which something comes whose own day may be closed; false: it does not.
func (p *Plan) open(d sla.Date) (sla.Date, bool) {
	step := map[Shift]int{ShiftAfter: 1, ShiftBefore: -1}[p.shift]
	for range shiftMax {
		if p.calendar.OpensOn(d) {
			return d, true
		}
		if step == 0 {
			break
		}
		d = d.Add(step)
	}
	return d, false
}

// Record gives the id of the record that comes at a site on a day: whoever makes it makes the same one.
func (r *Recurring) Record(site string, at time.Time) record.ID {
	day := sla.DateOf(at.In(r.Plan.calendar.Zone()))
	return uuid.NewSHA1(uuid.NameSpaceOID, []byte(strings.Join([]string{"holdfast recurring", site, r.Key, day.String()}, "\x00")))
}
