package governance

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/engine/record"
)

// Light says how a control, or a part of its evidence, stands.
type Light string

// The lights. Unlit means that there is not enough data to judge by.
const (
	Unlit Light = "none"
	Green Light = "green"
	Amber Light = "amber"
	Red   Light = "red"
)

// Holds reports whether it can be relied on.
func (l Light) Holds() bool { return l == Green || l == Amber }

// WorstFirst returns the lights in order of severity. Missing data ranks below both lights that hold: unknown is not passed.
func WorstFirst() []Light { return []Light{Red, Unlit, Amber, Green} }

// Worst returns the worst of some lights, or Unlit if there are none.
func Worst(lights []Light) Light {
	for _, light := range WorstFirst() {
		if slices.Contains(lights, light) {
			return light
		}
	}
	return Unlit
}

// Verdict is what an indicator says about one record.
type Verdict int

// The verdicts.
const (
	Passes Verdict = iota
	Fails
	NoData
	NotApplicable
)

// VerdictOf returns Fails for a record that is known to fail, and Passes only if there is data to pass it on.
func VerdictOf(fails, hasData bool) Verdict {
	switch {
	case fails:
		return Fails
	case !hasData:
		return NoData
	}
	return Passes
}

// LightWithUnknown is LightOf where some of the records have no data. These use up the tolerance of a tenth as failures do, but do not
// dilute the failures among the others.
func LightWithUnknown(failing, unknown, all int) Light {
	switch light := LightOf(failing+unknown, all); {
	case light != Red:
		return light
	case LightOf(failing, all-unknown) == Red:
		return Red
	}
	return Unlit
}

// LightOf judges how many of some records fail: up to a tenth is amber.
func LightOf(failing, all int) Light {
	switch {
	case all == 0:
		return Unlit
	case failing == 0:
		return Green
	case failing*10 <= all:
		return Amber
	}
	return Red
}

// Test is the evidence that counts for a control.
type Test struct {
	Evidence *record.State // nil: there is none
	Until    time.Time     // its last valid day
	Light    Light
}

const (
	usualMonths = 12
	warningDays = 14
)

// LastTest judges the newest evidence that does not lie ahead; of one day, a failed test wins.
// A control with months between tests fails without any.
func LastTest(control *record.State, evidence []*record.State, now time.Time) Test {
	test := Test{Light: Red}
	var on time.Time
	for _, one := range evidence {
		day := DayOf(one, FieldTestedOn, now.Location())
		if test.Evidence != nil && day.Equal(on) && test.Evidence.Text(FieldResult) != Passed {
			continue
		}
		// In a zone further east, tomorrow has begun.
		if !day.Before(on) && (!day.After(now) || !one.Time(FieldTestedOn).After(now)) {
			test.Evidence, on = one, day
		}
	}
	months := int(control.Integer(FieldMonths))
	if test.Evidence == nil {
		return Test{Light: LightOf(months, months)}
	}
	test.Until = cmp.Or(DayOf(test.Evidence, FieldValidUntil, now.Location()), on.AddDate(0, cmp.Or(months, usualMonths), 0))
	switch {
	case test.Evidence.Text(FieldResult) != Passed || IsOver(test.Until, now):
	case IsOver(test.Until, now.AddDate(0, 0, warningDays)):
		test.Light = Amber
	default:
		test.Light = Green
	}
	return test
}

// LastHeld gives when a control with a light last held; zero: never, as far as anybody noted.
func LastHeld(control *record.State, light Light, test Test, now time.Time) (at time.Time) {
	switch noted := control.Text(FieldNoted); {
	case light.Holds() || noted == Passed:
		at = now
	case noted == Failed:
		at = control.Origin(FieldNoted).When().Time()
	}
	if IsOver(test.Until, cmp.Or(at, now)) && test.Evidence.Text(FieldResult) == Passed {
		return test.Until
	}
	return at
}
