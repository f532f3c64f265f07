// Package formerlabel holds the labels that earlier releases gave to kinds, fields, choices and link types, in English and German.
// Exported tables, saved filters, webhooks and scripts name things by label, so a released label has to keep its meaning.
//
// Callers must not modify the returned slices.
package formerlabel

import (
	_ "embed"
	"slices"
	"strings"
	"sync"
)

//go:embed labels.tsv
var table string

// subject identifies what a row labels. Its scope is a field's kind or a choice's key.
type subject struct{ sort, name, scope string }

var labels = sync.OnceValue(func() map[subject][]string {
	all := map[subject][]string{}
	for line := range strings.Lines(table) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		cells := strings.Split(strings.TrimRight(line, "\r\n"), "\t")
		for scope := range strings.SplitSeq(cells[2], " ") {
			of := subject{cells[0], cells[1], scope}
			all[of] = append(all[of], cells[3:]...)
		}
	}
	return all
})

// OfKind returns the labels that earlier releases showed for a kind of record, singular and plural.
func OfKind(kind string) []string { return labels()[subject{"kind", kind, ""}] }

// OfField returns the labels that earlier releases showed for a kind's field.
func OfField(kind, field string) []string { return labels()[subject{"field", field, kind}] }

// OfChoice returns the labels that earlier releases showed for a choice or workflow state, in any kind that has the field.
func OfChoice(field, key string) []string { return labels()[subject{"choice", field, key}] }

// ReleasedChoice returns the released English label of a built-in choice or workflow state that now has the given label. Any other label,
// such as one that a site has configured, is returned unchanged.
func ReleasedChoice(kind, field, key, label string) string {
	if known := labels()[subject{"reworded", field + ":" + key, kind}]; slices.Contains(known, label) {
		return known[0]
	}
	return label
}

// OfLink returns the labels that earlier releases showed for a link type.
func OfLink(key string) []string { return labels()[subject{"link", key, ""}] }

// Contains reports whether a word is one of the labels, ignoring case.
func Contains(labels []string, word string) bool {
	return slices.ContainsFunc(labels, func(label string) bool { return strings.EqualFold(label, word) })
}
