package change

import (
	"slices"
	"strconv"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/catalog"
)

// Risk is the risk level of a change.
type Risk string

// Risk levels.
const (
	Low      Risk = "low"
	Moderate Risk = "moderate"
	High     Risk = "high"
	VeryHigh Risk = "very_high"
)

// bands holds the minimum score of each risk level, lowest first.
var bands = []struct {
	risk  Risk
	label string
	from  int
}{{Low, "Low", 0}, {Moderate, "Moderate", 25}, {High, "High", 50}, {VeryHigh, "Very high", 75}}

// rank returns the index of a risk level in bands, or -1 if it is not a level.
func (r Risk) rank() int {
	for i, band := range bands {
		if band.risk == r {
			return i
		}
	}
	return -1
}

// Below reports whether the risk is set and lower than other.
func (r Risk) Below(other Risk) bool { return r != "" && r.rank() < other.rank() }

// maxAnswer is the riskiest answer to a question; 0 is the safest.
const maxAnswer = 3

// AnswersPerQuestion is the number of answers that every question offers.
const AnswersPerQuestion = maxAnswer + 1

// Question is one weighted question of the risk questionnaire.
type Question struct {
	Key     string   `yaml:"key"`
	Label   string   `yaml:"label"`
	Weight  int      `yaml:"weight"`
	Answers []string `yaml:"answers"` // labels, from safest to riskiest
}

// Condition sets a minimum risk for the changes that match it.
type Condition struct {
	Label string              `yaml:"label"`
	If    map[string][]string `yaml:"if"` // accepted values by field; "service_class" is the continuity class of any affected service
	// Notice matches changes whose lead time is shorter than this many hours. 0 matches any lead time.
	Notice int  `yaml:"notice_hours"`
	Risk   Risk `yaml:"risk"`
}

// Facts are the properties of a change that conditions test.
type Facts struct {
	Values    map[string][]string // by field, for those that FactsOf collects
	LeadHours int                 // the lead time in hours from creation to start; negative if unknown
	Stored    Risk                // the risk that the change has now
}

// matches reports whether a change has an accepted value in every field that the condition names and, if it sets Notice, a shorter lead
// time.
func (c *Condition) matches(facts Facts) bool {
	if c.Notice > 0 && (facts.LeadHours < 0 || facts.LeadHours >= c.Notice) {
		return false
	}
	for field, wanted := range c.If {
		if !slices.ContainsFunc(facts.Values[field], func(value string) bool { return slices.Contains(wanted, value) }) {
			return false
		}
	}
	return true
}

// RiskModel defines how the risk of a change is assessed.
type RiskModel struct {
	Questions  []Question
	Conditions []Condition         // only the first match applies
	Fields     []record.Definition // those that conditions can test; see ConditionFields
}

// Assessment is a risk level together with how it was reached.
type Assessment struct {
	Risk        Risk // empty if it cannot be determined yet
	Score       int  // 0 to 100, from the answers; -1 while an answer is missing
	Sum, MaxSum int  // the weighted sum of the answers, and its maximum
	Condition   string
	Unanswered  []string // the keys of the unanswered questions
}

// Assess computes the risk of a change from the weighted answers (by question key) and from the first matching condition, and the higher of
// the two applies. If any answer is missing or out of range, its question is listed as unanswered, the score is -1, and only the condition
// counts. The risk is then not determined if the change already has a higher one.
func (m *RiskModel) Assess(answers map[string]int, facts Facts) Assessment {
	a := Assessment{Score: -1}
	for _, question := range m.Questions {
		a.MaxSum += question.Weight * maxAnswer
		answer, given := answers[question.Key]
		if !given || answer < 0 || answer > maxAnswer {
			a.Unanswered = append(a.Unanswered, question.Key)
			continue
		}
		a.Sum += question.Weight * answer
	}
	if len(a.Unanswered) == 0 && a.MaxSum > 0 {
		a.Score = (200*a.Sum + a.MaxSum) / (2 * a.MaxSum) // rounded half up
		for _, band := range bands {
			if a.Score >= band.from {
				a.Risk = band.risk
			}
		}
	}
	for i := range m.Conditions {
		c := &m.Conditions[i]
		if !c.matches(facts) {
			continue
		}
		if c.Risk.rank() > a.Risk.rank() && (a.Score >= 0 || !c.Risk.Below(facts.Stored)) {
			a.Risk, a.Condition = c.Risk, c.Label
		}
		break
	}
	return a
}

// ParseAnswers decodes the value of FieldRiskAnswers into the index of the chosen answer for each question key. It skips answers that are
// not integers.
func ParseAnswers(value record.Value) map[string]int {
	answers := map[string]int{}
	for key, answer := range value.AsNamed() {
		if index, err := strconv.Atoi(answer.AsText()); err == nil {
			answers[key] = index
		}
	}
	return answers
}

// DefaultRiskModel returns the risk model that applies if none is configured.
func DefaultRiskModel() RiskModel {
	return RiskModel{
		Fields: ConditionFields(Kinds()),
		Questions: []Question{
			{
				"criticality", "How critical are the affected services?", 4,
				[]string{"Not critical", "Some users are affected", "A department cannot work", "The organisation cannot work"},
			},
			{"reach", "How many assets are affected?", 3, []string{"One", "A few similar assets", "Many", "Nearly all"}},
			{
				"reversibility", "How quickly can the change be backed out?", 3,
				[]string{"Immediately", "Within minutes", "Within hours", "Not at all"},
			},
			{
				"testing", "How was the change tested?", 2,
				[]string{"On a copy of production", "In a similar environment", "Partially", "Not at all"},
			},
			{
				"history", "How successful were similar changes?", 2,
				[]string{"Always successful", "Mostly successful", "Occasionally failed", "Failed or never attempted"},
			},
			{
				"timing", "When will the change be implemented?", 2,
				[]string{"Outside business hours", "At an off-peak time", "During business hours", "At peak time"},
			},
			{
				"novelty", "How experienced are the implementers?", 2,
				[]string{"Weekly routine", "Done before", "Trained, but not done before", "No experience"},
			},
		},
		Conditions: []Condition{
			{
				Label: "Affects a service that must be recovered within 1 hour",
				If:    map[string][]string{"service_class": {"critical"}, FieldOutage: {"yes"}}, Risk: High,
			},
			{Label: "Starts within 24 hours", Notice: 24, If: map[string][]string{FieldType: {Normal}}, Risk: Moderate},
		},
	}
}

// FactServiceClass is the name by which conditions refer to the continuity class of any affected service.
const FactServiceClass = "service_class"

// ConditionFields returns the fields of a change that risk conditions can test: its choices and flags. The risk is left out because it is
// the result, and the status because a risk that changes with it would cancel the approval.
func ConditionFields(kinds record.Catalogue) []record.Definition {
	kind, _ := kinds.Kind(Change)
	return slices.DeleteFunc(slices.Clone(kind.Fields), func(field record.Definition) bool {
		return field.Type != record.TypeChoice && field.Type != record.TypeFlag || field.Rule == record.RuleState || field.Name == FieldRisk
	})
}

// FactsOf collects what risk conditions can test: a change's values in m.Fields, its lead time, and the continuity classes of its
// services. value returns a field of the change, elements the members of one of its sets, and fieldOf a field of another record. created is
// when the change was created; if it is zero, the lead time is unknown.
func (m *RiskModel) FactsOf(
	value func(field string) record.Value, elements func(field string) []record.Value,
	fieldOf func(id record.ID, field string) record.Value, created time.Time,
) Facts {
	facts := Facts{Values: map[string][]string{}, LeadHours: -1, Stored: Risk(value(FieldRisk).AsText())}
	for i := range m.Fields {
		switch field, name := &m.Fields[i], m.Fields[i].Name; {
		case field.Rule == record.RuleSet:
			for _, element := range elements(name) {
				facts.Values[name] = append(facts.Values[name], element.AsText())
			}
		case field.Type == record.TypeChoice:
			facts.Values[name] = []string{value(name).AsText()}
		case len(value(name)) > 0:
			facts.Values[name] = []string{map[bool]string{true: "yes", false: "no"}[value(name).AsFlag()]}
		}
	}
	for _, service := range elements(FieldServices) {
		if class := fieldOf(service.AsRef(), catalog.FieldContinuityClass).AsText(); class != "" {
			facts.Values[FactServiceClass] = append(facts.Values[FactServiceClass], class)
		}
	}
	if start := value(trait.FieldStart); len(start) > 0 && !created.IsZero() {
		// An imported change that began before its record was created was planned in another tool, with unknown notice.
		if lead := start.AsInstant().Time().Sub(created); lead > 0 || len(value(trait.FieldSource)) == 0 {
			facts.LeadHours = max(int(lead/time.Hour), 0)
		}
	}
	return facts
}
