package httpapi

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/finance/financeconfig"
	"holdfast/backend/itsm/ticket"
	ticketapi "holdfast/backend/itsm/ticket/httpapi"
	"holdfast/backend/service/metrics"
)

// formatValue formats a metric's value with its unit. It returns a dash for nil.
func (b *reportBuilder) formatValue(value *float64, unit string) string {
	const hour, day = 60, 24 * 60
	inOpenHours := b.q.Event == metrics.RespondedInHours || b.q.Event == metrics.SolvedInHours // a day would be mistaken for a working day
	switch number := b.localizer.Number; {
	case value == nil:
		return "–"
	case unit == metrics.Percent && b.q.Event == metrics.Uptime:
		return b.localizer.Percent(value)
	case unit == metrics.Percent:
		return number(*value, 1) + " %"
	case unit == metrics.Money:
		books := financeconfig.BooksOf(b.Config.Published().Configuration())
		return api.JoinNonEmpty(" ", number(*value, 2), books.Currency)
	case unit == metrics.Score && *value > 0:
		return "+" + number(*value, 0)
	case unit == metrics.Minutes && *value >= 3*day && !inOpenHours:
		return number(*value/day, 1) + " d"
	case unit == metrics.Minutes && *value >= 2*hour:
		return number(*value/hour, 1) + " h"
	default:
		return number(*value, 0) + map[string]string{metrics.Minutes: " min", metrics.Milliseconds: " ms"}[unit]
	}
}

// describeDetail returns the context of a percentage, time or survey result: its sample size and statistics.
func (b *reportBuilder) describeDetail(total metrics.Result, facts *metrics.Facts) string {
	translate, count := b.localizer.Translate, b.localizer.Number(float64(total.Count), 0)
	statistic := func(label, key string) string {
		return translate(label) + " " + b.formatValue(new(total.Statistics[key]), b.q.Unit)
	}
	switch {
	case b.q.Event == metrics.Rated || b.q.Event == metrics.Recommended:
		asked := b.q
		asked.Metric, asked.By, asked.Buckets = &metrics.Metric{Event: metrics.Solved, Unit: metrics.Count}, nil, nil
		asked.Where = slices.DeleteFunc(slices.Clone(asked.Where), func(f metrics.Filter) bool { return f.Dimension == metrics.Rating })
		resolved, _ := asked.Run(facts)
		parts := []string{b.localizer.Translatef("Answers: %s, tickets resolved: %s", count, b.formatValue(resolved.Value, metrics.Count))}
		if total.Value != nil {
			spread := strings.ReplaceAll(strings.Trim(fmt.Sprint(total.Distribution), "[]"), " ", "/")
			parts = append(
				parts, translate("mean")+" "+b.localizer.Number(total.Statistics[metrics.Mean], 2), translate("worst to best")+" "+spread,
			)
		}
		return strings.Join(parts, " · ")
	case total.Count == 0 || b.q.Event == metrics.Uptime:
	case b.q.IsDuration():
		return api.JoinNonEmpty(
			" · ", statistic("median", metrics.Median), statistic("mean", metrics.Mean), statistic("90 % within", metrics.P90),
			translate("of")+" "+count,
		)
	case b.q.Unit == metrics.Percent:
		return translate("of") + " " + count
	}
	return ""
}

// rowLabel returns the display label of a row's key. Without a grouping dimension, as for time intervals, the key is the label.
func (b *reportBuilder) rowLabel(key string) string {
	if b.q.By == nil {
		return key
	}
	return b.keyLabel(*b.q.By, key)
}

// filterLabel describes a filter with all the values that it stands for, such as every status of a phase.
func (b *reportBuilder) filterLabel(d metrics.Dimension, keys []string) string {
	var labels []string
	for _, key := range keys {
		if label := b.keyLabel(d, key); !slices.Contains(labels, label) {
			labels = append(labels, label)
		}
	}
	return b.localizer.Text(d.Label()) + ": " + cmp.Or(strings.Join(labels, ", "), b.keyLabel(d, metrics.None))
}

// keyLabel returns the display label of a dimension's key: a record's title, or the translated name of an SLA clock, a kind or a
// choice.
func (b *reportBuilder) keyLabel(d metrics.Dimension, key string) string {
	id, _ := uuid.Parse(key) // only some dimensions have ids
	switch kind, isKind := b.Kinds.Kind(key); {
	case key == metrics.None && d == metrics.Customer && b.q.Event == metrics.Charged:
		return b.localizer.Translate("Not charged")
	case key == metrics.None:
		return b.localizer.Translate("None")
	case kindByDimension[d] != "":
		return b.Ref(id).TitleOrEmpty()
	case d == metrics.Clock:
		return b.localizer.Translate(cmp.Or(ticketapi.ClockLabels[key], key))
	case d == metrics.Kind && isKind:
		return b.localizer.Translate(kind.Label)
	case d == metrics.Category && b.q.Event == metrics.ChangeClosed:
		return b.localizer.Translate(b.Label(change.Change, change.FieldType, key))
	}
	label := b.Label(ticket.Incident, d.Name(), key)
	if label == key {
		label = b.Label(ticket.Request, d.Name(), key)
	}
	return b.localizer.Translate(label)
}

// describeContribution describes what one record contributes to the metric.
func (b *reportBuilder) describeContribution(detail metrics.Detail) string {
	if b.q.Event == metrics.AreaEvent {
		detail.Label = "" // it is the name of the metric, which the reader knows
	}
	switch value, clock := float64(detail.Value), b.keyLabel(metrics.Clock, detail.Label); {
	case b.q.Unit == metrics.Count:
		return clock
	case b.q.Unit == metrics.Minutes:
		return b.formatValue(new(value/60_000), b.q.Unit)
	case b.q.Unit == metrics.Money:
		return b.formatValue(new(value/100), b.q.Unit)
	case b.q.Event == metrics.Uptime:
		return b.localizer.Labelled("Down", b.formatValue(new(float64(detail.Weight-detail.Value)/60_000), metrics.Minutes))
	case b.q.Unit != metrics.Percent || b.q.Event == metrics.Rated:
		return b.formatValue(&value, metrics.Count)
	default:
		return api.JoinNonEmpty(": ", clock, b.localizer.Translate([]string{"missed", "reached"}[detail.Value]))
	}
}
