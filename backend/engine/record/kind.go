package record

import (
	"slices"
	"strings"

	"holdfast/backend/core/formerlabel"
)

// Type is the data type of a field. Forms, validation and indexes use it; merging needs only the Rule.
type Type string

// The types of values.
const (
	TypeText     Type = "text"     // one line
	TypeMarkdown Type = "markdown" // many lines
	TypeChoice   Type = "choice"   // a key from configuration
	TypeRef      Type = "ref"      // the id of a record of kind Definition.Target
	TypeInstant  Type = "instant"  // a clock.Stamp as a number
	TypeInteger  Type = "integer"
	TypeFlag     Type = "flag"
	TypeMoney    Type = "money" // hundredths of the currency in FieldCurrency
	TypeEntry    Type = "entry" // a list item: a map with its text, the author's display name and so on
	TypeLink     Type = "link"  // another record and its relationship to this one
)

// Trait names a group of fields with its rules, which kinds are composed of.
type Trait string

// Definition describes one field of a kind.
type Definition struct {
	Name       string
	Label      string
	Rule       Rule
	Type       Type
	Target     string // TypeRef: the kind referred to. TypeText: a kind whose records the text may name
	As         string // TypeRef: this record's relationship to the target, as a link key; "" if the reference is not treated as a link
	Required   bool   // a live record must have it
	Claimable  bool   // OpClaim may set it
	Facet      bool   // lists filter by it and show counts per value
	Filter     bool   // lists filter by it but count only the requested values, because it has too many
	Searchable bool   // included in full-text search
	// MarkdownEntries marks a list, other than replies and notes, whose entries have a text in Markdown.
	MarkdownEntries bool
	// Day marks a date without a time. It is stored as an instant and means the same date in every time zone; see sla.DateFromStored.
	Day bool
	// OnByDefault marks a flag that lists and reports count as yes while it has no value.
	OnByDefault bool
	// Start names the field that begins the period which this one ends. Neither an entry nor a merge puts the end before that start.
	Start string
	// IsPlanned marks an end that moves along when its Start is moved past it.
	IsPlanned bool
	// Min and Max bound a number or an amount, and a Max of zero is no bound. So only a Signed or custom one can be negative.
	Min, Max int64
	Signed   bool
	// IsReturnDate marks a date that cannot lie long before the record was given to its user.
	IsReturnDate bool
	// RequiredWhen, if not nil, says when the field needs a value.
	RequiredWhen *Condition
	// Source names the reference to the record of the same kind whose value this field follows, unless it has been given another one.
	Source string
	// Judged marks a field that is subject to approval: a decision applies only to the value that the approver saw.
	Judged bool
	// Denominates marks the field that holds the currency of the record's amounts.
	Denominates bool
	// Meaning says what becomes of a reference when its target is retired.
	Meaning Meaning
	// Hidden marks an area's own bookkeeping, which no generic view, table, report or history shows.
	Hidden bool
	// Routine marks a field that the program updates so often that the history does not show it.
	Routine bool
	// Appended puts the field's column at the end of exported tables, wherever forms show it, so that it moves no other column.
	Appended bool
	// ShownWhen lists conditions on the same record, at least one of which must hold for forms to show the field. Empty means always.
	ShownWhen []Condition
	// Open means that a choice field also accepts values that a site adds.
	Open bool
	// Choices are the allowed values, unless the configuration overrides them.
	Choices []Choice
	// Unit is that of a custom number, such as GB. Label includes it.
	Unit string
	// Query marks the set that holds the filters of a saved query, each as FIELD:VALUE or FIELD=VALUE.
	Query *QueryFields
}

// OrDefault returns a value of the field or, if it is empty, the value that this stands for.
func (d *Definition) OrDefault(value Value) Value {
	if d.OnByDefault && len(value) == 0 {
		return Flag(true)
	}
	return value
}

// AsAppended returns a shared definition with Appended set.
func (d Definition) AsAppended() Definition {
	d.Appended = true
	return d
}

// QueryFields names the other fields of a record that saves a query.
type QueryFields struct {
	Kinds      string   // holds the kinds that are queried, separated by spaces; none means tickets
	FieldLists []string // each holds names of their fields
	Divisor    string   // holds a second query with filters of its own, if the kind has this field
}

// Condition holds if a field has one of the listed values.
type Condition struct {
	Field  string
	Values []string // keys of choices, or texts
}

// Shown reports whether forms show the field: it has no ShownWhen conditions, or at least one of them holds. value returns the record's
// value of another field.
func (d *Definition) Shown(value func(field string) Value) bool {
	if len(d.ShownWhen) == 0 {
		return true
	}
	for _, condition := range d.ShownWhen {
		if slices.Contains(condition.Values, value(condition.Field).AsText()) {
			return true
		}
	}
	return false
}

// CustomFieldPrefix starts the names of an organisation's custom fields. No built-in field uses it. A record may still hold a custom
// field's values after its definition was deleted.
const CustomFieldPrefix = "own_"

// Choice is one value that people can choose.
type Choice struct {
	Key   string
	Label string
	Hint  string // one line that helps to choose
}

// Kind defines records of one kind.
type Kind struct {
	Name   string // "incident"
	Label  string // "Incident"
	Plural string // the plural of Label, if it is irregular
	Prefix string // of numbers: "INC"; empty for a kind without numbers
	Shared bool   // stored in the Organisation space instead of a site's space
	Title  string // the field that holds a record's display name
	// Like is the area whose grants also apply to this kind as long as no role mentions the kind itself. Existing roles can thus use a
	// new kind without being edited.
	Like string
	// Curated means that everyone relies on the records as soon as they exist, so creating one needs the permission to edit in that
	// area, not just to report.
	Curated bool
	// RestrictedWith names the reference fields whose target a record belongs to, so that it is restricted whenever that target is.
	RestrictedWith []string
	// LinkedAs maps another kind to the default link key for links to its records.
	LinkedAs map[string]string
	// StatusAlias files some records under another status than their own.
	StatusAlias StatusAlias
	// Counted lists the link counts that lists offer as extra columns.
	Counted []Counted
	Traits  []Trait
	Fields  []Definition
}

// Counted defines a column that counts the records of another kind that are linked in a particular way.
type Counted struct {
	Name  string // the column's name, in the same namespace as fields: "incidents"
	Label string // "Incidents"
	As    string // the link key from this record to the others: "causes"
	From  string // the inverse link key: "caused_by"
	Kind  string // the kind of the linked records
}

// PluralLabel returns the English plural of the kind's label.
func (k *Kind) PluralLabel() string {
	if k.Plural != "" {
		return k.Plural
	}
	if stem, ends := strings.CutSuffix(k.Label, "y"); ends {
		return stem + "ies"
	}
	if stem, ends := strings.CutSuffix(k.Label, "sis"); ends {
		return stem + "ses"
	}
	if strings.HasSuffix(k.Label, "x") || strings.HasSuffix(k.Label, "ch") || strings.HasSuffix(k.Label, "s") {
		return k.Label + "es"
	}
	return k.Label + "s"
}

// HasLabel reports whether a word is the kind's label or plural label, in this release or an earlier one, ignoring case.
func (k *Kind) HasLabel(word string) bool {
	return strings.EqualFold(word, k.Label) || strings.EqualFold(word, k.PluralLabel()) ||
		formerlabel.Contains(formerlabel.OfKind(k.Name), word)
}

// Has reports whether the kind has a trait.
func (k *Kind) Has(trait Trait) bool { return slices.Contains(k.Traits, trait) }

// Field returns the definition of a field by name.
func (k *Kind) Field(name string) (Definition, bool) {
	for i := range k.Fields {
		if k.Fields[i].Name == name {
			return k.Fields[i], true
		}
	}
	return Definition{}, false
}

// ResolveFieldName converts a name that a user typed into the stored field name. A custom field may be given without its prefix, and
// "title" or "name" stands for the kind's title field.
func (k *Kind) ResolveFieldName(name string) string {
	if _, known := k.Field(name); known || name == "" {
		return name
	}
	if _, own := k.Field(CustomFieldPrefix + name); own {
		return CustomFieldPrefix + name
	}
	if IsTitleAlias(name) && k.Title != "" {
		return k.Title
	}
	return name
}

// IsTitleAlias reports whether a word may stand for a kind's title field: a ticket has a title, an asset a name.
func IsTitleAlias(word string) bool { return word == "title" || word == "name" }

// ConflictedFields returns the fields in which a record has conflicting values that a person can resolve. That includes FieldArchived
// if the record was archived concurrently with another edit.
func (k *Kind) ConflictedFields(s *State) []Definition {
	var fields []Definition
	addIfConflicted := func(definition *Definition) {
		if field := s.Fields[definition.Name]; field.hasConflict() {
			fields = append(fields, *definition)
		}
	}
	for i := range k.Fields {
		addIfConflicted(&k.Fields[i])
	}
	addIfConflicted(&archivedField)
	return fields
}

// Catalogue is the list of kinds that this program knows.
type Catalogue []Kind

// With returns a copy of the catalogue with additional fields, keyed by kind. A kind that gets its first amount also gets a currency.
func (c Catalogue) With(extra map[string][]Definition) Catalogue {
	if len(extra) == 0 {
		return c
	}
	all := slices.Clone(c)
	for i := range all {
		all[i].Fields = append(slices.Clip(all[i].Fields), extra[all[i].Name]...)
		if _, has := all[i].Field(FieldCurrency); !has && all[i].hasAmounts() {
			all[i].Fields = append(all[i].Fields, CurrencyDefinition().AsAppended())
		}
	}
	return all
}

// Has reports whether the named kind exists and has the trait.
func (c Catalogue) Has(name string, trait Trait) bool {
	kind, known := c.Kind(name)
	return known && kind.Has(trait)
}

// Kind returns a kind by name.
func (c Catalogue) Kind(name string) (*Kind, bool) {
	for i := range c {
		if c[i].Name == name {
			return &c[i], true
		}
	}
	return nil, false
}

// Having returns the names of the kinds with a trait.
func (c Catalogue) Having(trait Trait) (names []string) {
	for i := range c {
		if c[i].Has(trait) {
			names = append(names, c[i].Name)
		}
	}
	return names
}
