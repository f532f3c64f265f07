package site

import (
	"cmp"
	"slices"

	"holdfast/backend/core/collation"
	"holdfast/backend/engine/record"
)

// CompareNames orders two names or texts in the request's language. It is for display only; see package collation.
func (se *Services) CompareNames(a, b string) int {
	return collation.For(se.Locale.Tag()).Compare(a, b)
}

// CompareNames orders two names or texts in the document's language.
func (l Localizer) CompareNames(a, b string) int { return collation.For(l.Locale.Tag()).Compare(a, b) }

// sortEqualCounts puts the equally frequent texts or references of a facet into alphabetical order. Choices keep their own.
func (se *Services) sortEqualCounts(kindName, facet string, counts []FacetCount) {
	kind, known := se.Kinds.Kind(kindName)
	if !known {
		return
	}
	if field, has := kind.Field(facet); !has || field.Type != record.TypeText && !field.IsReference() {
		return
	}
	slices.SortStableFunc(counts, func(a, b FacetCount) int {
		if a.Count != b.Count {
			return cmp.Compare(b.Count, a.Count)
		}
		return se.CompareNames(a.Label, b.Label)
	})
}
