package config

import (
	"maps"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/automation"
)

// conditionSite is the condition on the site that a record belongs to.
const conditionSite = "site"

// automationShape describes the file of an automation rule: its triggers, conditions and action.
func automationShape() Shape {
	chat := Optional("chat", List("the messages to post", Object("",
		Required("channel", Text("the name of a notification channel")),
		Required("text", Text("plain text, with the same placeholders")),
	)))
	conditions := func(description string) Shape {
		return MapOf(
			description,
			List("any of these values matches", Text("a choice's key, a name, part of a text, yes, no, or none for an empty field")),
		)
	}
	return Object(
		"",
		Required("label", Text("the rule's display name")),
		Optional("kinds", List("default: incidents and requests", Text("a record type"))),
		Required(
			"when",
			List(
				"the triggers",
				OneOf(
					"changed: the conditions become true; answered: the requester replies; quiet: inactive for the time in after",
					automation.Events()...,
				),
			),
		),
		Optional("after", Text("with quiet: the period of inactivity, such as 4 hours or 3 working days")),
		Optional("calendar", Text("the calendar whose business hours count; default: 24/7")),
		Optional("if", conditions("conditions that must all be true, by field name, or site")),
		Optional("unless", conditions("conditions that must all be false, by field name, or site")),
		Required("then", actionShape("the reply to the requester; placeholders: {caller}, {number}, {title}, {service}", chat)),
	)
}

// actionShape describes the action of a rule or macro. reply is the description of its reply field.
func actionShape(reply string, extra ...Field) Shape {
	return Object("the actions", append([]Field{
		Optional("status", Text("the new status")),
		Optional("fields", MapOf("values by field name", Text("a choice's key, a name or a text"))),
		Optional("tags", List("", Text("a tag"))),
		Optional("reply", Text(reply)),
		Optional("note", Text("an internal note, with the same placeholders")),
	}, extra...)...)
}

// actionFile is the YAML form of an action.
type actionFile struct {
	Status string                `yaml:"status"`
	Fields map[string]string     `yaml:"fields"`
	Tags   []string              `yaml:"tags"`
	Reply  string                `yaml:"reply"`
	Note   string                `yaml:"note"`
	Chat   []automation.ChatPost `yaml:"chat"`
}

// automationFile is the YAML form of an automation rule.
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

// loadAutomationRules loads the rules in the order in which they run.
func (l *Loader) loadAutomationRules() {
	files := l.tree.Matching(filesAutomation)
	slices.SortFunc(files, func(a, b string) int { return strings.Compare(RuleIdentity(a), RuleIdentity(b)) })
	for _, file := range files {
		l.loadAutomationRule(file)
	}
}

// loadAutomationRule validates one automation rule and adds it to the configuration. A rule that names no kinds applies to tickets.
func (l *Loader) loadAutomationRule(file string) {
	var content automationFile
	d := l.Read(file, &content)
	if d == nil {
		return
	}
	defer l.Collect(d)
	ignoresChat := d.markIgnored(func(path string) bool { return strings.HasPrefix(path, "then.chat") })
	rule := automation.Rule{
		Key: ruleKey(file), Label: content.Label, Kinds: content.Kinds, Calendar: l.ResolveCalendar(d, "calendar", content.Calendar),
	}
	if len(rule.Kinds) == 0 {
		rule.Kinds = l.schema.ticketKinds()
	}
	if !d.CheckAllAllowed("kinds", rule.Kinds, l.kindsWithWorkflow(), UnknownWorkflowKind) {
		return
	}
	for _, event := range content.When {
		rule.On = append(rule.On, automation.Event(event))
	}
	quiet := slices.Contains(rule.On, automation.Quiet)
	if rule.After = d.parseTarget("after", content.After); quiet != (content.After != "") {
		d.AddProblem(
			"when",
			i18n.T("config.quietNeedsAfter", "Use “quiet” and “after” together: “after” sets how long the record must be inactive."), nil,
		)
	}
	rule.Sites, rule.OtherThanSites = content.If[conditionSite], content.Unless[conditionSite]
	delete(content.If, conditionSite)
	delete(content.Unless, conditionSite)
	if slices.Contains(rule.On, automation.Changed) && len(content.If)+len(content.Unless) == 0 {
		d.AddProblem(
			"when", i18n.T("config.changedNeedsCondition", "Add a condition under “if”. Without one, the rule would run on every edit."),
			nil,
		)
	}
	rule.If, rule.Unless = l.parseConditions(d, "if", &rule, content.If), l.parseConditions(d, "unless", &rule, content.Unless)
	rule.Do = l.parseAction(d, rule.Kinds[0], &content.Then)
	if ignoresChat {
		rule.Do.Chat = nil
	}
	l.config.Automation = append(l.config.Automation, rule)
}

// parseAction converts an automation action and validates it against the fields and states of a kind, adding any problems to d.
func (l *Loader) parseAction(d *Document, kind string, then *actionFile) automation.Action {
	if states := l.stateKeys[kind]; then.Status != "" && len(states) > 0 {
		d.CheckAllowed("then.status", then.Status, states, UnknownState)
	}
	do := automation.Action{
		File:   d.path,
		Status: then.Status, Tags: then.Tags, Reply: then.Reply, Note: then.Note, Chat: then.Chat,
		Fields: l.parseFieldValuesAt(d, "then.fields", kind, then.Fields, l.fieldNames(kind)),
	}
	if do.Status == "" && len(do.Fields)+len(do.Tags)+len(do.Chat) == 0 && do.Reply == "" && do.Note == "" {
		d.AddProblem(
			"then", i18n.T("config.noAction", "No action is defined. Set status, fields, tags, reply, note or, in a rule, chat."), nil,
		)
	}
	return do
}

// kindsWithWorkflow returns the kinds of records that follow a workflow.
func (l *Loader) kindsWithWorkflow() []string {
	var names []string
	for _, kind := range l.config.Kinds() {
		if kind.Has(trait.HasWorkflow) {
			names = append(names, kind.Name)
		}
	}
	return names
}

// parseConditions converts the conditions of an automation rule and adds their problems to d. It returns nil if a field does not exist
// in all of the rule's kinds.
func (l *Loader) parseConditions(d *Document, path string, rule *automation.Rule, written map[string][]string) []record.Condition {
	var conditions []record.Condition
	for _, fieldKey := range slices.Sorted(maps.Keys(written)) {
		name := l.resolveFieldNames(rule.Kinds[0], []string{fieldKey})[0]
		for _, kind := range rule.Kinds {
			if !d.CheckAllowed(path+"."+fieldKey, name, l.fieldNames(kind), UnknownField) {
				return nil
			}
		}
		for _, value := range written[fieldKey] {
			if value != automation.EmptyValue {
				l.checkValue(d, path+"."+fieldKey, rule.Kinds[0], name, value)
			}
		}
		conditions = append(conditions, record.Condition{Field: name, Values: written[fieldKey]})
	}
	return conditions
}
