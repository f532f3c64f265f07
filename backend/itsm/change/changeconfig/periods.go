package changeconfig

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/config"
	"holdfast/backend/itsm/asset/assetconfig"
	"holdfast/backend/itsm/change"
	"holdfast/backend/service/recurrence"
	"holdfast/backend/service/sla"
)

// periodShape describes the structure of the configuration file of a maintenance window or blackout.
func periodShape() config.Shape {
	return config.Object("",
		config.Required("label", config.Text("the display name")),
		config.Optional(
			"blackout",
			config.Flag("whether it is a change freeze; default: a maintenance window"),
		),
		config.Optional("calendar", config.Text("the key of a calendar whose business hours define the period")),
		config.Optional("times", config.List("one-off periods, instead of a calendar", config.Object("",
			config.Required("from", config.Text("such as 2026-12-18 or 2026-12-18 22:00")),
			config.Required("to", config.Text("the last day, or the instant at which it ends")),
		))),
		config.Optional("every", config.OneOf("a recurring period, instead of a calendar", recurrence.Periods()...)),
		config.Optional(
			"days",
			config.List("with every. Of a week: sunday; of a month: 15, last, second tuesday; of a year: 12-24", config.Text("a day")),
		),
		config.Optional("hours", config.Text("with every: such as 22:00-02:00; default: the whole day")),
		config.Optional("zone", config.Text("the IANA time zone of these times; default: that of the calendar office")),
		config.Optional("classes", config.List("only for assets of these classes", config.Text("a class's key"))),
		config.Optional("assets", config.List("only for these assets", config.Text("an asset tag, a number or a name"))),
		config.Optional("services", config.List("only for the assets that these services run on", config.Text("a service's name"))),
		config.SitesField("only for the assets of these sites, and for their changes that name no asset"),
	)
}

// loadPeriod loads one maintenance window or blackout period, and reports its problems to the loader. It returns false if the file cannot
// be read, does not give exactly one of a recurrence, single times and a calendar, or names a calendar that is unknown or always open.
func loadPeriod(l *config.Loader, file string) (change.Period, bool) {
	var content struct {
		Label    string `yaml:"label"`
		Blackout bool   `yaml:"blackout"`
		Calendar string `yaml:"calendar"`
		Times    []struct {
			From string `yaml:"from"`
			To   string `yaml:"to"`
		} `yaml:"times"`
		Every    string   `yaml:"every"`
		Days     []string `yaml:"days"`
		Hours    string   `yaml:"hours"`
		Zone     string   `yaml:"zone"`
		Classes  []string `yaml:"classes"`
		Assets   []string `yaml:"assets"`
		Services []string `yaml:"services"`
		Sites    []string `yaml:"sites"`
	}
	d := l.Read(file, &content)
	if d == nil {
		return change.Period{}, false
	}
	defer l.Collect(d)
	period := change.Period{
		File: file,
		Key:  config.KeyOf(file), Label: content.Label, Blackout: content.Blackout,
		Classes: content.Classes, Assets: content.Assets, Services: content.Services, Sites: content.Sites,
	}
	d.CheckAllAllowed("classes", content.Classes, assetconfig.ClassKeys(l.Configuration()), config.UnknownClass)
	ways := slices.DeleteFunc([]bool{
		content.Calendar != "", len(content.Times) > 0, content.Every != "",
	}, func(given bool) bool { return !given })
	switch {
	case len(ways) != 1:
		d.AddProblem(
			"label",
			i18n.T("changeconfig.oneSchedule", "Add at least one date, or choose how the period repeats. It cannot have both."), nil,
		)
		return change.Period{}, false
	case content.Every != "":
		period.Times = parseRecurrence(
			d, recurrence.Recurrence{Every: content.Every, Days: content.Days}, content.Hours, resolveZone(l, d, content.Zone),
		)
	case content.Calendar != "":
		calendar := l.ResolveCalendar(d, "calendar", content.Calendar)
		if calendar == nil {
			if !d.HasProblems() {
				d.AddProblem(
					"calendar",
					i18n.T(
						"changeconfig.calendarAlwaysOpen",
						"This calendar is always open. Choose a calendar that defines the maintenance windows.",
					),
					l.CalendarKeys(),
				)
			}
			return change.Period{}, false
		}
		period.Times = calendar
	default:
		zone := resolveZone(l, d, content.Zone)
		var spans change.Spans
		for i, t := range content.Times {
			path := fmt.Sprintf("times[%d]", i)
			from, _ := parseDateOrTime(d, path+".from", t.From, zone)
			to, wholeDay := parseDateOrTime(d, path+".to", t.To, zone)
			if wholeDay {
				to = to.AddDate(0, 0, 1)
			}
			if !d.HasProblems() && !from.Before(to) {
				d.AddProblem(path+".to", i18n.T("changeconfig.endBeforeStart", "The end must be after the start."), nil)
			}
			spans = append(spans, sla.Span{From: from, To: to})
		}
		period.Times = change.MergeSpans(spans)
	}
	return period, true
}

// parseRecurrence returns the times of a recurring maintenance window or blackout, which include public holidays. when gives its days,
// and hours a range such as "22:00-02:00", or "" for the whole day. Invalid values are reported as problems of the file d.
func parseRecurrence(d *config.Document, when recurrence.Recurrence, hours string, zone *time.Location) change.Times {
	opens, closes, _ := strings.Cut(cmp.Or(hours, "00:00-24:00"), "-")
	from, begins := config.ParseTimeOfDay(strings.TrimSpace(opens))
	until, ends := config.ParseTimeOfDay(strings.TrimSpace(closes))
	if !begins || !ends || from == config.SecondsPerDay {
		d.AddProblem("hours", i18n.T("changeconfig.invalidHours", "Enter a time range such as 22:00-02:00."), nil)
	}
	if len(when.Days) == 0 && when.Every != "day" {
		d.AddProblem("every", i18n.T("changeconfig.daysMissing", "Specify the days on which the period recurs."), nil)
	}
	if until <= from {
		until += config.SecondsPerDay
	}
	when.Seconds = from
	plan, err := recurrence.NewSchedule(when, sla.AlwaysOpen(zone))
	d.AddError("days", err)
	return change.Recurring{Starts: plan.Between, Until: until}
}

// resolveZone returns the named time zone. The default is the zone of the office calendar, or UTC if there is none. For an invalid name
// it adds a problem to d and returns UTC.
func resolveZone(l *config.Loader, d *config.Document, name string) *time.Location {
	if name == "" {
		if office := l.Configuration().Calendars["office"]; office != nil {
			return office.Zone()
		}
		return time.UTC
	}
	zone, err := time.LoadLocation(name)
	if err != nil {
		d.AddProblem(
			"zone", i18n.T("changeconfig.invalidZone", "This is not a valid time zone. Use an IANA name such as Europe/Berlin."), nil,
		)
		return time.UTC
	}
	return zone
}

// parseDateOrTime parses "2026-12-18" or "2026-12-18 22:00" in zone. wholeDay is true if the text has no time of day. For an invalid
// text it adds a problem at the key path to the file d and returns the zero time.
func parseDateOrTime(d *config.Document, path, text string, zone *time.Location) (at time.Time, wholeDay bool) {
	if at, err := time.ParseInLocation(time.DateOnly, text, zone); err == nil {
		return at, true
	}
	at, err := time.ParseInLocation("2006-01-02 15:04", text, zone)
	if err != nil {
		d.AddProblem(
			path, i18n.T("changeconfig.invalidTime", "Enter a date such as 2026-12-18, or a date and time such as 2026-12-18 22:00."), nil,
		)
	}
	return at, false
}
