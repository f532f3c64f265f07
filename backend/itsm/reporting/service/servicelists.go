package service

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/pdf"
	"holdfast/backend/itsm/catalog/customer"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/continuity/outage"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/itsm/reporting"
	"holdfast/backend/site"
)

// reportedOutage is an outage that overlaps the period of a service report.
type reportedOutage struct {
	continuityservice.OutageView
	duration time.Duration // from its start to its end, or to now
	inPeriod time.Duration
}

// findOutages returns the outages in scope, earliest first.
func (s *reportScope) findOutages() (outages []reportedOutage) {
	board := &continuityservice.StatusBoard{At: s.AsOf}
	continuityservice.FillOutages(s.ReadContext, board, s.period.From)
	for _, view := range slices.Concat(board.Current, board.Past) {
		if !view.Start.Before(s.period.To) || !s.InSites(s.Cache.Get(uuid.MustParse(view.Outage.ID))) {
			continue
		}
		if view.End.After(s.AsOf) {
			view.End = time.Time{}
		}
		end := cmp.Or(view.End, s.AsOf)
		outside := max(s.period.From.Sub(view.Start), 0) + max(end.Sub(s.period.To), 0)
		outages = append(outages, reportedOutage{view, end.Sub(view.Start), end.Sub(view.Start) - outside})
	}
	slices.SortStableFunc(outages, func(a, b reportedOutage) int { return a.Start.Compare(b.Start) })
	return s.outagesAmong(outages)
}

// outagesAmong returns those of the outages that affect a service in scope, each with only those services.
func (s *reportScope) outagesAmong(all []reportedOutage) (outages []reportedOutage) {
	for _, o := range all {
		o.Services = slices.DeleteFunc(slices.Clone(o.Services), func(ref site.Ref) bool {
			return !s.covers(record.ID{}, uuid.MustParse(ref.ID))
		})
		if len(o.Services) > 0 {
			outages = append(outages, o)
		}
	}
	return outages
}

// outageTable lists the outages with their durations.
func (p *serviceReportPart) outageTable() pdf.Table {
	localizer := p.localizer
	table := localizer.NewTable(
		i18n.T("reporting.outage", "Outage"), servicesText, i18n.T("reporting.start", "Start"), i18n.T("reporting.end", "End"),
		i18n.T("serviceReport.extent", "Extent"), i18n.T("serviceReport.duration", "Duration"),
	)
	table.NumericFrom = len(table.Headings) - 1
	for _, o := range p.outages {
		end, duration := localizer.TimeOfDay(&o.End, o.Start), localizer.Locale.Duration(o.duration)
		if o.End.IsZero() {
			end = localizer.Text(i18n.T("serviceReport.ongoing", "Ongoing"))
		}
		if o.inPeriod < o.duration {
			duration += "\n" + localizer.Text(i18n.T(
				"serviceReport.partInPeriod", "({{.duration}} in the period)", "duration", localizer.Locale.Duration(o.inPeriod),
			))
		}
		table.Rows = append(table.Rows, []string{
			o.Outage.Title, site.JoinTitles(o.Services), localizer.DateTime(o.Start), end,
			localizer.Term(p.Label(outage.Kind, outage.FieldExtent, o.Extent)), duration,
		})
	}
	return table
}

// changeTable lists the changes that were closed in the period.
func (s *reportScope) changeTable() pdf.Table {
	table := s.localizer.NewTable(i18n.T("reporting.number", "Number"), titleText, resultText)
	for _, state := range s.DatedWithin(change.Change, trait.FieldClosedAt, s.period) {
		if code := state.Text(change.FieldClosureCode); code != "" && s.covers(record.ID{}, state.Refs(change.FieldServices)...) {
			result := s.localizer.Term(s.Label(state.Kind, change.FieldClosureCode, code))
			table.Rows = append(table.Rows, []string{s.NumberOf(state), state.Text(trait.FieldTitle), result})
		}
	}
	return table
}

// improvementTable lists the improvements that were completed in the period.
func (s *reportScope) improvementTable() pdf.Table {
	table := s.localizer.NewTable(titleText, i18n.T("reporting.baseline", "Baseline"), targetText, resultText)
	for _, state := range s.DatedWithin(reporting.KindImprovement, trait.FieldClosedAt, s.period) {
		if state.Text(trait.FieldStatus) != reporting.Done || !s.covers(state.Ref(customer.FieldCustomer), state.Ref(trait.FieldService)) {
			continue
		}
		row := []string{state.Text(trait.FieldTitle)}
		for _, field := range []string{reporting.FieldBaseline, reporting.FieldTarget, reporting.FieldResult} {
			amount, _, _ := strings.Cut(state.Text(field), " (") // a measured value names its period in the language of whoever measured it
			row = append(row, localizeDecimal(amount, s.localizer))
		}
		table.Rows = append(table.Rows, row)
	}
	return table
}
