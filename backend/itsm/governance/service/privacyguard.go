package service

import (
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/governance"
)

// RequestScope lists the fields that say what a privacy request covers. They are fixed when it is made.
var RequestScope = []string{
	governance.FieldRequestType, governance.FieldSubject, governance.FieldTerms, governance.FieldRetainedKind,
	governance.FieldRetentionMonths,
}

var privacyLockedMessage = i18n.T(
	"governance.privacyLocked", "Holdfast maintains this itself. To search for something else, open a new privacy request.",
)

// privacyRefusals return, by kind, why a mutation may not write a value, or the zero Text.
var privacyRefusals = map[string]func(*desk.GuardContext, *record.Mutation, record.Pair) i18n.Text{
	governance.KindPrivacyRequest: requestRefusal, governance.KindPrivacyTask: taskRefusal, governance.KindRetention: retentionRefusal,
}

// guardPrivacy protects what the leader relies on when it searches and erases for people.
func guardPrivacy(c *desk.GuardContext) (*record.Reason, error) {
	for i := range c.Mutations {
		m := &c.Mutations[i]
		refusal := privacyRefusals[c.KindOf(m.Record)]
		if refusal == nil || c.RestoresHistory(m.Record) {
			continue
		}
		for _, pair := range m.Pairs() {
			if m.Op == record.OpArchive {
				pair.Field = record.FieldArchived
			}
			if pair.Field == governance.FieldProgress {
				return desk.Forbidden(privacyLockedMessage), nil
			}
			if why := refusal(c, m, pair); !why.IsZero() {
				return desk.Forbidden(why), nil
			}
		}
	}
	return nil, nil
}

func requestRefusal(c *desk.GuardContext, m *record.Mutation, pair record.Pair) i18n.Text {
	request := c.Existing(m.Record)
	phase := workflow.Phase(c.Desk.Phase(governance.KindPrivacyRequest, pair.Value.AsText()))
	ends := pair.Field == record.FieldArchived || pair.Field == trait.FieldStatus && phase != workflow.Open && phase != workflow.Paused
	switch {
	case ends && (request == nil || governance.ProgressOf(request).IsOutstanding()):
		return i18n.T(
			"governance.requestOutstanding",
			"This request stays open until a sync node has searched the restricted records and every team has finished its task.",
		)
	case pair.Field == record.FieldArchived && !governance.ProgressOf(request).IsFinal:
		return i18n.T("governance.requestNotFinal", "Mark this request as done and wait for its last search before you archive it.")
	case request != nil:
		if slices.Contains(RequestScope, pair.Field) && !(m.Op.Redacts() && governance.ProgressOf(request).IsFinal) {
			return privacyLockedMessage
		}
	case m.By != (record.ID{}) && m.By != c.Author:
		return privacyLockedMessage
	case m.Op == record.OpCreate:
		return denial(c.Desk, c.Roles, policy.PrivacySearch)
	case pair.Field == governance.FieldRequestType && pair.Value.AsText() != governance.ForRetention && !setsTerms(c, m.Record):
		return governance.NameRequiredMessage
	case pair.Field == governance.FieldRequestType && pair.Value.AsText() != governance.ForAccess:
		return denial(c.Desk, c.Roles, policy.RecordRedact)
	}
	return i18n.Text{}
}

// setsTerms reports whether the edit gives a request something to search for.
func setsTerms(c *desk.GuardContext, request record.ID) bool {
	return slices.ContainsFunc(c.Mutations, func(m record.Mutation) bool {
		return m.Record == request && m.Field == governance.FieldTerms && len(governance.MatcherOfTerms(m.Value.AsText()).Written) > 0
	})
}

func taskRefusal(c *desk.GuardContext, m *record.Mutation, pair record.Pair) i18n.Text {
	task := c.Existing(m.Record)
	fixed := []string{governance.FieldRequest, governance.FieldMatched, record.FieldRestrictedTo, record.FieldArchived}
	switch {
	case task == nil || slices.Contains(fixed, pair.Field):
		return privacyLockedMessage
	case pair.Field != trait.FieldStatus && pair.Field != governance.FieldSelected:
	case c.IsAutomated || task.RestrictedTo() != (record.ID{}) && !identity.IsMember(c.Reader, c.Author, task.RestrictedTo()):
		return i18n.T("governance.taskByMembers", "A member of the team must do this privacy task by hand.")
	case pair.Field == governance.FieldSelected &&
		(c.Desk.IsFinished(task) || !AllowsErasure(c.Records.Get(task.Ref(governance.FieldRequest)))):
		return i18n.T("governance.taskErasesNothing", "This task is finished or does not allow erasure. Ask for a new erasure request.")
	}
	return i18n.Text{}
}

func retentionRefusal(c *desk.GuardContext, m *record.Mutation, pair record.Pair) i18n.Text {
	turnsOff := m.Op == record.OpSet && len(pair.Value) == 0
	if pair.Field != governance.FieldUnattended || turnsOff || !c.IsAutomated && mayRunUnattended(c.Records, c.Author) {
		return i18n.Text{}
	}
	return i18n.T("governance.unattendedByAdministrator", "Only an administrator who may erase data can turn on unattended runs.")
}

// denial explains that roles lack a permission, or returns the zero Text.
func denial(d *desk.Desk, roles []string, permission string) i18n.Text {
	if decision := d.Rulebook().Policy.May(roles, permission); !decision.Allowed {
		return decision.Reason
	}
	return i18n.Text{}
}

// AllowsErasure reports whether the teams may erase the matches of a request, which may be nil.
func AllowsErasure(request *record.State) bool {
	return request != nil &&
		slices.Contains([]string{governance.ForErasure, governance.ForRetention}, request.Text(governance.FieldRequestType))
}

// mayRunUnattended reports whether a person is an active administrator who may erase.
func mayRunUnattended(records *desk.RecordCache, person record.ID) bool {
	roles, err := desk.RolesOf(records.Reader(), person)
	records.Fail(err)
	return records.Desk().IsAdministrator(records.Reader(), person) &&
		denial(records.Desk(), roles, policy.RecordRedact).IsZero()
}
