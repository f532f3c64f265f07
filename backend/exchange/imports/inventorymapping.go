package imports

import (
	"cmp"
	"maps"
	"slices"

	"github.com/goccy/go-yaml"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/exchange"
	"holdfast/backend/exchange/inventory"
	"holdfast/backend/itsm/asset"
)

// inventorySamplesMax is how many values of a reported field a preview shows.
const inventorySamplesMax = 3

// mapInventories treats the reported fields as the columns of a table: it describes them in s, and applies the supplied mapping and its
// corrections to the rows. It returns the status of new assets, which is status unless the mapping names another.
func (im *Imports) mapInventories(
	s *source, all []*inventory.Inventory, status string, corrections *ImportCorrections,
) (string, error) {
	if cmp.Or(corrections.Kind, asset.Asset) != asset.Asset {
		return "", fault.New(fault.Invalid, "imports.inventory", i18n.T(
			"imports.inventoryNeedsAssets", "An inventory can only be imported as assets. Check the file again without changing the record type.",
		))
	}
	var rows []inventory.Row
	for _, reported := range all {
		rows = append(rows, reported.Rows...)
	}
	mapping := exchange.TableMapping{Kind: asset.Asset, State: status, Partial: true, Fields: map[string]string{}}
	for _, row := range rows {
		for field := range row {
			mapping.Fields[field] = field
		}
	}
	s.columns = slices.Sorted(maps.Keys(mapping.Fields))
	if s.mapping != "" {
		supplied, err := parseMapping(s.mapping)
		if err != nil {
			return "", err
		}
		mapping.State, mapping.Words = cmp.Or(supplied.State, status), supplied.Words
		mapping.Key = supplied.Key
		if len(supplied.Fields) > 0 {
			mapping.Fields = supplied.Fields
		}
	}
	mapping, err := applyCorrections(mapping, corrections)
	if err != nil {
		return "", err
	}
	mapping.Fields = merged(mapping.Fields, corrections.Columns)
	maps.DeleteFunc(mapping.Fields, func(_, field string) bool { return field == "" })
	s.view = im.tableView(im.inventoryLayout(mapping, s.columns, rows))
	for _, row := range rows {
		reported := maps.Clone(row)
		clear(row)
		for _, column := range s.columns {
			if field, value := mapping.Fields[column], reported[column]; field != "" && value != "" {
				row[field] = mappedWord(mapping.Words[field], value)
			}
		}
	}
	written, err := yaml.Marshal(mapping)
	s.mapping = string(written)
	return mapping.State, err
}

// mappedWord returns the choice to which a reported value is mapped, or else the value.
func mappedWord(words exchange.Words, value string) string {
	if key, isMapped := words[value]; isMapped {
		return key
	}
	return value
}

// identifyingColumn returns the column with the strongest of the identifiers by which devices are matched, or "" if there is none.
func identifyingColumn(mapping exchange.TableMapping, columns []string, rows []inventory.Row) string {
	for _, field := range []string{asset.FieldSerial, asset.FieldTag, asset.FieldMACAddress, asset.FieldName, asset.FieldIPAddress} {
		for _, column := range columns {
			if mapping.Fields[column] == field && slices.ContainsFunc(rows, func(row inventory.Row) bool { return row[column] != "" }) {
				return column
			}
		}
	}
	return ""
}

// inventoryLayout lists sample values of each column, and the reported classes.
func (im *Imports) inventoryLayout(mapping exchange.TableMapping, columns []string, rows []inventory.Row) *exchange.Layout {
	mapping.Key = cmp.Or(mapping.Key, identifyingColumn(mapping, columns, rows))
	layout := &exchange.Layout{Mapping: mapping, Headings: columns}
	for _, column := range columns {
		var values []string
		counts := map[string]int{}
		for _, row := range rows {
			value := row[column]
			if counts[value]++; value != "" && counts[value] == 1 {
				values = append(values, value)
			}
		}
		layout.Samples = append(layout.Samples, values[:min(len(values), inventorySamplesMax)])
		if mapping.Fields[column] != asset.FieldClass {
			continue
		}
		for _, word := range values {
			mapped := mappedWord(mapping.Words[asset.FieldClass], word)
			key := im.choice(asset.Asset, asset.FieldClass, mapped)
			layout.Words = append(layout.Words, exchange.FoundWord{
				Field: asset.FieldClass, Word: word, Key: key, Known: key != "" || mapped == "", Count: counts[word],
			})
		}
	}
	return layout
}
