package desk

import (
	"cmp"
	"slices"

	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/succession"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/automation"
)

// Reconcile judges an edit by what its author had seen of each record. It is the one place where the leader adapts offline work to what
// others, rules and erasures have done meanwhile.
func (d *Decider) Reconcile(r record.Reader, e *record.Edit) (record.Reconciliation, *record.Reason, error) {
	result := record.Reconciliation{Mutations: e.Mutations}
	if undone, err := d.undoneRepeatedBy(r, e); err != nil {
		return result, nil, err
	} else if undone != nil {
		reason, err := d.desk.refuseRestorationBy(r, e, undone)
		return record.Reconciliation{Mutations: restoration(undone)}, reason, err
	}
	if collapsed, err := d.collapseRepetition(r, e); err != nil || collapsed != nil {
		return *cmp.Or(collapsed, &result), nil, err
	}
	if collapsed, err := collapseSplit(r, e); err != nil || collapsed != nil {
		return *cmp.Or(collapsed, &result), nil, err
	}
	if rebased, reason, err := d.rebaseImport(r, e); err != nil || reason != nil {
		return result, reason, err
	} else if rebased != nil {
		e, result.Mutations = rebased, rebased.Mutations
	}
	isAction := isPersonsAction(e.Author, e.Action) || e.Action == ActionStartWork
	for i, id := range RecordsUpdatedBy(e) {
		state, err := r.Committed(id)
		if err != nil {
			return result, nil, err
		}
		if i == 0 {
			result.Mutations = slices.Clone(e.Mutations)
		}
		if state == nil {
			continue
		}
		for k := range result.Mutations {
			forgetUnseenCopy(state, &result.Mutations[k])
		}
		var erased *record.Reason
		if result.Mutations, erased = d.keepErased(state, e, result.Mutations); erased != nil {
			return result, erased, nil
		}
		if _, isRetry := settlementIn(e); isRetry {
			for k := range result.Mutations {
				distinguishReply(state, &result.Mutations[k])
			}
		}
		d.reconcileMerges(r, state, result.Mutations)
		result.Mutations = d.desk.reconcileReversals(state, e, result.Mutations)
		if e.Action == ActionImport {
			result.Mutations = reconcileImportedCount(state, e, result.Mutations)
		}
		if e.IsEffect() {
			result.Mutations = withoutRepeatedComments(state, e, result.Mutations, func(by record.Origin) bool {
				return by.Author != e.Author
			})
		}
		if isAction {
			if reconcile := d.desk.RulesOf(state.Kind).Reconcile; reconcile != nil {
				result.Mutations = reconcile(d.desk, state, e, result.Mutations)
			}
			if follows, reason, err := d.reconcileFollowUp(r, state, e, &result); follows || err != nil {
				return result, reason, err
			}
			if reason := d.reconcileStatus(r, state, e, &result); reason != nil {
				return result, reason, nil
			}
		}
		for i := range result.Mutations {
			if m := &result.Mutations[i]; m.Record == id {
				eraseHistoryOfEmptySet(state, m)
				d.overrideAutomaticValues(state, e, m)
				if e.Action != actionCarryOver { // its author saw the duplicate's values, and none of the survivor's
					adoptCreation(state, m)
					adoptConversion(state, e, m)
				}
			}
		}
		mixed := cmp.Or(
			d.desk.refuseOvertakenRestatement(state, e, result.Mutations),
			d.desk.hooks.refuseMixedValues(state, e.Author, result.Mutations),
		)
		if mixed != nil && isAction {
			if !d.isOutdatedRepetition(state, e) {
				return result, mixed, nil
			}
			result.Mutations = withoutValues(state, result.Mutations)
		}
		reason := cmp.Or(
			d.desk.refuseHiddenDecision(state, e, result.Mutations), d.desk.refuseReversal(state, e, result.Mutations),
			refuseUninformedLifting(state, e), d.desk.refuseMixedAmounts(state, result.Mutations),
		)
		if reason == nil && (isAction || e.Action == actionAutomate) { // a rule may run after an immediate conversion
			result.Mutations, reason = reconcileConversion(d.desk, r, state, result.Mutations)
			if !isAction && conversion.IsFormer(state) {
				result.Mutations = withoutValuesChosenSince(lineage.Current(r, state, lineage.Conversion), result.Mutations)
			}
		}
		if reason != nil && isAction {
			return result, reason, nil
		}
	}
	return result, nil, nil
}

// overrideAutomaticValues changes m as if its author had seen the values that nobody chose, or that they chose too. Their choice then
// replaces those, where it would otherwise cause a sync conflict or be parked as a lost claim.
func (d *Decider) overrideAutomaticValues(state *record.State, e *record.Edit, m *record.Mutation) {
	override := func(field string) {
		for i, held := range state.Fields[field].Values {
			if !slices.Contains(m.Seen, held.Edit) || m.Op == record.OpClaim {
				if !d.givesWay(state, field, &held, e, m) && !isShared(state, field, &held, e, m) &&
					!d.desk.onlyFollows(state, field, &held, e, m) {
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
func (d *Decider) givesWay(state *record.State, field string, held *record.Held, e *record.Edit, m *record.Mutation) bool {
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
		if isPersonsAction(e.Author, e.Action) && !slices.Contains(m.Seen, held.Edit) && d.isClaimOfDecided(state, held.Edit) {
			return true
		}
	}
	for _, logged := range append(lineage.Former(d.desk.Views(), state), state) { // a run is logged where it was triggered
		if triggered, byRule := automation.TriggerTime(logged, held.Origin); byRule {
			return e.Author != (record.ID{}) && triggered < e.Time
		}
	}
	return m.Op == record.OpTransition && len(held.Value) == 0
}
