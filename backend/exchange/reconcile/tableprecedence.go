package reconcile

import (
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange"
	"holdfast/backend/itsm/asset"
)

// rankedTable is the source that WithPrecedence returns.
type rankedTable struct {
	exchange.Source
	cmdb *CMDB
}

// WithPrecedence wraps the rows of a table, so that they do not overwrite the values of sources that outrank imports.
func WithPrecedence(table exchange.Source, cmdb *CMDB) exchange.Source {
	return rankedTable{table, cmdb}
}

// Next returns the next item without its outranked values.
func (t rankedTable) Next() (exchange.Item, error) {
	item, err := t.Source.Next()
	rules := t.cmdb.Rules
	isRanked := func(m record.Mutation) bool { return rules.RanksImports(m.Field) }
	if err != nil || item.Kind != asset.Asset || item.IsNew || !item.Skip.IsZero() || !slices.ContainsFunc(item.Mutations, isRanked) {
		return item, err
	}
	state, err := t.cmdb.View(item.Record)
	if err != nil || state == nil {
		return item, err
	}
	reports := asset.ReportsOf(state)
	isOutranked := func(name string) bool {
		field, _ := t.cmdb.Kind.Field(name)
		source := rules.SourceOf(state, reports, field)
		return rules.RanksImports(name) && slices.Contains(rules.Sources(reports, name), source) &&
			rules.Compare(name, source, asset.SourceImport) < 0 && !rules.IsStale(reports[source].ObservedAt(name), t.cmdb.Now)
	}
	item.Mutations = slices.DeleteFunc(item.Mutations, func(m record.Mutation) bool { return isOutranked(m.Field) })
	item.Differences = slices.DeleteFunc(item.Differences, func(d exchange.Difference) bool { return isOutranked(d.Field) })
	if !slices.ContainsFunc(item.Mutations, func(m record.Mutation) bool { return m.Field != trait.FieldSource }) {
		item.Skip = i18n.T("reconcile.outranked", "The values that differ come from a source with higher precedence and are kept.")
	}
	return item, nil
}
