package desk

import (
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/succession"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// SuccessorsMax bounds the length of a chain of successors that is followed.
const SuccessorsMax = 32

var unfitSuccessor = i18n.T(
	"retirement.unfitSuccessor", "The successor must be another active record of the same type. Choose a different one.",
)

// StillInUse explains why a record that is not being retired cannot get a successor.
var StillInUse = i18n.T(
	"retirement.notRetired", "This record is still active. Choose its successor when you archive, deactivate or retire it.",
)

// successionModule returns the rules by which successors are chosen and take over, and texts follow a rename.
func successionModule() Module {
	return Module{
		Guards:  []Guard{{Stage: ProtectedFacts, Check: guardSuccessor}},
		Effects: []Effect{{Stage: AfterEdit, Derive: forgetSuccessor}},
		Jobs: []Job{
			{MayHaveWork: refersToRetired, Propose: proposeReassignment},
			{MayHaveWork: mayNeedRevival, Propose: proposeRevivals},
			{MayHaveWork: mayBeReplacedOrReplace, Propose: proposeReplacements},
			{MayHaveWork: hasOutdatedName, Propose: proposeCurrentNames},
		},
		Actions: map[string]SystemAction{
			ActionSucceed:      {IsObsolete: isReassignmentObsolete},
			ActionFollowMerge:  {IsObsolete: isReassignmentObsolete},
			ActionFollowRename: {IsObsolete: IsProposalSuperseded},
			actionReplace:      {IsObsolete: isReplacingObsolete, SkipsWorkflow: true},
		},
	}
}

// IsOutOfUse reports whether other records can depend on a record, and its status is a closed one after the given mutations of it.
func IsOutOfUse(d *Desk, state *record.State, mutations ...record.Mutation) bool {
	if !d.Kinds().Has(state.Kind, trait.HasDependencies) {
		return false
	}
	phase := d.PhaseOf(state)
	for i := range mutations {
		if m := &mutations[i]; m.Op == record.OpTransition {
			phase = d.Phase(state.Kind, m.Value.AsText())
		}
	}
	return phase == string(workflow.Closed)
}

// ChooseSuccessor returns the mutation that names a record's successor. It takes effect while the record is retired, so it belongs in the
// edit that retires it, or in a later one; along holds that edit's transition, if any. It fails with fault.Invalid unless to is another
// active record of the same kind that every reader of the first has.
func (d *Desk) ChooseSuccessor(
	actor Actor, state *record.State, to record.ID, scope succession.Scope, along ...record.Mutation,
) (record.Mutation, error) {
	const op = "desk.ChooseSuccessor"
	successor, err := d.Find(op, to)
	if err != nil {
		return record.Mutation{}, err
	}
	if successor.Kind != state.Kind || to == state.ID || succession.IsRetired(successor) ||
		successor.Space.IsRestricted() && successor.Space != state.Space || scope == succession.OpenWork && IsOutOfUse(d, successor) {
		return record.Mutation{}, fault.New(fault.Invalid, op, unfitSuccessor)
	}
	choice := succession.Choice{To: to, Scope: scope, ByAdministrator: d.IsAdministrator(d.Views(), actor.Person)}
	choice.ByStatus = scope == succession.OpenWork && IsOutOfUse(d, state, along...)
	for _, id := range d.AwaitingSuccessor(state, scope) {
		if row, _ := d.Tables().Row(id); !row.Space.IsRestricted() { // everybody can read the total
			choice.Total++
		}
	}
	return state.SetMutation(succession.Field, choice.Value()), nil
}

// Successor returns the record that stands for one today: itself, or the last of its successors, which may be retired too. With
// succession.Everything it follows only merges.
func (c *RecordCache) Successor(id record.ID, scope succession.Scope) record.ID {
	return c.follow(id, func(choice succession.Choice) bool { return scope == succession.OpenWork || choice.Scope == scope })
}

// follow returns the end of the chain of successors that starts at a record, as far as accept agrees.
func (c *RecordCache) follow(id record.ID, accept func(succession.Choice) bool) record.ID {
	for range SuccessorsMax {
		choice, chosen := succession.Of(c.Get(id))
		if !chosen || !accept(choice) {
			break
		}
		id = choice.To
	}
	return id
}

// guardSuccessor refuses a successor of another kind, a circle of successors, a false claim to be an administrator or to be out of use,
// and a choice that differs from one that its author had not seen.
func guardSuccessor(c *GuardContext) (*record.Reason, error) {
	for i := range c.Mutations {
		m := &c.Mutations[i]
		if !m.Writes(succession.Field) {
			continue
		}
		choice := succession.Read(ValuesSetBy(c.Mutations[i : i+1])[m.Record][succession.Field])
		if choice.ByAdministrator && !c.IsAdministrator {
			return Forbidden(i18n.T(
				"retirement.successorNeedsAdministrator", "Only an administrator can choose a successor for the configuration.",
			)), nil
		}
		next := choice.To
		for n := 0; c.Existing(next) != nil; n++ {
			if next == m.Record || n == SuccessorsMax || c.KindOf(next) != c.KindOf(m.Record) {
				return Invalid(unfitSuccessor), nil
			}
			next = succession.Read(c.Existing(next).Shown(succession.Field)).To
		}
		state := c.Existing(m.Record)
		own := slices.DeleteFunc(slices.Clone(c.Mutations), func(other record.Mutation) bool { return other.Record != m.Record })
		if choice.ByStatus && (state == nil || choice.Scope != succession.OpenWork || !IsOutOfUse(c.Desk, state, own...)) {
			return Invalid(StillInUse), nil
		}
		if earlier, chosen := succession.Of(state); chosen && (earlier.To != choice.To || earlier.Scope != choice.Scope) &&
			!slices.Contains(m.Seen, state.Origin(succession.Field).Edit) {
			return record.NewReason(fault.Conflict, i18n.T(
				"retirement.otherSuccessor",
				"Somebody else has chosen “{{.name}}” as the successor. Agree with them on which one is right.",
				"name", c.Desk.TitleLookup(c.Reader)(earlier.To),
			), nil), nil
		}
	}
	return nil, nil
}

// forgetSuccessor clears the successor of a record that returns, so that retiring it again years later does not revive the choice.
func forgetSuccessor(c *EffectContext) (derived []record.Mutation) {
	for i := range c.Edit.Mutations {
		m := &c.Edit.Mutations[i]
		state := c.Touched[m.Record]
		if state == nil || len(state.Shown(succession.Field)) == 0 ||
			slices.ContainsFunc(derived, func(cleared record.Mutation) bool { return cleared.Record == state.ID }) {
			continue
		}
		isBackInUse := succession.Read(state.Shown(succession.Field)).ByStatus && !state.Archived && !IsOutOfUse(c.Desk, state)
		if isBackInUse || reactivates(m) && !succession.IsRetired(state) {
			derived = append(derived, state.SetMutation(succession.Field, nil))
		}
	}
	return derived
}
