package service

import (
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/service/metrics"
	"holdfast/backend/site"
)

// metricSubjects names the metrics whose label does not say what they count.
var metricSubjects = map[string]i18n.Text{
	"created":    i18n.T("reporting.ticketsCreated", "Tickets created"),
	"resolved":   i18n.T("reporting.ticketsResolved", "Tickets resolved"),
	"cancelled":  i18n.T("reporting.ticketsCancelled", "Tickets cancelled"),
	"reopened":   i18n.T("reporting.ticketsReopened", "Tickets reopened"),
	"reassigned": i18n.T("reporting.ticketsReassigned", "Tickets reassigned"),
}

// subject returns the name of the report's metric for a heading. That of a time says which statistic it is, and only a mean is called
// MTTR or MTTA.
func (r *Report) subject(localizer site.Localizer) string {
	if subject, found := metricSubjects[r.Name]; found && r.query.Event != metrics.Quotient {
		return localizer.Text(subject)
	}
	if !r.query.HasStatistics() || r.query.Event == metrics.Listed {
		return r.Label
	}
	name := r.Label
	if plain, found := namesWithoutMean[r.Name]; found && r.query.ChosenStatistic() != metrics.Mean {
		name = localizer.Text(plain)
	}
	return name + ", " + localizer.Text(statisticLabel(r.query))
}

// namesWithoutMean names the metrics whose label has the abbreviation of a mean time.
var namesWithoutMean = map[string]i18n.Text{
	"resolution": i18n.T("reporting.timeToResolution", "Time to resolution"),
	"mtta":       i18n.T("reporting.timeToAcknowledge", "Time to acknowledge"),
}

// missingValueLabels names the row of the records that have no value in a field.
var missingValueLabels = map[string]i18n.Text{
	metrics.Assignee.Name():    i18n.T("reporting.unassigned", "Unassigned"),
	metrics.Category.Name():    i18n.T("reporting.noCategory", "No category"),
	metrics.Subcategory.Name(): i18n.T("reporting.noSubcategory", "No subcategory"),
	metrics.Service.Name():     i18n.T("reporting.noService", "No service"),
	metrics.Team.Name():        i18n.T("reporting.noTeam", "No team"),
}

// intervalLabel names the time interval with a key such as 2026-03-09, 2026-W11, 2026-03, 2026-Q1, 2026 or FY2026/27.
func intervalLabel(key string) i18n.Text {
	if day, err := time.Parse(time.DateOnly, key); err == nil {
		return i18n.Date(day)
	}
	if years, isFiscal := strings.CutPrefix(key, "FY"); isFiscal {
		return i18n.T("reporting.fiscalYear", "FY {{.years}}", "years", years)
	}
	switch year, part, _ := strings.Cut(key, "-"); {
	case part == "":
		return i18n.Verbatim(key)
	case part[0] == 'W':
		return i18n.T("reporting.week", "Week {{.week}}, {{.year}}", "week", strings.TrimLeft(part, "W0"), "year", year)
	case part[0] == 'Q':
		return i18n.T("reporting.quarter", "Q{{.quarter}} {{.year}}", "quarter", part[1:], "year", year)
	default:
		return i18n.T("reporting.month", "{{.month}}/{{.year}}", "month", part, "year", year)
	}
}

// keyLabel returns the label of a field's key, as a filter names it.
func (b *reportBuilder) keyLabel(f *field, key string) string {
	switch {
	case key == metrics.None && f.is(metrics.Customer) && b.q.Event == metrics.Charged:
		return b.localizer.Text(i18n.T("reporting.notCharged", "Not charged"))
	case key != metrics.None && f.Type == metrics.Minutes:
		return b.durationBandLabel(key)
	case key == noRecord:
		return b.localizer.Text(viewLabels["team"])
	case key == metrics.None:
		return b.localizer.Text(i18n.T("reporting.none", "None"))
	}
	return f.keyLabel(key)
}

// noRecord is the key that "team=me" stands for if the reader has no team.
var noRecord = record.ID{}.String()

// groupLabel returns the label of a key's group. Unlike keyLabel, it names a missing value, a site and the currency of an amount.
func (b *reportBuilder) groupLabel(f *field, key string) string {
	switch label, isNamed := missingValueLabels[f.Name]; {
	case f.is(metrics.Customer) && b.q.Event == metrics.Charged:
	case key == metrics.None && isNamed:
		return b.localizer.Text(label)
	case key == metrics.None:
		return b.localizer.Text(i18n.T("reporting.notSet", "Not set"))
	case f.Type == metrics.Money:
		return b.formatValue(new(numberInKey(key)), f.Type)
	case f.is(metrics.Site) || strings.HasSuffix(f.Name, "."+metrics.FieldSite) || f.Type == typeText:
		if at := indexOfChoice(f.definedChoices(), key); at >= 0 {
			return f.choices()[at].Label
		}
	}
	return b.keyLabel(f, key)
}
