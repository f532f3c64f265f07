package config

import (
	"fmt"
	"strings"
	"time"
)

const fileOffice, fileAlways = "calendars/office.yaml", "calendars/always.yaml"

// holidayHints replace the example holidays in a new site's office calendar.
const (
	holidayHint = `# No public holidays yet. Import them from an iCalendar (.ics) file in this calendar's form, or list them here:
#
# exceptions:          # single dates; closed unless windows are given
#   - date: 2027-12-24
#     name: Half day
#     windows: [08:00-12:00]
# closures:            # closed every year, the last day included
#   - from: 01-01
#     to: 01-01
#     name: New Year's Day
`
	germanHolidayHint = `# Noch keine Feiertage. Importieren Sie sie im Formular dieses Kalenders aus einer iCalendar-Datei (.ics),
# oder tragen Sie sie hier ein:
#
# exceptions:          # einzelne Tage; ohne „windows“ ist geschlossen
#   - date: 2027-12-24
#     name: Halber Tag
#     windows: [08:00-12:00]
# closures:            # jedes Jahr geschlossen, der letzte Tag eingeschlossen
#   - from: 01-01
#     to: 01-01
#     name: Neujahr
`
)

// LocalizeCalendars moves the calendars of a starter tree to a new site's time zone and removes the example holidays. The starter files
// cannot do this themselves: they form the first commit, which must be identical on every device and in every release.
func LocalizeCalendars(starter Tree, zone *time.Location, german bool) {
	hint := holidayHint
	if german {
		hint = germanHolidayHint
	}
	line := fmt.Sprintf("zone: %s\n", zone)
	week, _, _ := strings.Cut(starter[fileOffice], "\n\n")
	starter[fileOffice] = strings.Replace(week, "zone: Europe/Berlin\n", line, 1) + "\n\n" + hint
	starter[fileAlways] = strings.Replace(starter[fileAlways], "zone: UTC\n", line, 1)
}
