package desk

import (
	"slices"
	"strings"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/reference"
	"holdfast/backend/service/automation"
)

// WithCurrentNames returns a rule whose conditions on a record also accept the current names of the locations and suppliers in them.
// The names as written still count, because records from offline devices have them. A rule for other sites is left without triggers.
func WithCurrentNames(d *Desk, rule *automation.Rule, kind *record.Kind, holder *record.State) *automation.Rule {
	extended := func(conditions []record.Condition) []record.Condition {
		for i, condition := range conditions {
			if field, _ := kind.Field(condition.Field); NamesRecord(&field) {
				conditions = slices.Clone(conditions)
				for _, text := range condition.Values {
					conditions[i].Values = slices.Concat(conditions[i].Values, currentTexts(d, holder, field.Target, rule.Do.File, text))
				}
			}
		}
		return conditions
	}
	current := *rule
	current.If, current.Unless = extended(rule.If), extended(rule.Unless)
	site := holder.Space.Site()
	if len(rule.Sites) > 0 && !d.IsAmongSites(site, rule.Do.File, rule.Sites) || d.IsAmongSites(site, rule.Do.File, rule.OtherThanSites) {
		current.On = nil
	}
	return &current
}

// writeCurrentNames replaces, in place, the former names that a rule in a file would set in holder.
func writeCurrentNames(d *Desk, file string, kind *record.Kind, holder *record.State, mutations []record.Mutation) {
	rename := func(name string, value *record.Value) {
		if field, _ := kind.Field(name); NamesRecord(&field) {
			if texts := currentTexts(d, holder, field.Target, file, value.AsText()); len(texts) == 1 {
				*value = record.Text(texts[0])
			}
		}
	}
	for i := range mutations {
		m := &mutations[i]
		rename(m.Field, &m.Value)
		for j := range m.With {
			rename(m.With[j].Field, &m.With[j].Value)
		}
	}
}

// currentTexts returns a text from a configuration file as it reads today, once for each record of a kind that it can mean in holder.
func currentTexts(d *Desk, holder *record.State, kind, file, text string) (texts []string) {
	records := d.Records()
	for end := len(text); end > 0 && len(texts) == 0; end = strings.LastIndex(text[:end], ",") {
		for _, id := range d.Referenced(kind, file, text[:end]) {
			target := records.Get(id)
			if target == nil || target.RestrictedTo() != (record.ID{}) {
				continue
			}
			switch name, site := d.NameInTexts(target); {
			case name == "" || name == record.Removed || !canNameIn(holder, site):
			case reference.Key(name) == reference.Key(text[:end]):
				texts = append(texts, text)
			default:
				texts = append(texts, name+text[end:])
			}
		}
	}
	return texts
}
