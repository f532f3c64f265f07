package service

import (
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/continuity/plan"
)

// exerciseValidation cancels an exercise that turns out to have proved nothing. If it became active again, or ended later, the plan's
// later exercises would join it.
var exerciseValidation = desk.StatusCondition{
	Statuses: []string{plan.Validated, plan.Closed}, Fallback: plan.Cancelled, KeepsTime: true, Action: "check_exercise",
	Note: i18n.T("continuity.validationWithdrawn", "No step of this exercise is done. It counts as cancelled until a step is completed."),
	Holds: func(records *desk.RecordCache, state *record.State) bool {
		return canBeValidated(records, state, state.Shown)
	},
	Triggers: []string{plan.KindEvent},
	Affected: func(records *desk.RecordCache, state *record.State) [][]*record.State {
		return [][]*record.State{plan.RecordsOf(records, state)}
	},
}

// describeShortfall says why an exercise does not count. It returns the zero Text if nothing is missing.
func describeShortfall(s plan.Shortfall) i18n.Text {
	if s.Steps == 0 {
		return i18n.Text{}
	}
	return i18n.N(
		"continuity.shortfall", s.Steps,
		"{{.count}} step is not done, so this exercise has not demonstrated the recovery.",
		"{{.count}} steps are not done, so this exercise has not demonstrated the recovery.",
	)
}

// warnOfShortfall adds a warning to the transition that marks an incomplete exercise as restored.
func warnOfShortfall(d *desk.Desk, state *record.State, step *desk.OfferedTransition, _ record.ID) error {
	records := d.Records()
	if step.To == plan.Validated {
		step.Warning = describeShortfall(plan.EventOf(plan.RecordsOf(records, state)).Shortfall())
	}
	return records.Err()
}

func canBeValidated(records *desk.RecordCache, state *record.State, value desk.FieldValues) bool {
	return value(plan.FieldOccasion).AsText() != plan.Exercise || plan.EventOf(plan.RecordsOf(records, state)).HasCompletedStep()
}
