package alert

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Rule gives a meaning to the signals for which all its conditions hold. One without any holds for none.
type Rule struct {
	when []condition
	Meaning
}

type condition struct {
	label   string
	pattern *regexp.Regexp
}

// RuleOf reads a rule. A condition is label=pattern, in which * is anything and case does not count; a word alone is looked for in the title.
func RuleOf(state *record.State) Rule {
	rule := Rule{Meaning: MeaningOf(state)}
	for _, element := range state.Fields[FieldWhen].Elements {
		label, pattern, labelled := strings.Cut(element.Value.AsText(), "=")
		if !labelled {
			label, pattern = "title", "*"+strings.TrimSpace(label)+"*"
		}
		literal := regexp.QuoteMeta(cut(strings.Trim(pattern, ` "`), textRunesMax))
		rule.when = append(rule.when, condition{strings.TrimSpace(label), regexp.MustCompile("(?is)^" + strings.ReplaceAll(literal, `\*`, ".*") + "$")})
	}
	return rule
}

func (r *Rule) holds(s *Signal, source string) bool {
	own := map[string]string{"title": s.Title, "host": s.Host, "source": source}
	return len(r.when) > 0 && !slices.ContainsFunc(r.when, func(c condition) bool {
		lower := strings.ToLower(c.label)
		return !c.pattern.MatchString(cmp.Or(own[lower], s.Labels[c.label], s.Labels[lower]))
	})
}

// Names finds records by what they are called, in any case. A name that several have finds none.
type Names map[string]record.ID

// Add makes a record known.
func (n Names) Add(name string, id record.ID) {
	name = strings.ToLower(name)
	if _, taken := n[name]; taken {
		id = record.ID{}
	}
	n[name] = id
}

// Matcher tells what signals are about.
type Matcher struct {
	Rules            []Rule // of several that say a thing, the first counts
	Assets, Services Names
}

// Meaning gives that of a signal from a source: by the rules, else by the names of its host and of its label service.
func (m *Matcher) Meaning(s *Signal, source *record.State) (meaning Meaning) {
	for i := range m.Rules {
		if rule := &m.Rules[i]; rule.holds(s, source.Shown(trait.FieldTitle).AsText()) {
			meaning = meaning.Or(rule.Meaning)
		}
	}
	host := strings.ToLower(s.Host)
	short, _, _ := strings.Cut(host, ".")
	byName := Meaning{Asset: cmp.Or(m.Assets[host], m.Assets[short]), Service: m.Services[strings.ToLower(s.Labels["service"])]}
	return meaning.Or(s.Meaning).Or(byName).Or(MeaningOf(source))
}
