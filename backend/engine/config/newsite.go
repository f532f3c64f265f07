package config

import (
	"fmt"
	"strings"
	"time"

	"github.com/goccy/go-yaml"

	"holdfast/backend/core/i18n"
)

const fileOffice, fileAlways = "calendars/office.yaml", "calendars/always.yaml"

// holidayHint replaces the example holidays in a new site's office calendar. Its verbs take the texts in the site's language.
const holidayHint = `# %s
# %s
#
# exceptions:          # %s
#   - date: 2027-12-24
#     name: %s
#     windows: [08:00-12:00]
# closures:            # %s
#   - from: 01-01
#     to: 01-01
#     name: %s
`

// LocalizeCalendars changes a starter tree in place: it moves the two starter calendars to a new site's time zone, and replaces the example
// holidays with a hint on how to add some. Only that hint is written in the language of locale.
func LocalizeCalendars(starter Tree, zone *time.Location, locale i18n.Locale) {
	hint := fmt.Sprintf(holidayHint,
		locale.Text(i18n.T("starter.noHolidays", "Each site chooses its public holidays on its own page.")),
		locale.Text(i18n.T("starter.addHolidays", "Import other days from an iCalendar (.ics) file in this calendar's form, or list them here:")),
		locale.Text(i18n.T("starter.exceptions", "single dates; closed unless windows are given")),
		locale.Text(i18n.T("starter.halfDay", "Half day")),
		locale.Text(i18n.T("starter.closures", "closed every year, including the last day")),
		locale.Text(i18n.T("starter.newYear", "New Year's Day")),
	)
	line := fmt.Sprintf("zone: %s\n", zone)
	week, _, _ := strings.Cut(starter[fileOffice], "\n\n")
	starter[fileOffice] = strings.Replace(week, "zone: Europe/Berlin\n", line, 1) + "\n\n" + hint
	starter[fileAlways] = strings.Replace(starter[fileAlways], "zone: UTC\n", line, 1)
}

// NameOrganisation puts an organisation's name on the letterhead of a starter tree, unless it is "".
func NameOrganisation(starter Tree, name string) error {
	if name == "" {
		return nil
	}
	text, err := yaml.Marshal(map[string]string{"organisation": name})
	starter[fileLetterhead] = string(text)
	return err
}
