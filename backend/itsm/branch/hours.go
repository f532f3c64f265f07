package branch

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/service/sla"
)

// Keys in the entries of identity.FieldPastHours and identity.FieldHolidayYears.
const (
	itemCalendar = "calendar"
	itemRegion   = "region"
	itemZone     = "zone"
	itemIsFirst  = "first"
	itemYear     = "year"
	itemDays     = "days"
)

// yearsAhead is how many years after the present one have stored holidays.
const yearsAhead = 2

// hours is a site's choice of business hours. The zero value keeps the organisation's.
type hours struct{ calendar, region, zone string }

func chosenHours(site *record.State) hours {
	h := hours{calendar: site.Text(identity.FieldHours), region: strings.ToUpper(site.Text(identity.FieldHolidayRegion))}
	if h != (hours{}) {
		h.zone = site.Text(identity.FieldZone)
	}
	return h
}

// loggedHours returns the last choice that was logged by an instant, and whether the site is the organisation's first.
func loggedHours(site *record.State, at clock.Stamp) (h hours, isFirst bool) {
	for _, item := range slices.Backward(site.Fields[identity.FieldPastHours].Items) {
		if item.At <= at {
			named := item.Value.AsNamed()
			return hours{named[itemCalendar].AsText(), named[itemRegion].AsText(), named[itemZone].AsText()}, named[itemIsFirst].AsFlag()
		}
	}
	return hours{}, false
}

// CalendarAt returns the calendar in which a site counts the tickets that it got at an instant. standard is the organisation's, which
// applies if site is nil or had chosen neither a calendar nor holidays by then.
//
// The dates in the standard calendar were entered for the first site, so another one takes only its weekly hours.
func CalendarAt(site *record.State, at clock.Stamp, standard *sla.Calendar, calendars map[string]*sla.Calendar) *sla.Calendar {
	if site == nil {
		return standard
	}
	h, isFirst := loggedHours(site, at)
	if chosenAt(site) <= at { // the leader may have yet to log it
		h = chosenHours(site)
	}
	if h == (hours{}) {
		return standard
	}
	base := cmp.Or(calendars[h.calendar], standard)
	key := struct {
		site         record.ID
		hours        hours
		isFirst      bool
		year, stored int
	}{site.ID, h, isFirst, at.Time().UTC().Year(), len(site.Fields[identity.FieldHolidayYears].Items)}
	return base.Variant(key, func() sla.Adaptation {
		zone, _ := sla.ZoneNamed(h.zone) // a site without one keeps the calendar's
		return sla.Adaptation{Zone: zone, Holidays: holidaysOf(site, h.region, key.year), WeekOnly: h.calendar == "" && !isFirst}
	})
}

func chosenAt(site *record.State) clock.Stamp {
	return max(site.Origin(identity.FieldHours).At, site.Origin(identity.FieldHolidayRegion).At, site.Origin(identity.FieldZone).At)
}

// holidaysOf returns the stored holidays of a region. Years around the given one that are not stored yet are computed.
func holidaysOf(site *record.State, code string, around int) (days []sla.Exception) {
	stored := map[int]bool{}
	for _, item := range site.Fields[identity.FieldHolidayYears].Items {
		named := item.Value.AsNamed()
		if named[itemRegion].AsText() != code {
			continue
		}
		stored[int(named[itemYear].AsInteger())] = true
		for date, name := range named[itemDays].AsNamed() {
			if day, err := sla.ParseDate(date); err == nil {
				days = append(days, sla.Exception{Date: day, Name: name.AsText()})
			}
		}
	}
	for year, region := around-1, FindRegion(code); region != nil && year <= around+yearsAhead; year++ {
		if !stored[year] {
			days = append(days, region.Holidays(year)...)
		}
	}
	return days
}

// LogHours returns the mutation that logs a site's choice of business hours, if an edit has changed it.
func LogHours(site *record.State, edit record.EditID, isFirst func() bool) []record.Mutation {
	h := chosenHours(site)
	if last, _ := loggedHours(site, math.MaxInt64); last == h {
		return nil
	}
	return []record.Mutation{{
		Op: record.OpAppend, Record: site.ID, Field: identity.FieldPastHours, Item: uuid.NewSHA1(site.ID, []byte("hours "+edit.String())),
		Value: record.Named(map[string]record.Value{
			itemCalendar: record.Text(h.calendar), itemRegion: record.Text(h.region), itemZone: record.Text(h.zone),
			itemIsFirst: record.Flag(isFirst()),
		}),
	}}
}

// StoreHolidays returns the mutations that add the missing years around one to a site's holidays. Stored dates never change, so that
// devices of different releases agree on them.
func StoreHolidays(site *record.State, around int) (mutations []record.Mutation) {
	region := FindRegion(site.Text(identity.FieldHolidayRegion))
	for year := around - 1; region != nil && year <= around+yearsAhead; year++ {
		id := uuid.NewSHA1(site.ID, fmt.Append(nil, "holidays ", region.Code, year))
		if slices.ContainsFunc(site.Fields[identity.FieldHolidayYears].Items, func(item record.Item) bool { return item.ID == id }) {
			continue
		}
		days := map[string]record.Value{}
		for _, holiday := range region.Holidays(year) {
			days[holiday.Date.String()] = record.Text(holiday.Name)
		}
		mutations = append(mutations, record.Mutation{
			Op: record.OpAppend, Record: site.ID, Field: identity.FieldHolidayYears, Item: id,
			Value: record.Named(map[string]record.Value{
				itemRegion: record.Text(region.Code), itemYear: record.Integer(int64(year)), itemDays: record.Named(days),
			}),
		})
	}
	return mutations
}
