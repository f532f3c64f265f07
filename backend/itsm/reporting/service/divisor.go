package service

import (
	"cmp"
	"context"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/metrics"
)

// divisor is the measure by which a report is divided. It is written in the option "with", such as per:count?kind=asset.
type divisor struct {
	isPercentage bool
	name         string
	params       ReportParams
	// by has, for each of the report's groupings, the divisor's field with the same keys, metrics.None for none, or "" to find it.
	by [metrics.MaxDimensions]string
}

var divisorOptions = []string{"kind", "field", "date", "statistic", "percentile", "where", "q", "by", "period"}

// isRatio reports whether the option "with" names a divisor instead of a second metric.
func isRatio(with string) bool { return strings.Contains(with, ":") }

// parseDivisor parses per:NAME?OPTIONS or percent_of:NAME?OPTIONS. It fails with fault.Invalid.
func parseDivisor(with string) (d divisor, err error) {
	mode, measure, _ := strings.Cut(with, ":")
	name, encoded, _ := strings.Cut(measure, "?")
	options, queryErr := url.ParseQuery(encoded)
	percentile, numberErr := strconv.Atoi(cmp.Or(options.Get("percentile"), "0"))
	d = divisor{isPercentage: mode == "percent_of", name: name, params: ReportParams{
		Kind: options.Get("kind"), Field: options.Get("field"), Date: options.Get("date"), Statistic: options.Get("statistic"),
		Percentile: percentile, Where: options["where"], Search: options.Get("q"), Period: options.Get("period"),
	}}
	by := strings.Split(strings.Join(options["by"], ","), ",")
	for _, option := range divisorOptions {
		options.Del(option)
	}
	if cmp.Or(queryErr, numberErr) != nil || !d.isPercentage && mode != "per" || len(options) > 0 || copy(d.by[:], by) < len(by) ||
		percentile < 0 || percentile > 100 || cmp.Or(d.params.Period, allTime) != allTime ||
		!slices.Contains([]string{"", metrics.Median, metrics.Mean, metrics.P90, metrics.Sum}, d.params.Statistic) {
		return d, InvalidReport(i18n.T(
			"reporting.invalidDivisor",
			"“{{.with}}” is not a valid denominator. Use the form percent_of:created?where=priority=1 or per:count?kind=asset&period=all.",
			"with", with,
		))
	}
	return d, nil
}

// runDivisor runs a divisor with the groupings that match those of b, and over the same period unless it covers all time.
func (b *reportBuilder) runDivisor(ctx context.Context, d divisor) (*ratio, error) {
	isTimeless := d.params.Period == allTime
	if !isTimeless {
		d.params.Period, d.params.From, d.params.To, d.params.Compare = b.params.Period, b.params.From, b.params.To, b.params.Compare
	}
	r := &ratio{dividend: b, divisor: NewReportBuilder(b.ReadContext, b.cached, d.params, b.localizer)}
	invalid := checkQuery(KnownMetrics(b.ReadContext), d.name, d.params)
	if err := cmp.Or(invalid, r.divisor.ApplySubject(d.name)); err != nil {
		return nil, err
	}
	if b.previous != nil {
		r.divisor.comparedPeriod = &b.previous.query.Period
	}
	for i, g := range b.groupings {
		name, err := r.matchingGrouping(g, d.by[i], isTimeless)
		if err != nil {
			return nil, err
		}
		if name == "" {
			b.addNote(i18n.T("reporting.divisorUngrouped", "The denominator is not grouped by “{{.field}}”.", "field", g.Label))
		} else {
			r.matched, r.divisor.params.By = append(r.matched, i), r.divisor.params.By+","+name
		}
	}
	return r, r.divisor.run(ctx)
}

// matchingGrouping returns the divisor's grouping with the keys of g, or "" if there is none. chosen is an element of divisor.by. It
// fails with fault.Invalid if that is a field with other values.
func (r *ratio) matchingGrouping(g *grouping, chosen string, isTimeless bool) (string, error) {
	switch {
	case chosen == metrics.None, g.field == nil && isTimeless:
		return "", nil
	case g.field == nil:
		return r.dividend.interval, nil
	}
	f, err := r.divisor.findField(cmp.Or(chosen, r.counterpart(g.field)))
	switch {
	case err == nil && f.Type == g.field.Type && f.Target == g.field.Target:
		return f.Name + strings.TrimPrefix(g.Name, g.field.Name), nil // with the interval of a date
	case chosen == "":
		return "", nil
	}
	return "", cmp.Or(err, InvalidReport(i18n.T(
		"reporting.divisorMismatch", "Group the denominator by a field that has the same values as “{{.field}}”.", "field", g.Label,
	)))
}

// counterpart returns the name that a field of the dividend would have in the divisor, or "". The requester's department is the
// department of people, whereas the status of tickets is not that of assets.
func (r *ratio) counterpart(f *field) string {
	if slices.ContainsFunc(r.dividend.kinds, r.dividesBy) || len(r.dividend.kinds) == 0 && r.dividend.q.Event == r.divisor.q.Event {
		return f.Name
	}
	if first, rest, isPath := strings.Cut(f.Name, "."); isPath {
		if via, err := r.dividend.findField(first); err == nil && slices.ContainsFunc(via.targetKinds(), r.dividesBy) {
			return rest
		}
	}
	if f.Type == typeChoice && f.Via == "" &&
		!slices.Contains([]string{metrics.FieldSite, metrics.Priority.Name(), "weekday", "hour"}, f.Name) {
		return ""
	}
	return f.Name
}

// dividesBy reports whether the divisor counts records of a kind. All kinds of tickets are alike.
func (r *ratio) dividesBy(kind string) bool {
	return slices.Contains(r.divisor.kinds, kind) || ticket.IsTicket(kind) && slices.ContainsFunc(r.divisor.kinds, ticket.IsTicket)
}
