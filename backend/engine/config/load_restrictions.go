package config

import (
	"fmt"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// FileRestrictions holds the default restrictions.
const FileRestrictions = "restrictions/defaults.yaml"

// Restrictions name the teams to which records are restricted by default. Each value is a team's name, as written in FileRestrictions.
type Restrictions struct {
	Kinds      map[string]string // by kind
	Forms      map[string]string // by the key of a request form
	Categories map[string]string // by the key of a category, in lower case
}

// OfCategory returns the name of the team to which a category restricts its tickets, or "". Imports and scripts may spell a category's
// key in another case.
func (r *Restrictions) OfCategory(key string) string {
	return r.Categories[strings.ToLower(strings.TrimSpace(key))]
}

// restrictableKinds returns the names of the kinds that may be restricted as a whole.
func (s *Schema) restrictableKinds() []string {
	var names []string
	for _, kind := range s.Kinds {
		if _, hasField := kind.Field(record.FieldRestrictedTo); hasField && kind.Has(trait.Confidential) {
			names = append(names, kind.Name)
		}
	}
	return names
}

// restrictionsShape describes the file with the default restrictions.
func (s *Schema) restrictionsShape() Shape {
	team := Required("team", Text("a team's name"))
	return Object("",
		Optional("kinds", List("record types whose records are all restricted", Object("",
			Required("kind", OneOf("a record type's key", s.restrictableKinds()...)), team,
		))),
		Optional("forms", List("request forms whose requests are restricted", Object("",
			Required("form", Text("a request form's key")), team,
		))),
		Optional("categories", List("categories whose tickets are restricted", Object("",
			Required("category", Text("a category's key")), team,
		))),
	)
}

// restrictionEntry is the YAML form of one default restriction. One of its first three fields is set.
type restrictionEntry struct {
	Kind     string `yaml:"kind"`
	Form     string `yaml:"form"`
	Category string `yaml:"category"`
	Team     string `yaml:"team"`
}

// loadRestrictions loads the default restrictions. An unknown form or category is a problem and not a notice, because a misspelt key
// would leave records unrestricted.
func (l *Loader) loadRestrictions(file string) {
	var content struct {
		Kinds      []restrictionEntry `yaml:"kinds"`
		Forms      []restrictionEntry `yaml:"forms"`
		Categories []restrictionEntry `yaml:"categories"`
	}
	d := l.Read(file, &content)
	if d == nil {
		return
	}
	defer l.Collect(d)
	var forms, categories []string
	for _, path := range l.tree.Matching(filesForm) {
		forms = append(forms, KeyOf(path))
	}
	for _, category := range l.config.Categories {
		categories = append(categories, category.Key)
	}
	for i, entry := range content.Forms {
		d.CheckAllowed(fmt.Sprintf("forms[%d].form", i), entry.Form, forms, unknownForm)
	}
	for i, entry := range content.Categories {
		d.CheckAllowed(fmt.Sprintf("categories[%d].category", i), entry.Category, categories, UnknownCategory)
	}
	l.config.Restrictions = Restrictions{
		Kinds:      teamsByKey(d, "kinds", content.Kinds, func(e restrictionEntry) string { return e.Kind }),
		Forms:      teamsByKey(d, "forms", content.Forms, func(e restrictionEntry) string { return e.Form }),
		Categories: teamsByKey(d, "categories", content.Categories, func(e restrictionEntry) string { return strings.ToLower(e.Category) }),
	}
}

// teamsByKey indexes the teams of the entries in the list at path, and reports repeated keys and blank teams.
func teamsByKey(d *Document, path string, entries []restrictionEntry, keyOf func(restrictionEntry) string) map[string]string {
	teams := map[string]string{}
	for i, entry := range entries {
		at, key := fmt.Sprintf("%s[%d]", path, i), keyOf(entry)
		if slices.ContainsFunc(entries[:i], func(earlier restrictionEntry) bool { return keyOf(earlier) == key }) {
			d.AddProblem(at, i18n.T("config.duplicate", "“{{.name}}” is defined twice.", "name", key), nil)
		}
		if strings.TrimSpace(entry.Team) == "" {
			d.AddProblem(at+".team", emptyMessage("team"), nil)
		}
		teams[key] = entry.Team
	}
	return teams
}

// unknownForm returns the message that there is no request form with the key.
func unknownForm(key string) i18n.Text {
	return i18n.T("config.unknownForm", "There is no request form “{{.key}}”.", "key", key)
}
