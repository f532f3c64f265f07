package config

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"holdfast/backend/itsm/change"
	"holdfast/backend/service/automation"
	"holdfast/backend/service/sla"
)

var changeRisks = []string{string(change.Low), string(change.Moderate), string(change.High), string(change.VeryHigh)}

func changesShape() Shape {
	return group("",
		may("questions", list("whose answers make up the risk; left out: seven usual ones", group("",
			must("key", text("stable: changes hold the answers by it")),
			must("label", text("the question")),
			must("weight", integer("how much it counts, from 1 to 10")),
			must("answers", list("four, from the most harmless to the gravest", text("an answer"))),
		))),
		may("conditions", list("the first that fits raises the risk, whatever the answers say; left out: two usual ones", group("",
			must("label", text("what people read as the reason")),
			may("if", mapOf("each field named has one of these; service_class is the continuity class of any affected service", list("", text("a choice's key, yes or no")))),
			may("notice_hours", integer("only when it begins sooner than this after somebody wrote it down")),
			must("risk", choice("at least", changeRisks...)),
		))),
	)
}

// changes loads how risky changes are. What is left out is as usual.
func (l *loader) changes() {
	l.made.Changes = change.Rules{Scale: change.Usual(), Office: l.made.Calendars["office"]}
	var content struct {
		Questions  []change.Question  `yaml:"questions"`
		Conditions []change.Condition `yaml:"conditions"`
	}
	d := l.read(fileChanges, &content)
	if d == nil {
		return
	}
	defer l.keep(d)
	keys := make([]string, len(content.Questions))
	for i, question := range content.Questions {
		keys[i] = question.Key
		path := fmt.Sprintf("questions[%d]", i)
		if len(question.Answers) != change.AnswersEach {
			d.wrong(path+".answers", "A question has four answers, from the most harmless to the gravest.", nil)
		}
		if question.Weight < 1 || question.Weight > weightMost {
			d.wrong(path+".weight", "A question counts from 1 to 10.", nil)
		}
	}
	d.unique("questions", keys)
	if content.Questions != nil {
		l.made.Changes.Scale.Questions = content.Questions
	}
	if content.Conditions != nil {
		l.made.Changes.Scale.Conditions = content.Conditions
	}
}

const weightMost = 10

func periodShape() Shape {
	return group("",
		must("label", text("what people call it")),
		may("blackout", flag("whether nothing is changed then; left out: it is the time for maintenance, and changes belong into it")),
		may("calendar", text("a calendar's key: its open time is meant")),
		may("times", list("instead of a calendar, for single times", group("",
			must("from", text("such as 2026-12-18 or 2026-12-18 22:00")),
			must("to", text("the last day, or the instant at which it ends")),
		))),
		may("every", choice("instead of a calendar, for times that come back", automation.Periods()...)),
		may("days", list("with every. Of a week: sunday; of a month: 15, last, second tuesday; of a year: 12-24", text("a day"))),
		may("hours", text("with every: such as 22:00-02:00; left out: the whole day")),
		may("zone", text("the IANA time zone of these times; left out: that of the calendar office")),
		may("classes", list("only for assets of these classes", text("a class's key"))),
		may("assets", list("only for these", text("an asset tag, a number or a name"))),
		may("services", list("only for what these run on", text("a service's name"))),
	)
}

func (l *loader) period(file string) {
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
	}
	d := l.read(file, &content)
	if d == nil {
		return
	}
	defer l.keep(d)
	made := change.Period{
		File: d.path,
		Key:  keyOf(file), Label: content.Label, Blackout: content.Blackout,
		Classes: content.Classes, Assets: content.Assets, Services: content.Services,
	}
	classes := make([]string, len(l.made.Classes))
	for i, class := range l.made.Classes {
		classes[i] = class.Key
	}
	d.known("classes", content.Classes, classes, "class")
	ways := slices.DeleteFunc([]bool{content.Calendar != "", len(content.Times) > 0, content.Every != ""}, func(given bool) bool { return !given })
	switch {
	case len(ways) != 1:
		d.wrong("label", "Say when it is in one way: with every, with single times, or with a calendar.", nil)
		return
	case content.Every != "":
		made.Times = d.repeated(automation.Repetition{Every: content.Every, Days: content.Days}, content.Hours, l.zoneOf(d, content.Zone))
	case content.Calendar != "":
		calendar := l.calendarNamed(d, "calendar", content.Calendar)
		if calendar == nil {
			if len(d.problems) == 0 {
				d.wrong("calendar", "This calendar is open all the time. Name one that says when changes are made.", l.calendarKeys())
			}
			return
		}
		made.Times = calendar
	default:
		zone := l.zoneOf(d, content.Zone)
		var spans change.Spans
		for i, t := range content.Times {
			path := fmt.Sprintf("times[%d]", i)
			from, _ := d.moment(path+".from", t.From, zone)
			to, wholeDay := d.moment(path+".to", t.To, zone)
			if wholeDay {
				to = to.AddDate(0, 0, 1)
			}
			if len(d.problems) == 0 && !from.Before(to) {
				d.wrong(path+".to", "It ends before it begins.", nil)
			}
			spans = append(spans, sla.Span{From: from, To: to})
		}
		made.Times = change.Joined(spans)
	}
	l.made.Changes.Periods = append(l.made.Changes.Periods, made)
}

// repeated reads times that come back, on holidays too.
func (d *document) repeated(when automation.Repetition, hours string, zone *time.Location) change.Times {
	opens, closes, _ := strings.Cut(cmp.Or(hours, "00:00-24:00"), "-")
	from, begins := timeOfDay(strings.TrimSpace(opens))
	until, ends := timeOfDay(strings.TrimSpace(closes))
	if !begins || !ends || from == secondsPerDay {
		d.wrong("hours", "Write the hours as 22:00-02:00.", nil)
	}
	if len(when.Days) == 0 && when.Every != "day" {
		d.wrong("every", "Say on which days it is.", nil)
	}
	if until <= from {
		until += secondsPerDay
	}
	when.Seconds = from
	plan, err := automation.NewPlan(when, sla.Always(zone))
	d.fail("days", err)
	return change.Repeated{Starts: plan.Between, Until: until}
}

func (l *loader) zoneOf(d *document, name string) *time.Location {
	if name == "" {
		if office := l.made.Calendars["office"]; office != nil {
			return office.Zone()
		}
		return time.UTC
	}
	zone, err := time.LoadLocation(name)
	if err != nil {
		d.wrong("zone", "This is no time zone. Write it as Europe/Berlin.", nil)
		return time.UTC
	}
	return zone
}

// moment reads a day, or a day with a time.
func (d *document) moment(path, text string, zone *time.Location) (at time.Time, wholeDay bool) {
	if at, err := time.ParseInLocation(time.DateOnly, text, zone); err == nil {
		return at, true
	}
	at, err := time.ParseInLocation("2006-01-02 15:04", text, zone)
	if err != nil {
		d.wrong(path, "Write it as 2026-12-18, or as 2026-12-18 22:00.", nil)
	}
	return at, false
}
