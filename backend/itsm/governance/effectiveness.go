package governance

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/engine/record"
)

// Light is the traffic-light status of a control or of a part of its evidence.
type Light string

// Traffic lights. Unrated means that there is not enough data for a verdict.
const (
	Unrated Light = "none"
	Green   Light = "green"
	Amber   Light = "amber"
	Red     Light = "red"
)

// IsEffective reports whether a control with this traffic light counts as effective: it is green or amber.
func (l Light) IsEffective() bool { return l == Green || l == Amber }

// WorstFirst returns the traffic lights in order of severity. Missing data ranks as worse than amber and green, because unknown does
// not mean passed.
func WorstFirst() []Light { return []Light{Red, Unrated, Amber, Green} }

// Worst returns the worst of the given traffic-light ratings of control effectiveness, or Unrated if there are none.
func Worst(lights []Light) Light {
	for _, light := range WorstFirst() {
		if slices.Contains(lights, light) {
			return light
		}
	}
	return Unrated
}

// Verdict is an indicator's result for one record.
type Verdict int

// The verdicts.
const (
	Passes Verdict = iota
	Fails
	NoData
	NotApplicable
)

// VerdictOf returns Fails for a record that is known to fail, NoData if data is missing, and otherwise Passes.
func VerdictOf(fails, hasData bool) Verdict {
	switch {
	case fails:
		return Fails
	case !hasData:
		return NoData
	}
	return Passes
}

// LightWithUnknown rates all records, of which some are failing and some are unknown (have no data). Counting both as failures, it returns
// green for none and amber for up to 10%. Beyond that it is red if more than 10% of the records with data fail, and otherwise Unrated.
func LightWithUnknown(failing, unknown, all int) Light {
	switch light := LightOf(failing+unknown, all); {
	case light != Red:
		return light
	case LightOf(failing, all-unknown) == Red:
		return Red
	}
	return Unrated
}

// LightOf returns green if no record fails, amber for up to 10% and red above that. It is Unrated if there are no records.
func LightOf(failing, all int) Light {
	switch {
	case all == 0:
		return Unrated
	case failing == 0:
		return Green
	case failing*10 <= all:
		return Amber
	}
	return Red
}

// Test is the evidence that currently counts for a control.
type Test struct {
	Evidence *record.State // nil if there is none
	Until    time.Time     // the last day on which the evidence is valid
	Light    Light
}

const (
	defaultTestIntervalMonths = 12
	warningDays               = 14
)

// LastTest evaluates the newest evidence that is not dated in the future; on the same day, a failed test wins. A control with a test
// interval and no evidence is red.
func LastTest(control *record.State, evidence []*record.State, now time.Time) Test {
	test := Test{Light: Red}
	var on time.Time
	for _, item := range evidence {
		day := DayOf(item, FieldTestedOn, now.Location())
		if test.Evidence != nil && day.Equal(on) && test.Evidence.Text(FieldResult) != Passed {
			continue
		}
		// Tomorrow may already have begun in a time zone further east.
		if !day.Before(on) && (!day.After(now) || !item.Time(FieldTestedOn).After(now)) {
			test.Evidence, on = item, day
		}
	}
	months := int(control.Integer(FieldTestIntervalMonths))
	if test.Evidence == nil {
		return Test{Light: LightOf(months, months)}
	}
	test.Until = cmp.Or(DayOf(test.Evidence, FieldValidUntil, now.Location()), on.AddDate(0, cmp.Or(months, defaultTestIntervalMonths), 0))
	switch {
	case test.Evidence.Text(FieldResult) != Passed || HasDayEnded(test.Until, now):
	case HasDayEnded(test.Until, now.AddDate(0, 0, warningDays)):
		test.Light = Amber
	default:
		test.Light = Green
	}
	return test
}

// LastEffective returns when a compliance control was last effective, or zero if that was never recorded. light is its current
// traffic-light rating, and test its latest manual test; if that passed but had expired by then, the result is its expiry date.
func LastEffective(control *record.State, light Light, test Test, now time.Time) (at time.Time) {
	switch recorded := control.Text(FieldRecordedResult); {
	case light.IsEffective() || recorded == Passed:
		at = now
	case recorded == Failed:
		at = control.Origin(FieldRecordedResult).When().Time()
	}
	if HasDayEnded(test.Until, cmp.Or(at, now)) && test.Evidence.Text(FieldResult) == Passed {
		return test.Until
	}
	return at
}
