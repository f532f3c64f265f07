package command

import (
	"context"
	"net/http"
	"time"

	"github.com/spf13/cobra"

	"holdfast/app/api"
	"holdfast/backend/service/sla"
)

// zoneFlags adds the flags for a new site's time zone and office calendar.
func zoneFlags(c *cobra.Command, zone *string, berlin *bool, prefix string) {
	c.Flags().StringVar(zone, "zone", "", prefix+"the site's time zone, such as Pacific/Auckland (default: this computer's)")
	c.Flags().BoolVar(berlin, "berlin-calendar", false, prefix+"begin with Berlin office hours and German holidays")
}

// zone returns the time zone in which commands show and read times: that of the site.
func (c *client) zone(ctx context.Context) (*time.Location, error) {
	var setup api.Setup
	if err := c.call(ctx, http.MethodGet, "/setup", nil, &setup); err != nil {
		return nil, err
	}
	if setup.Zone == "" { // the running program is of an earlier release
		return time.Local, nil
	}
	return sla.ZoneNamed(setup.Zone)
}

// atMinute formats an instant to the minute; it returns "" for none.
func atMinute(at *time.Time, zone *time.Location) string {
	if at == nil || at.IsZero() {
		return ""
	}
	return at.In(zone).Format("2006-01-02 15:04")
}

// withZone formats an instant that stands alone, together with the name of its zone.
func withZone(at time.Time, zone *time.Location) string {
	return atMinute(&at, zone) + " " + zone.String()
}

// dateOrMinute formats a text that is an instant, leaving out the time at midnight. Other texts are returned unchanged.
func dateOrMinute(instant string, zone *time.Location) string {
	at, err := time.Parse(time.RFC3339, instant)
	if err != nil {
		return instant
	}
	if at = at.In(zone); at.Hour()+at.Minute()+at.Second() == 0 {
		return at.Format(time.DateOnly)
	}
	return atMinute(&at, zone)
}

// dateOnly formats the value of a date-only field, as the day's midnight in zone.
func dateOnly(stored, layout string, zone *time.Location) string {
	at, err := time.Parse(time.RFC3339, stored)
	if err != nil {
		return stored
	}
	return sla.DateMeant(at, zone).Midnight(zone).Format(layout)
}
