package plan

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// defaultExerciseMonths applies if a plan sets no exercise interval.
const defaultExerciseMonths = 12

// CountsAsExercise reports whether an event has ended, was not cancelled, and had at least one step done.
func CountsAsExercise(states []*record.State) bool {
	return !EndOf(states).IsZero() && !IsCancelled(states) && EventOf(states).HasCompletedStep()
}

// HasCompletedStep reports whether any step is done. One that was skipped or reopened is not.
func (e *Event) HasCompletedStep() bool {
	for _, entries := range e.ProgressEntries() {
		if slices.ContainsFunc(entries, func(entry TimelineEntry) bool { return entry.Action == Done }) {
			return true
		}
	}
	return false
}

// LastExercise returns when a plan's last exercise or real emergency ended (zero if there was none), and the services that all of them
// have covered, with repeats. An event counts only if it has ended, was not cancelled, and had at least one step done.
func LastExercise(records Records, plan record.ID) (last time.Time, services []record.ID) {
	for _, event := range GroupEventRecords(records.Referring(KindEvent, FieldPlan, plan)) {
		if !CountsAsExercise(event) {
			continue
		}
		last = clock.Later(last, EndOf(event))
		for _, item := range event[0].Fields[FieldObjectives].Items {
			service, _ := decodeObjective(item.Value)
			services = append(services, service)
		}
	}
	return last, services
}

// ExerciseDue returns when a plan's next exercise is due: its interval after the last one, or from when it came into force if there was
// none. It is zero if the plan is not in force.
func ExerciseDue(plan *record.State, last time.Time) time.Time {
	if plan.Shown(trait.FieldStatus).AsText() != InForce {
		return time.Time{}
	}
	if last.IsZero() {
		return plan.Fields[trait.FieldStatus].Values[0].When().Time()
	}
	const monthsMax = 120
	months := min(max(plan.Shown(FieldExerciseMonths).AsInteger(), 0), monthsMax)
	return last.AddDate(0, cmp.Or(int(months), defaultExerciseMonths), 0)
}
