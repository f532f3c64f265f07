package plan

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/record"
	"holdfast/backend/trait"
)

// usualExerciseMonths hold where a plan says nothing.
const usualExerciseMonths = 12

// Proves reports whether an event was carried to its end, so that it counts as an exercise of its plan.
func Proves(states []*record.State) bool {
	return !EndOf(states).IsZero() && slices.ContainsFunc(states, func(s *record.State) bool { return s.Shown(trait.FieldStatus).AsText() != Cancelled })
}

// Exercised gives when a plan was last carried to its end, zero for never, and all services that it has ever brought back.
func Exercised(records Records, plan record.ID) (last time.Time, services []record.ID) {
	for _, event := range Together(records.Naming(KindEvent, FieldPlan, plan)) {
		if !Proves(event) {
			continue
		}
		last = later(last, EndOf(event))
		for _, item := range event[0].Fields[FieldObjectives].Items {
			service, _ := objectiveIn(item.Value)
			services = append(services, service)
		}
	}
	return last, services
}

// ExerciseDue gives when a plan is to be exercised next: some months after the last time, and at once where there was none. Zero: it is not in force.
func ExerciseDue(plan *record.State, last time.Time) time.Time {
	if plan.Shown(trait.FieldStatus).AsText() != InForce {
		return time.Time{}
	}
	if last.IsZero() {
		return plan.Fields[trait.FieldStatus].Values[0].When().Time()
	}
	const monthsMax = 120
	months := min(max(plan.Shown(FieldExerciseMonths).AsInteger(), 0), monthsMax)
	return last.AddDate(0, cmp.Or(int(months), usualExerciseMonths), 0)
}
