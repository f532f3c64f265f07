package service

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/itsm/mail/mailmodel"
	"holdfast/backend/itsm/ticket/visit"
)

// transitionObjection returns why a governance record cannot enter a state, or the zero Text. A risk needs an alternative to be
// accepted and a chosen one to be treated, and an audit closes only when its findings are finished. Access cannot be granted if it has
// an end reason or conflicts with another right of its holder.
func transitionObjection(d *desk.Desk, state *record.State, to string) i18n.Text {
	switch records := d.Records(); {
	case state.Kind == governance.KindRisk && to == governance.Accepted &&
		len(records.Referring(governance.KindAlternative, governance.FieldRisk, state.ID)) == 0:
		return i18n.T(
			"governance.optionRequired",
			"A risk can only be accepted after a treatment option has been considered. Add a treatment option first.",
		)
	case state.Kind == governance.KindRisk && to == governance.Treated && records.Get(state.Ref(governance.FieldChosen)) == nil:
		return i18n.T("governance.chooseOption", "Choose one of the treatment options first.")
	case state.Kind == governance.KindAudit && to == governance.Closed:
		if slices.ContainsFunc(records.Referring(governance.KindFinding, governance.FieldAudit, state.ID), func(found *record.State) bool {
			return !d.IsFinished(found)
		}) {
			return i18n.T("governance.openFindings", "Close the audit's findings first.")
		}
	case state.Kind == governance.KindGrant && to == governance.Granted:
		if state.Text(governance.FieldEndReason) != "" {
			return i18n.T(
				"governance.grantEndedByRule",
				"A rule revokes this access. To keep it, the reviewer must change their answer, or it must be requested again.",
			)
		}
		if HasConflictingRight(records, state.Ref(governance.FieldHolder), state.Ref(governance.FieldRight)) {
			return conflictingRightsMessage
		}
	}
	return i18n.Text{}
}

var conflictingRightsMessage = i18n.T(
	"governance.conflictingRights",
	"This person has or has requested an access right that conflicts with this one (segregation of duties). Revoke that access first.",
)

// validateMutation returns why a person may not make a mutation of a governance record, or the zero Text. It checks annual rates, breach
// notification times and retention rules, and for access grants it checks conflicting rights, the reviewer, and that an approved grant
// stays as requested. edited holds all values that the edit sets on that record.
func validateMutation(s *desk.RecordCache, author record.ID, m *record.Mutation, edited map[string]record.Value) i18n.Text {
	if rate := edited[governance.FieldRate].AsText(); rate != "" {
		if _, readable := governance.ParseAnnualRate(rate); !readable {
			return i18n.T("governance.invalidAnnualRate", "Enter the number of occurrences per year as a number, such as 0.3.")
		}
	}
	if isReportedBeforeKnown(s, m.Record, edited) {
		return i18n.T(
			"governance.notifiedBeforeDiscovery",
			"A notification cannot be earlier than the discovery of the data breach. Correct one of the two times.",
		)
	}
	if list := edited[governance.FieldRetainedKind].AsText(); list != "" && !supportsRetention(s.Desk(), list) {
		return i18n.T(
			"governance.invalidRetentionKind",
			"Enter one record type whose records can be closed or end, such as incident, request, problem, change, person, visit or mail.",
		)
	}
	if m.Op == record.OpCreate && m.Kind == governance.KindGrant &&
		HasConflictingRight(s, edited[governance.FieldHolder].AsRef(), edited[governance.FieldRight].AsRef()) {
		return conflictingRightsMessage
	}
	guarded := []string{governance.FieldHolder, governance.FieldRight, governance.FieldValidUntil, governance.FieldAnswers,
		governance.FieldCampaigns, governance.FieldEndReason, record.FieldArchived}
	if !slices.Contains(guarded, m.Field) || m.Op.Redacts() || s.Get(m.Record) == nil || s.Get(m.Record).Kind != governance.KindGrant {
		return i18n.Text{}
	}
	switch grant := GrantOf(s, s.Get(m.Record)); {
	case m.Field == governance.FieldAnswers:
		if !slices.Contains(grant.Reviewers(governance.CampaignOf(m.Value)), author) {
			return i18n.T("governance.notTheReviewer", "You are not a reviewer of this access grant.")
		}
	case m.Field == record.FieldArchived && (grant.Archived || s.Desk().IsFinished(grant.State)), len(grant.Fields[m.Field].Values) > 1:
	case grant.Text(trait.FieldStatus) != governance.Requested || m.Field == governance.FieldHolder || m.Field == governance.FieldRight:
		return i18n.T(
			"governance.grantLocked",
			"An access grant cannot be changed after it has been requested, only revoked. Request new access instead.",
		)
	}
	return i18n.Text{}
}

// isReportedBeforeKnown reports whether an edit dates the notification of a data breach before its discovery, which would count as on
// time.
func isReportedBeforeKnown(s *desk.RecordCache, id record.ID, edited map[string]record.Value) bool {
	if len(edited[governance.FieldAwareAt])+len(edited[governance.FieldAuthorityNotifiedAt])+
		len(edited[governance.FieldSubjectsNotifiedAt]) == 0 {
		return false
	}
	at := func(field string) time.Time {
		value, changed := edited[field]
		if !changed {
			value = cmp.Or(s.Get(id), &record.State{}).Shown(field)
		}
		if len(value) == 0 {
			return time.Time{}
		}
		return value.AsInstant().Time().Truncate(time.Minute) // people enter no seconds
	}
	return slices.ContainsFunc(
		[]time.Time{at(governance.FieldAuthorityNotifiedAt), at(governance.FieldSubjectsNotifiedAt)},
		func(notified time.Time) bool {
			return !notified.IsZero() && notified.Before(at(governance.FieldAwareAt))
		},
	)
}

// supportsRetention reports whether the record selection of a retention rule names a kind to which retention can apply.
func supportsRetention(d *desk.Desk, list string) bool {
	word, _ := governance.ParseListQuery(list)
	kind, known := d.Kinds().KindByWord(word)
	if !known {
		return false
	}
	_, hasStates := d.Workflow(kind.Name)
	return hasStates || slices.Contains([]string{identity.Person, visit.Visit, mailmodel.KindMail}, kind.Name)
}

// guardValues is the desk guard that refuses an invalid field value in a governance record, with the reason from validateMutation.
func guardValues(c *desk.GuardContext) (*record.Reason, error) {
	why := validateMutation(c.Records, c.Author, c.Mutation, c.Edited)
	return desk.Invalid(why), c.Records.Err()
}

// recordObjection returns why an audit or access grant cannot enter the state to, as transitionObjection decides. It never requires fields.
func recordObjection(d *desk.Desk, state *record.State, to string, _ desk.FieldValues) (required []string, why i18n.Text) {
	return nil, transitionObjection(d, state, to)
}

// riskObjection returns why a risk cannot enter the state to, or the zero Text. Acceptance needs a treatment option and a review date that
// has not passed, and treatment needs a chosen option. The date is checked only once the lists are loaded. It never requires fields.
func riskObjection(d *desk.Desk, state *record.State, to string, value desk.FieldValues) (required []string, why i18n.Text) {
	if why := transitionObjection(d, state, to); !why.IsZero() || d.Tables() == nil {
		return nil, why
	}
	return nil, governance.RiskTransitionRefusal(to, value, d.Now())
}

// breachObjection returns why a data breach cannot enter a state now, by governance.BreachTransitionRefusal. It checks nothing while
// the lists are not loaded, and never requires fields.
func breachObjection(d *desk.Desk, _ *record.State, to string, value desk.FieldValues) (required []string, why i18n.Text) {
	if d.Tables() == nil {
		return nil, i18n.Text{}
	}
	return nil, governance.BreachTransitionRefusal(to, value, d.Now())
}

// participantPermission returns a kind's permission rule, under which answering an access review or confirming that a policy was read needs
// only policy.TicketCreate. The rule returns "" for any other mutation.
func participantPermission(kind string) func(*record.Mutation) string {
	return func(m *record.Mutation) string {
		if governance.IsParticipantMutation(kind, m) {
			return policy.TicketCreate
		}
		return ""
	}
}
