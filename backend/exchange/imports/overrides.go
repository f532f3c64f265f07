package imports

import (
	"cmp"
	"slices"
	"strings"

	"holdfast/backend/engine/record"
	"holdfast/backend/exchange"
)

// reportOverrides warns of the columns whose values the leader would replace, and makes the preview show what it would store instead.
// The item must be part of a dry run.
func (im *Imports) reportOverrides(item *exchange.Item, table *ImportTable, overridden map[string]record.Value) {
	kind, known := im.config.Kinds().Kind(item.Kind)
	if len(overridden) == 0 || !known || item.Referenced {
		return
	}
	item.Mutations = slices.Clone(item.Mutations)
	for i, m := range item.Mutations {
		value, isOverridden := overridden[m.Field]
		if !isOverridden || m.Record != item.Record {
			continue
		}
		item.Mutations[i].Value = value
		field, _ := kind.Field(m.Field)
		if at := slices.IndexFunc(table.Columns, func(c ImportColumn) bool { return c.Field == m.Field }); at >= 0 {
			item.Warnings = append(item.Warnings, exchange.Warning{
				Cause: exchange.WarnOverridden, Column: table.Columns[at].Name, Count: 1,
				Sample: im.formatSample(item.Kind, field, m.Value) + " → " + im.formatSample(item.Kind, field, value),
			})
		}
	}
}

// formatSample returns a value as a warning shows it.
func (im *Imports) formatSample(kind string, field record.Definition, value record.Value) string {
	text := im.formatValue(&exchange.Summary{}, kind, field, value)
	if field.Day {
		text, _, _ = strings.Cut(text, "T")
	}
	return cmp.Or(text, "–")
}

// dryRunWarnings returns the warnings that only a dry run finds, and that the result therefore lacks.
func dryRunWarnings(plan, result *ImportPlan) []ImportWarning {
	return slices.DeleteFunc(slices.Clone(plan.Warnings), func(w ImportWarning) bool {
		isFromDryRun := w.Cause == exchange.WarnOverridden || w.Cause == exchange.WarnUncompared
		return !isFromDryRun || slices.ContainsFunc(result.Warnings, func(other ImportWarning) bool {
			return other.Cause == w.Cause && other.Column == w.Column
		})
	})
}
