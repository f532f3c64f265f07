package exchange

import (
	"runtime"
	"slices"
	"strings"
	"sync"
	"weak"

	"holdfast/backend/core/formerlabel"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/vocabulary"
)

// MatchChoice returns the key of the choice that word, a cell's text, names, or "". The site's own keys and labels come first, then their
// translations, and then the labels that earlier releases used for the choices of field.
func MatchChoice(choices []config.Choice, field, word string) string {
	for _, namesOf := range []func(config.Choice) []string{
		func(c config.Choice) []string { return []string{c.Key, c.Label} },
		func(c config.Choice) []string { return i18n.Translations(c.Label)[1:] },
		func(c config.Choice) []string { return formerlabel.OfChoice(field, c.Key) },
	} {
		for _, choice := range choices {
			if slices.ContainsFunc(namesOf(choice), func(name string) bool { return IsSameName(word, name) }) {
				return choice.Key
			}
		}
	}
	return ""
}

// labelIndex finds a kind's fields by the joined forms of their labels. Suggesting a kind compares each heading with those of all kinds.
type labelIndex struct {
	own     map[string]string // the importable fields by their names, configuration keys and labels
	other   map[string]string // the same by their labels in other languages and earlier releases
	isField map[string]bool   // also of the fields that cannot be imported
}

// labelIndexes holds the index of each list of fields for as long as a catalogue has that list.
var labelIndexes sync.Map

func labelsOf(kind *record.Kind) *labelIndex {
	if len(kind.Fields) == 0 {
		return &labelIndex{}
	}
	key := [3]any{kind.Name, weak.Make(&kind.Fields[0]), len(kind.Fields)}
	if index, isKnown := labelIndexes.Load(key); isKnown {
		return index.(*labelIndex)
	}
	index := &labelIndex{map[string]string{}, map[string]string{}, map[string]bool{}}
	for _, field := range slices.Backward(kind.Fields) { // The first field with a label keeps it.
		isImportable := canImportField(kind, field.Name)
		note := func(fields map[string]string, labels ...string) {
			for _, label := range labels {
				if joined := vocabulary.Joined(label); joined != "" {
					if index.isField[joined] = true; isImportable {
						fields[joined] = field.Name
					}
				}
			}
		}
		note(index.own, field.Name, strings.TrimPrefix(field.Name, record.CustomFieldPrefix), field.Label)
		note(index.other, slices.Concat(formerlabel.OfField(kind.Name, field.Name), i18n.Translations(field.Label))...)
	}
	labelIndexes.Store(key, index)
	runtime.AddCleanup(&kind.Fields[0], labelIndexes.Delete, any(key))
	return index
}

// fieldByNameOrLabel returns the importable field whose name, label or configuration key equals the heading, or "".
func fieldByNameOrLabel(kind *record.Kind, heading string) string {
	return labelsOf(kind).own[vocabulary.Joined(heading)]
}

// fieldByOtherLabel returns the importable field whose label in an earlier release or another language equals the heading, or "".
func fieldByOtherLabel(kind *record.Kind, heading string) string {
	return labelsOf(kind).other[vocabulary.Joined(heading)]
}

// isFieldOf reports whether a heading names any field of the kind, including fields that cannot be imported.
func isFieldOf(kind *record.Kind, heading string) bool {
	return labelsOf(kind).isField[vocabulary.Joined(heading)]
}
