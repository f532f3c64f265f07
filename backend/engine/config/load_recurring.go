package config

import (
	"slices"

	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/automation"
)

func recurringShape() Shape {
	return group("",
		must("label", text("what people call it")),
		must("every", choice("how often it comes", automation.Periods()...)),
		may("interval", integer("every how many of them: 2 weeks are every other week")),
		may("days", list("of a week: monday; of a month: 15, last, first monday, last friday; of a year: 12-24", text("a day"))),
		must("at", text("the time of day, such as 08:00")),
		must("calendar", text("a calendar's key: its closed days and its time zone count")),
		may("closed", choice("what becomes of a closed day; left out: "+string(automation.ShiftAfter), automation.Shifts()...)),
		may("from", text("the first day that counts, such as 2026-12-24")),
		may("kind", text("the kind of record that is made; left out: "+ticket.Request)),
		may("sites", list("left out: each site", text("a site's code"))),
		must("fields", mapOf("what it says, by the name of the field", text("a choice's key, a name or a text"))),
		may("tags", list("", text("a tag"))),
	)
}

// recurringFile is a record that comes back, as people write it.
type recurringFile struct {
	Label    string            `yaml:"label"`
	Every    string            `yaml:"every"`
	Interval int               `yaml:"interval"`
	Days     []string          `yaml:"days"`
	At       string            `yaml:"at"`
	Calendar string            `yaml:"calendar"`
	Closed   string            `yaml:"closed"`
	From     string            `yaml:"from"`
	Kind     string            `yaml:"kind"`
	Sites    []string          `yaml:"sites"`
	Fields   map[string]string `yaml:"fields"`
	Tags     []string          `yaml:"tags"`
}

func (l *loader) recurring(file string) {
	content := recurringFile{Kind: ticket.Request, Closed: string(automation.ShiftAfter)}
	d := l.read(file, &content)
	if d == nil {
		return
	}
	defer l.keep(d)
	if !d.one("kind", content.Kind, l.stagedKinds(), "kind with a life cycle") {
		return
	}
	seconds, isTime := timeOfDay(content.At)
	if !isTime || seconds == secondsPerDay {
		d.wrong("at", "The time of day is written as 08:00.", nil)
	}
	when := automation.Repetition{Every: content.Every, Interval: content.Interval, Days: content.Days, Seconds: seconds, Closed: automation.Shift(content.Closed)}
	if content.From != "" {
		when.From = d.date("from", content.From)
	}
	calendar := l.calendarNamed(d, "calendar", content.Calendar)
	if calendar == nil && content.Calendar == noCalendar {
		d.wrong("calendar", "A time of day needs a calendar with its time zone.", l.calendarKeys())
	}
	plan, err := automation.NewPlan(when, calendar)
	d.fail("days", err)
	made := automation.Recurring{
		File: d.path,
		Key:  keyOf(file), Label: content.Label, Kind: content.Kind, Sites: content.Sites, Tags: content.Tags, Plan: plan,
		Fields: l.filledIn(d, content.Kind, content.Fields, l.fieldNames(content.Kind)),
	}
	if made.Fields[trait.FieldTitle] == "" {
		d.wrong("fields", "Give it a title: people find it by that.", nil)
	}
	l.made.Recurring = append(l.made.Recurring, made)
}

func (l *loader) calendarKeys() []string {
	var keys []string
	for key := range l.made.Calendars {
		keys = append(keys, key)
	}
	slices.Sort(keys)
	return keys
}
