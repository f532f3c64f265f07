// Package service holds the desk rules of improvements and saved reports, and the facts of measurements.
// It also computes the area's views and documents.
package service

import (
	"cmp"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/reporting"
	"holdfast/backend/service/metrics"
)

// Module returns what the reporting area adds to the desk.
func Module() desk.Module {
	return desk.Module{
		Kinds:     reporting.Kinds(),
		Workflows: reporting.Workflows(),
		Rules: map[string]desk.KindRules{
			reporting.KindImprovement: {Objection: improvementObjection, Starts: map[string]string{reporting.Proposed: reporting.UnderWay}},
		},
		Facts: map[string]func(*desk.FactContext, *metrics.Fact) error{reporting.KindMeasurement: measurementFact},
	}
}

// improvementObjection returns why an improvement cannot enter the state to, or the zero Text: it cannot be finished while its result is
// not a value of its metric. It never requires fields.
func improvementObjection(d *desk.Desk, _ *record.State, to string, value desk.FieldValues) (required []string, why i18n.Text) {
	if to == reporting.Done && reporting.HasInvalidResult(d.Rulebook().Configuration.Metrics(), value) {
		return nil, i18n.T(
			"reporting.invalidResult",
			"The result must be a value of the metric, such as 95 %, 4 h or 20. Measure it or enter it in that form.",
		)
	}
	return nil, i18n.Text{}
}

// measurementFact records a measured response time under the measurement's title.
func measurementFact(c *desk.FactContext, f *metrics.Fact) error {
	if state := c.State; !state.Archived {
		f.Keys[metrics.Category] = state.Text(trait.FieldTitle)
		at := cmp.Or(state.Time(reporting.FieldMeasuredAt), state.Created.When().Time())
		f.AddValue(metrics.Measured, at, state.Integer(reporting.FieldMilliseconds))
	}
	return nil
}
