package service

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/change/changeconfig"
	"holdfast/backend/site"
)

// scheduleContext returns the changes, maintenance windows and blackouts against which conflicts are checked from now on. It is loaded
// once per request, on first use.
func scheduleContext(r *site.ReadContext) *change.Schedule {
	return site.Memo(r, func() *change.Schedule {
		return scheduleContextOf(r.Desk, r.Tables, changeconfig.Rules(r.Config.Published().Configuration()), r.AsOf)
	})
}

// changeSummary returns what a change's approvers see at a glance: its risk level, whether it is an emergency change, its planned start
// and, only while it awaits approval, its number of schedule conflicts.
func changeSummary(r *site.ReadContext, state *record.State) *site.ChangeSummary {
	brief := &site.ChangeSummary{
		Risk: state.Shown(change.FieldRisk).AsText(), Emergency: change.IsEmergency(state.Shown),
		Start: site.TimeOrNil(state.Shown(trait.FieldStart).AsInstant()),
	}
	if state.Shown(trait.FieldStatus).AsText() == change.Authorize {
		brief.Clashes = len(scheduleContext(r).Conflicts(change.ScheduleOf(state, state.Shown)))
	}
	return brief
}
