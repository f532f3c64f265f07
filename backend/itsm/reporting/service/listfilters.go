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
func (r filterResolver) isListFilter(name string, f *field) bool {
	if len(r.kinds) == 0 || f != nil {
		return slices.Contains(r.kinds, identity.Person) && name == trait.FieldTeam
	}
	table := r.Tables.For(r.kinds[0])
	return name == viewFilter || name == importFilter || slices.Contains(table.Facets(), name) || slices.Contains(table.Dates(), name)
}

// resolveByList resolves a condition by asking the list for its records.
func (r filterResolver) resolveByList(ctx context.Context, c condition) (s selection, err error) {
	s.name, s.label, s.value = c.name, c.name, c.value
	kind, _ := r.Kinds.Kind(r.kinds[0])
	if definition, isField := kind.Field(c.name); isField {
		s.label = r.localizer.Term(definition.Label)
	}
	if r.HasRecord(c.value) {
		s.value = r.Fields().recordLabel(c.value)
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
		list, s.label = site.RecordSelection{View: c.value}, r.localizer.Text(i18n.T("reporting.view", "View"))
		s.value = r.localizer.Text(label)
	}
	s.Filter, err = r.listedBy(ctx, list)
	return s, err
}

// applySearch restricts the query to the records that the request's search finds. It fails with fault.Invalid for a metric that does not
// count records of one list.
func (r filterResolver) applySearch(ctx context.Context) error {
	text := strings.TrimSpace(r.params.Search)
	if text == "" {
		return nil
	}
	if len(r.kinds) == 0 {
		return InvalidReport(i18n.T("reporting.searchNotApplicable", "This metric cannot be narrowed by a search. Use a filter instead."))
	}
	found, err := r.listedBy(ctx, site.RecordSelection{Q: text})
	r.q.Where = append(r.q.Where, found)
	r.report.Where = append(r.report.Where, r.localizer.Labelled(i18n.T("reporting.search", "Search"), text))
	return err
}

// listedBy returns the filter that accepts the records of a list.
func (r filterResolver) listedBy(ctx context.Context, list site.RecordSelection) (metrics.Filter, error) {
	list.Kind, list.Zone = r.kinds, r.report.Zone
	_, request, _, err := r.BuildQuery(ctx, opReport, &list)
	if err != nil {
		return metrics.Filter{}, err
	}
	ids, err := r.Tables.For(r.kinds[0]).Select(request)
	listed := make(map[record.ID]bool, len(ids))
	for _, id := range ids {
		listed[id] = true
	}
	return metrics.Filter{Accepts: func(_ *metrics.Facts, f *metrics.Packed, _ *metrics.Point) bool { return listed[f.ID] }}, err
}
