package api

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"
	"golang.org/x/text/language"
	"golang.org/x/text/message"

	"holdfast/backend/change"
	"holdfast/backend/figure"
	"holdfast/backend/ticket"
)

func (s speech) number(value float64, decimals int) string {
	tongue := language.English
	if s.german {
		tongue = language.German
	}
	return message.NewPrinter(tongue).Sprintf("%.*f", decimals, value)
}

// sayf is say for words with facts in them.
func (s speech) sayf(words string, facts ...any) string { return fmt.Sprintf(s.say(words), facts...) }

// period names the last day that is in it.
func (s speech) period(p figure.Period) string {
	last := s.day(p.To.Add(-time.Millisecond))
	if p.From.IsZero() {
		return s.say("until") + " " + last
	}
	return strings.Join(slices.Compact([]string{s.day(p.From), last}), " – ")
}

func (k *reckoning) text(value *float64, unit string) string {
	const hour, day = 60, 24 * 60
	inOpenHours := k.q.Of == figure.RespondedInHours || k.q.Of == figure.SolvedInHours // a day would be mistaken for a working day
	switch number := k.reader.number; {
	case value == nil:
		return "–"
	case unit == figure.Percent && k.q.Of == figure.Up:
		return k.reader.percent(value)
	case unit == figure.Percent:
		return number(*value, 1) + " %"
	case unit == figure.Money:
		books, _ := k.Config.Words().Books()
		return joinFilled(" ", number(*value, 2), books.Currency)
	case unit == figure.Score && *value > 0:
		return "+" + number(*value, 0)
	case unit == figure.Minutes && *value >= 3*day && !inOpenHours:
		return number(*value/day, 1) + " d"
	case unit == figure.Minutes && *value >= 2*hour:
		return number(*value/hour, 1) + " h"
	default:
		return number(*value, 0) + map[string]string{figure.Minutes: " min", figure.Milliseconds: " ms"}[unit]
	}
}

// detail keeps a share or a time from standing alone.
func (k *reckoning) detail(total figure.Result, facts *figure.Facts) string {
	say, count := k.reader.say, k.reader.number(float64(total.Count), 0)
	statistic := func(label, key string) string { return say(label) + " " + k.text(new(total.Statistics[key]), k.q.Unit) }
	switch {
	case k.q.Of == figure.Rated || k.q.Of == figure.Recommended:
		asked := k.q
		asked.Figure, asked.By, asked.Parts = &figure.Figure{Of: figure.Solved, Unit: figure.Count}, nil, nil
		asked.Where = slices.DeleteFunc(slices.Clone(asked.Where), func(f figure.Filter) bool { return f.Dimension == figure.Mark })
		resolved, _ := asked.Answer(facts)
		parts := []string{k.reader.sayf("Answers: %s, tickets resolved: %s", count, k.text(resolved.Value, figure.Count))}
		if total.Value != nil {
			spread := strings.ReplaceAll(strings.Trim(fmt.Sprint(total.Spread), "[]"), " ", "/")
			parts = append(parts, say("mean")+" "+k.reader.number(total.Statistics[figure.Mean], 2), say("worst to best")+" "+spread)
		}
		return strings.Join(parts, " · ")
	case total.Count == 0 || k.q.Of == figure.Up:
	case k.q.Timed():
		return joinFilled(" · ", statistic("median", figure.Median), statistic("mean", figure.Mean), statistic("90 % within", figure.Ninety), say("of")+" "+count)
	case k.q.Unit == figure.Percent:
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
func (k *reckoning) filterLabel(d figure.Dimension, keys []string) string {
	var labels []string
	for _, key := range keys {
		if label := k.keyLabel(d, key); !slices.Contains(labels, label) {
			labels = append(labels, label)
		}
	}
	return k.reader.say(d.Label()) + ": " + cmp.Or(strings.Join(labels, ", "), k.keyLabel(d, figure.None))
}

func (k *reckoning) keyLabel(d figure.Dimension, key string) string {
	id, _ := uuid.Parse(key) // only some dimensions have ids
	switch kind, isKind := k.Kinds.Kind(key); {
	case key == figure.None && d == figure.Customer && k.q.Of == figure.Charged:
		return k.reader.say("Not charged")
	case key == figure.None:
		return k.reader.say("None")
	case kindsNamed[d] != "":
		return k.ref(id).name()
	case d == figure.Clock:
		return k.reader.say(cmp.Or(clockLabels[key], key))
	case d == figure.Kind && isKind:
		return k.reader.say(kind.Label)
	case d == figure.Category && k.q.Of == figure.Changed:
		return k.reader.say(k.label(change.Change, change.FieldType, key))
	}
	label := k.label(ticket.Incident, d.Name(), key)
	if label == key {
		label = k.label(ticket.Request, d.Name(), key)
	}
	return k.reader.say(label)
}

func (k *reckoning) traceText(one figure.Trace) string {
	switch value, clock := float64(one.Value), k.keyLabel(figure.Clock, one.Clock); {
	case k.q.Unit == figure.Count:
		return clock
	case k.q.Unit == figure.Minutes:
		return k.text(new(value/60_000), k.q.Unit)
	case k.q.Unit == figure.Money:
		return k.text(new(value/100), k.q.Unit)
	case k.q.Of == figure.Up:
		return k.reader.fact("Down", k.text(new(float64(one.Weight-one.Value)/60_000), figure.Minutes))
	case k.q.Unit != figure.Percent || k.q.Of == figure.Rated:
		return k.text(&value, figure.Count)
	default:
		return joinFilled(": ", clock, k.reader.say([]string{"missed", "reached"}[one.Value]))
	}
}
