package icalendar

import (
	"strings"
	"time"

	ics "github.com/arran4/golang-ical"

	"holdfast/backend/core/fault"
	"holdfast/backend/sla"
)

// Holiday is a day, or several in a row, that a calendar file names.
type Holiday struct {
	From, To sla.Date // both included
	Yearly   bool     // on the same days of every year
	Name     string
	Group    string // what the file sorts it under, such as a country
}

// holidayDaysMax bounds the days of one holiday.
const holidayDaysMax = 60

// ReadHolidays reads the days of an iCalendar file. Events with a time of day are none, and are counted as left out.
func ReadHolidays(text string) (holidays []Holiday, left int, err error) {
	const op = "icalendar.ReadHolidays"
	calendar, err := parse(op, text)
	if err != nil {
		return nil, 0, err
	}
	for _, event := range calendar.Events() {
		if holiday, whole := holidayOf(event); whole {
			holidays = append(holidays, holiday)
		} else {
			left++
		}
	}
	if len(holidays) == 0 {
		return nil, left, fault.New(fault.Invalid, op, "This file names no whole days.")
	}
	return holidays, left, nil
}

func holidayOf(event *ics.VEvent) (Holiday, bool) {
	first, err := time.Parse(icsDate, said(event, ics.ComponentPropertyDtStart))
	if err != nil {
		return Holiday{}, false
	}
	h := Holiday{
		From: sla.DateOf(first), To: sla.DateOf(first),
		Name: ics.FromText(said(event, ics.ComponentPropertySummary)), Group: said(event, ics.ComponentPropertyCategories),
	}
	if end, err := time.Parse(icsDate, said(event, ics.ComponentPropertyDtEnd)); err == nil && end.After(first) && end.Before(first.AddDate(0, 0, holidayDaysMax)) {
		h.To = sla.DateOf(end).Add(-1)
	}
	h.Yearly = sameDayEachYear(said(event, ics.ComponentPropertyRrule))
	return h, true
}

// sameDayEachYear reports whether a rule repeats a day on its date. Rules such as "the first Monday in May" name the one date that the file gives.
func sameDayEachYear(rule string) bool {
	yearly := false
	for part := range strings.SplitSeq(strings.ToUpper(rule), ";") {
		name, value, _ := strings.Cut(part, "=")
		switch {
		case name == "FREQ" && value == "YEARLY":
			yearly = true
		case name == "INTERVAL" && value == "1", name == "BYMONTH", name == "BYMONTHDAY", name == "WKST":
		default:
			return false
		}
	}
	return yearly
}
