// Package fileformat explains the keys of the configuration files and their allowed values, for the editor's file format reference.
package fileformat

import (
	"maps"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/config"
	"holdfast/backend/service/metrics"
)

// Key is one key of a file with its explanation.
type Key struct {
	Path    string // the names of the enclosing keys and its own, joined by dots
	Meaning i18n.Text
	Values  []Value // empty unless the key takes one of a fixed set of values
}

// Value is one allowed value of a key with its explanation.
type Value struct {
	Name    string
	Meaning i18n.Text
}

// Keys returns all keys that a file may contain, in the order of its outline.
func Keys(schema *config.Schema, file config.FileShape) []Key {
	return byPattern[file.Pattern].explain(schema, "", file.Shape)
}

// explanations holds the texts for one file, by a key's path, by "path=value" for an allowed value, or by "*" for all keys.
type explanations map[string]i18n.Text

// explain returns the keys of an object, each followed by those nested in it.
func (e explanations) explain(schema *config.Schema, prefix string, object config.Shape) (keys []Key) {
	for _, field := range object.Fields {
		shape, path := field.Shape, prefix+field.Name
		for shape.Item != nil {
			shape = *shape.Item
		}
		key := Key{Path: path, Meaning: e[path]}
		if key.Meaning.IsZero() {
			key.Meaning = e["*"]
		}
		for _, choice := range shape.Choices {
			meaning, found := e[path+"="+choice]
			if !found {
				meaning = labelOf(schema, field.Name, choice)
			}
			key.Values = append(key.Values, Value{choice, meaning})
		}
		keys = append(append(keys, key), e.explain(schema, path+".", shape)...)
	}
	return keys
}

// labelOf returns the label of a value that names a record type or a metric, or else the zero text.
func labelOf(schema *config.Schema, key, value string) i18n.Text {
	switch key {
	case "kind":
		for _, kind := range schema.Kinds {
			if kind.Name == value {
				return i18n.Term(kind.Label)
			}
		}
	case "figure":
		for _, metric := range schema.Metrics {
			if metric.Name == value {
				return metric.Label
			}
		}
		for _, aggregate := range metrics.Aggregates() {
			if aggregate.Key == value {
				return i18n.Term(aggregate.Label)
			}
		}
	}
	return i18n.Text{}
}

// with returns a copy that also has the nested explanations, with prefix before their paths.
func (e explanations) with(prefix string, nested explanations) explanations {
	all := maps.Clone(e)
	for path, text := range nested {
		all[prefix+path] = text
	}
	return all
}

// inEveryLanguage returns the explanations of a file that repeats the email templates under each language's tag.
func inEveryLanguage(templates explanations) explanations {
	all := explanations{}
	for _, language := range i18n.Languages() {
		all = all.with(language.Tag+".", templates)
		all[language.Tag] = i18n.T(
			"fileformat.mailLanguage",
			"The templates in this language: {{.language}}. They are Markdown and can use {name}, {number}, {title}, {by} and {text}.",
			"language", language.Name,
		)
	}
	return all
}

// withTranslatedTitles adds the keys that hold a requirement's title in each language.
func withTranslatedTitles(framework explanations) explanations {
	titles := explanations{}
	for _, language := range i18n.Languages() {
		titles[language.Tag] = i18n.T("fileformat.translatedTitle", "The title in this language: {{.language}}.", "language", language.Name)
	}
	return framework.with("entries.title_", titles)
}
