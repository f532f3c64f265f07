package service

import (
	"context"
	"slices"
	"time"

	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/change/changeconfig"
	"holdfast/backend/site"
)

// ScheduleConflicts lists all schedule conflicts of a change.
type ScheduleConflicts struct {
	Clashes []ScheduleConflict `json:"clashes" doc:"the longest first"`
	Free    *time.Time         `json:"free" doc:"the next time without a conflict; null if there is no conflict now, no free time within 60 days, or the change has no dates"`
}

// ListConflicts returns a change's schedule conflicts at its planned times, or at those in the request, and the next free slot. A
// change in review or finished has none.
func ListConflicts(r *site.ReadContext, state *record.State, start, end time.Time) (ScheduleConflicts, error) {
	planned := change.ScheduleOf(state, state.Shown)
	if !start.IsZero() {
		planned.Start = start
	}
	if !end.IsZero() {
		planned.End = end
	}
	list := ScheduleConflicts{Clashes: []ScheduleConflict{}}
	if !r.Desk.IsActive(state) || state.Shown(trait.FieldStatus).AsText() == change.Review {
		return list, nil
	}
	schedule := scheduleContextOf(
		r.Desk, r.Tables, changeconfig.Rules(r.Config.Published().Configuration()),
		slices.MinFunc([]time.Time{planned.Start, r.Now()}, time.Time.Compare),
	)
	for _, conflict := range schedule.Conflicts(planned) {
		list.Clashes = append(list.Clashes, conflictView(r.Services, &conflict))
	}
	if len(list.Clashes) > 0 {
		if free, found := schedule.NextFreeSlot(planned, slices.MaxFunc([]time.Time{planned.Start, r.Now()}, time.Time.Compare)); found {
			list.Free = &free
		}
	}
	return list, nil
}

// ConflictingChange is a change with its schedule conflicts.
type ConflictingChange struct {
	Change  site.RecordSummary `json:"change"`
	Clashes []ScheduleConflict `json:"clashes"`
}

// ConflictingChanges lists the user's changes that have schedule conflicts.
type ConflictingChanges struct {
	Changes []ConflictingChange `json:"changes"`
}

// ListConflictingChanges returns the schedule conflicts of the planned changes that the user owns or implements.
func ListConflictingChanges(_ context.Context, r *site.ReadContext) (ConflictingChanges, error) {
	all := ConflictingChanges{Changes: []ConflictingChange{}}
	table := r.Tables.For(change.Change)
	me := r.Actor.Person.String()
	mine := map[record.ID]bool{}
	for _, field := range []string{trait.FieldOwner, change.FieldImplementer} {
		for _, id := range table.Matching(map[string][]string{field: {me}, query.FacetPhase: {string(workflow.Open)}}) {
			mine[id] = true
		}
	}
	for planned, conflicts := range scheduleContext(r).AllConflicts(func(planned *change.Planned) bool { return mine[planned.ID] }) {
		entry := ConflictingChange{Change: r.RecordSummary(planned.ID)}
		for _, conflict := range conflicts {
			entry.Clashes = append(entry.Clashes, conflictView(r.Services, &conflict))
		}
		all.Changes = append(all.Changes, entry)
	}
	return all, nil
}
