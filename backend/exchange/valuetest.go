package exchange

import (
	"slices"
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/dates"
	"holdfast/backend/exchange/shape"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/contract"
	"holdfast/backend/itsm/governance"
)

// fewRows is the size up to which a table's values are too few to show a pattern.
const fewRows = 3

// valueTest returns the test that a value of a field passes. It checks only the form, and not what the words are about.
func (t *Table) valueTest(kind *record.Kind, name string, column int) func(string) bool {
	field, _ := kind.Field(name)
	isKnown := func(value string) bool { return len(t.options.Directory.Match(field.Target, value)) > 0 }
	switch {
	case name == asset.FieldWarrantyUntil, name == contract.FieldNotice, name == identity.FieldPhone, name == identity.FieldMobilePhone:
		return shape.HasDigit
	case field.Type == record.TypeInstant || isLifecycleTime(name):
		return func(value string) bool { return dates.IsReadable(value) || dates.IsTimeOfDay(value) }
	case field.Type == record.TypeInteger, field.Type == record.TypeMoney, field.Type == record.TypeFlag:
		return func(value string) bool { return t.canRead(field, column, value) }
	case slices.Contains(ratingFields, name):
		return func(value string) bool { return shape.IsNumber(value) || t.isChoiceOf(kind, name)(value) }
	case field.Type == record.TypeChoice && !AcceptsUnknownWords(name), name == vocabulary.TicketKind:
		return func(value string) bool {
			return slices.ContainsFunc(t.splitList(column, value), t.isChoiceOf(kind, name))
		}
	case name == identity.FieldEmail || name == vocabulary.CallerAddress:
		return func(value string) bool { return strings.Contains(value, "@") }
	case name == identity.FieldLogin && kind.Name == identity.Person:
		return func(value string) bool { return !isDigits(value) && !hasSpace(value) }
	case field.Type == record.TypeLink, field.Type == record.TypeRef && field.Target == kind.Name && t.citesRows(kind, column):
		return shape.HasDigit
	case field.Type == record.TypeRef && field.Target == identity.Person:
		return func(value string) bool { return isKnown(value) || isName(value) && !shape.IsUnitOrRole(value) }
	case name == kind.Title && kind.Name == identity.Person:
		return func(value string) bool { return isName(value) && !endsInLegalForm(value) && !shape.IsCode(value) }
	case name == identity.FieldSite && kind.Name == identity.Person: // Another organisation's sites are written as their codes.
		return func(value string) bool {
			return value == strings.ToUpper(value) || len(t.options.Directory.Match(identity.Site, value)) > 0
		}
	case name == asset.FieldModel, name == asset.FieldManufacturer, name == identity.FieldDepartment:
		return func(value string) bool { return !shape.IsGUID(value) && !isYesOrNo(value) }
	case name == governance.FieldEffect:
		return isName
	case name == kind.Title && kind.Name == asset.Asset:
		return func(value string) bool {
			return !t.isKnownPerson(value) && !(shape.MentionsGivenName(value) && shape.IsFullName(value))
		}
	case name == kind.Title && !isKnownByName(kind):
		return func(value string) bool { return isName(value) && !shape.IsCode(value) }
	case field.Target != "":
		return func(value string) bool {
			return isKnown(value) || isName(value) || field.Type == record.TypeText && !shape.IsGUID(value)
		}
	}
	return func(value string) bool { return !isYesOrNo(value) }
}

func isName(value string) bool {
	return shape.IsWords(value) && !isYesOrNo(value) && !shape.IsWebAddress(value)
}

// suits reports whether a column has values, and most of them pass the test of a field.
func (t *Table) suits(kind *record.Kind, name string, column int) bool {
	field, _ := kind.Field(name)
	return canImportField(kind, name) && !field.Hidden && t.filledValues(column).Most(t.valueTest(kind, name, column)) &&
		t.misfit(kind, name, column) == ""
}

// misfit returns the cause of a warning if most values of a column contradict a field, and otherwise "". A few bad values are reported
// with their rows. Unknown choices are no contradiction, because each can be mapped.
func (t *Table) misfit(kind *record.Kind, name string, column int) string {
	field, _ := kind.Field(name)
	values := t.filledValues(column)
	switch {
	case name == asset.FieldSerial && values.CountsRows():
		return WarnRowNumbers
	case name == "" || len(values) < 2 || field.Type == record.TypeChoice && name != identity.FieldRoles || field.Type == record.TypeFlag,
		field.Type == record.TypeMarkdown || field.Type == record.TypeLink || field.Rule == record.RuleList:
		return ""
	case 2*values.Count(t.valueTest(kind, name, column)) < len(values):
		return WarnMisfit
	}
	return ""
}

// filledValues returns the first values of a column, without those that say in words that there is none.
func (t *Table) filledValues(column int) shape.Column { return t.sample.filled[column] }

// valuesOf returns the first values of the columns that a mapping of columns to fields gives to a field.
func (t *Table) valuesOf(fields map[string]string, field string) (values shape.Column) {
	for i, heading := range t.Headings {
		if fields[heading] == field {
			values = append(values, t.sample.columns[i]...)
		}
	}
	return values
}

// canRead reports whether a value is valid for a field that holds a number, an amount or a flag.
func (t *Table) canRead(field record.Definition, column int, value string) (ok bool) {
	switch field.Type {
	case record.TypeMoney:
		_, ok, _ = parseAmount(value, "", false)
	case record.TypeInteger:
		_, ok, _ = parseQuantity(value, "", field)
	default:
		ok = flagKey(field.Name, t.Headings[column], value) != ""
	}
	return ok
}

// isChoiceOf returns a test for whether a word names a choice of a field.
func (t *Table) isChoiceOf(kind *record.Kind, field string) func(string) bool {
	return func(word string) bool {
		key, _ := t.choiceKeyForKind(kind, field, word)
		return key != ""
	}
}

func isYesOrNo(value string) bool {
	_, known := vocabulary.ParseBool(value)
	return known && len(value) > 1
}
