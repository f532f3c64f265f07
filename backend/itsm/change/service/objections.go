package service

import (
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/change/changeconfig"
	"holdfast/backend/itsm/change/release"
)

// changeObjection checks the scheduling or the start of a change against the blackouts and the other planned changes. It returns the
// reason fields that a conflict or a start outside the approved time requires, or why the transition is refused. It checks nothing
// while the lists are not loaded.
func changeObjection(d *desk.Desk, state *record.State, to string, value desk.FieldValues) (required []string, why i18n.Text) {
	switch {
	case d.Tables() == nil:
	case change.NeedsConflictCheck(to):
		required, why = scheduleObjection(d, change.ScheduleOf(state, value))
		return append(required, change.MissingFields(to, value)...), why
	case to == change.Implement:
		return startObjection(d, change.ScheduleOf(state, value))
	}
	return nil, i18n.Text{}
}

// scheduleObjection checks a change's planned time. why refuses it if it ends before it starts or is in a blackout that cannot be
// overridden. For any other schedule conflict, required names the field in which the user must give a reason.
func scheduleObjection(d *desk.Desk, planned *change.Planned) (required []string, why i18n.Text) {
	if !planned.End.IsZero() && planned.End.Before(planned.Start) {
		return nil, desk.EndsBeforeItBegins
	}
	schedule := scheduleContextOf(d, d.Tables(), changeRules(d), planned.Start.Add(-time.Hour))
	for _, conflict := range schedule.Conflicts(planned) {
		if conflict.Blocks() {
			return nil, change.BlackoutRefusal(conflict.Label)
		}
		required = []string{change.FieldConflictReason}
	}
	return required, i18n.Text{}
}

// changeRules returns the change management settings of the configuration in force.
func changeRules(d *desk.Desk) *change.Rules { return changeconfig.Rules(d.Rulebook().Configuration) }

// preparationTime is how long before its planned start a change may begin without a reason.
const preparationTime = time.Hour

// startObjection checks whether a change may start now. It requires a reason if that is more than preparationTime before the planned start
// or after the planned end, and refuses a start within a blackout; an emergency change is exempt from both. For the blackout check it
// overwrites planned's start and end with the coming minute.
func startObjection(d *desk.Desk, planned *change.Planned) (required []string, why i18n.Text) {
	now := d.Now()
	if !planned.Emergency && (now.Before(planned.Start.Add(-preparationTime)) || now.After(planned.End)) {
		required = []string{change.FieldTimingReason}
	}
	planned.Start, planned.End = now, now.Add(time.Minute)
	_, why = scheduleObjection(d, planned)
	return required, why
}

// releaseObjection returns why a release cannot enter the state to: it cannot be planned or deployed in a freeze or before its changes are
// approved, nor be completed or closed before they are completed. why is zero otherwise, and required is always nil.
func releaseObjection(d *desk.Desk, state *record.State, to string, value desk.FieldValues) (required []string, why i18n.Text) {
	switch to {
	case release.Approve:
		why = releaseFreeze(d, state, change.ScheduleOf(state, value))
	case release.Deploy:
		now := &change.Planned{
			Start: d.Now(), End: d.Now().Add(time.Minute), Services: state.Refs(change.FieldServices), Site: state.Space.Site(),
		}
		why = releaseFreeze(d, state, now)
		if titles := changesOfRelease(d, state, change.IsBeforeApproval); titles != "" {
			why = i18n.T(
				"change.unapprovedInRelease", "These changes must be approved or removed from the release first: {{.changes}}.",
				"changes", titles,
			)
		}
	case release.Review, release.Closed:
		if titles := changesOfRelease(d, state, isBeforeCompletion); titles != "" {
			why = i18n.T(
				"change.unfinishedInRelease", "These changes must be completed, cancelled or removed from the release first: {{.changes}}.",
				"changes", titles,
			)
		}
	}
	return nil, why
}

// releaseFreeze returns the refusal of a release whose time lies in a freeze of its services, or of what its changes affect. Only a
// release of nothing but emergency changes is exempt.
func releaseFreeze(d *desk.Desk, state *record.State, planned *change.Planned) i18n.Text {
	members := slices.DeleteFunc(d.Records().OfKind(change.Change, state.Refs(release.FieldChanges)), func(member *record.State) bool {
		return member.Text(trait.FieldStatus) == change.Cancelled
	})
	planned.Emergency = len(members) > 0
	for _, member := range members {
		planned.Assets = append(planned.Assets, member.Refs(change.FieldAssets)...)
		planned.Services = append(planned.Services, member.Refs(change.FieldServices)...)
		planned.Emergency = planned.Emergency && change.IsEmergency(member.Shown)
	}
	if label, overlap := change.BlockingBlackout(planned, windowsInForce(d)); overlap > 0 {
		return change.BlackoutRefusal(label)
	}
	return i18n.Text{}
}

// isBeforeCompletion reports whether a change in a status has yet to be carried out.
func isBeforeCompletion(status string) bool {
	return change.IsBeforeApproval(status) || status == change.Scheduled || status == change.Implement
}

// changesOfRelease lists the titles of a release's changes whose status matches.
func changesOfRelease(d *desk.Desk, state *record.State, matches func(status string) bool) string {
	var titles []string
	for _, id := range state.Refs(release.FieldChanges) {
		if member, err := d.Store().View(id); err == nil && member != nil && matches(member.Text(trait.FieldStatus)) {
			titles = append(titles, member.Text(trait.FieldTitle))
		}
	}
	return strings.Join(titles, "; ")
}
