package site

import (
	"strings"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/service/sla"
)

// Zone returns the time zone in which this device shows and reads times: that of its site. A site from an earlier release may have none;
// this computer's zone applies until an administrator sets one.
func (se *Services) Zone() *time.Location { return se.ZoneOfSite(se.Actor.Site) }

// ZoneOfSite returns the time zone of the site with that code, or this computer's if the site has none.
func (se *Services) ZoneOfSite(code string) *time.Location {
	if zone, set := se.Desk.SiteZone(code); set {
		return zone
	}
	return se.ComputerZone
}

// ZoneByName returns the zone that a request names: the site's for "", and this computer's for "Local". It fails for an unknown name.
func (se *Services) ZoneByName(name string) (*time.Location, error) {
	switch name {
	case "":
		return se.Zone(), nil
	case "Local":
		return se.ComputerZone, nil
	}
	return sla.ZoneNamed(name)
}

// parseInstant parses the value of a date or time field from an RFC 3339 instant or a plain date such as 2026-03-10, which means that
// day's start in the site's time zone. Other text, and a date before 1970, is fault.Invalid.
func (se *Services) parseInstant(definition record.Definition, text string) (record.Value, error) {
	if isBefore1970(text) {
		return nil, fault.New(
			fault.Invalid, "api.valueOf",
			i18n.T("api.dateTooEarly", "“{{.field}}” cannot be a date before 1970. Check the year.", "field", i18n.Term(definition.Label)),
		)
	}
	if day, err := sla.ParseDate(text); err == nil {
		if definition.Day {
			return DateValue(day, se.Zone()), nil
		}
		return record.Instant(clock.At(day.Midnight(se.Zone()))), nil
	}
	at, err := time.Parse(time.RFC3339, text)
	switch {
	case err != nil:
		return nil, fault.New(
			fault.Invalid, "api.valueOf",
			i18n.T(
				"api.invalidInstant", "“{{.field}}” expects a date and time such as 2026-03-10T14:00:00Z.", "field",
				i18n.Term(definition.Label),
			),
		)
	case definition.Day:
		return se.DateValueFrom(at), nil
	}
	return record.Instant(clock.At(at)), nil
}

// isBefore1970 reports whether a date or an instant is too early to be stored. The zero time, which programs send for none, passes.
func isBefore1970(text string) bool {
	date, _, _ := strings.Cut(text, "T")
	day, err := time.Parse(time.DateOnly, date)
	return err == nil && !day.IsZero() && day.Year() < 1970
}

// DateValueFrom returns the value to store in a date-only field for which a client sent an instant. sla.StoredFrom decides which day the
// instant means.
func (se *Services) DateValueFrom(at time.Time) record.Value {
	return record.Instant(clock.At(sla.StoredFrom(at, se.Zone())))
}

// CheckSiteZone refuses a site's time zone that no device could load.
func CheckSiteZone(kind, field string, value record.Value) error {
	if kind != identity.Site || field != identity.FieldZone || len(value) == 0 {
		return nil
	}
	_, err := sla.ZoneNamed(value.AsText())
	return err
}

// DayStartFunc returns a function that gives the earliest value of the named date field that belongs to a day, for use as a filter bound.
// For a field with a time that is midnight in zone; for a date-only field it is sla.Date.WindowStart.
func DayStartFunc(kind *record.Kind, date string, zone *time.Location) func(sla.Date) time.Time {
	if definition, _ := kind.Field(date); definition.Day {
		return func(day sla.Date) time.Time { return day.WindowStart(zone) }
	}
	return midnightIn(zone)
}

// midnightIn returns a function that gives the start of a day in zone.
func midnightIn(zone *time.Location) func(sla.Date) time.Time {
	return func(day sla.Date) time.Time { return day.Midnight(zone) }
}

// StoredDate formats the day that the stored value of a date-only field stands for, in the reader's language.
func (l Localizer) StoredDate(stored time.Time) string {
	return l.Date(sla.DateFromStored(stored, l.Location).Midnight(l.Location))
}

// TimeSpan is an interval, such as a calendar's opening hours.
type TimeSpan struct {
	From time.Time `json:"from"`
	To   time.Time `json:"to"`
}
