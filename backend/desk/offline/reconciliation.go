package offline

import (
	"cmp"
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/desk/merging"
	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/succession"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/automation"
)

// Reconcile judges an edit by what its author had seen of each record. It is the one place where the leader adapts offline work to what
// others, rules and erasures have done meanwhile.
func Reconcile(d *desk.Desk, r record.Reader, e *record.Edit) (record.Reconciliation, *record.Reason, error) {
	if repeated, reason, err := reconcileRepetition(d, r, e); repeated != nil || err != nil {
		return *cmp.Or(repeated, &record.Reconciliation{Mutations: e.Mutations}), reason, err
	}
	rebased, reason, err := rebaseImport(d, r, e)
	if reason != nil || err != nil {
		return record.Reconciliation{Mutations: e.Mutations}, reason, err
	}
	e = cmp.Or(rebased, e)
	j := judgement{desk: d, reader: r, edit: e, isAction: desk.IsPersonsAction(e.Author, e.Action) || e.Action == desk.ActionStartWork}
	j.Mutations = e.Mutations
	for i, id := range desk.RecordsUpdatedBy(e) {
		if i == 0 {
			j.Mutations = slices.Clone(e.Mutations)
		}
		if j.state, j.err = r.Committed(id); j.state != nil {
			j.judgeRecord()
		}
		if j.isOver() {
			break
		}
	}
	return j.Reconciliation, j.reason, j.err
}

// reconcileRepetition returns what remains of an edit that somebody else has made too, or nil for any other.
func reconcileRepetition(d *desk.Desk, r record.Reader, e *record.Edit) (*record.Reconciliation, *record.Reason, error) {
	undone, err := undoneRepeatedBy(d, r, e)
	if err != nil {
		return nil, nil, err
	} else if undone != nil {
		reason, err := d.RefuseRestorationBy(r, e, undone)
		return &record.Reconciliation{Mutations: desk.Restoration(undone)}, reason, err
	}
	collapsed, err := collapseRepetition(d, r, e)
	if collapsed == nil && err == nil {
		collapsed, err = collapseSplit(r, e)
	}
	return collapsed, nil, err
}

// judgement is the reconciliation of one edit, one record after another.
type judgement struct {
	record.Reconciliation
	desk     *desk.Desk
	reader   record.Reader
	edit     *record.Edit
	isAction bool          // only what a person did is parked for what it has missed
	state    *record.State // the committed record at hand

	reason *record.Reason
	err    error
	// IsWithdrawal says that the edit only settles a parked one.
	isWithdrawal bool
}

func (j *judgement) isOver() bool { return j.reason != nil || j.err != nil || j.isWithdrawal }

// judgeRecord asks five questions. Each works on what the earlier ones have left of the edit.
func (j *judgement) judgeRecord() {
	steps := [...]func(*judgement){
		(*judgement).keepErased, (*judgement).dropRepetitions, (*judgement).judgeStatus, (*judgement).judgeValues, (*judgement).passOn,
	}
	for i := 0; i < len(steps) && !j.isOver(); i++ {
		steps[i](j)
	}
}

// KeepErased lets no erased text return, and no erasure take what its author had not seen.
func (j *judgement) keepErased() {
	for i := range j.Mutations {
		forgetUnseenCopy(j.state, &j.Mutations[i]) // an erasure is recognised by what was seen
	}
	j.Mutations, j.reason = erasure.KeepErased(j.desk, j.state, j.edit, j.Mutations)
}

// dropRepetitions takes out what merges, imports and other people have done already, and keeps apart what only looks the same.
func (j *judgement) dropRepetitions() {
	state, e := j.state, j.edit
	if _, isRetry := settlementIn(e); isRetry {
		for i := range j.Mutations {
			distinguishReply(state, &j.Mutations[i])
		}
	}
	merging.Reconcile(j.desk, j.reader, state, j.Mutations)
	j.Mutations = reconcileReversals(j.desk, state, e, j.Mutations)
	if e.Action == desk.ActionImport {
		j.Mutations = reconcileImportedCount(state, e, j.Mutations)
	}
	if e.IsEffect() {
		j.Mutations = withoutRepeatedComments(state, e, j.Mutations, func(by record.Origin) bool { return by.Author != e.Author })
	}
}

// judgeStatus compares a person's decision with those that they missed.
func (j *judgement) judgeStatus() {
	if !j.isAction {
		return
	}
	if reconcile := j.desk.RulesOf(j.state.Kind).Reconcile; reconcile != nil {
		j.Mutations = reconcile(j.desk, j.state, j.edit, j.Mutations)
	}
	if j.isWithdrawal, j.reason, j.err = reconcileFollowUp(j.desk, j.reader, j.state, j.edit, &j.Reconciliation); !j.isOver() {
		j.reason = reconcileStatus(j.desk, j.reader, j.state, j.edit, &j.Reconciliation)
	}
}

// judgeValues lets the edit replace the values that nobody else chose, and parks it if it does not fit those that somebody did.
func (j *judgement) judgeValues() {
	d, state, e := j.desk, j.state, j.edit
	for i := range j.Mutations {
		if m := &j.Mutations[i]; m.Record == state.ID {
			overrideAutomaticValues(d, state, e, m)
			if e.Action != desk.ActionCarryOver { // its author saw the duplicate's values, and none of the survivor's
				adoptCreation(state, m)
				adoptConversion(state, e, m)
			}
		}
	}
	if !j.isAction {
		return
	}
	mixed := cmp.Or(refuseOvertakenRestatement(d, state, e, j.Mutations), refuseMixedValues(d, state, e.Author, j.Mutations))
	if mixed != nil {
		if !isOutdatedRepetition(d, state, e) {
			j.reason = mixed
			return
		}
		j.Mutations = withoutValues(state, j.Mutations)
	}
	j.reason = cmp.Or(
		refuseHiddenDecision(d, state, e, j.Mutations), refuseReversal(d, state, e, j.Mutations),
		refuseUninformedLifting(state, e), refuseMixedAmounts(d, state, j.Mutations),
	)
}

// passOn gives the edit of a converted ticket to its current record, and a conversion the values that the ticket has now.
func (j *judgement) passOn() {
	switch {
	case j.isAction:
		j.Mutations, j.reason = reconcileConversion(j.desk, j.reader, j.state, j.Mutations)
	case j.edit.Action == desk.ActionAutomate && conversion.IsFormer(j.state): // a rule may run after an immediate conversion
		j.Mutations, _ = reconcileConversion(j.desk, j.reader, j.state, j.Mutations)
		j.Mutations = withoutValuesChosenSince(lineage.Current(j.reader, j.state, lineage.Conversion), j.Mutations)
	}
}

// overrideAutomaticValues changes m as if its author had seen the values that nobody chose, or that they chose too. Their choice then
// replaces those, where it would otherwise cause a sync conflict or be parked as a lost claim.
func overrideAutomaticValues(d *desk.Desk, state *record.State, e *record.Edit, m *record.Mutation) {
	override := func(field string) {
		for i, held := range state.Fields[field].Values {
			if !slices.Contains(m.Seen, held.Edit) || m.Op == record.OpClaim {
				if !givesWay(d, state, field, &held, e, m) && !isShared(state, field, &held, e, m) &&
					!merging.OnlyFollows(d, state, field, &held, e, m) {
					continue
				}
				if m.Seen = append(slices.Clip(m.Seen), held.Edit); m.Op == record.OpClaim && i == 0 {
					m.Base = held.Value
				}
			}
		}
	}
	if m.Op == record.OpSet || m.Op == record.OpClaim {
		override(m.Field)
	}
	for _, pair := range m.With {
		override(pair.Field)
	}
}

// givesWay reports whether a value is an automatic assignment, comes from a rule that acted before a person's edit, or is an empty one
// that a transition fills. The leader empties the reasons of a status, which an offline author cannot have seen.
func givesWay(d *desk.Desk, state *record.State, field string, held *record.Held, e *record.Edit, m *record.Mutation) bool {
	if field == succession.Field {
		return true // guardSuccessor has refused a choice that differs
	}
	if len(held.Value) == 0 && len(succession.ReturnedFrom(state, field)) > 0 {
		return true
	}
	if field == trait.FieldAssignee {
		if assignment, isAutomatic := trait.AutomaticAssignment(state); isAutomatic && assignment.Edit == held.Edit {
			return true
		}
		if desk.IsPersonsAction(e.Author, e.Action) && !slices.Contains(m.Seen, held.Edit) && isClaimOfDecided(d, state, held.Edit) {
			return true
		}
	}
	for _, logged := range append(lineage.Former(d.Views(), state), state) { // a run is logged where it was triggered
		if triggered, byRule := automation.TriggerTime(logged, held.Origin); byRule {
			return e.Author != (record.ID{}) && triggered < e.Time
		}
	}
	return m.Op == record.OpTransition && len(held.Value) == 0
}

// isClaimOfDecided reports whether an edit is the claim on start of a ticket that is no longer being worked on. Nobody chose that
// assignee, and the claim would have had no effect if a person's assignment had arrived first.
func isClaimOfDecided(d *desk.Desk, state *record.State, edit record.EditID) bool {
	if !d.RulesOf(state.Kind).IsTicket || d.PhaseOf(state) == string(workflow.Open) {
		return false
	}
	rows, _ := d.History(state.ID) // without it, the two assignments conflict
	return slices.ContainsFunc(rows, func(row record.Change) bool { return row.Edit == edit && row.Action == desk.ActionStartWork })
}
