package exchange

import (
	"slices"
	"strings"

	"holdfast/backend/engine/record"
)

// missingFieldSource notes which required fields each new record lacks.
type missingFieldSource struct {
	Source
	kinds          record.Catalogue
	requiredFields func(kind string) []string
}

// WithMissingFields wraps a source so that each new record lists the required fields that it lacks. Such records are still imported,
// because a file can only hold what its source system knew.
func WithMissingFields(source Source, kinds record.Catalogue, requiredFields func(kind string) []string) Source {
	return &missingFieldSource{Source: source, kinds: kinds, requiredFields: requiredFields}
}

// Next returns the next item and, for a new record, lists the labels of the required fields without a value in MissingFields.
func (s *missingFieldSource) Next() (Item, error) {
	item, err := s.Source.Next()
	kind, known := s.kinds.Kind(item.Kind)
	if err != nil || !known || !item.IsNew || !item.Skip.IsZero() || !item.Problem.IsZero() {
		return item, err
	}
	for _, name := range s.requiredFields(item.Kind) {
		hasValue := slices.ContainsFunc(item.Mutations, func(m record.Mutation) bool { return m.Field == name && len(m.Value) > 0 })
		if field, ok := kind.Field(name); ok && !hasValue {
			item.MissingFields = append(item.MissingFields, strings.ToLower(field.Label))
		}
	}
	return item, nil
}
