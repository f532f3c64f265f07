package exchange

import (
	"path"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/asset"
)

// findImpliedClass returns the one class that the names of the sheet and the file mention, as printers.csv does, if no column gives the
// assets a class. Otherwise it returns "". Broad words such as "computers" and "software" do not count.
func (t *Table) findImpliedClass() (class string) {
	if t.kind.Name != asset.Asset || !t.isFreeForm(t.kind) || slices.Contains(t.targets, asset.FieldClass) {
		return ""
	}
	name := strings.TrimSuffix(path.Base(t.options.FileName), path.Ext(t.options.FileName))
	for _, word := range vocabulary.Words(name + " " + t.rows.Sheet) {
		key := t.firstChoice(asset.FieldClass, []string{word, strings.TrimSuffix(word, "s"), strings.TrimSuffix(word, "es")})
		if key != "" && class != "" && key != class {
			return ""
		}
		if key != "" {
			class = key
		}
	}
	if !slices.Contains([]string{"server", "laptop", "printer", "monitor", "network_device", "virtual_machine"}, class) {
		return ""
	}
	return class
}

// addImpliedClass gives a new asset the table's class, unless its model has supplied one.
func (b *rowBuilder) addImpliedClass() (problem i18n.Text, err error) {
	if class := b.table.impliedClass; class != "" && b.update == nil {
		b.setDefault(asset.FieldClass, record.Text(class), nil)
	}
	return i18n.Text{}, nil
}

func (t *Table) describeImpliedClass() []i18n.Text {
	if t.impliedClass == "" {
		return nil
	}
	return []i18n.Text{i18n.T(
		"exchange.assumedClass", "No column is mapped to the class, so new assets get “{{.class}}” from the name of the file or sheet.",
		"class", i18n.Term(t.choiceLabel(asset.Asset, asset.FieldClass, t.impliedClass)),
	)}
}
