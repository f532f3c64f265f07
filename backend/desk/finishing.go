package desk

import (
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/finishing"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/automation"
)

// Finished is the code of an edit that is refused because it would alter a finished record.
const Finished fault.Code = "finished"

// ActionStoreResult is the action of the edits that store what a finished record shows; see package finishing.
const ActionStoreResult = "store_result"

// ReopenReasonMessage asks for the reason that every reopening needs.
var ReopenReasonMessage = i18n.T("desk.reopenReason", "Enter the reason for reopening.")

// openWhenFinal lists the fields that say nothing about the finished work: who follows or may read the record, and how it is found.
var openWhenFinal = []string{
	trait.FieldMentioned, trait.FieldWatchers, trait.FieldTags, record.FieldLinks, record.FieldFormerNumbers, record.FieldRestrictedTo,
	trait.FieldIntendedWork, trait.FieldAlertLog, trait.FieldDeciders, automation.Field,
}

func finishingModule() Module {
	return Module{
		Guards:      []Guard{{Stage: AuthorsDevice, Check: guardFinal}, {Stage: OnLeader, Check: guardFinal}},
		IsRedundant: isForeignResult,
		Actions: map[string]SystemAction{ActionStoreResult: {IsObsolete: func(c *ProposalContext) (bool, error) {
			return !c.Desk.IsFinal(c.State) || finishing.StoredAt(c.State) != 0, nil
		}}},
	}
}

// IsFinal reports whether a record, which may be nil, is finished and of a kind that is evidence then; see trait.Finishable.
func (d *Desk) IsFinal(state *record.State) bool {
	return state != nil && d.finishable[state.Kind] && d.IsFinalStatus(state.Kind, state.Text(trait.FieldStatus))
}

// IsFinalStatus reports whether a status makes the records of a kind final.
func (d *Desk) IsFinalStatus(kind, status string) bool {
	return d.finishable[kind] && d.Phase(kind, status) == string(workflow.Closed) && !slices.Contains(d.RulesOf(kind).NotFinalIn, status)
}

// IsOpenWhenFinal reports whether a field of a record can still be edited once that is final. A required one that it lacks can be filled
// in.
func (d *Desk) IsOpenWhenFinal(state *record.State, field string) bool {
	return slices.Contains(openWhenFinal, field) || slices.Contains(CommentLists, field) ||
		slices.Contains(d.RulesOf(state.Kind).OpenWhenFinal, field) || len(state.Shown(field)) == 0 &&
		slices.Contains(d.IncompleteFields(state), field)
}

// RefuseFinal returns the reason to refuse an edit that would alter a final record, or nil. The leader accepts work from before it was
// finished, which is then merged like any offline work. A phone's action has happened already, so the leader judges that too.
func (c *GuardContext) RefuseFinal(state *record.State) *record.Reason {
	if !c.Desk.IsFinal(state) || c.Author == (record.ID{}) || c.Desk.IsClientAction() ||
		c.Edit != nil && c.Edit.Time <= finishing.FinishedAt(state) {
		return nil
	}
	return c.Desk.finalRefusal(state)
}

func (d *Desk) finalRefusal(state *record.State) *record.Reason {
	reason := record.NewReason(Finished, i18n.T(
		"desk.finished", "{{.record}} is finished and cannot be changed. Add a note, or reopen it with a reason.",
		"record", d.NumberOrTitle(state),
	), nil)
	reason.KeepComments = true
	return reason
}

// guardFinal keeps people's edits from altering final records, whatever their route. The leader checks a reopening in Desk.Transition,
// because only there it is known not to be a decision that missed the finishing.
func guardFinal(c *GuardContext) (*record.Reason, error) {
	if c.Author == (record.ID{}) {
		return nil, nil
	}
	d := c.Desk
	for _, id := range RecordsUpdatedBy(&record.Edit{Payload: record.Payload{Mutations: c.Mutations}}) {
		state, err := c.Reader.Committed(id)
		if err != nil {
			return nil, err
		}
		if state == nil || !d.finishable[state.Kind] {
			continue
		}
		own := slices.DeleteFunc(slices.Clone(c.Mutations), func(m record.Mutation) bool { return m.Record != id })
		isStoring := c.Edit != nil && (c.Action == ActionStoreResult || c.Action == ActionImport)
		if !isStoring && slices.ContainsFunc(own, writesResult) {
			return Forbidden(i18n.T(
				"desk.resultByProgram", "The result of a finished record is stored by Holdfast and cannot be edited.",
			)), nil
		}
		if !d.IsFinal(state) || c.isExemptFromFinal(state) {
			continue
		}
		if slices.ContainsFunc(own, func(m record.Mutation) bool { return leavesStatus(state, &m) }) {
			reason := d.refuseReopening(c.Reader, state, c.Author, c.Action, own, c.time())
			if reason == nil {
				continue
			}
			if (c.Edit == nil || c.Action == ActionImport) && !d.IsClientAction() {
				return reason, nil
			}
		}
		if slices.ContainsFunc(own, func(m record.Mutation) bool { return c.alters(state, &m) }) {
			if reason := c.RefuseFinal(state); reason != nil {
				return reason, nil
			}
		}
	}
	return nil, nil
}

func writesResult(m record.Mutation) bool {
	return m.Field == trait.FieldFinalResults && !m.Op.Redacts()
}

func leavesStatus(state *record.State, m *record.Mutation) bool {
	return m.Op == record.OpTransition && !m.Value.Equal(state.Shown(m.Field))
}

// time returns when the edit was made.
func (c *GuardContext) time() clock.Stamp {
	if c.Edit != nil {
		return c.Edit.Time
	}
	return clock.At(c.Desk.Now())
}

// isExemptFromFinal reports whether an edit is an erasure, or an import or its undo of a record that was finished in another tool.
func (c *GuardContext) isExemptFromFinal(state *record.State) bool {
	switch c.Action {
	case record.ActionRedact:
		return c.may(policy.RecordRedact)
	case ActionImport, ActionUndo:
		return (!IsManagedHere(state) || state.Origin(trait.FieldStatus).Edit == state.Created.Edit) && c.may(policy.TicketImport)
	}
	return false
}

func (c *GuardContext) may(permission string) bool {
	roles, err := RolesOf(c.Reader, c.Author)
	return err == nil && c.Desk.Rulebook().Policy.May(roles, permission).Allowed
}

// alters reports whether a mutation changes what a final record says. Settling a sync conflict does not. The leader keeps an entry whose
// author was offline, such as a colleague's inspection results, because it adds to the record and replaces nothing.
func (c *GuardContext) alters(state *record.State, m *record.Mutation) bool {
	switch {
	case m.Op.Redacts(), m.Op == record.OpSettle, m.Op == record.OpRestore:
		return false
	case m.Op == record.OpArchive:
		return !c.may(policy.RecordRedact)
	case c.Edit != nil && (m.Op == record.OpTransition || m.Op == record.OpAppend && c.Action != ActionImport):
		return false
	}
	return c.Desk.overwritesFinal(state, m)
}

func (d *Desk) overwritesFinal(state *record.State, m *record.Mutation) bool {
	return slices.ContainsFunc(m.Pairs(), func(pair record.Pair) bool {
		isSame := m.Op != record.OpRemove && m.Op != record.OpCount &&
			(HoldsValue(state, pair) || state.Shown(pair.Field).Equal(pair.Value))
		return !isSame && !d.IsOpenWhenFinal(state, pair.Field) && !IsInConflict(state, pair.Field)
	})
}

// refuseReopening returns why a person may not take a final record out of its status, or nil. Whoever has just finished it may undo that.
func (d *Desk) refuseReopening(
	r record.Reader, state *record.State, author record.ID, action string, mutations []record.Mutation, at clock.Stamp,
) *record.Reason {
	if by := state.Origin(trait.FieldStatus); action == ActionUndo && by.Author == author && at <= by.When().Add(UndoWindow) {
		return nil
	}
	roles, _ := RolesOf(r, author) // whoever cannot be read has none
	if reason := d.requirePermissions(roles, []string{policy.Reopen}); reason != nil {
		return reason
	}
	if !HasText(ValuesOf(state.ID, mutations)[trait.FieldReopenReason]) {
		return record.NewReason(ReasonMissing, ReopenReasonMessage, nil)
	}
	return nil
}

// offerReopening asks for the permission and a new reason in a transition out of a final status.
func (d *Desk) offerReopening(kind *record.Kind, roles []string, step *OfferedTransition) {
	field, _ := kind.Field(trait.FieldReopenReason)
	step.Required, step.Expired = append(step.Required, field), append(slices.Clip(step.Expired), field.Name)
	if reason := d.requirePermissions(roles, []string{policy.Reopen}); reason != nil && step.Allowed {
		step.Allowed, step.Why = false, reason.Message()
	}
}

// checkRuleOnFinal refuses the edit of an automation rule that would reopen a final record, or alter one that was finished before the
// rule was triggered.
func (d *Desk) checkRuleOnFinal(state *record.State, run *automation.Run, mutations []record.Mutation) error {
	if d.IsFinal(state) && slices.ContainsFunc(mutations, func(m record.Mutation) bool {
		return leavesStatus(state, &m) || automation.Time(state, run.ID) > finishing.FinishedAt(state) && d.overwritesFinal(state, &m)
	}) {
		return fault.New(Finished, "desk.automate", d.finalRefusal(state).Message())
	}
	return nil
}

// isForeignResult reports whether a person stores a result although the record is not final by their edit.
func isForeignResult(d *Desk, r record.Reader, e *record.Edit) (bool, error) {
	if e.Action != ActionStoreResult || e.Author == (record.ID{}) || len(e.Mutations) == 0 {
		return false, nil
	}
	state, err := r.Committed(e.Mutations[0].Record)
	return len(e.Mutations) > 1 || !d.IsFinal(state) || state.Origin(trait.FieldStatus).Author != e.Author, err
}
