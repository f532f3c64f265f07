package httpapi

import (
	"holdfast/app/api"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/change/changeconfig"
	changeservice "holdfast/backend/itsm/change/service"
)

// surroundings returns what changes are checked against from now on. It is gathered once per reading, when first needed.
func surroundings(r *api.Reading) *change.Surroundings {
	return api.Memo(r, func() *change.Surroundings {
		return changeservice.SurroundingsOf(r.Desk, r.Tables, changeconfig.Rules(r.Config.Words().Configuration()), r.AsOf)
	})
}

// briefOf summarises a change for those who approve it.
func briefOf(r *api.Reading, state *record.State) *api.ChangeBrief {
	brief := &api.ChangeBrief{
		Risk: state.Shown(change.FieldRisk).AsText(), Emergency: change.IsEmergency(state.Shown), Start: api.TimeOrNil(state.Shown(trait.FieldStart).AsInstant()),
	}
	if state.Shown(trait.FieldStatus).AsText() == change.Authorize {
		brief.Clashes = len(surroundings(r).Clashes(change.PlannedAs(state, state.Shown)))
	}
	return brief
}
