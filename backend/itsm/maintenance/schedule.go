package maintenance

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
	"holdfast/backend/service/recurrence"
	"holdfast/backend/service/sla"
)

// The limits of a plan.
const (
	DefaultLeadDays = 14
	MaxLeadDays     = 365
	MaxInterval     = 365
	// maxAhead limits the inspections that one asset gets in advance, because a daily plan may cover thousands of assets.
	maxAhead = 31
)

// Schedule is what a plan calls for, as of one day.
type Schedule struct {
	Plan          record.ID
	Today, First  sla.Date
	LeadDays      int
	MeterInterval int64
	// Days are the plan's due dates: the last one up to today if there is one, those within the lead time, and the next one after that.
	Days []sla.Date
}

// ScheduleOf returns a plan's schedule on the day that now has in a zone.
func ScheduleOf(plan *record.State, now time.Time, zone *time.Location) Schedule {
	s := Schedule{
		Plan: plan.ID, Today: sla.DateOf(now.In(zone)), First: sla.DateOf(plan.Created.When().Time().In(zone)), LeadDays: DefaultLeadDays,
		MeterInterval: max(plan.Integer(FieldMeterInterval), 0),
	}
	if first := plan.Time(FieldFirstDue); !first.IsZero() {
		s.First = sla.DateFromStored(first, zone)
	}
	if len(plan.Shown(FieldLeadDays)) > 0 {
		s.LeadDays = int(min(max(plan.Integer(FieldLeadDays), 0), MaxLeadDays))
	}
	if interval := int(min(plan.Integer(FieldInterval), MaxInterval)); interval > 0 {
		s.Days = s.dueDates(cmp.Or(plan.Text(FieldIntervalUnit), "month"), interval)
	}
	return s
}

// dueDates computes Days. In a month that lacks the day of the first due date, the last day stands in for it.
func (s *Schedule) dueDates(unit string, interval int) (days []sla.Date) {
	if unit == "year" {
		unit, interval = "month", 12*interval
	}
	rule := recurrence.Recurrence{Every: unit, Interval: interval, From: s.First}
	if unit == "month" {
		rule.Days = []string{strconv.Itoa(s.First.Day), "last"}
	}
	schedule, err := recurrence.NewSchedule(rule, sla.AlwaysOpen(time.UTC))
	if err != nil {
		return nil // the unit is none of the field's choices
	}
	span := interval*map[string]int{"day": 1, "week": 7, "month": 31}[unit] + 1
	end := s.Today.Add(s.LeadDays)
	if end.Before(s.First) {
		return []sla.Date{s.First}
	}
	for _, at := range schedule.Between(s.Today.Add(-span).Midnight(time.UTC), end.Add(span).Midnight(time.UTC)) {
		day := sla.DateOf(at)
		if unit == "month" && day.Day > s.First.Day {
			continue
		}
		if !s.Today.Before(day) {
			days = days[:0]
		}
		if days = append(days, day); end.Before(day) {
			break
		}
	}
	return days
}

// Visit is what the schedule needs to know of an existing inspection.
type Visit struct {
	ID      record.ID
	Trigger string
	Planned sla.Date
	// IsOpen, IsDone and IsSkipped are all false for a withdrawn inspection.
	IsOpen, IsDone, IsSkipped bool
	Ended                     time.Time // in the site's zone
	Meter                     int64     // as inspected, or else when it was scheduled
}

// Subject is an asset that a plan covers.
type Subject struct {
	Asset record.ID
	// AddedOn is zero for an asset that is older than the plan.
	AddedOn sla.Date
	Meter   int64
	ReadOn  sla.Date // the day of that reading
	Visits  []Visit
}

// Slot is an inspection that should be open. Its id follows from the plan, the asset and the occasion, so every leader creates the same.
type Slot struct {
	ID      record.ID
	Trigger string
	Due     sla.Date
	// Planned is the day in the plan's schedule. For a meter, it is the day on which the interval was reached, and zero until then.
	Planned sla.Date
}

func (s *Schedule) slot(subject *Subject, trigger, occasion string, due sla.Date) Slot {
	return Slot{uuid.NewSHA1(s.Plan, []byte(subject.Asset.String()+" "+trigger+" "+occasion)), trigger, due, due}
}

// Slots returns the inspections that an asset should have open.
func (s *Schedule) Slots(subject *Subject) []Slot {
	slots := s.intervalSlots(subject)
	if slot, isDue := s.meterSlot(subject); isDue && (len(slots) == 0 || slot.Due.Before(slots[0].Due) || subject.hasOpen(slot.ID)) {
		slots = append(slots, slot)
	}
	return slots
}

func (subject *Subject) hasOpen(id record.ID) bool {
	return slices.ContainsFunc(subject.Visits, func(v Visit) bool { return v.ID == id && v.IsOpen })
}

// needs reports whether a due date still calls for an inspection. A late inspection also stands for the dates that it has passed.
func (subject *Subject) needs(day sla.Date) bool {
	return !day.Before(subject.AddedOn) && !slices.ContainsFunc(subject.Visits, func(v Visit) bool {
		return (v.IsDone || v.IsSkipped) && v.Trigger != ByMeter && v.Planned == day || v.IsDone && !sla.DateOf(v.Ended).Before(day)
	})
}

// intervalSlots keeps overdue inspections, whatever has become of the interval. An asset that has missed a whole interval gets no more.
func (s *Schedule) intervalSlots(subject *Subject) (slots []Slot) {
	if len(s.Days) == 0 {
		return nil
	}
	isBehind := false
	for _, v := range subject.Visits {
		slot := s.slot(subject, ByInterval, v.Planned.String(), v.Planned)
		if v.IsOpen && v.ID == slot.ID && v.Planned.Before(s.Today) && v.Planned != s.Days[0] && !v.Planned.Before(s.First) &&
			subject.needs(v.Planned) {
			slots, isBehind = append(slots, slot), isBehind || v.Planned.Before(s.Days[0])
		}
	}
	for _, day := range s.Days[:min(len(s.Days), maxAhead+1)] {
		slot := s.slot(subject, ByInterval, day.String(), day)
		if s.Today.DaysUntil(day) <= s.LeadDays && subject.needs(day) && (!isBehind || subject.hasOpen(slot.ID)) {
			slots = append(slots, slot)
		}
	}
	return slots
}

// NextDay returns the first due date that still calls for an inspection, or zero.
func (s *Schedule) NextDay(subject *Subject) sla.Date {
	if at := slices.IndexFunc(s.Days, subject.needs); at >= 0 {
		return s.Days[at]
	}
	return sla.Date{}
}

// NextMeter returns the reading at which an asset is due, and the inspection from which that is counted. A meter that has fallen by more
// than a hundredth of the interval was reset or replaced, and counts from zero. A smaller fall is a difference between two sources.
func (s *Schedule) NextMeter(subject *Subject) (reading int64, since Visit) {
	for _, v := range subject.Visits {
		if (v.IsDone || v.IsSkipped && v.Trigger == ByMeter) && v.Ended.After(since.Ended) {
			since = v
		}
	}
	// A replaced meter may pass the old one's reading while its inspection is open.
	id := s.slot(subject, ByMeter, since.ID.String(), sla.Date{}).ID
	if subject.Meter < since.Meter-s.MeterInterval/100 || slices.ContainsFunc(subject.Visits, func(v Visit) bool {
		return v.ID == id && v.IsOpen && v.Meter < since.Meter && v.Meter <= subject.Meter
	}) {
		return s.MeterInterval, since
	}
	return since.Meter + s.MeterInterval, since
}

// meterSlot schedules an inspection once nine tenths of the meter interval are used, so that it reaches the devices in time. Once the
// whole interval is used, it is due from the day of that reading.
func (s *Schedule) meterSlot(subject *Subject) (slot Slot, isDue bool) {
	if s.MeterInterval == 0 {
		return Slot{}, false
	}
	next, since := s.NextMeter(subject)
	reached := subject.ReadOn
	if previous := sla.DateOf(since.Ended); reached.Before(previous) {
		reached = previous
	}
	if s.Today.Before(reached) {
		reached = s.Today
	}
	slot = s.slot(subject, ByMeter, since.ID.String(), reached)
	if subject.Meter < next {
		slot.Due, slot.Planned = s.Today.Add(s.LeadDays), sla.Date{}
	}
	return slot, subject.Meter >= next-s.MeterInterval/10
}
