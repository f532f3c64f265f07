package icalendar

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// series is an event with the overrides of its occurrences. A file may hold overrides alone, as an invitation to one occurrence does.
type series struct {
	master    *event // nil: there are only overrides
	overrides []*event
}

// series groups the file's events by UID into a master and its overrides, and drops masters that a higher SEQUENCE has replaced. Masters
// that share both UID and SEQUENCE all count, because some holiday feeds give every event the same UID. The series come in file order,
// followed by those that have overrides but no master.
func (f *file) series() ([]series, error) {
	var masters []*event
	var overridden []string
	overrides, newest := map[string][]*event{}, map[string]int{}
	for _, source := range f.calendar.Events() {
		switch e, err := f.readEvent(source); {
		case err != nil:
			return nil, err
		case e == nil:
		case e.replaces != nil:
			if overrides[e.uid] == nil {
				overridden = append(overridden, e.uid)
			}
			overrides[e.uid] = append(overrides[e.uid], e)
		default:
			masters = append(masters, e)
			newest[e.uid] = max(newest[e.uid], e.sequence)
		}
	}
	var all []series
	for _, master := range masters {
		if master.uid == "" || master.sequence >= newest[master.uid] {
			all = append(all, series{master: master, overrides: overrides[master.uid]})
			delete(overrides, master.uid)
		}
	}
	for _, uid := range overridden {
		if overrides[uid] != nil {
			all = append(all, series{overrides: overrides[uid]})
		}
	}
	return all, nil
}

// slot identifies an occurrence within its series by its local start, however the file writes that. In an all-day series the date
// is enough: programs write such a RECURRENCE-ID as a date, as midnight UTC, or as midnight in a zone.
func (s series) slot(m moment) time.Time {
	switch {
	case s.master == nil:
		return m.localIn(time.UTC)
	case s.master.start.allDay && m.zone == time.UTC:
		return m.local.Round(day) // midnight of the author's zone, converted to UTC
	case s.master.start.allDay:
		return m.local.Truncate(day)
	case m.allDay:
		return m.local.Add(s.master.start.local.Sub(s.master.start.local.Truncate(day)))
	}
	return m.localIn(s.master.start.zone)
}

// currentOverrides returns the events that replace single occurrences of a recurring event, keyed by the occurrence's original local
// start. Of several for one occurrence, the one with the highest SEQUENCE wins.
func (s series) currentOverrides() map[time.Time]*event {
	current := map[time.Time]*event{}
	for _, override := range s.overrides {
		slot := s.slot(*override.replaces)
		if earlier := current[slot]; earlier == nil || override.sequence >= earlier.sequence {
			current[slot] = override
		}
	}
	return current
}

// occurrences expands a series, sorted by start, applying its overrides and leaving out excluded and cancelled occurrences. Rules are
// followed up to horizon; dates that the file lists may lie beyond it.
func (f *file) occurrences(s series, horizon time.Time) ([]occurrence, error) {
	overrides := s.currentOverrides()
	var ranges []time.Time // the slots of THISANDFUTURE overrides, in order
	for _, slot := range slices.SortedFunc(maps.Keys(overrides), time.Time.Compare) {
		if overrides[slot].thisAndFuture {
			ranges = append(ranges, slot)
		}
	}
	var earlierBy time.Duration // the most that one of them brings occurrences forward
	for _, slot := range ranges {
		earlierBy = max(earlierBy, slot.Sub(s.slot(overrides[slot].start)))
	}
	scheduled, err := f.scheduled(s, horizon.Add(earlierBy))
	if err != nil {
		return nil, err
	}
	var all []occurrence
	excluded := s.exclusions()
	for slot, o := range scheduled {
		if overrides[slot] != nil || excluded(slot) {
			continue
		}
		if at, _ := slices.BinarySearchFunc(ranges, slot, time.Time.Compare); at > 0 {
			changed := overrides[ranges[at-1]]
			o = occurrence{event: changed, start: changed.start.add(slot.Sub(ranges[at-1])), length: changed.length}
		}
		all = append(all, o)
	}
	for slot, override := range overrides {
		// An old revision that was a copy of the master is obsolete once the master no longer has its slot.
		_, inSeries := scheduled[slot]
		obsolete := s.master != nil && !inSeries && len(override.rules) > 0 && override.sequence < s.master.sequence
		if !obsolete && !excluded(slot) {
			all = append(all, occurrence{event: override, start: override.start, length: override.length})
		}
	}
	all = slices.DeleteFunc(all, func(o occurrence) bool { return o.event.cancelled || s.master != nil && s.master.cancelled })
	slices.SortFunc(all, func(a, b occurrence) int {
		return cmp.Or(a.start.local.Compare(b.start.local), cmp.Compare(a.length, b.length), cmp.Compare(a.event.summary, b.event.summary))
	})
	return all, nil
}

// scheduled returns, by original local start, the occurrences that the master's DTSTART, RRULE and RDATE generate up to horizon, or nil
// without a master. Repetitions count towards the file's limit; exceeding it, or an unsupported rule, is fault.Invalid.
func (f *file) scheduled(s series, horizon time.Time) (map[time.Time]occurrence, error) {
	master := s.master
	if master == nil {
		return nil, nil
	}
	var starts []moment
	if !endsBeforeItStarts(master) {
		starts = append(starts, master.start)
	}
	for _, text := range master.rules {
		repeated, err := f.expandRule(text, master.start, horizon)
		if errors.Is(err, errTooMany) {
			return nil, fault.New(
				fault.Invalid, opRead,
				i18n.T("icalendar.tooManyOccurrences", "The events in this file repeat more than 200,000 times. Export fewer of them."),
			)
		}
		if err != nil {
			return nil, fault.New(fault.Invalid, opRead,
				i18n.T(
					"icalendar.unsupportedRule",
					"The event “{{.event}}” repeats more often than daily, or by a rule that cannot be read. Export its dates as single events.",
					"event", fmt.Sprintf("%.80s", master.summary),
				))
		}
		starts = append(starts, repeated...)
	}
	scheduled := make(map[time.Time]occurrence, len(starts))
	for _, start := range starts {
		scheduled[start.local] = occurrence{event: master, start: start, length: master.length}
	}
	for _, extra := range master.extra {
		slot := s.slot(extra.start)
		if extra.length == 0 { // only a PERIOD has its own start time and length
			extra.start, extra.length = master.start.add(slot.Sub(master.start.local)), master.length
		}
		scheduled[slot] = extra
	}
	return scheduled, nil
}

// endsBeforeItStarts detects a series that was deleted from its first occurrence on, which programs write as an UNTIL before DTSTART.
func endsBeforeItStarts(master *event) bool {
	return len(master.rules) > 0 && !slices.ContainsFunc(master.rules, func(text string) bool {
		r, err := parseRule(text, master.start)
		return err != nil || r.until.IsZero() || !r.until.Before(master.start.local)
	})
}

// exclusions returns a function that reports whether EXDATE removes the occurrence whose original local start is slot. A date without a
// time removes every occurrence on that day.
func (s series) exclusions() func(slot time.Time) bool {
	slots, days := map[time.Time]bool{}, map[time.Time]bool{}
	if s.master != nil {
		for _, m := range s.master.excluded {
			if m.allDay {
				days[m.local] = true
			} else {
				slots[s.slot(m)] = true
			}
		}
	}
	return func(slot time.Time) bool { return slots[slot] || days[slot.Truncate(day)] }
}
