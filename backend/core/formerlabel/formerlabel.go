// Package formerlabel holds the labels that earlier releases gave to kinds, fields, choices and link types, in English and German.
// Exported tables, saved filters and webhooks name things by label, so these labels are still read. They are never written.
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

// OfLink returns the labels that earlier releases showed for a link type.
func OfLink(key string) []string { return labels()[subject{"link", key, ""}] }

// OfDimension returns the labels that earlier releases showed for a dimension of the metrics.
func OfDimension(name string) []string { return labels()[subject{"dimension", name, ""}] }

// Contains reports whether a word is one of the labels, ignoring case.
func Contains(labels []string, word string) bool {
	return slices.ContainsFunc(labels, func(label string) bool { return strings.EqualFold(label, word) })
}
