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

// CountsAsExercise reports whether an event has ended, was not cancelled, and had at least one step done. A drill must have no
// Shortfall either, whereas another exercise may deliberately cover a part of its plan.
func CountsAsExercise(states []*record.State) bool {
	if EndOf(states).IsZero() || IsCancelled(states) {
		return false
	}
	event := EventOf(states)
	return event.HasCompletedStep() && (len(states[0].Fields[FieldDrill].Items) == 0 || event.Shortfall().Steps == 0)
}

// Shortfall is what an exercise has not demonstrated.
type Shortfall struct {
	Steps    int         // the open steps, and those that were skipped although a recovery rests on them
	Services []record.ID // those whose recovery is not done
}

// Shortfall returns what an exercise has not demonstrated so far. A recovery is done if none of its steps is open, and one is done or a
// decision has ruled out all of them. A real emergency has no shortfall, because people see for themselves whether the services work.
func (e *Event) Shortfall() (s Shortfall) {
	if e.Records[0].Shown(FieldOccasion).AsText() != Exercise {
		return s
	}
	steps, missing := e.Forecast(nil, e.Start).Steps, map[string]bool{}
	recoveries, isAwaited := map[record.ID][]*Progress{}, map[string]bool{}
	for i := range steps {
		p := &steps[i]
		for _, service := range p.Restores {
			recoveries[service] = append(recoveries[service], p)
		}
		for _, key := range p.After {
			isAwaited[key] = true
		}
		if p.IsOpen() {
			missing[p.Key] = true
		}
	}
	hasServices := len(recoveries) > 0
	for i := range steps {
		if !hasServices && !isAwaited[steps[i].Key] { // the plan as a whole is recovered by its last steps
			recoveries[record.ID{}] = append(recoveries[record.ID{}], &steps[i])
		}
	}
	for service, own := range recoveries {
		isAnyDone := slices.ContainsFunc(own, func(p *Progress) bool { return p.Status == Finished })
		own = slices.DeleteFunc(own, func(p *Progress) bool { return !p.IsOpen() && (isAnyDone || p.isRuledOut) })
		for _, p := range own {
			missing[p.Key] = true
		}
		if len(own) > 0 && hasServices {
			s.Services = append(s.Services, service)
		}
	}
	s.Steps = len(missing)
	return s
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
// have covered, with repeats. CountsAsExercise says which events count.
func LastExercise(records Records, plan record.ID) (last time.Time, services []record.ID) {
	for _, event := range GroupEventRecords(records.Referring(KindEvent, FieldPlan, plan)) {
		if !CountsAsExercise(event) {
			continue
		}
		last = clock.Later(last, EndOf(event))
		unproven := EventOf(event).Shortfall().Services
		for _, item := range event[0].Fields[FieldObjectives].Items {
			if service, _ := decodeObjective(item.Value); !slices.Contains(unproven, service) {
				services = append(services, service)
			}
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
