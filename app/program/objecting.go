package program

import (
	"strings"
	"time"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/change/changeconfig"
	"holdfast/backend/itsm/change/release"
	changeservice "holdfast/backend/itsm/change/service"
	"holdfast/backend/itsm/governance"
)

// objects tells what other records and the calendar have to say to a step of a change or a release.
func (s *site) objects(state *record.State, to string, value func(field string) record.Value) (lacking []string, why string) {
	switch {
	case s.tables == nil || s.config == nil:
	case state.Kind == change.Change && change.Planning(to):
		return s.objectToPlan(change.PlannedAs(state, value))
	case state.Kind == change.Change && to == change.Implement:
		return s.objectToBeginning(change.PlannedAs(state, value))
	case state.Kind == release.Release && to == release.Deploy:
		return nil, s.unapprovedIn(state)
	case state.Kind == governance.KindRisk:
		return nil, governance.AgainstRiskStep(to, value, s.program.config.Wall())
	case state.Kind == governance.KindBreach:
		return nil, governance.AgainstBreachStep(to, value, s.program.config.Wall())
	}
	return nil, ""
}

// objectToPlan has a change that gets in the way of something say why it is planned all the same, and stops it where nothing may be changed.
func (s *site) objectToPlan(planned *change.Planned) (lacking []string, why string) {
	if !planned.End.IsZero() && planned.End.Before(planned.Start) {
		return nil, desk.EndsBeforeItBegins
	}
	around := changeservice.SurroundingsOf(s.desk, s.tables, changeconfig.Rules(s.config.InForce().Value), planned.Start.Add(-time.Hour))
	for _, clash := range around.Clashes(planned) {
		if clash.Reason == change.InBlackout && !clash.Overrides {
			return nil, change.BlackoutRefusal(clash.Label)
		}
		lacking = []string{change.FieldClashReason}
	}
	return lacking, ""
}

// changeWindows returns the maintenance windows and blackouts of the configuration in force.
func (s *site) changeWindows() []change.Window {
	if s.tables == nil || s.config == nil {
		return nil
	}
	return changeservice.WindowsOf(s.desk, s.tables, changeconfig.Rules(s.config.InForce().Value))
}

// readyAhead is how long before its start people may get ready for a change.
const readyAhead = time.Hour

// objectToBeginning stops a change in a blackout, and has one that is begun at another time than was approved say why.
func (s *site) objectToBeginning(planned *change.Planned) (lacking []string, why string) {
	now := s.program.config.Wall()
	if !planned.Emergency && (now.Before(planned.Start.Add(-readyAhead)) || now.After(planned.End)) {
		lacking = []string{change.FieldTimingReason}
	}
	planned.Start, planned.End = now, now.Add(time.Minute)
	_, why = s.objectToPlan(planned)
	return lacking, why
}

// unapprovedIn names the changes of a release that nobody has approved; "": there are none.
func (s *site) unapprovedIn(state *record.State) string {
	var titles []string
	for _, id := range state.Refs(release.FieldChanges) {
		if one, err := s.store.View(id); err == nil && one != nil && change.Unapproved(one.Shown(trait.FieldStatus).AsText()) {
			titles = append(titles, one.Shown(trait.FieldTitle).AsText())
		}
	}
	if len(titles) == 0 {
		return ""
	}
	return "These changes have to be approved first, or taken out: " + strings.Join(titles, "; ") + "."
}
