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

func (k *reckoning) text(value *float64, unit string) string {
	const hour, day = 60, 24 * 60
	inOpenHours := k.q.Of == metrics.RespondedInHours || k.q.Of == metrics.SolvedInHours // a day would be mistaken for a working day
	switch number := k.reader.Number; {
	case value == nil:
		return "–"
	case unit == metrics.Percent && k.q.Of == metrics.Up:
		return k.reader.Percent(value)
	case unit == metrics.Percent:
		return number(*value, 1) + " %"
	case unit == metrics.Money:
		books := financeconfig.BooksOf(k.Config.Words().Configuration())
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

// detail keeps a share or a time from standing alone.
func (k *reckoning) detail(total metrics.Result, facts *metrics.Facts) string {
	say, count := k.reader.Translate, k.reader.Number(float64(total.Count), 0)
	statistic := func(label, key string) string { return say(label) + " " + k.text(new(total.Statistics[key]), k.q.Unit) }
	switch {
	case k.q.Of == metrics.Rated || k.q.Of == metrics.Recommended:
		asked := k.q
		asked.Figure, asked.By, asked.Parts = &metrics.Figure{Of: metrics.Solved, Unit: metrics.Count}, nil, nil
		asked.Where = slices.DeleteFunc(slices.Clone(asked.Where), func(f metrics.Filter) bool { return f.Dimension == metrics.Mark })
		resolved, _ := asked.Answer(facts)
		parts := []string{k.reader.Translatef("Answers: %s, tickets resolved: %s", count, k.text(resolved.Value, metrics.Count))}
		if total.Value != nil {
			spread := strings.ReplaceAll(strings.Trim(fmt.Sprint(total.Spread), "[]"), " ", "/")
			parts = append(parts, say("mean")+" "+k.reader.Number(total.Statistics[metrics.Mean], 2), say("worst to best")+" "+spread)
		}
		return strings.Join(parts, " · ")
	case total.Count == 0 || k.q.Of == metrics.Up:
	case k.q.Timed():
		return api.JoinNonEmpty(" · ", statistic("median", metrics.Median), statistic("mean", metrics.Mean), statistic("90 % within", metrics.Ninety), say("of")+" "+count)
	case k.q.Unit == metrics.Percent:
		return say("of") + " " + count
	}
	return ""
}

func (k *reckoning) rowLabel(key string) string {
	if k.q.By == nil {
		return key
	}
	return k.keyLabel(*k.q.By, key)
}

// filterLabel describes a filter with all the values that it stands for, such as every status of a phase.
func (k *reckoning) filterLabel(d metrics.Dimension, keys []string) string {
	var labels []string
	for _, key := range keys {
		if label := k.keyLabel(d, key); !slices.Contains(labels, label) {
			labels = append(labels, label)
		}
	}
	return k.reader.Translate(d.Label()) + ": " + cmp.Or(strings.Join(labels, ", "), k.keyLabel(d, metrics.None))
}

func (k *reckoning) keyLabel(d metrics.Dimension, key string) string {
	id, _ := uuid.Parse(key) // only some dimensions have ids
	switch kind, isKind := k.Kinds.Kind(key); {
	case key == metrics.None && d == metrics.Customer && k.q.Of == metrics.Charged:
		return k.reader.Translate("Not charged")
	case key == metrics.None:
		return k.reader.Translate("None")
	case kindsNamed[d] != "":
		return k.Ref(id).TitleOrEmpty()
	case d == metrics.Clock:
		return k.reader.Translate(cmp.Or(ticketapi.ClockLabels[key], key))
	case d == metrics.Kind && isKind:
		return k.reader.Translate(kind.Label)
	case d == metrics.Category && k.q.Of == metrics.Changed:
		return k.reader.Translate(k.Label(change.Change, change.FieldType, key))
	}
	label := k.Label(ticket.Incident, d.Name(), key)
	if label == key {
		label = k.Label(ticket.Request, d.Name(), key)
	}
	return k.reader.Translate(label)
}

func (k *reckoning) traceText(one metrics.Trace) string {
	switch value, clock := float64(one.Value), k.keyLabel(metrics.Clock, one.Clock); {
	case k.q.Unit == metrics.Count:
		return clock
	case k.q.Unit == metrics.Minutes:
		return k.text(new(value/60_000), k.q.Unit)
	case k.q.Unit == metrics.Money:
		return k.text(new(value/100), k.q.Unit)
	case k.q.Of == metrics.Up:
		return k.reader.Labelled("Down", k.text(new(float64(one.Weight-one.Value)/60_000), metrics.Minutes))
	case k.q.Unit != metrics.Percent || k.q.Of == metrics.Rated:
		return k.text(&value, metrics.Count)
	default:
		return api.JoinNonEmpty(": ", clock, k.reader.Translate([]string{"missed", "reached"}[one.Value]))
	}
}
