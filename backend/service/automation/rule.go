// Package automation defines automation rules (an event, conditions and an action), macros and recurring records, and the log on a
// record of which rules ran. It only evaluates them and does no I/O.
package automation

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"holdfast/backend/core/money"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/markdown"
	"holdfast/backend/service/sla"
)

// Event is the trigger of a rule.
type Event string

// Triggers.
const (
	Created  Event = "created"
	Changed  Event = "changed"  // a field that the conditions name was edited
	Answered Event = "answered" // the requester wrote a reply
	Replied  Event = "replied"  // somebody else replied to the requester
	Quiet    Event = "quiet"    // no person has edited the record for a while
)

// Events returns all triggers as written in configuration files.
func Events() []string {
	return []string{string(Created), string(Changed), string(Answered), string(Replied), string(Quiet)}
}

// EmptyValue is the value by which a condition matches an empty field.
const EmptyValue = "none"

// Rule is an automation rule.
type Rule struct {
	Key   string // identifies it in the log of runs; derived from the name of its file
	Label string
	Kinds []string
	On    []Event
	// After is the period of inactivity that triggers Quiet, in the open time of Calendar. A nil Calendar is always open.
	After    sla.Target
	Calendar *sla.Calendar
	If       []record.Condition // all must match
	Unless   []record.Condition // none may match
	// Sites and OtherThanSites are the conditions on the record's site, which is no field. The caller of Fires applies them.
	Sites, OtherThanSites []string
	Do                    Action
	// Currency is that of records which name none, and of the amounts in the conditions unless If names another.
	Currency string
}

// Action is what a rule or macro does to a record.
type Action struct {
	File   string            // the configuration file that defines the rule or macro
	Status string            // the target state, reached through whichever transitions lead there
	Fields map[string]string // values by field name: keys of choices, names of people and teams, or texts
	Tags   []string
	Reply  string     // a public reply to the requester
	Note   string     // an internal note
	Chat   []ChatPost // sent by the leader once the run is committed
}

// WithCurrency returns configured field values with the original currency, if they have an amount that names none and would otherwise
// get a newer base currency. It does not modify fields.
func WithCurrency(kind *record.Kind, fields map[string]string, currencies money.Currencies) map[string]string {
	setsAmount := slices.ContainsFunc(kind.Fields, func(field record.Definition) bool {
		return field.Type == record.TypeMoney && fields[field.Name] != "" && fields[field.Name] != EmptyValue
	})
	if _, isNamed := fields[record.FieldCurrency]; setsAmount && !isNamed && currencies.Base != currencies.Original {
		fields = maps.Clone(fields)
		fields[record.FieldCurrency] = currencies.Original
	}
	return fields
}

// ChannelKind is the record kind that a ChatPost names.
const ChannelKind = "channel"

// ChatPost is a message that a rule posts to a notification channel.
type ChatPost struct {
	Channel string `yaml:"channel"` // the channel's name or id
	Text    string `yaml:"text"`    // with placeholders
}

// Moment is what rules are evaluated against: one edit of a record, or a period of inactivity.
type Moment struct {
	Created          bool
	Changed          []string // the fields whose value changed
	RequesterReplied bool
	AgentReplied     bool
	Inactive         bool
	// Value returns a field's values afterwards: all members of a set, or nothing if the field is empty.
	Value func(field string) []record.Value
}

// Fires reports whether a rule applies to the kind, one of its triggers occurs in m (an edit or a period of inactivity), and its
// conditions hold. refers reports whether a name in the rule denotes the given record.
func (r *Rule) Fires(kind *record.Kind, m *Moment, refers func(id record.ID, name string) bool) bool {
	if !slices.Contains(r.Kinds, kind.Name) || !slices.ContainsFunc(r.On, func(on Event) bool { return r.isTriggered(on, m) }) {
		return false
	}
	holds := func(condition record.Condition) bool {
		definition, known := kind.Field(condition.Field)
		switch {
		case definition.Type == record.TypeMoney && len(m.Value(condition.Field)) > 0 && !r.meansCurrency(r.currencyAt(m)):
			return false
		case definition.Denominates &&
			slices.ContainsFunc(condition.Values, func(v string) bool { return money.Code(v) == r.currencyAt(m) }):
			return true
		}
		return known && fieldMatches(definition, m.Value(condition.Field), condition.Values, refers)
	}
	return !slices.ContainsFunc(r.If, func(c record.Condition) bool { return !holds(c) }) && !slices.ContainsFunc(r.Unless, holds)
}

// currencyAt returns the currency of the record's amounts.
func (r *Rule) currencyAt(m *Moment) string {
	if stored := m.Value(record.FieldCurrency); len(stored) > 0 {
		return cmp.Or(money.Code(stored[0].AsText()), r.Currency)
	}
	return r.Currency
}

// meansCurrency reports whether the amounts in the conditions can be in a currency. A condition on the currency decides that itself.
func (r *Rule) meansCurrency(code string) bool {
	return code == r.Currency || slices.ContainsFunc(r.If, func(c record.Condition) bool { return c.Field == record.FieldCurrency })
}

// isTriggered reports whether an event occurs at a moment. Changed occurs only if a field that the rule's conditions name was edited on
// an existing record.
func (r *Rule) isTriggered(on Event, m *Moment) bool {
	switch on {
	case Created:
		return m.Created
	case Changed:
		named := func(c record.Condition) bool { return slices.Contains(m.Changed, c.Field) }
		return !m.Created && (slices.ContainsFunc(r.If, named) || slices.ContainsFunc(r.Unless, named))
	case Answered:
		return m.RequesterReplied
	case Replied:
		return m.AgentReplied
	case Quiet:
		return m.Inactive
	}
	return false
}

// fieldMatches reports whether a field has one of the wanted values, ignoring case. Free text matches on a substring, an empty field
// matches EmptyValue, and refers decides whether a reference matches a wanted name.
func fieldMatches(definition record.Definition, values []record.Value, wanted []string, refers func(record.ID, string) bool) bool {
	if len(values) == 0 {
		return slices.Contains(wanted, EmptyValue)
	}
	return slices.ContainsFunc(values, func(value record.Value) bool {
		text := formatValue(definition.Type, value)

		return slices.ContainsFunc(wanted, func(want string) bool {
			if definition.Type == record.TypeRef {
				return refers(value.AsRef(), want)
			}
			if isFreeText(definition) {
				contains := func(text string) bool { return strings.Contains(strings.ToLower(text), strings.ToLower(want)) }
				if definition.Type == record.TypeMarkdown {
					return markdown.Matches(text, contains)
				}
				return contains(text)
			}
			return strings.EqualFold(text, want)
		})
	})
}

// isFreeText reports whether a field holds Markdown, or plain text other than the members of a set such as tags.
func isFreeText(definition record.Definition) bool {
	return definition.Type == record.TypeMarkdown || definition.Type == record.TypeText && definition.Rule != record.RuleSet
}

// formatValue returns a value as written in configuration files.
func formatValue(kind record.Type, value record.Value) string {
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
