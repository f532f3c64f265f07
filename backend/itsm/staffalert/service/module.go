// Package service chooses the recipients of staff alerts, sends, resends and stops them, and shows who has answered.
package service

import (
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	pagingservice "holdfast/backend/itsm/paging/service"
	"holdfast/backend/itsm/staffalert"
	"holdfast/backend/site"
)

// Module returns what the area adds to the desk.
func Module() desk.Module {
	return desk.Module{
		Kinds:  []record.Kind{staffalert.Definition()},
		Rules:  map[string]desk.KindRules{staffalert.Kind: {Permission: permission}},
		Fields: desk.FieldRules{Personal: []string{staffalert.FieldRounds, staffalert.FieldAnswers}},
		Guards: []desk.Guard{{Stage: desk.ProtectedFacts, Check: guardSending}},
	}
}

// Extension returns what the area tells the generic views and operations about its records.
func Extension() site.Extension {
	return site.Extension{
		Checks: failureChecks,
		Kinds: map[string]site.Presenter{staffalert.Kind: {
			HiddenFromActivity: true,
			ComputedFields:     append(slices.Clone(staffalert.ContentFields), staffalert.FieldStopped),
		}},
	}
}

// permission lets every agent record results and answers, because any agent's laptop can be an emergency sender. Restoring an archived
// staff alert continues it, so that is sending too.
func permission(m *record.Mutation) string {
	switch {
	case m.Field == staffalert.FieldRounds, m.Op == record.OpRestore:
		return staffalert.PermissionSend
	case m.Field == staffalert.FieldAnswers, m.Field == trait.FieldAlertLog:
		return policy.TicketEdit
	}
	return ""
}

// guardSending lets only a person's own action send, answer or stop a staff alert, and keeps what was sent from being changed. An
// administrator's import may bring them as history, which is never sent.
func guardSending(c *desk.GuardContext) (*record.Reason, error) {
	isAction := func(p record.Pair) bool {
		return p.Field == staffalert.FieldRounds || p.Field == staffalert.FieldAnswers || p.Field == staffalert.FieldStopped
	}
	isChange := func(p record.Pair) bool {
		return slices.Contains(staffalert.ContentFields, p.Field) || p.Field == staffalert.FieldStopped && !p.Value.AsFlag()
	}
	for i := range c.Mutations {
		m := &c.Mutations[i]
		if c.KindOf(m.Record) != staffalert.Kind || m.Op.Redacts() || m.On != 0 && c.RestoresHistory(m.Record) {
			continue
		}
		written := m.Pairs()
		if (c.IsAutomated || c.Action == desk.ActionImport) && (slices.ContainsFunc(written, isAction) || m.Op == record.OpRestore) {
			return desk.Forbidden(i18n.T(
				"staffAlert.onlyInPerson", "A rule or an import cannot send, answer or stop a staff alert. Use Continuity → Staff alerts.",
			)), nil
		}
		state := c.Existing(m.Record)
		wasSent := state != nil && len(state.Fields[staffalert.FieldRounds].Items) > 0
		if wasSent && slices.ContainsFunc(written, isChange) {
			return desk.Invalid(i18n.T(
				"staffAlert.unchangeable", "A staff alert cannot be changed or restarted after it was sent. Send a new one.",
			)), nil
		}
	}
	return nil, nil
}

// Read returns the staff alert in a record. Read errors are kept for records.Err.
func Read(records *desk.RecordCache, state *record.State) *staffalert.Alert {
	committed := state
	if state.Pending > 0 {
		var err error
		committed, err = records.Desk().Store().Committed(state.ID)
		records.Fail(err)
	}
	return staffalert.Parse(state, committed, func(person record.ID) bool { return maySend(records, person) })
}

// maySend reports whether a person's committed roles let them send staff alerts.
func maySend(records *desk.RecordCache, person record.ID) bool {
	roles, err := desk.RolesOf(records.Desk().Store(), person)
	records.Fail(err)
	return records.Desk().Rulebook().Policy.May(roles, staffalert.PermissionSend).Allowed
}

// Collecting returns the staff alerts that collect answers, oldest first.
func Collecting(records *desk.RecordCache, now time.Time) (alerts []*staffalert.Alert) {
	for _, state := range Recent(records, now) {
		if a := Read(records, state); a.Collects(now) {
			alerts = append(alerts, a)
		}
	}
	return alerts
}

// Recent returns the records of the staff alerts that may still collect answers, oldest first.
func Recent(records *desk.RecordCache, now time.Time) []*record.State {
	return pagingservice.RecentlyEdited(records, staffalert.Kind, now.Add(-staffalert.AnswerTime))
}
