package command

import (
	"context"
	"net/http"
	"time"

	"github.com/spf13/cobra"

	"holdfast/app/api"
	"holdfast/backend/core/i18n"
	"holdfast/backend/service/sla"
)

// addZoneFlag defines --zone, a new site's time zone.
func addZoneFlag(e *environment, c *cobra.Command, zone *string) {
	e.stringFlag(c, zone, "zone", i18n.T(
		"command.zoneFlag", "time zone of a new site, such as Pacific/Auckland (default: this computer's)",
	))
}

// zone returns the time zone in which commands show and read times: that of the site.
func (c *client) zone(ctx context.Context) (*time.Location, error) {
	var setup api.Setup
	if err := c.call(ctx, http.MethodGet, "/setup", nil, &setup); err != nil {
		return nil, err
	}
	return sla.ZoneNamed(setup.Zone)
}

// usesISODates reports whether dates are printed as 2026-12-01. English output keeps that format, because scripts may read it.
func usesISODates(locale i18n.Locale) bool { return locale.Tag() == "en" }

// formatDay formats the date of an instant in the instant's own zone: as 2026-12-01 in English, and otherwise as the locale writes it.
func formatDay(at time.Time, locale i18n.Locale) string {
	if usesISODates(locale) {
		return at.Format(time.DateOnly)
	}
	return locale.Date(at)
}

// formatMinute formats an instant to the minute; it returns "" for none.
func formatMinute(at *time.Time, locale i18n.Locale, zone *time.Location) string {
	if at == nil || at.IsZero() {
		return ""
	}
	if usesISODates(locale) {
		return at.In(zone).Format("2006-01-02 15:04")
	}
	return locale.DateTime(at.In(zone))
}

// formatWithZone formats an instant that stands alone, together with the name of its zone.
func formatWithZone(at time.Time, locale i18n.Locale, zone *time.Location) string {
	return formatMinute(&at, locale, zone) + " " + zone.String()
}

// formatDateOrMinute formats a text that is an instant, leaving out the time at midnight. Other texts are returned unchanged.
func formatDateOrMinute(instant string, locale i18n.Locale, zone *time.Location) string {
	at, err := time.Parse(time.RFC3339, instant)
	if err != nil {
		return instant
	}
	if at = at.In(zone); at.Hour()+at.Minute()+at.Second() == 0 {
		return formatDay(at, locale)
	}
	return formatMinute(&at, locale, zone)
}

// formatDate formats the day that a date-only field's RFC 3339 value stands for. Other texts are returned unchanged.
func formatDate(stored string, locale i18n.Locale, zone *time.Location) string {
	if midnight, isDate := parseStoredDate(stored, zone); isDate {
		return formatDay(midnight, locale)
	}
	return stored
}

// parseStoredDate returns midnight in zone of the day that a date-only field's RFC 3339 value stands for, or false for any other text.
func parseStoredDate(stored string, zone *time.Location) (time.Time, bool) {
	at, err := time.Parse(time.RFC3339, stored)
	if err != nil {
		return time.Time{}, false
	}
	return sla.DateFromStored(at, zone).Midnight(zone), true
}
