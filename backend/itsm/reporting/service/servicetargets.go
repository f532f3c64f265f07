package service

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/pdf"
	"holdfast/backend/itsm/catalog/customer"
	"holdfast/backend/itsm/reporting"
	"holdfast/backend/site"
)

// targetResult is a service target, evaluated over the period of a service report.
type targetResult struct {
	title    string
	subject  string // the metric and its filters
	customer record.ID
	service  record.ID
	scopeKey string
	report   Report        // empty if the target's settings are invalid
	target   *ReportTarget // nil if it has no valid value
	verdict  pdf.Verdict
	reason   string // why there is no verdict
}

// evaluateTargets returns the targets in scope: first the missed ones, then those that were met, then those without a verdict.
func (s *reportScope) evaluateTargets(ctx context.Context) (results []targetResult) {
	for _, state := range s.Cache.Find(reporting.KindTarget, nil) {
		if s.covers(state.Ref(customer.FieldCustomer), state.Ref(trait.FieldService)) {
			results = append(results, s.evaluateTarget(ctx, state))
		}
	}
	slices.SortStableFunc(results, func(a, b targetResult) int { return cmp.Compare(b.verdict, a.verdict) })
	return results
}

func (s *reportScope) evaluateTarget(ctx context.Context, state *record.State) targetResult {
	params := ReportParamsOf(state).over(s.period)
	params.Target = state.Text(reporting.FieldTarget)
	gauge := ComputeGauge(ctx, s.ReadContext, state, params, s.localizer)
	t := targetResult{
		title: gauge.Record.Title, customer: state.Ref(customer.FieldCustomer), service: state.Ref(trait.FieldService),
		verdict: verdictOf(gauge.Reached),
	}
	if gauge.Mistake != "" {
		t.reason = s.localizer.Text(i18n.T("serviceReport.invalidTarget", "Not assessed, because the target is not set up correctly."))
	}
	if gauge.Report == nil {
		return t
	}
	t.report, t.target, t.scopeKey = *gauge.Report, gauge.Report.Target, scopeKey(gauge.Report.scope, otherFilters(params))
	t.subject = strings.Join(append([]string{t.report.Subject}, t.report.Where...), " · ")
	if t.target == nil {
		t.reason = cmp.Or(t.reason, s.localizer.Text(i18n.T("serviceReport.noTargetValue", "The target has no value.")))
	}
	t.reason = cmp.Or(t.reason, t.report.Missing, s.localizer.Text(i18n.T("serviceReport.noTickets", "No ticket was created.")))
	return t
}

// targetFor returns the target that was agreed for exactly an indicator's metric and this part's scope, or nil.
func (p *serviceReportPart) targetFor(i *indicator) *targetResult {
	statistic := func(r *Report) string { return statisticLabel(r.query).String() }
	for at := range p.targets {
		t := &p.targets[at]
		if t.target != nil && t.report.Name == i.metric && t.scopeKey == p.key() && statistic(&t.report) == statistic(i.source) {
			return t
		}
	}
	return nil
}

// targetTable lists targets with their values and verdicts.
func targetTable(targets []targetResult, localizer site.Localizer) pdf.Table {
	table := localizer.NewTable(i18n.T("reporting.agreement", "Agreement"), targetText, valueText, resultText)
	for _, t := range targets {
		table.Verdicts = append(table.Verdicts, t.verdict)
		table.Rows = append(table.Rows, []string{
			site.JoinNonEmpty(" · ", t.title, t.subject), cmp.Or(t.target, &ReportTarget{Text: noValue}).Text,
			withBasis(cmp.Or(t.report.Text, noValue), t.report.Basis), cmp.Or(verdictLabel(t.verdict, localizer), t.reason),
		})
	}
	return table
}

// targetStatus sums up the targets in a statement and an explanation, which may be empty.
func (p *serviceReportPart) targetStatus() (verdict pdf.Verdict, statement, explanation string) {
	text, titles := p.localizer.Text, map[pdf.Verdict][]string{}
	for _, t := range p.targets {
		verdict, titles[t.verdict] = max(verdict, t.verdict), append(titles[t.verdict], t.title)
	}
	met, missed, open := len(titles[pdf.Met]), len(titles[pdf.Missed]), len(titles[pdf.NoVerdict])
	if open > 0 {
		explanation = text(i18n.N(
			"serviceReport.targetsOpen", open, "{{.count}} target could not be assessed.", "{{.count}} targets could not be assessed.",
		))
	}
	switch {
	case len(p.targets) == 0:
		return verdict, text(i18n.T("serviceReport.noTargets", "No targets agreed")), ""
	case met+missed == 0:
		return verdict, explanation, ""
	case missed > 0:
		named := titles[pdf.Missed]
		if namedMax := 3; missed > namedMax {
			named = append(named[:namedMax], text(i18n.T("serviceReport.more", "{{.number}} more", "number", missed-namedMax)))
		}
		list := i18n.And(i18n.Each(i18n.Verbatim, named)...)
		explanation = site.JoinNonEmpty(
			" ", text(i18n.T("serviceReport.targetsMissed", "Missed: {{.targets}}.", "targets", list)), explanation,
		)
	}
	return verdict, text(i18n.N(
		"serviceReport.targetsMet", met+missed, "{{.met}} of {{.count}} target met", "{{.met}} of {{.count}} targets met", "met", met,
	)), explanation
}
