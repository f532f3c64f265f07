package plan

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// usualExerciseMonths hold where a plan says nothing.
const usualExerciseMonths = 12

// proves reports whether an event counts as an exercise of its plan: it was brought to an end, and not without a step being done.
func proves(states []*record.State) bool {
	worked := func(state *record.State) bool {
		return slices.ContainsFunc(state.Fields[FieldTicks].Items, func(item record.Item) bool { return tickIn(item).What == Done })
	}
	return !EndOf(states).IsZero() && !CalledOff(states) && slices.ContainsFunc(states, worked)
}

// Exercised gives when a plan was last carried to its end, zero for never, and all services that it has ever brought back.
func Exercised(records Records, plan record.ID) (last time.Time, services []record.ID) {
	for _, event := range Together(records.Naming(KindEvent, FieldPlan, plan)) {
		if !proves(event) {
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
