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
func (k *reportBuilder) formatValue(value *float64, unit string) string {
	const hour, day = 60, 24 * 60
	inOpenHours := k.q.Event == metrics.RespondedInHours || k.q.Event == metrics.SolvedInHours // a day would be mistaken for a working day
	switch number := k.localizer.Number; {
	case value == nil:
		return "–"
	case unit == metrics.Percent && k.q.Event == metrics.Uptime:
		return k.localizer.Percent(value)
	case unit == metrics.Percent:
		return number(*value, 1) + " %"
	case unit == metrics.Money:
		books := financeconfig.BooksOf(k.Config.Published().Configuration())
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
func (k *reportBuilder) describeDetail(total metrics.Result, facts *metrics.Facts) string {
	translate, count := k.localizer.Translate, k.localizer.Number(float64(total.Count), 0)
	statistic := func(label, key string) string {
		return translate(label) + " " + k.formatValue(new(total.Statistics[key]), k.q.Unit)
	}
	switch {
	case k.q.Event == metrics.Rated || k.q.Event == metrics.Recommended:
		asked := k.q
		asked.Metric, asked.By, asked.Buckets = &metrics.Metric{Event: metrics.Solved, Unit: metrics.Count}, nil, nil
		asked.Where = slices.DeleteFunc(slices.Clone(asked.Where), func(f metrics.Filter) bool { return f.Dimension == metrics.Rating })
		resolved, _ := asked.Run(facts)
		parts := []string{k.localizer.Translatef("Answers: %s, tickets resolved: %s", count, k.formatValue(resolved.Value, metrics.Count))}
		if total.Value != nil {
			spread := strings.ReplaceAll(strings.Trim(fmt.Sprint(total.Distribution), "[]"), " ", "/")
			parts = append(
				parts, translate("mean")+" "+k.localizer.Number(total.Statistics[metrics.Mean], 2), translate("worst to best")+" "+spread,
			)
		}
		return strings.Join(parts, " · ")
	case total.Count == 0 || k.q.Event == metrics.Uptime:
	case k.q.IsDuration():
		return api.JoinNonEmpty(
			" · ", statistic("median", metrics.Median), statistic("mean", metrics.Mean), statistic("90 % within", metrics.P90),
			translate("of")+" "+count,
		)
	case k.q.Unit == metrics.Percent:
		return translate("of") + " " + count
	}
	return ""
}

// rowLabel returns the display label of a row's key. Without a grouping dimension, as for time intervals, the key is the label.
func (k *reportBuilder) rowLabel(key string) string {
	if k.q.By == nil {
		return key
	}
	return k.keyLabel(*k.q.By, key)
}

// filterLabel describes a filter with all the values that it stands for, such as every status of a phase.
func (k *reportBuilder) filterLabel(d metrics.Dimension, keys []string) string {
	var labels []string
	for _, key := range keys {
		if label := k.keyLabel(d, key); !slices.Contains(labels, label) {
			labels = append(labels, label)
		}
	}
	return k.localizer.Translate(d.Label()) + ": " + cmp.Or(strings.Join(labels, ", "), k.keyLabel(d, metrics.None))
}

// keyLabel returns the display label of a dimension's key: a record's title, or the translated name of an SLA clock, a kind or a
// choice.
func (k *reportBuilder) keyLabel(d metrics.Dimension, key string) string {
	id, _ := uuid.Parse(key) // only some dimensions have ids
	switch kind, isKind := k.Kinds.Kind(key); {
	case key == metrics.None && d == metrics.Customer && k.q.Event == metrics.Charged:
		return k.localizer.Translate("Not charged")
	case key == metrics.None:
		return k.localizer.Translate("None")
	case kindByDimension[d] != "":
		return k.Ref(id).TitleOrEmpty()
	case d == metrics.Clock:
		return k.localizer.Translate(cmp.Or(ticketapi.ClockLabels[key], key))
	case d == metrics.Kind && isKind:
		return k.localizer.Translate(kind.Label)
	case d == metrics.Category && k.q.Event == metrics.ChangeClosed:
		return k.localizer.Translate(k.Label(change.Change, change.FieldType, key))
	}
	label := k.Label(ticket.Incident, d.Name(), key)
	if label == key {
		label = k.Label(ticket.Request, d.Name(), key)
	}
	return k.localizer.Translate(label)
}

// describeContribution describes what one record contributes to the metric.
func (k *reportBuilder) describeContribution(detail metrics.Detail) string {
	if k.q.Event == metrics.AreaEvent {
		detail.Label = "" // it is the name of the metric, which the reader knows
	}
	switch value, clock := float64(detail.Value), k.keyLabel(metrics.Clock, detail.Label); {
	case k.q.Unit == metrics.Count:
		return clock
	case k.q.Unit == metrics.Minutes:
		return k.formatValue(new(value/60_000), k.q.Unit)
	case k.q.Unit == metrics.Money:
		return k.formatValue(new(value/100), k.q.Unit)
	case k.q.Event == metrics.Uptime:
		return k.localizer.Labelled("Down", k.formatValue(new(float64(detail.Weight-detail.Value)/60_000), metrics.Minutes))
	case k.q.Unit != metrics.Percent || k.q.Event == metrics.Rated:
		return k.formatValue(&value, metrics.Count)
	default:
		return api.JoinNonEmpty(": ", clock, k.localizer.Translate([]string{"missed", "reached"}[detail.Value]))
	}
}
