package service

import (
	"cmp"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/metrics"
	"holdfast/backend/site"
)

// The values of ReportField.Type, besides the units metrics.Number, metrics.Money and metrics.Minutes.
const (
	typeChoice = "choice"
	typeRef    = "ref"
	typeText   = "text"
	typeDate   = "date"
)

// field is something by which a report can be grouped or filtered. It has either keys or a number.
type field struct {
	ReportField
	aliases []string // other names and untranslated labels by which people refer to it

	attribute func() *metrics.Attribute
	choices   func() []site.Choice // the defined keys with untranslated labels; may be nil
	keyLabel  func(key string) string
	isSet     bool // a record can have several keys

	number numberFunc

	dimension *metrics.Dimension // set for a dimension of a metric
}

// numberFunc returns a fact's number, and whether it has one. Dates and durations are in milliseconds, and money is in cents.
type numberFunc func(facts *metrics.Facts, f *metrics.Packed) (int64, bool)

// is reports whether the field is a particular dimension of a metric.
func (f *field) is(d metrics.Dimension) bool { return f.dimension != nil && *f.dimension == d }

// fullLabel returns the label, preceded by that of the reference for a field of a related record.
func (f *field) fullLabel() string { return site.JoinNonEmpty(" › ", f.Via, f.Label) }

// definedChoices returns the field's defined keys, if it has any.
func (f *field) definedChoices() []site.Choice {
	if f.choices == nil {
		return nil
	}
	return f.choices()
}

// fieldsOfKind returns the metric's dimensions, followed by the other fields of the records that it counts.
func (b *reportBuilder) fieldsOfKind() []*field {
	if b.ownFields == nil {
		for _, d := range b.q.Dimensions {
			b.ownFields = append(b.ownFields, b.dimensionField(d))
		}
		b.ownFields = withoutRepeatedNames(slices.Concat(b.ownFields, b.recordFields(b.kinds), b.timeOfEventFields()))
	}
	return b.ownFields
}

// withoutRepeatedNames keeps the first field of each name.
func withoutRepeatedNames(fields []*field) []*field {
	seen := map[string]bool{}
	return slices.DeleteFunc(fields, func(f *field) bool {
		repeated := seen[f.Name]
		seen[f.Name] = true
		return repeated
	})
}

// findField returns the field with a name or label, such as team or caller.department. It fails with fault.Invalid and the valid names.
func (b *reportBuilder) findField(name string) (*field, error) {
	fields := b.fieldsOfKind()
	found := fieldNamed(fields, name)
	if first, second, isPath := strings.Cut(name, "."); found == nil && isPath {
		if via := fieldNamed(fields, first); via != nil && via.Type == typeRef {
			fields = b.relatedFields(via)
			found = fieldNamed(fields, second)
		}
	}
	if found != nil {
		return found, nil
	}
	return nil, fault.New(fault.Invalid, opReport, i18n.T(
		"reporting.unknownField",
		"The report {{.report}} has no field “{{.name}}”. Its fields are {{.fields}}. It can also be grouped by day, week, month, quarter, year or fiscal_year.",
		"report", b.q.Name, "name", name, "fields", fieldNames(fields, func(*field) bool { return true }),
	))
}

// fieldNames lists the names of the fields that keep accepts, for a message.
func fieldNames(fields []*field, keep func(*field) bool) string {
	var names []string
	for _, f := range fields {
		if keep(f) {
			names = append(names, f.Name)
		}
	}
	return cmp.Or(strings.Join(names, ", "), "–")
}

// fieldSynonyms maps words that people use to field names.
var fieldSynonyms = map[string]string{"agent": trait.FieldAssignee, "tag": trait.FieldTags, "result": change.FieldClosureCode}

// fieldNamed returns the field with a name, a short name as in lists, or a label, ignoring case. It returns nil if there is none.
func fieldNamed(fields []*field, name string) *field {
	name = strings.ToLower(strings.TrimSpace(name))
	candidates := []string{name, record.CustomFieldPrefix + name, name + "At", name + "_at", name + "_on", fieldSynonyms[name]}
	for _, candidate := range candidates {
		for _, f := range fields {
			if strings.EqualFold(f.Name[strings.IndexByte(f.Name, '.')+1:], candidate) {
				return f
			}
		}
	}
	isName := func(label string) bool { return strings.EqualFold(label, name) }
	for _, f := range fields {
		if isName(f.Label) || slices.ContainsFunc(f.aliases, isName) {
			return f
		}
	}
	return nil
}

// relatedFields returns the fields of the records to which via refers. A reference without a target kind leads to tickets.
func (b *reportBuilder) relatedFields(via *field) (fields []*field) {
	kinds := []string{via.Target}
	if via.Target == "" || ticket.IsTicket(via.Target) {
		kinds = ticketKinds
	}
	for _, f := range b.recordFields(kinds) {
		if f.number == nil || !via.isSet { // a number or date must be a single value
			fields = append(fields, b.fieldThrough(via, kinds, *f))
		}
	}
	return fields
}

// fieldThrough turns a field of the records of kinds into a field of the records that refer to them by via.
func (b *reportBuilder) fieldThrough(via *field, kinds []string, f field) *field {
	var targets map[string]*metrics.Packed
	var reference *metrics.Attribute
	var ids []string
	referenced := func(facts *metrics.Facts, from *metrics.Packed) []string {
		if targets == nil {
			targets, reference = b.factsByID(kinds), via.attribute()
		}
		ids = reference.Keys(ids[:0], facts, from, nil)
		return ids
	}
	related := f
	related.Name, related.Via, related.isSet, related.dimension = via.Name+"."+f.Name, via.Label, f.isSet || via.isSet, nil
	if f.number != nil {
		related.number = func(facts *metrics.Facts, from *metrics.Packed) (int64, bool) {
			if ids := referenced(facts, from); len(ids) > 0 && targets[ids[0]] != nil {
				return f.number(b.cached, targets[ids[0]])
			}
			return 0, false
		}
		return &related
	}
	related.attribute = func() *metrics.Attribute {
		own, keysByID := f.attribute(), map[string][]string{}
		return &metrics.Attribute{Keys: func(into []string, facts *metrics.Facts, from *metrics.Packed, _ *metrics.Point) []string {
			for _, id := range referenced(facts, from) {
				keys, known := keysByID[id]
				if !known && targets[id] != nil {
					keys = own.Keys(nil, b.cached, targets[id], nil)
					keysByID[id] = keys
				}
				into = append(into, keys...)
			}
			return into
		}}
	}
	return &related
}

// factsByID returns the facts of the records of some kinds that the reader may see, including archived ones.
func (b *reportBuilder) factsByID(kinds []string) map[string]*metrics.Packed {
	facts := map[string]*metrics.Packed{}
	for f := range b.cached.OfKinds(kinds) {
		if b.isInSites(b.cached, f, nil) {
			facts[f.ID.String()] = f
		}
	}
	return facts
}

// DescribeFields lists the report's own fields, and then those of related records.
func (b *reportBuilder) DescribeFields() ReportFields {
	fields := slices.Clone(b.fieldsOfKind())
	for _, via := range b.fieldsOfKind() {
		if via.Type == typeRef && !slices.Contains(minorReferences, via.Name) && !(via.is(metrics.Customer) && b.isPerService()) {
			fields = append(fields, b.relatedFields(via)...)
		}
	}
	list := ReportFields{Fields: []ReportField{}}
	for _, f := range fields {
		for _, choice := range f.definedChoices() {
			f.Choices = append(f.Choices, site.Choice{Key: choice.Key, Label: b.groupLabel(f, choice.Key), Phase: choice.Phase})
		}
		if f.Type == typeChoice && len(f.Choices) == 0 {
			f.Type = typeText
		}
		list.Fields = append(list.Fields, f.ReportField)
	}
	return list
}

// minorReferences are the references whose records' fields are accepted, but not offered, because they would bury the useful ones.
var minorReferences = []string{
	trait.FieldWatchers, trait.FieldMentioned, trait.FieldDeciders, ticket.FieldMergedInto, record.FieldRestrictedTo,
}
