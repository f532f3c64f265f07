// Package bounds finds the values that cannot be true by their fields' definitions, such as minus five seats. It does no I/O.
package bounds

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/core/money"
	"holdfast/backend/engine/record"
	"holdfast/backend/service/sla"
)

// Violation is a value that breaks its field's definition.
type Violation struct {
	// Fields names the field, followed by the one that it does not fit, if any. An edit of either is to blame.
	Fields  []string
	Message i18n.Text
}

// Record is what the bounds are checked on.
type Record struct {
	Kind     *record.Kind
	Value    func(field string) record.Value
	Zone     func() *time.Location // rarely called
	Currency string
}

// Violations returns the values of the record that cannot be true, in the order of its fields.
func (r Record) Violations() (found []Violation) {
	for i := range r.Kind.Fields {
		field := &r.Kind.Fields[i]
		if message := r.numberProblem(field); !message.IsZero() {
			found = append(found, Violation{[]string{field.Name}, message})
		}
		if field.Type == record.TypeMoney && r.Value(field.Name).AsInteger()%money.Unit(r.Currency) != 0 {
			found = append(found, Violation{[]string{field.Name, record.FieldCurrency}, i18n.T(
				"bounds.decimals", "“{{.field}}” cannot have decimals in {{.currency}}. Enter a whole amount.",
				"field", i18n.Term(field.Label), "currency", r.Currency,
			)})
		}
		if field.Start != "" && r.isReversed(field) {
			found = append(found, Violation{[]string{field.Name, field.Start}, i18n.T(
				"bounds.reversed", "“{{.end}}” cannot be before “{{.start}}”. Correct one of the two.",
				"end", i18n.Term(field.Label), "start", r.label(field.Start),
			)})
		}
		if when := field.RequiredWhen; when != nil && len(r.Value(field.Name)) == 0 {
			if choice := r.Value(when.Field).AsText(); slices.Contains(when.Values, choice) {
				found = append(found, Violation{[]string{field.Name, when.Field}, i18n.T(
					"bounds.required", "“{{.field}}” is required when “{{.other}}” is “{{.choice}}”. Enter it first.",
					"field", i18n.Term(field.Label), "other", r.label(when.Field), "choice", r.choiceLabel(when.Field, choice),
				)})
			}
		}
	}
	return found
}

// Range returns the lowest and the highest value of a field. It reports false unless the field is a number or an amount with a bound.
// Offline edits of a counter add up, so it has none.
func Range(field *record.Definition) (lowest, highest int64, isBounded bool) {
	isNumber := field.Type == record.TypeInteger || field.Type == record.TypeMoney
	isCustom := strings.HasPrefix(field.Name, record.CustomFieldPrefix)
	return field.Min, cmp.Or(field.Max, math.MaxInt64), isNumber && !field.Signed && !isCustom && field.Rule != record.RuleCounter
}

func (r Record) numberProblem(field *record.Definition) i18n.Text {
	if field.Type != record.TypeInteger && field.Type != record.TypeMoney || len(r.Value(field.Name)) == 0 {
		return i18n.Text{}
	}
	number, label := r.Value(field.Name).AsInteger(), i18n.Term(field.Label)
	lowest, highest, isBounded := Range(field)
	switch {
	case !isBounded || lowest <= number && number <= highest:
		return i18n.Text{}
	case field.Max == 0:
		return i18n.T("bounds.negative", "“{{.field}}” cannot be negative. Enter zero or more.", "field", label)
	}
	return i18n.T("bounds.range", "“{{.field}}” must be between {{.min}} and {{.max}}.", "field", label, "min", lowest, "max", highest)
}

// isReversed reports whether the period that a field ends has both of its ends, in the wrong order.
func (r Record) isReversed(field *record.Definition) bool {
	start, end := r.Value(field.Start).AsInstant(), r.Value(field.Name).AsInstant()
	if start == 0 || end == 0 || start <= end {
		return false
	}
	if field.Day {
		return sla.DateFromStored(end.Time(), r.Zone()).Before(sla.DateFromStored(start.Time(), r.Zone()))
	}
	return end.Time().Before(start.Time().Truncate(time.Minute)) // people enter no seconds
}

func (r Record) label(name string) i18n.Text {
	field, _ := r.Kind.Field(name)
	return i18n.Term(field.Label)
}

func (r Record) choiceLabel(name, key string) i18n.Text {
	field, _ := r.Kind.Field(name)
	for _, choice := range field.Choices {
		if choice.Key == key {
			return i18n.Term(choice.Label)
		}
	}
	return i18n.Verbatim(key)
}

// lateEntry is how long a loan may have been overdue when somebody enters it from paper.
const lateEntry = 31 * 24 * time.Hour

// ReturnDateProblem returns why a return date cannot belong to a loan that was entered at an instant, or the empty text.
func ReturnDateProblem(field *record.Definition, value record.Value, lentAt time.Time) i18n.Text {
	if !field.IsReturnDate || len(value) == 0 || lentAt.Sub(value.AsInstant().Time()) <= lateEntry {
		return i18n.Text{}
	}
	return i18n.T(
		"bounds.returnDate", "“{{.field}}” is long before the check-out. Check the month and the year.", "field", i18n.Term(field.Label),
	)
}
