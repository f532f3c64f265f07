// Package automation holds what Holdfast does by itself for an organisation: rules of an event, conditions and an action, and the notes on a record that say
// which of them ran. It is pure.
package automation

import (
	"slices"
	"strconv"
	"strings"

	"holdfast/backend/engine/record"
	"holdfast/backend/service/sla"
)

// Event is what a rule waits for.
type Event string

// The events.
const (
	Created  Event = "created"
	Changed  Event = "changed"  // so that the conditions hold, which they may not have done before
	Answered Event = "answered" // whoever asked for it wrote
	Replied  Event = "replied"  // somebody wrote to them
	Quiet    Event = "quiet"    // no person has touched it for a time
)

// Events gives all events as they stand in files.
func Events() []string {
	return []string{string(Created), string(Changed), string(Answered), string(Replied), string(Quiet)}
}

// Nothing is the value that a condition names for a field that is empty.
const Nothing = "none"

// Rule is something that Holdfast does by itself.
type Rule struct {
	Key   string // the name of its file
	Label string
	Kinds []string
	On    []Event
	// After is how long nobody has touched the record when Quiet comes about, in the open time of Calendar; nil: open all the time.
	After    sla.Target
	Calendar *sla.Calendar
	If       []record.Condition // all hold
	Unless   []record.Condition // none holds
	Do       Action
}

// Action is what a rule changes and says.
type Action struct {
	File   string            // of the rule or macro in the configuration
	Status string            // the state to go to, by whatever steps lead there
	Fields map[string]string // by their names: keys of choices, names of people and teams, texts
	Tags   []string
	Reply  string // to whoever asked
	Note   string // to colleagues
}

// Moment is one change of a record, or a time without any, as rules look at it.
type Moment struct {
	Created  bool
	Changed  []string // the fields that say something else since
	Answered bool
	Replied  bool
	Quiet    bool
	// Value gives what a field says afterwards: the members of a set, and nothing for one that is empty.
	Value func(field string) []record.Value
}

// Fires reports whether a rule has something to do at a moment. refers tells whether a name in the rule means a record.
func (r *Rule) Fires(kind *record.Kind, m *Moment, refers func(id record.ID, name string) bool) bool {
	if !slices.Contains(r.Kinds, kind.Name) || !slices.ContainsFunc(r.On, func(on Event) bool { return r.happened(on, m) }) {
		return false
	}
	holds := func(condition record.Condition) bool {
		definition, known := kind.Field(condition.Field)
		return known && fulfilled(definition, m.Value(condition.Field), condition.Values, refers)
	}
	for _, condition := range r.If {
		if !holds(condition) {
			return false
		}
	}
	return !slices.ContainsFunc(r.Unless, holds)
}

func (r *Rule) happened(on Event, m *Moment) bool {
	switch on {
	case Created:
		return m.Created
	case Changed:
		named := func(c record.Condition) bool { return slices.Contains(m.Changed, c.Field) }
		return !m.Created && (slices.ContainsFunc(r.If, named) || slices.ContainsFunc(r.Unless, named))
	case Answered:
		return m.Answered
	case Replied:
		return m.Replied
	case Quiet:
		return m.Quiet
	}
	return false
}

// fulfilled reports whether a field has one of the values wanted. Of a text, a part is enough.
func fulfilled(definition record.Definition, values []record.Value, wanted []string, refers func(record.ID, string) bool) bool {
	if len(values) == 0 {
		return slices.Contains(wanted, Nothing)
	}
	return slices.ContainsFunc(values, func(value record.Value) bool {
		said := words(definition.Type, value)
		return slices.ContainsFunc(wanted, func(want string) bool {
			if definition.Type == record.TypeRef {
				return refers(value.AsRef(), want)
			}
			if isProse(definition) {
				return strings.Contains(strings.ToLower(said), strings.ToLower(want))
			}
			return strings.EqualFold(said, want)
		})
	})
}

func isProse(definition record.Definition) bool {
	return definition.Type == record.TypeMarkdown || definition.Type == record.TypeText && definition.Rule != record.RuleSet
}

// words gives a value as files write it.
func words(kind record.Type, value record.Value) string {
	switch kind {
	case record.TypeFlag:
		if value.AsFlag() {
			return "yes"
		}
		return "no"
	case record.TypeInteger, record.TypeMoney:
		return strconv.FormatInt(value.AsInteger(), 10)
	default:
		return value.AsText()
	}
}
