package site

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/service/bounds"
)

// boundsOf returns what the bounds of a record are checked on. value returns its fields.
func boundsOf(v *Services, kind *record.Kind, space record.Space, value desk.FieldValues) bounds.Record {
	currency := v.Currencies().Resolve(value(record.FieldCurrency).AsText())
	return bounds.Record{Kind: kind, Value: value, Currency: currency, Zone: func() *time.Location { return v.Desk.ZoneOf(space) }}
}

// checkBounds refuses a draft that enters a value which cannot be true. What the record held before stays, so that it can still be edited,
// and so does what a merge or conversion only carries over.
func checkBounds(v *Services, before *record.State, draft *record.Draft) error {
	kind, known := v.Kinds.Kind(before.Kind)
	if _, converts := conversion.In(draft.Mutations); !known || converts || draft.Action == desk.ActionMergeRecords {
		return nil
	}
	edited := desk.ValuesOf(before.ID, draft.Mutations)
	isEntered := func(name string) bool {
		value, isSet := edited[name]
		if !isSet || value.Equal(before.Shown(name)) || desk.HoldsValue(before, record.Pair{Field: name, Value: value}) {
			return false
		}
		field, _ := kind.Field(name)
		return !v.IsReadOnly(kind.Name, field)
	}
	after := func(name string) record.Value {
		if value, isSet := edited[name]; isSet {
			return value
		}
		return before.Shown(name)
	}
	refusal := func(message i18n.Text) error { return fault.New(fault.Invalid, "api.validateInput", message) }
	for _, violation := range boundsOf(v, kind, draft.Space, after).Violations() {
		if field, _ := kind.Field(violation.Fields[0]); slices.ContainsFunc(violation.Fields, isEntered) &&
			!v.IsReadOnly(kind.Name, field) {
			return refusal(violation.Message)
		}
	}
	for i := range kind.Fields {
		field := &kind.Fields[i]
		if !field.IsReturnDate || draft.Action == desk.ActionImport || !isEntered(field.Name) {
			continue
		}
		lentAt, user := cmp.Or(draft.Time, clock.At(v.Now())), v.Presenter(kind.Name).UserField
		if len(before.Shown(user)) > 0 && !isEntered(user) {
			lentAt = before.Origin(user).When()
		}
		if message := bounds.ReturnDateProblem(field, after(field.Name), lentAt.Time()); !message.IsZero() {
			return refusal(message)
		}
	}
	return nil
}

// ImpossibleValue is a stored value that breaks its field's bounds. It is from an earlier release, or two offline edits have led to it.
type ImpossibleValue struct {
	Record  RecordSummary `json:"record"`
	Field   string        `json:"field"`
	Problem i18n.Text     `json:"problem"`
}

// ListImpossibleValues returns the stored values of all kinds that break their bounds. It leaves out final records, which stay as they are.
func ListImpossibleValues(r *ReadContext) (found []ImpossibleValue) {
	for i := range r.Kinds {
		kind := &r.Kinds[i]
		suspects, err := suspectsOf(r.Tables.For(kind.Name), kind)
		r.Cache.Fail(err)
		for _, state := range slices.Compact(r.Cache.OfKind(kind.Name, suspects)) {
			for _, violation := range violationsOf(r.Services, kind, state) {
				found = append(found, ImpossibleValue{r.RecordSummary(state.ID), violation.Fields[0], violation.Message})
			}
		}
	}
	return found
}

// violationsOf returns the impossible values of a record that people can correct.
func violationsOf(v *Services, kind *record.Kind, state *record.State) []bounds.Violation {
	if v.Desk.IsFinal(state) || sitemove.MovedTo(state) != "" {
		return nil
	}
	return slices.DeleteFunc(boundsOf(v, kind, state.Space, state.Shown).Violations(), func(violation bounds.Violation) bool {
		field, _ := kind.Field(violation.Fields[0])
		return v.IsReadOnly(kind.Name, field)
	})
}

// suspectsOf asks a kind's list for the records that may break a bound, so that the others are not read. Some occur twice.
func suspectsOf(table *query.Table, kind *record.Kind) (ids []record.ID, err error) {
	for i := 0; table != nil && i < len(kind.Fields) && err == nil; i++ {
		field := &kind.Fields[i]
		if field.Start != "" {
			ids = append(ids, table.DatesOutOfOrder(field.Name, field.Start)...)
		}
		if when := field.RequiredWhen; when != nil {
			ids = append(ids, table.Matching(map[string][]string{when.Field: when.Values})...)
		}
		if lowest, highest, isBounded := bounds.Range(field); isBounded && slices.Contains(table.NumericFields(), field.Name) {
			outside := []query.Range{{From: query.MinNumericStamp, To: query.NumericStamp(lowest)}}
			if field.Max != 0 {
				outside = append(outside, query.Range{From: query.NumericStamp(highest + 1)})
			}
			var matching []record.ID
			matching, err = table.Select(query.Request{Ranges: map[string][]query.Range{field.Name: outside}})
			ids = append(ids, matching...)
		}
	}
	return ids, err
}
