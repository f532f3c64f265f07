package config

import (
	"maps"
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/automation"
)

func automationShape() Shape {
	conditions := func(means string) Shape {
		return mapOf(means, list("one of them is enough", text("a choice's key, a name, a part of a text, yes, no, or none for nothing")))
	}
	return group(
		"",
		must("label", text("what it does, as people would say it")),
		may("kinds", list("left out: incidents and requests", text("a kind of record"))),
		must(
			"when",
			list(
				"what has to happen",
				choice("changed: so that the conditions hold; answered: by whoever asked; quiet: for the time in after", automation.Events()...),
			),
		),
		may("after", text("with quiet: how long nobody has touched it, such as 4 hours or 3 working days")),
		may("calendar", text("in whose open time that is; left out: open all the time")),
		may("if", conditions("all have to hold, by the name of the field")),
		may("unless", conditions("none may hold, by the name of the field")),
		must("then", actionShape("what whoever asked is told. {caller}, {number}, {title} and {service} are filled in")),
	)
}

// actionShape is what rules and macros do. reply says what a reply is.
func actionShape(reply string) Shape {
	return group("what is done",
		may("status", text("the state that it goes to")),
		may("fields", mapOf("values by the name of the field", text("a choice's key, a name or a text"))),
		may("tags", list("", text("a tag"))),
		may("reply", text(reply)),
		may("note", text("what colleagues are told, with the same words filled in")),
	)
}

// actionFile is an action as people write it.
type actionFile struct {
	Status string            `yaml:"status"`
	Fields map[string]string `yaml:"fields"`
	Tags   []string          `yaml:"tags"`
	Reply  string            `yaml:"reply"`
	Note   string            `yaml:"note"`
}

// automationFile is a rule as people write it.
type automationFile struct {
	Label    string              `yaml:"label"`
	Kinds    []string            `yaml:"kinds"`
	When     []string            `yaml:"when"`
	After    string              `yaml:"after"`
	Calendar string              `yaml:"calendar"`
	If       map[string][]string `yaml:"if"`
	Unless   map[string][]string `yaml:"unless"`
	Then     actionFile          `yaml:"then"`
}

func (l *loader) automation(file string) {
	var content automationFile
	d := l.read(file, &content)
	if d == nil {
		return
	}
	defer l.keep(d)
	rule := automation.Rule{Key: keyOf(file), Label: content.Label, Kinds: content.Kinds, Calendar: l.calendarNamed(d, "calendar", content.Calendar)}
	if len(rule.Kinds) == 0 {
		rule.Kinds = []string{ticket.Incident, ticket.Request}
	}
	if !d.known("kinds", rule.Kinds, l.stagedKinds(), "kind with a life cycle") {
		return
	}
	for _, event := range content.When {
		rule.On = append(rule.On, automation.Event(event))
	}
	quiet := slices.Contains(rule.On, automation.Quiet)
	if rule.After = d.target("after", content.After); quiet != (content.After != "") {
		d.wrong("when", "Quiet and after belong together: after says for how long nobody has touched the record.", nil)
	}
	if slices.Contains(rule.On, automation.Changed) && len(content.If)+len(content.Unless) == 0 {
		d.wrong("when", "Say in if which change is meant: without a condition, every one would be.", nil)
	}
	rule.If, rule.Unless = l.ruleConditions(d, "if", &rule, content.If), l.ruleConditions(d, "unless", &rule, content.Unless)
	rule.Do = l.action(d, rule.Kinds[0], &content.Then)
	l.made.Automation = append(l.made.Automation, rule)
}

// action reads what is done, held against the fields and states of a kind.
func (l *loader) action(d *document, kind string, then *actionFile) automation.Action {
	if states := l.stateKeys[kind]; then.Status != "" && len(states) > 0 {
		d.one("then.status", then.Status, states, "state")
	}
	do := automation.Action{
		File:   d.path,
		Status: then.Status, Tags: then.Tags, Reply: then.Reply, Note: then.Note,
		Fields: l.filledInAt(d, "then.fields", kind, then.Fields, l.fieldNames(kind)),
	}
	if do.Status == "" && len(do.Fields)+len(do.Tags) == 0 && do.Reply == "" && do.Note == "" {
		d.wrong("then", "It does nothing. Say status, fields, tags, reply or note.", nil)
	}
	return do
}

// stagedKinds gives the kinds of records that follow a life cycle.
func (l *loader) stagedKinds() []string {
	var names []string
	for _, kind := range l.made.Kinds() {
		if kind.Has(trait.Staged) {
			names = append(names, kind.Name)
		}
	}
	return names
}

// ruleConditions reads the conditions of a rule. Their fields are those of all its kinds.
func (l *loader) ruleConditions(d *document, path string, rule *automation.Rule, given map[string][]string) []record.Condition {
	var conditions []record.Condition
	for _, word := range slices.Sorted(maps.Keys(given)) {
		name := l.called(rule.Kinds[0], []string{word})[0]
		for _, kind := range rule.Kinds {
			if !d.one(path+"."+word, name, l.fieldNames(kind), "field") {
				return nil
			}
		}
		for _, value := range given[word] {
			if value != automation.Nothing {
				l.checkValue(d, path+"."+word, rule.Kinds[0], name, value)
			}
		}
		conditions = append(conditions, record.Condition{Field: name, Values: given[word]})
	}
	return conditions
}
