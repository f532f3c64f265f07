package change

import (
	"slices"
	"strconv"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/catalog"
)

// Risk is how much a change may do harm.
type Risk string

// The bands of risk.
const (
	Low      Risk = "low"
	Moderate Risk = "moderate"
	High     Risk = "high"
	VeryHigh Risk = "very_high"
)

// bands says from which score on a risk is which, the lowest first.
var bands = []struct {
	risk  Risk
	label string
	from  int
}{{Low, "Low", 0}, {Moderate, "Moderate", 25}, {High, "High", 50}, {VeryHigh, "Very high", 75}}

// place gives how serious a risk is; -1 where it is none.
func (r Risk) place() int {
	for i, band := range bands {
		if band.risk == r {
			return i
		}
	}
	return -1
}

// Below reports whether a risk is known, and less grave than another.
func (r Risk) Below(other Risk) bool { return r != "" && r.place() < other.place() }

// answerMost is the gravest answer to a question; 0 is the most harmless.
const answerMost = 3

// AnswersEach is how many answers a question has.
const AnswersEach = answerMost + 1

// Question is asked about a change to find out its risk.
type Question struct {
	Key     string   `yaml:"key"`
	Label   string   `yaml:"label"`
	Weight  int      `yaml:"weight"`
	Answers []string `yaml:"answers"` // in words, from the most harmless to the gravest
}

// Condition raises the risk of changes that it fits.
type Condition struct {
	Label string              `yaml:"label"`
	If    map[string][]string `yaml:"if"` // what the change says, by field; "service_class" is the continuity class of any service that it affects
	// Notice fits changes that begin sooner than this many hours after somebody wrote them down; 0: whenever they begin.
	Notice int  `yaml:"notice_hours"`
	Risk   Risk `yaml:"risk"`
}

// Facts are what a condition is held against.
type Facts struct {
	Values map[string][]string // what the change says, by field
	Notice int                 // hours from when it was written down to its start; negative: nobody knows
}

func (c *Condition) fits(facts Facts) bool {
	if c.Notice > 0 && (facts.Notice < 0 || facts.Notice >= c.Notice) {
		return false
	}
	for field, wanted := range c.If {
		if !slices.ContainsFunc(facts.Values[field], func(value string) bool { return slices.Contains(wanted, value) }) {
			return false
		}
	}
	return true
}

// Scale says how the risk of a change is found out.
type Scale struct {
	Questions  []Question
	Conditions []Condition // the first that fits counts
}

// Assessment is a risk with what it follows from.
type Assessment struct {
	Risk      Risk // empty: nothing is known yet
	Score     int  // 0 to 100, from the answers; -1 while one is missing
	Sum, Most int  // what the answers come to, and could
	Condition string
	Open      []string // the keys of the questions without an answer
}

// Assess gives the risk of a change from the answers, by question, and from what it says. Of answers and conditions, the graver counts.
func (s *Scale) Assess(answers map[string]int, facts Facts) Assessment {
	a := Assessment{Score: -1}
	for _, question := range s.Questions {
		a.Most += question.Weight * answerMost
		answer, given := answers[question.Key]
		if !given || answer < 0 || answer > answerMost {
			a.Open = append(a.Open, question.Key)
			continue
		}
		a.Sum += question.Weight * answer
	}
	if len(a.Open) == 0 && a.Most > 0 {
		a.Score = (200*a.Sum + a.Most) / (2 * a.Most) // rounded half up
		for _, band := range bands {
			if a.Score >= band.from {
				a.Risk = band.risk
			}
		}
	}
	for i := range s.Conditions {
		c := &s.Conditions[i]
		if !c.fits(facts) {
			continue
		}
		if c.Risk.place() > a.Risk.place() {
			a.Risk, a.Condition = c.Risk, c.Label
		}
		break
	}
	return a
}

// Answers reads what a record holds of the answers.
func Answers(value record.Value) map[string]int {
	answers := map[string]int{}
	for key, answer := range value.AsNamed() {
		if place, err := strconv.Atoi(answer.AsText()); err == nil {
			answers[key] = place
		}
	}
	return answers
}

// Usual is the scale of a site that has written down none.
func Usual() Scale {
	return Scale{
		Questions: []Question{
			{"criticality", "How much hangs on the services?", 4, []string{"Hardly anything", "Some people notice", "A department stands still", "The organisation stands still"}},
			{"reach", "How many assets does it touch?", 3, []string{"One", "A few of a kind", "Many", "Nearly all"}},
			{"reversibility", "How does one get back?", 3, []string{"At once", "Within minutes", "Within hours", "Not at all"}},
			{"testing", "How was it tested?", 2, []string{"On a copy of the real thing", "On something similar", "In part", "Not at all"}},
			{"history", "How did it go before?", 2, []string{"Always well", "Mostly well", "Now and then badly", "Badly, or nobody has done it"}},
			{"timing", "When is it done?", 2, []string{"When nobody works", "At a quiet time", "While people work", "At the busiest time"}},
			{"novelty", "How new is it to those who do it?", 2, []string{"They do it every week", "They have done it", "They know how", "Nobody knows it yet"}},
		},
		Conditions: []Condition{
			{Label: "It affects a service that has to be back within an hour", If: map[string][]string{"service_class": {"critical"}, FieldOutage: {"yes"}}, Risk: High},
			{Label: "It begins within a day", Notice: 24, If: map[string][]string{FieldType: {Normal}}, Risk: Moderate},
		},
	}
}

// factServiceClass is the continuity class of any affected service, as conditions name it.
const factServiceClass = "service_class"

// FactsOf gives what conditions are held against, from what a change says: value of a field, elements of a set, and of of another record's field. written is when
// it was written down; zero: now.
func FactsOf(
	value func(field string) record.Value, elements func(field string) []record.Value, of func(id record.ID, field string) record.Value, written time.Time,
) Facts {
	facts := Facts{Values: map[string][]string{}, Notice: -1}
	for _, field := range []string{FieldType, FieldProcedure} {
		facts.Values[field] = []string{value(field).AsText()}
	}
	if outage := value(FieldOutage); len(outage) > 0 {
		facts.Values[FieldOutage] = []string{map[bool]string{true: "yes", false: "no"}[outage.AsFlag()]}
	}
	for _, service := range elements(FieldServices) {
		if class := of(service.AsRef(), catalog.FieldContinuityClass).AsText(); class != "" {
			facts.Values[factServiceClass] = append(facts.Values[factServiceClass], class)
		}
	}
	if start := value(trait.FieldStart); len(start) > 0 && !written.IsZero() {
		facts.Notice = max(int(start.AsInstant().Time().Sub(written)/time.Hour), 0)
	}
	return facts
}
