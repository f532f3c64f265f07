package config

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"holdfast/backend/engine/record"
)

// CustomField is a field as people define it.
type CustomField struct {
	Key       string              `yaml:"key"`
	Label     string              `yaml:"label"`
	Type      string              `yaml:"type"`
	Choices   []Choice            `yaml:"choices"`
	Unit      string              `yaml:"unit"`
	Record    string              `yaml:"record"`
	Required  bool                `yaml:"required"`
	Unique    bool                `yaml:"unique"`
	ShownWhen map[string][]string `yaml:"shown_when"`
}

// The types of own fields, as people write them.
const (
	fieldText   = "text"
	fieldLong   = "long_text"
	fieldNumber = "number"
	fieldMoney  = "money"
	fieldDate   = "date"
	fieldChoice = "choice"
	fieldPerson = "person"
	fieldRecord = "record"
	fieldYesNo  = "yes_no"
)

var ownTypes = map[string]record.Type{
	fieldText: record.TypeText, fieldLong: record.TypeMarkdown, fieldNumber: record.TypeInteger, fieldMoney: record.TypeMoney, fieldDate: record.TypeInstant,
	fieldChoice: record.TypeChoice, fieldPerson: record.TypeRef, fieldRecord: record.TypeRef, fieldYesNo: record.TypeFlag,
}

// ownKey is what a key may look like, so that it can stand in filters, columns and commands.
var ownKey = regexp.MustCompile(`^[a-z][a-z0-9_]{0,40}$`)

func (s *Schema) fieldsShape() Shape {
	return Object("",
		Required("kinds", List("the kinds of records that have the fields", Text("one of "+strings.Join(s.KindNames(), ", ")))),
		Required("fields", List("in the order in which people see them", CustomFieldShape(
			Optional("shown_when", MapOf("by the name of another field: the values with which this one is asked for", List("", Text("a value")))),
		))),
	)
}

// CustomFieldShape is what a field may say of itself, with what is only said of it in some files.
func CustomFieldShape(further ...Field) Shape {
	return Object("", append([]Field{
		Required("key", Text("stable: records hold it; small letters, digits and _")),
		Required("label", Text("what people call it")),
		Required("type", OneOf("what it holds", fieldText, fieldLong, fieldNumber, fieldMoney, fieldDate, fieldChoice, fieldPerson, fieldRecord, fieldYesNo)),
		Optional("unit", Text("of a number: what it counts, such as GB")),
		Optional("choices", List("of a choice: what can be chosen", Object("",
			Required("key", Text("stable: records hold it")), Required("label", Text("what people call it")), Optional("means", Text("one line that helps to choose")),
		))),
		Optional("record", Text("of a record: its kind")),
		Optional("required", Flag("whether a new record must have it")),
		Optional("unique", Flag("whether no two records may have the same value; of a text or number")),
	}, further...)...)
}

// fields loads fields of one's own for some kinds.
func (l *Loader) fields(file string) {
	var content struct {
		Kinds  []string      `yaml:"kinds"`
		Fields []CustomField `yaml:"fields"`
	}
	d := l.Read(file, &content)
	if d == nil {
		return
	}
	defer l.Collect(d)
	names := l.schema.KindNames()
	if len(content.Kinds) == 0 && len(d.misread) == 0 {
		d.AddNoticeAt(d.Locate("kinds"), "No kind of record is named, so nothing has these fields.", names)
	}
	kinds := d.DropUnknown("kinds", content.Kinds, names, "kind of record")
	for i, own := range content.Fields {
		definition, ok := own.Definition(d, fmt.Sprintf("fields[%d]", i), names)
		if !ok {
			continue
		}
		for _, kind := range kinds {
			if slices.ContainsFunc(l.config.Fields[kind], func(f record.Definition) bool { return f.Name == definition.Name }) {
				d.AddProblem(fmt.Sprintf("fields[%d].key", i), fmt.Sprintf("%q is given twice for the kind %s.", own.Key, kind), nil)
				continue
			}
			l.config.Fields[kind] = append(l.config.Fields[kind], definition)
			for _, on := range sortedKeys(own.ShownWhen) {
				at := d.Locate(fmt.Sprintf("fields[%d].shown_when.%s", i, on))
				l.shownWhen = append(
					l.shownWhen,
					dependence{kind, definition.Name, on, own.ShownWhen[on], Mistake{File: file, Line: at.line, Column: at.column}},
				)
			}
		}
	}
}

// Definition gives the field as records know it; false after a fault was noted.
func (f *CustomField) Definition(d *Document, path string, kinds []string) (record.Definition, bool) {
	made := record.Definition{Name: record.OwnPrefix + f.Key, Label: f.Label, Type: ownTypes[f.Type], Rule: record.RuleRegister, Required: f.Required}
	refuse := func(at, what string, allowed []string) (record.Definition, bool) {
		d.AddProblem(path+"."+at, what, allowed)
		return made, false
	}
	if !ownKey.MatchString(f.Key) {
		return refuse("key", fmt.Sprintf("%q is no key: it takes small letters, digits and _, and begins with a letter.", f.Key), nil)
	}
	if f.Unit != "" {
		made.Label += " (" + f.Unit + ")"
	}
	switch f.Type {
	case fieldDate:
		made.Day = true
	case fieldLong:
		made.Rule, made.Searchable = record.RuleText, true
	case fieldText:
		made.Searchable, made.Filter = true, true
	case fieldChoice:
		if len(f.Choices) == 0 {
			return refuse("type", "A choice needs choices.", nil)
		}
		for _, c := range f.Choices {
			made.Choices = append(made.Choices, record.Choice{Key: c.Key, Label: c.Label, Hint: c.Means})
		}
		made.Facet = true
	case fieldPerson:
		made.Target, made.Facet = "person", true
	case fieldRecord:
		if !slices.Contains(kinds, f.Record) {
			return refuse("record", fmt.Sprintf("There is no kind of record %q.", f.Record), kinds)
		}
		made.Target, made.Filter = f.Record, true
	case fieldYesNo:
		made.Facet = true
	}
	if f.Unique {
		if f.Type != fieldText && f.Type != fieldNumber {
			return refuse("unique", "Only a text or a number can be unique.", nil)
		}
		made.Rule = record.RuleUnique
	}
	for _, field := range sortedKeys(f.ShownWhen) {
		made.ShownWhen = append(made.ShownWhen, record.Condition{Field: field, Values: f.ShownWhen[field]})
	}
	return made, true
}

// dependence is that a field of one's own is asked for by what another field of its kind says.
type dependence struct {
	kind, field, on string
	values          []string
	at              Mistake // where that is written
}

// conditions finds the fields that others depend on, which may be one's own and stand in any file, and tells those that no record of the kind can have.
func (l *Loader) conditions() {
	kinds := l.config.Kinds()
	for _, one := range l.shownWhen {
		kind, known := kinds.Kind(one.kind)
		if !known {
			continue
		}
		at := slices.IndexFunc(l.config.Fields[one.kind], func(f record.Definition) bool { return f.Name == one.field })
		field := &l.config.Fields[one.kind][at]
		name := kind.Called(one.on)
		if _, there := kind.Field(name); !there {
			notice := one.at
			notice.What = fmt.Sprintf("%s has no field %q; it never asks for %s there.", kind.Label, one.on, field.Label)
			l.config.Notices = append(l.config.Notices, notice)
		}
		if choices := l.choosable(kind, name); len(choices) > 0 {
			for _, value := range one.values {
				if !slices.Contains(choices, value) {
					notice := one.at
					notice.What = fmt.Sprintf("%s of %s is never %q; that never asks for %s.", one.on, kind.Label, value, field.Label)
					notice.Allowed = choices
					l.config.Notices = append(l.config.Notices, notice)
				}
			}
		}
		field.ShownWhen = slices.Clone(field.ShownWhen) // the definition is shared by its kinds
		for i, condition := range field.ShownWhen {
			if condition.Field == one.on {
				field.ShownWhen[i].Field = name
			}
		}
	}
}

// choosable gives what a field can be, as records hold it; nil for one that takes anything, and where the file that says it is missing or wrong.
func (l *Loader) choosable(kind *record.Kind, name string) []string {
	definition, _ := kind.Field(name)
	var keys []string
	switch {
	case definition.Rule == record.RuleState && len(l.stateKeys[kind.Name]) > 0:
		return l.stateKeys[kind.Name]
	case definition.Rule == record.RuleState:
		for _, built := range l.schema.Workflows {
			for _, state := range built.States {
				if built.Kind == kind.Name {
					keys = append(keys, state.Key)
				}
			}
		}
	case len(definition.Choices) > 0:
		for _, choice := range definition.Choices {
			keys = append(keys, choice.Key)
		}
	default:
		for _, choice := range l.config.Lists[name] {
			keys = append(keys, choice.Key)
		}
	}
	return keys
}
