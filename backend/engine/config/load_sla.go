package config

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"
	_ "time/tzdata" // Windows has no database of time zones, and calendars must mean the same on every device

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/service/sla"
)

// calendarFile is the YAML form of a calendar.
type calendarFile struct {
	Label      string              `yaml:"label"`
	Zone       string              `yaml:"zone"`
	Week       map[string][]string `yaml:"week"`
	Exceptions []struct {
		Date    string   `yaml:"date"`
		Name    string   `yaml:"name"`
		Windows []string `yaml:"windows"`
	} `yaml:"exceptions"`
	Closures []struct {
		From string `yaml:"from"`
		To   string `yaml:"to"`
		Name string `yaml:"name"`
	} `yaml:"closures"`
}

// loadCalendar loads one calendar into the configuration and reports its problems. An invalid one is stored as nil, so that references to
// it are not reported as well.
func (l *Loader) loadCalendar(file string) {
	var content calendarFile
	d := l.Read(file, &content)
	if d == nil {
		l.config.Calendars[KeyOf(file)] = nil
		return
	}
	defer l.Collect(d)
	rules := sla.Rules{Key: KeyOf(file), Label: content.Label, Zone: d.parseZone("zone", content.Zone)}
	for i, day := range weekdays() {
		rules.Week[(i+1)%7] = d.parseWindows("week."+day, content.Week[day])
	}
	for i, e := range content.Exceptions {
		path := fmt.Sprintf("exceptions[%d]", i)
		rules.Exceptions = append(rules.Exceptions, sla.Exception{
			Date: d.parseDate(path+".date", e.Date), Name: e.Name, Windows: d.parseWindows(path+".windows", e.Windows),
		})
	}
	for i, c := range content.Closures {
		path := fmt.Sprintf("closures[%d]", i)
		rules.Closures = append(rules.Closures, sla.Closure{
			From: d.parseYearDay(path+".from", c.From), To: d.parseYearDay(path+".to", c.To), Name: c.Name,
		})
	}
	l.config.Calendars[KeyOf(file)] = nil
	if len(d.problems) > 0 {
		return
	}
	loaded, err := sla.NewCalendar(rules)
	d.AddError("week", err)
	l.config.Calendars[KeyOf(file)] = loaded
}

// parseZone returns the IANA time zone with a name. For an unknown or empty name, and for "Local", it reports a problem at path and
// returns nil.
func (d *Document) parseZone(path, name string) *time.Location {
	zone, err := time.LoadLocation(name)
	if err != nil || name == "" || name == "Local" {
		d.AddProblem(
			path, i18n.T("config.unknownZone", "There is no time zone “{{.name}}”. Use an IANA name such as Europe/Berlin.", "name", name),
			nil,
		)
		return nil
	}
	return zone
}

// parseDate parses a date such as "2026-12-24". If it is invalid, it reports a problem at path and returns the zero date.
func (d *Document) parseDate(path, text string) sla.Date {
	date, err := sla.ParseDate(text)
	if err != nil {
		d.AddProblem(path, i18n.T("config.invalidDate", "“{{.text}}” is not a date such as 2026-12-24.", "text", text), nil)
	}
	return date
}

// parseYearDay parses a month and day such as "12-24", including "02-29". For invalid text, it reports a problem at path and returns
// 1 January.
func (d *Document) parseYearDay(path, text string) sla.YearDay {
	day, err := time.Parse(time.DateOnly, "2024-"+text)
	if err != nil {
		d.AddProblem(path, i18n.T("config.invalidYearDay", "“{{.text}}” is not a month and a day such as 12-24.", "text", text), nil)
	}
	return sla.YearDay{Month: day.Month(), Day: day.Day()}
}

// parseWindows parses opening hours such as "08:00-18:00". A window that ends before it starts ends on the next day. An invalid range is
// reported as a problem and left out.
func (d *Document) parseWindows(path string, texts []string) []sla.Window {
	var windows []sla.Window
	for i, text := range texts {
		open, close, _ := strings.Cut(text, "-")
		from, okFrom := ParseTimeOfDay(open)
		to, okTo := ParseTimeOfDay(close)
		if !okFrom || !okTo || from == SecondsPerDay || from == to {
			d.AddProblem(
				fmt.Sprintf("%s[%d]", path, i),
				i18n.T("config.invalidHours", "“{{.text}}” is not a time range such as 08:00-18:00.", "text", text), nil,
			)
			continue
		}
		if to < from {
			to += SecondsPerDay
		}
		windows = append(windows, sla.Window{Open: from, Close: to})
	}
	return windows
}

// SecondsPerDay is what ParseTimeOfDay returns for "24:00".
const SecondsPerDay = 24 * 60 * 60

// ParseTimeOfDay parses a time such as "08:00" into seconds since midnight. "24:00" is the end of the day.
func ParseTimeOfDay(text string) (seconds int, ok bool) {
	if text == "24:00" {
		return SecondsPerDay, true
	}
	t, err := time.Parse("15:04", text)
	if err != nil || len(text) != len("15:04") {
		return 0, false
	}
	return t.Hour()*60*60 + t.Minute()*60, true
}

// slaFile is the YAML form of an SLA policy.
type slaFile struct {
	Label    string        `yaml:"label"`
	Kind     string        `yaml:"kind"`
	Default  bool          `yaml:"default"`
	Sites    []string      `yaml:"sites"`
	Calendar string        `yaml:"calendar"`
	OnChange string        `yaml:"on_change"`
	Promises []targetsFile `yaml:"promises"`

	NewTicketsOnly bool `yaml:"new_tickets_only"`
}

type targetsFile struct {
	Priority      string `yaml:"priority"`
	Calendar      string `yaml:"calendar"`
	FirstResponse string `yaml:"first_response"`
	NextUpdate    string `yaml:"next_update"`
	Resolution    string `yaml:"resolution"`
}

// noCalendar is the calendar key that means "always open". It lets one priority override its policy's calendar.
const noCalendar = "none"

// loadSLA loads one SLA policy with its targets for each priority. It reports unknown or repeated priorities, unknown calendars and
// invalid targets.
func (l *Loader) loadSLA(file string) {
	var content slaFile
	d := l.Read(file, &content)
	if d == nil {
		return
	}
	defer l.Collect(d)
	p := sla.Policy{Key: KeyOf(file), Label: content.Label, Kind: content.Kind, Default: content.Default, OnChange: sla.Retroactive}
	if content.OnChange != "" {
		p.OnChange = sla.ChangeRule(content.OnChange)
	}
	standard := l.ResolveCalendar(d, "calendar", content.Calendar)
	p.File, p.Sites, p.Calendar = file, content.Sites, standard
	var priorities []string
	for i, targets := range content.Promises {
		path := fmt.Sprintf("promises[%d]", i)
		l.checkPriority(d, path+".priority", targets.Priority)
		if slices.Contains(priorities, targets.Priority) {
			d.AddProblem(
				path+".priority",
				i18n.T(
					"config.duplicateTargets", "The SLA targets for the priority “{{.priority}}” are defined twice.", "priority",
					targets.Priority,
				),
				nil,
			)
		}
		priorities = append(priorities, targets.Priority)
		calendar := standard
		if targets.Calendar != "" {
			calendar = l.ResolveCalendar(d, path+".calendar", targets.Calendar)
		}
		p.TargetSets = append(p.TargetSets, sla.TargetSet{
			Priority: targets.Priority, Calendar: calendar, IsForNewTickets: content.NewTicketsOnly,
			FirstResponse: d.parseTarget(path+".first_response", targets.FirstResponse),
			NextUpdate:    d.parseTarget(path+".next_update", targets.NextUpdate),
			Resolution:    d.parseTarget(path+".resolution", targets.Resolution),
		})
	}
	l.config.SLA = append(l.config.SLA, p)
}

// ResolveCalendar returns the calendar with a key, and reports an unknown key at path. For "" and "none" it returns nil, which is
// always open.
func (l *Loader) ResolveCalendar(d *Document, path, key string) *sla.Calendar {
	if key == "" || key == noCalendar {
		return nil
	}
	calendar, known := l.config.Calendars[key]
	if !known {
		keys := []string{noCalendar}
		keys = slices.AppendSeq(keys, maps.Keys(l.config.Calendars))
		slices.Sort(keys)
		d.CheckAllowed(path, key, keys, UnknownCalendar)
	}
	return calendar
}

// checkPriority reports a priority that does not exist, unless the priorities themselves could not be loaded.
func (l *Loader) checkPriority(d *Document, path, key string) {
	if l.config.Priorities == nil {
		return
	}
	var keys []string
	for _, level := range l.config.Priorities.Priorities() {
		keys = append(keys, level.Key)
	}
	d.CheckAllowed(path, key, keys, UnknownPriority)
}

// parseTarget parses a duration such as "4 hours" as an SLA target. An empty text means no target. For an invalid text it reports a
// problem at path and returns no target.
func (d *Document) parseTarget(path, text string) sla.Target {
	if text == "" {
		return sla.Target{}
	}
	target, err := sla.ParseTarget(text)
	if err == nil {
		return target
	}
	allowed := sla.Units()
	if _, bare := strconv.Atoi(text); bare != nil {
		allowed = append(allowed, "minute", "hour", "working day", "working day, end of day")
	}
	d.AddProblem(path, fault.MessageOf(err), allowed)
	return sla.Target{}
}

// checkDefaultSLAs reports a second default SLA policy for the same kind.
func (l *Loader) checkDefaultSLAs() {
	first := map[string]string{}
	for _, p := range l.config.SLA {
		if !p.Default {
			continue
		}
		if other, twice := first[p.Kind]; twice {
			l.problems = append(l.problems, fileProblem(
				"sla/"+p.Key+".yaml",
				i18n.T(
					"config.duplicateDefaultSLA", "Only one SLA policy can be the default for {{.kind}}, and “{{.other}}” already is.",
					"kind", p.Kind, "other", other,
				),
			))
		}
		first[p.Kind] = p.Key
	}
}
