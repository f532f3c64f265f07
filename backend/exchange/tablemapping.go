package exchange

import (
	"maps"
	"slices"
	"strings"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/ticket"
)

// TableMapping says how the columns of a table become fields. What it leaves empty is found out.
type TableMapping struct {
	Kind string `yaml:"kind" json:"kind"` // of the records
	// Key is the column that names a row for ever; empty: every row is a new record, unless it equals one that was imported before.
	Key     string            `yaml:"key" json:"key,omitempty"`
	Fields  map[string]string `yaml:"fields" json:"fields"`                       // column -> field
	State   string            `yaml:"state" json:"state,omitempty"`               // the state of records whose row names none
	Words   map[string]Words  `yaml:"words,omitempty" json:"words,omitempty"`     // field -> what words of the table mean in it
	Partial bool              `yaml:"partial,omitempty" json:"partial,omitempty"` // an empty cell says nothing, and empties nothing
	Answers `yaml:",inline"`
}

// Words are words of a table with the key that each stands for; an empty one leaves the field empty.
type Words map[string]string

// Answers are what people say where a file can be read in two ways.
type Answers struct {
	Encoding  string `yaml:"encoding,omitempty" json:"encoding,omitempty"`
	Separator string `yaml:"separator,omitempty" json:"separator,omitempty"`
	Sheet     string `yaml:"sheet,omitempty" json:"sheet,omitempty"`
	Dates     string `yaml:"dates,omitempty" json:"dates,omitempty"`       // day-first or month-first
	Zone      string `yaml:"zone,omitempty" json:"zone,omitempty"`         // of times that name none, such as Europe/Berlin
	Commas    string `yaml:"commas,omitempty" json:"commas,omitempty"`     // in tags: separate or belong
	Inactive  string `yaml:"inactive,omitempty" json:"inactive,omitempty"` // people who work here and are not active in the list: stay or leave
	Edited    string `yaml:"edited,omitempty" json:"edited,omitempty"`     // manually entered values: keep or replace
}

// Give notes an answer by the name of its question.
func (a *Answers) Give(about, answer string) bool {
	places := map[string]*string{
		"encoding": &a.Encoding, "separator": &a.Separator, "sheet": &a.Sheet, "dates": &a.Dates, "zone": &a.Zone, "commas": &a.Commas, "inactive": &a.Inactive,
		"edited": &a.Edited,
	}
	place, known := places[about]
	if known {
		*place = answer
	}
	return known
}

// SuggestTable maps the columns whose headings name fields: by their own name or label, or as other tools and people call them.
func SuggestTable(header []string, kind *record.Kind) TableMapping {
	mapping := TableMapping{Kind: kind.Name, Fields: map[string]string{}}
	tool := vocabulary.Tool(header)
	for _, column := range header {
		if name := fieldNamed(kind, column, tool); name != vocabulary.Number && takes(kind, name) {
			mapping.Fields[column] = name
		}
	}
	maps.Copy(mapping.Fields, contextualFields(header, kind, mapping.Fields))
	maps.DeleteFunc(mapping.Fields, func(_, field string) bool { return field == "" })
	mapping.linkProblems(kind)
	mapping.Key = keyAmong(header, kind)
	if ownField(kind, mapping.Key) == "" { // what names a row may be a field of its record too, such as an asset's tag
		delete(mapping.Fields, mapping.Key)
	}
	if !slices.Contains(slices.Collect(maps.Values(mapping.Fields)), trait.FieldCaller) {
		for column, field := range mapping.Fields {
			if field == vocabulary.CallerAddress {
				mapping.Fields[column] = trait.FieldCaller
			}
		}
	}
	return mapping
}

// correct lays what people said of some columns over a proposal. A field that they named comes from their column alone.
func (m *TableMapping) correct(columns map[string]string) {
	named := slices.Collect(maps.Values(columns))
	maps.DeleteFunc(m.Fields, func(_, field string) bool { return slices.Contains(named, field) })
	maps.Copy(m.Fields, columns)
	maps.DeleteFunc(m.Fields, func(_, field string) bool { return field == "" })
}

// linkProblems has a column "Problem" beside one with the title hold the number of what is behind a ticket. Alone it says what the matter is.
func (m *TableMapping) linkProblems(kind *record.Kind) {
	isTitled := func(column, field string) bool {
		_, links := vocabulary.LinkOf(column)
		return field == kind.Title && !links
	}
	titled := false
	for column, field := range m.Fields {
		titled = titled || isTitled(column, field)
	}
	for column, field := range m.Fields {
		if titled && field == kind.Title && !isTitled(column, field) && takes(kind, record.FieldLinks) {
			m.Fields[column] = record.FieldLinks
		}
	}
}

// fieldNamed gives the field that a heading names: as the kind itself calls it, then as the interface does in German, other tools and people.
func fieldNamed(kind *record.Kind, column, tool string) string {
	if name := vocabulary.OwnHeading(tool, column); name != "" {
		return name
	}
	if name := ownField(kind, column); name != "" {
		return name
	}
	for _, name := range vocabulary.Headings(kind.Name, column) {
		if name == vocabulary.Number || takes(kind, name) {
			return name
		}
	}
	if _, is := vocabulary.LinkOf(column); is && takes(kind, record.FieldLinks) {
		return record.FieldLinks
	}
	return ""
}

// ownField gives the field that has a heading as its name, its label, or its key in the configuration.
func ownField(kind *record.Kind, column string) string {
	plain := vocabulary.Plain(column)
	for _, field := range kind.Fields {
		key := strings.TrimPrefix(field.Name, record.OwnPrefix)
		if plain != "" && (plain == vocabulary.Plain(key) || plain == vocabulary.Plain(field.Name) || plain == vocabulary.Plain(field.Label)) &&
			takes(kind, field.Name) {
			return field.Name
		}
	}
	return ""
}

// keyAmong gives the column that names a row: what a person would quote before what only a program does.
func keyAmong(header []string, kind *record.Kind) string {
	for _, wanted := range []string{"issue key", "number", "ticket number", "ticket id", "asset tag", "key", "id", "#"} {
		for _, column := range header {
			if vocabulary.Plain(column) == wanted {
				return column
			}
		}
	}
	for _, column := range header {
		if slices.Contains(vocabulary.Headings(kind.Name, column), vocabulary.Number) && ownField(kind, column) == "" {
			return column
		}
	}
	return ""
}

// lists are the fields that take what people said, entry by entry.
var lists = []string{trait.FieldReplies, trait.FieldNotes}

// beside are the columns that are no field of a kind.
var beside = []string{vocabulary.CreatedAt, vocabulary.ChangedAt, vocabulary.CallerAddress, vocabulary.TicketKind}

// isKnownByName reports whether people tell the records of a kind apart by name. The records of other kinds have a life of their own, and a number.
func isKnownByName(kind *record.Kind) bool {
	lives := slices.ContainsFunc(kind.Fields, func(f record.Definition) bool { return f.Rule == record.RuleState })
	return aliases[kind.Name] != nil || kind.Prefix == "" || !lives
}

// IsImported reports whether tables can be brought in as records of the kind: those that people make.
func IsImported(kind *record.Kind) bool {
	return !slices.Contains(hidden, kind.Name) && kind.Title != ""
}

// takes reports whether a column of a table can go into a field of the kind.
func takes(kind *record.Kind, name string) bool {
	field, ok := kind.Field(name)
	switch name {
	case vocabulary.CreatedAt, vocabulary.ChangedAt:
		return !isKnownByName(kind)
	case vocabulary.CallerAddress:
		_, has := kind.Field(trait.FieldCaller)
		return has
	case vocabulary.TicketKind:
		return ticket.Is(kind.Name)
	case trait.FieldReplies, trait.FieldNotes:
		return kind.Has(trait.Discussed)
	}
	_, single := opOf[field.Rule]
	return ok && (single || field.Rule == record.RuleSet || isStock(kind, name)) && field.Type != record.TypeEntry
}

// TableFields gives what the columns of a table can go into.
func TableFields(kind *record.Kind) []string {
	var names []string
	for _, field := range kind.Fields {
		if takes(kind, field.Name) {
			names = append(names, field.Name)
		}
	}
	for _, name := range beside {
		if takes(kind, name) {
			names = append(names, name)
		}
	}
	return names
}
