package command

import "time"

// formatLocalTime returns a time to the minute in this computer's time zone, with the zone's abbreviation.
func formatLocalTime(at time.Time) string { return at.Local().Format("2006-01-02 15:04 MST") }
