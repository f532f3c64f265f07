package alert

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Rule classifies the signals that meet all its conditions. A rule without conditions matches nothing.
type Rule struct {
	when []condition
	Classification
}

type condition struct {
	label   string
	pattern *regexp.Regexp
}

// RuleOf reads a rule record. A condition has the form label=pattern, where * is a wildcard and case is ignored. A bare word is
// searched for in the title.
func RuleOf(state *record.State) Rule {
	rule := Rule{Classification: ClassificationOf(state)}
	for _, element := range state.Fields[FieldWhen].Elements {
		label, pattern, labelled := strings.Cut(element.Value.AsText(), "=")
		if !labelled {
			label, pattern = "title", "*"+strings.TrimSpace(label)+"*"
		}
		literal := regexp.QuoteMeta(truncate(strings.Trim(pattern, ` "`), maxTextRunes))
		rule.when = append(rule.when, condition{
			strings.TrimSpace(label), regexp.MustCompile("(?is)^" + strings.ReplaceAll(literal, `\*`, ".*") + "$"),
		})
	}
	return rule
}

// matches reports whether a signal from the named source meets all of the rule's conditions. A condition tests the title, the host, the
// source or a label. A rule without conditions matches nothing.
func (r *Rule) matches(s *Signal, source string) bool {
	builtIn := map[string]string{"title": s.Title, "host": s.Host, "source": source}
	return len(r.when) > 0 && !slices.ContainsFunc(r.when, func(c condition) bool {
		lower := strings.ToLower(c.label)
		return !c.pattern.MatchString(cmp.Or(builtIn[lower], s.Labels[c.label], s.Labels[lower])) &&
			!slices.ContainsFunc(s.Tags[lower], c.pattern.MatchString)
	})
}

// NameIndex finds records by name, ignoring case. An ambiguous name maps to the zero id.
type NameIndex map[string]record.ID

// Add indexes a record under a name in lower case. A name that is added again is ambiguous, and then maps to the zero id.
func (n NameIndex) Add(name string, id record.ID) {
	name = strings.ToLower(name)
	if _, taken := n[name]; taken {
		id = record.ID{}
	}
	n[name] = id
}

// Matcher classifies signals.
type Matcher struct {
	Rules            []Rule // if several rules set the same attribute, the first wins
	Assets, Services NameIndex
}

// Classify returns the classification of a signal. Each attribute comes from the first of: the rules, the signal itself, a lookup of
// its host and "service" label by name, and the source.
func (m *Matcher) Classify(s *Signal, source *record.State) (result Classification) {
	for i := range m.Rules {
		if rule := &m.Rules[i]; rule.matches(s, source.Shown(trait.FieldTitle).AsText()) {
			result = result.Or(rule.Classification)
		}
	}
	host := strings.ToLower(s.Host)
	short, _, _ := strings.Cut(host, ".")
	byName := Classification{Asset: cmp.Or(m.Assets[host], m.Assets[short]), Service: m.Services[strings.ToLower(s.Labels["service"])]}
	return result.Or(s.Classification).Or(byName).Or(ClassificationOf(source))
}
