// Package changeconfig loads the configuration of change management: risk assessment, maintenance windows, blackout periods and the
// procedures of standard changes.
package changeconfig

import (
	"fmt"
	"maps"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/change"
)

const (
	sectionName = "changes"
	rulesFile   = "changes/rules.yaml"
	periodFiles = "changes/periods/*.yaml"

	maxQuestionWeight = 10
)

// Section describes the change files, and makes the templates of standard changes available as procedures.
func Section() config.Section {
	return config.Section{
		Name: sectionName,
		Files: []config.FileShape{
			{
				Pattern: rulesFile,
				Means:   i18n.T("changeconfig.aboutRules", "The risk assessment for changes, and who approves them."),
				Shape:   rulesShape(),
				Order:   290,
			},
			{
				Pattern: periodFiles,
				Means:   i18n.T("changeconfig.aboutPeriod", "A maintenance window or a change freeze."),
				Shape:   periodShape(),
				Order:   300,
			},
		},
		Load: func(l *config.Loader) any {
			rules := loadRules(l)
			for _, file := range l.Tree().Matching(periodFiles) {
				if period, ok := loadPeriod(l, file); ok {
					rules.Periods = append(rules.Periods, period)
				}
			}
			return rules
		},
		Choices:          map[string]config.ChoiceSource{change.FieldProcedure: procedureChoices},
		Irreplaceable:    []string{change.FieldProcedure},
		CompleteTemplate: setProcedureField,
		NamedRecords:     namedRecords,
	}
}

// Rules returns the risk scale and the change periods. Callers must not modify them.
func Rules(c *config.Configuration) *change.Rules {
	return config.SectionValue[*change.Rules](c, sectionName)
}

// namedRecords returns the assets and services to which maintenance windows and freezes apply.
func namedRecords(c *config.Configuration) (all []config.NamedRecord) {
	for _, period := range Rules(c).Periods {
		for kind, names := range map[string][]string{
			asset.Asset: period.Assets, catalog.Service: period.Services, identity.Site: period.Sites,
		} {
			for _, name := range names {
				all = append(all, config.NamedRecord{File: period.File, Label: period.Label, Kind: kind, Name: name})
			}
		}
	}
	return all
}

// isProcedure reports whether a template creates a standard change.
func isProcedure(t *config.Template) bool {
	return t.Kind == change.Change && t.Fields[change.FieldType] == change.Standard
}

// setProcedureField sets the procedure field of a standard change's template to the template's key, so that each change records the
// template from which it was created. It leaves other templates unchanged.
func setProcedureField(t *config.Template) {
	if isProcedure(t) {
		t.Fields[change.FieldProcedure] = t.Key
	}
}

// procedureChoices returns the templates of standard changes.
func procedureChoices(c *config.Configuration, _ string) []config.Choice {
	var choices []config.Choice
	for _, t := range c.Templates {
		if isProcedure(&t) {
			choices = append(choices, config.Choice{Key: t.Key, Label: t.Label, Means: t.Description})
		}
	}
	return choices
}

var changeRisks = []string{string(change.Low), string(change.Moderate), string(change.High), string(change.VeryHigh)}

// rulesShape describes the structure of the configuration file with the risk questions and conditions.
func rulesShape() config.Shape {
	return config.Object("",
		config.Optional("questions", config.List("the risk assessment questions; default: the seven built-in questions", config.Object("",
			config.Required("key", config.Text("stored with the answers, so it must not change")),
			config.Required("label", config.Text("the question")),
			config.Required("weight", config.Integer("the weight, from 1 to 10")),
			config.Required("answers", config.List("four answers, from the lowest risk to the highest", config.Text("an answer"))),
		))),
		config.Optional("conditions", config.List(
			"the first matching condition raises the risk, regardless of the answers; default: the two built-in conditions",
			config.Object("",
				config.Required("label", config.Text("the reason that is displayed")),
				config.Optional(
					"if",
					config.MapOf(
						"each field named has one of these; service_class is the continuity class of any affected service",
						config.List("", config.Text("a choice's key, yes or no")),
					),
				),
				config.Optional("notice_hours", config.Integer("only if the change starts within this many hours of its creation")),
				config.Required("risk", config.OneOf("the minimum risk", changeRisks...)),
			),
		)),
	)
}

// loadRules loads the risk questions and conditions. Whatever the file leaves out keeps its default.
func loadRules(l *config.Loader) *change.Rules {
	rules := &change.Rules{RiskModel: change.DefaultRiskModel(), Office: l.Configuration().Calendars["office"]}
	var content struct {
		Questions  []change.Question  `yaml:"questions"`
		Conditions []change.Condition `yaml:"conditions"`
	}
	d := l.Read(rulesFile, &content)
	if d == nil {
		return rules
	}
	defer l.Collect(d)
	keys := make([]string, len(content.Questions))
	for i, question := range content.Questions {
		keys[i] = question.Key
		path := fmt.Sprintf("questions[%d]", i)
		if len(question.Answers) != change.AnswersPerQuestion {
			d.AddProblem(
				path+".answers",
				i18n.T("changeconfig.answerCount", "A question must have four answers, from the lowest risk to the highest."), nil,
			)
		}
		if question.Weight < 1 || question.Weight > maxQuestionWeight {
			d.AddProblem(path+".weight", i18n.T("changeconfig.weightRange", "The weight of a question must be between 1 and 10."), nil)
		}
	}
	d.CheckUniqueKeys("questions", keys)
	if content.Questions != nil {
		rules.RiskModel.Questions = content.Questions
	}
	if content.Conditions != nil {
		rules.RiskModel.Conditions = content.Conditions
	}
	rules.RiskModel.Fields = change.ConditionFields(l.Configuration().Kinds())
	kind, _ := l.Configuration().Kinds().Kind(change.Change)
	known := conditionValues(l.Configuration(), rules.RiskModel.Fields)
	for i := range content.Conditions {
		condition := &content.Conditions[i]
		condition.If = resolveCondition(d, fmt.Sprintf("conditions[%d].if", i), condition.If, kind, known)
	}
	return rules
}

// conditionValues returns the values that each name in a risk condition can have. A name without values accepts any.
func conditionValues(c *config.Configuration, fields []record.Definition) map[string][]string {
	keysOf := func(kind, field string) (keys []string) {
		for _, choice := range c.Choices(kind, field) {
			keys = append(keys, choice.Key)
		}
		return keys
	}
	values := map[string][]string{change.FactServiceClass: keysOf(catalog.Service, catalog.FieldContinuityClass)}
	for _, field := range fields {
		if field.Type == record.TypeFlag {
			values[field.Name] = []string{"yes", "no"}
		} else {
			values[field.Name] = keysOf(change.Change, field.Name)
		}
	}
	return values
}

// resolveCondition returns a condition's values by field name, given that a custom field is written as its key. It reports the fields and
// values that can never match as notices, because a published configuration that has them must still load.
func resolveCondition(
	d *config.Document, path string, written map[string][]string, kind *record.Kind, known map[string][]string,
) map[string][]string {
	resolved := map[string][]string{}
	for _, key := range slices.Sorted(maps.Keys(written)) {
		name := key
		if key != change.FactServiceClass {
			name = kind.ResolveFieldName(key)
		}
		resolved[name] = written[key]
		allowed, testable := known[name]
		if !testable {
			d.AddNoticeAt(d.Locate(path+"."+key), i18n.T(
				"changeconfig.conditionField", "A risk condition cannot test the field “{{.field}}”, so this condition never applies.",
				"field", key,
			), slices.Sorted(maps.Keys(known)))
		}
		for i, value := range written[key] {
			if len(allowed) > 0 && value != "" && !slices.Contains(allowed, value) {
				d.AddNoticeAt(d.Locate(fmt.Sprintf("%s.%s[%d]", path, key, i)), config.UnknownChoice(value), allowed)
			}
		}
	}
	return resolved
}
