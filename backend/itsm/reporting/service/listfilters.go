package service

import (
	"context"
	"maps"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/metrics"
	"holdfast/backend/site"
)

// The filters of lists that are not fields.
const (
	viewFilter   = "view"
	importFilter = "import"
)

// viewLabels names the built-in views of lists.
var viewLabels = map[string]i18n.Text{
	"all":        i18n.T("reporting.viewAll", "All"),
	"open":       i18n.T("reporting.phaseOpen", "Open"),
	"mine":       i18n.T("reporting.viewMine", "Assigned to me"),
	"team":       i18n.T("reporting.viewTeam", "My team"),
	"overdue":    i18n.T("reporting.viewOverdue", "Overdue"),
	"unassigned": i18n.T("reporting.unassigned", "Unassigned"),
	"pending":    i18n.T("reporting.viewPending", "Not synced yet"),
	"conflicts":  i18n.T("reporting.viewConflicts", "Sync conflicts"),
}

// isListFilter reports whether only the records' list can apply a filter. f is the report's field of that name, or nil. A person's team is
// such a filter, because the list also finds the teams that name them as a member.
func (b *reportBuilder) isListFilter(name string, f *field) bool {
	if len(b.kinds) == 0 || f != nil {
		return slices.Contains(b.kinds, identity.Person) && name == trait.FieldTeam
	}
	table := b.Tables.For(b.kinds[0])
	return name == viewFilter || name == importFilter || slices.Contains(table.Facets(), name) || slices.Contains(table.Dates(), name)
}

// resolveByList resolves a condition by asking the list for its records.
func (b *reportBuilder) resolveByList(ctx context.Context, c condition) (s selection, err error) {
	s.name, s.label, s.value = c.name, c.name, c.value
	kind, _ := b.Kinds.Kind(b.kinds[0])
	if definition, isField := kind.Field(c.name); isField {
		s.label = b.localizer.Term(definition.Label)
	}
	if b.HasRecord(c.value) {
		s.value = b.recordLabel(c.value)
	}
	list := site.RecordSelection{Filter: []string{c.name + ":" + c.value}}
	if c.name == viewFilter {
		label, known := viewLabels[c.value]
		if !known {
			return s, InvalidReport(i18n.T(
				"reporting.unknownValue", "The field {{.field}} has no value “{{.value}}”. Available values: {{.known}}.", "field",
				c.name, "value", c.value, "known", site.Enumerate(slices.Sorted(maps.Keys(viewLabels))),
			))
		}
		list, s.label = site.RecordSelection{View: c.value}, b.localizer.Text(i18n.T("reporting.view", "View"))
		s.value = b.localizer.Text(label)
	}
	s.Filter, err = b.listedBy(ctx, list)
	return s, err
}

// applySearch restricts the query to the records that the request's search finds. It fails with fault.Invalid for a metric that does not
// count records of one list.
func (b *reportBuilder) applySearch(ctx context.Context) error {
	text := strings.TrimSpace(b.params.Search)
	if text == "" {
		return nil
	}
	if len(b.kinds) == 0 {
		return InvalidReport(i18n.T("reporting.searchNotApplicable", "This metric cannot be narrowed by a search. Use a filter instead."))
	}
	found, err := b.listedBy(ctx, site.RecordSelection{Q: text})
	b.q.Where = append(b.q.Where, found)
	b.report.Where = append(b.report.Where, b.localizer.Labelled(i18n.T("reporting.search", "Search"), text))
	return err
}

// listedBy returns the filter that accepts the records of a list.
func (b *reportBuilder) listedBy(ctx context.Context, list site.RecordSelection) (metrics.Filter, error) {
	list.Kind, list.Zone = b.kinds, b.report.Zone
	_, request, _, err := b.BuildQuery(ctx, opReport, &list)
	if err != nil {
		return metrics.Filter{}, err
	}
	ids, err := b.Tables.For(b.kinds[0]).Select(request)
	listed := make(map[record.ID]bool, len(ids))
	for _, id := range ids {
		listed[id] = true
	}
	return metrics.Filter{Accepts: func(_ *metrics.Facts, f *metrics.Packed, _ *metrics.Point) bool { return listed[f.ID] }}, err
}
