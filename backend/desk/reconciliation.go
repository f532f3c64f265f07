package desk

import (
	"cmp"
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/automation"
)

// Reconcile judges an edit by what its author had seen of each record. It is the one place where the leader adapts offline work to what
// others, rules and erasures have done meanwhile.
func (d *Decider) Reconcile(r record.Reader, e *record.Edit) (record.Reconciliation, *record.Reason, error) {
	result := record.Reconciliation{Mutations: e.Mutations}
	if collapsed, err := d.collapseRepetition(r, e); err != nil || collapsed != nil {
		return *cmp.Or(collapsed, &result), nil, err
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
		if reason := d.keepErased(state, e, result.Mutations); reason != nil {
			return result, reason, nil
		}
		if _, isRetry := settlementIn(e); isRetry {
			for k := range result.Mutations {
				distinguishReply(state, &result.Mutations[k])
			}
		}
		if e.Action == ActionImport {
			result.Mutations = reconcileImportedCount(state, e, result.Mutations)
		}
		if e.IsEffect() {
			result.Mutations = withoutRepeatedComments(state, e, result.Mutations, func(by record.Origin) bool {
				return by.Author != e.Author
			})
		}
		if isAction {
			if follows, reason, err := reconcileFollowUp(r, state, e, &result); follows || err != nil {
				return result, reason, err
			}
			if reason := d.reconcileStatus(r, state, e, &result); reason != nil {
				return result, reason, nil
			}
		}
		for i := range result.Mutations {
			if m := &result.Mutations[i]; m.Record == id {
				d.overrideAutomaticValues(state, e, m)
				adoptCreation(state, m)
			}
		}
		if reason := d.desk.hooks.refuseMixedValues(state, e.Author, result.Mutations); reason != nil && isAction {
			if !d.isOutdatedRepetition(state, e) {
				return result, reason, nil
			}
			result.Mutations = withoutValues(state, result.Mutations)
		}
		if reason := d.desk.refuseHiddenDecision(state, e, result.Mutations); reason != nil && isAction {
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
				if !d.givesWay(state, field, &held, e, m) && !isShared(state, field, &held, e, m) {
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
	if field == trait.FieldAssignee {
		if assignment, isAutomatic := trait.AutomaticAssignment(state); isAutomatic && assignment.Edit == held.Edit {
			return true
		}
		if isPersonsAction(e.Author, e.Action) && !slices.Contains(m.Seen, held.Edit) && d.isClaimOfDecided(state, held.Edit) {
			return true
		}
	}
	if triggered, byRule := automation.TriggerTime(state, held.Origin); byRule {
		return e.Author != (record.ID{}) && triggered < e.Time
	}
	return m.Op == record.OpTransition && len(held.Value) == 0
}
