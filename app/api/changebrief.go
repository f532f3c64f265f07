package api

import (
	"sync"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/change"
)

// ChangeBrief is what somebody has to know of a change who decides on it in a list.
type ChangeBrief struct {
	Risk      string     `json:"risk"`
	Emergency bool       `json:"emergency"`
	Start     *time.Time `json:"start"`
	Clashes   int        `json:"clashes" doc:"while it waits for approval"`
}

// surroundings gives what changes are held against from now on; it is gathered when it is first needed.
func (v *Services) surroundings() func() *change.Surroundings {
	return sync.OnceValue(func() *change.Surroundings {
		return SurroundingsOf(v.Desk, v.Tables, v.Config.Words().Changes(), v.Now())
	})
}

// briefOf gives nil for what is no change.
func (v *Services) briefOf(state *record.State, around func() *change.Surroundings) *ChangeBrief {
	if state.Kind != change.Change {
		return nil
	}
	brief := &ChangeBrief{
		Risk: state.Shown(change.FieldRisk).AsText(), Emergency: change.IsEmergency(state.Shown), Start: TimeOrNil(state.Shown(trait.FieldStart).AsInstant()),
	}
	if state.Shown(trait.FieldStatus).AsText() == change.Authorize {
		brief.Clashes = len(around().Clashes(change.PlannedAs(state, state.Shown)))
	}
	return brief
}
