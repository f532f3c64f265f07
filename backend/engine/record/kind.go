package record

import (
	"slices"
	"strings"
)

// Type says what a field's values are. It guides forms, checks and indexes; merging needs only the Rule.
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
	TypeMoney    Type = "money" // minor units of the organisation's currency
	TypeEntry    Type = "entry" // a list's item: a map with text, author's display and so on
	TypeLink     Type = "link"  // another record, and what it is to this one
)

// Trait names a group of fields with its rules, which kinds are composed of.
type Trait string

// Definition describes one field of a kind.
type Definition struct {
	Name       string
	Label      string
	Rule       Rule
	Type       Type
	Target     string // TypeRef: the kind referred to. TypeText: a kind of which it may name a record
	As         string // TypeRef: what the record is to the one that it names, as a link between them would say it; "": nothing that others follow
	Required   bool   // a live record must have it
	Claimable  bool   // OpClaim may set it
	Facet      bool   // lists count and filter by it
	Filter     bool   // lists filter by it, and count only what is asked for: it has too many values to choose from
	Searchable bool   // full text covers it
	// Day marks a date without a time. It is stored as an instant and is the same date in every zone: see sla.DateMeant.
	Day bool
	// Judged says that it belongs to what people approve or refuse: a decision holds for the value that was seen.
	Judged bool
	// ShownWhen are the fields and values of the same record of which one must hold for the field to be asked for; empty: always.
	ShownWhen []Condition
	// Open says of a field of choices that it takes others too: a site adds its own.
	Open bool
	// Choices are the keys that it takes, where no configuration changes them.
	Choices []Choice
}

// Condition is that a field has one of some values.
type Condition struct {
	Field  string
	Values []string // keys of choices, or texts
}

// Shown reports whether the field is asked for beside what the record says otherwise.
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

// OwnPrefix begins the names of fields that an organisation adds to its kinds. No built-in field ever begins so, and a record may hold values of such fields
// after their definition is gone.
const OwnPrefix = "own_"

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
	Prefix string // of numbers: "INC"; empty for a kind without numbers
	Shared bool   // lives in Organisation; otherwise in its site's space
	Title  string // the field that names a record to people
	// Like is the area whose grants hold for this kind too, as long as no role names the kind itself: whoever could do the work before may do it with a new
	// kind, without an edit of the roles.
	Like string
	// Curated says that everybody relies on its records from the moment that they are made: to make one is like editing in that area, not like reporting.
	Curated bool
	// LinkedAs is what a record of this kind mostly is to one of another kind: the key of a meaning, by that kind.
	LinkedAs map[string]string
	// Counted are numbers that lists show beside the fields.
	Counted []Counted
	Traits  []Trait
	Fields  []Definition
}

// Counted is how many records of another kind are linked with one in some way.
type Counted struct {
	Name  string // among those of the fields: "incidents"
	Label string // "Incidents"
	As    string // the key of the meaning, as the record says it of the others: "causes"
	From  string // the key of the same, as the others say it: "caused_by"
	Kind  string // of the others
}

// Several gives what people call more than one record of the kind.
func (k *Kind) Several() string {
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

// Has reports whether the kind has a trait.
func (k *Kind) Has(trait Trait) bool { return slices.Contains(k.Traits, trait) }

// Field gives the definition of a field by name.
func (k *Kind) Field(name string) (Definition, bool) {
	for _, f := range k.Fields {
		if f.Name == name {
			return f, true
		}
	}
	return Definition{}, false
}

// Called gives the name of a field as records know it. One that the organisation added may be called by its key alone, and the one that tells records apart may
// be called title or name, whichever of both the kind has.
func (k *Kind) Called(name string) string {
	if _, known := k.Field(name); known || name == "" {
		return name
	}
	if _, own := k.Field(OwnPrefix + name); own {
		return OwnPrefix + name
	}
	if CallsTitle(name) && k.Title != "" {
		return k.Title
	}
	return name
}

// CallsTitle reports whether people may mean with a word what a record is called: a ticket has a title, an asset a name.
func CallsTitle(word string) bool { return word == "title" || word == "name" }

// Contested gives the fields in which a record holds several values: what people see as its conflicts, and can settle. That somebody archived it whom others
// did not see is one of them.
func (k *Kind) Contested(s *State) []Definition {
	var fields []Definition
	look := func(definition *Definition) {
		if field := s.Fields[definition.Name]; field.conflicted() {
			fields = append(fields, *definition)
		}
	}
	for i := range k.Fields {
		look(&k.Fields[i])
	}
	look(&archivedField)
	return fields
}

// Catalogue is the list of kinds that this program knows.
type Catalogue []Kind

// With gives the catalogue with further fields, by kind. The catalogue itself stays as it is.
func (c Catalogue) With(further map[string][]Definition) Catalogue {
	if len(further) == 0 {
		return c
	}
	all := slices.Clone(c)
	for i := range all {
		all[i].Fields = append(slices.Clip(all[i].Fields), further[all[i].Name]...)
	}
	return all
}

// Has reports whether a kind is there and has a trait.
func (c Catalogue) Has(name string, trait Trait) bool {
	kind, known := c.Kind(name)
	return known && kind.Has(trait)
}

// Kind gives a kind by name.
func (c Catalogue) Kind(name string) (*Kind, bool) {
	for i := range c {
		if c[i].Name == name {
			return &c[i], true
		}
	}
	return nil, false
}

// Having names the kinds with a trait.
func (c Catalogue) Having(trait Trait) (names []string) {
	for i := range c {
		if c[i].Has(trait) {
			names = append(names, c[i].Name)
		}
	}
	return names
}
