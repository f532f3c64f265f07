package approvals

import (
	"maps"
	"slices"
	"strings"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/approval"
)

// SubjectVersion returns the version of a record's fields under approval, or nil if it has none. A page sends it back with a
// transition, so that the decision applies to what was displayed and not to edits that arrived since.
func SubjectVersion(d *desk.Desk, state *record.State) record.Value {
	kind, known := d.Kinds().Kind(state.Kind)
	if !known {
		return nil
	}
	return desk.SubjectVersion(kind, state)
}

// revertApproval returns the transition back to the state that awaits approval, if an edit changes a field under approval after the
// decision, and before or with the start of the work. Exempt are the system's own edits, administrators' imports and rules, edits by
// somebody who decided alone without a round, records that are still pre-approved, and form requests that keep their form and answers and
// need no approval.
func revertApproval(d *desk.Desk, r record.Reader, e *record.Edit, state *record.State) []record.Mutation {
	kind, known := d.Kinds().Kind(state.Kind)
	before, err := r.Committed(state.ID)
	if !known || err != nil || before == nil || keepsApproval(d, r, e) {
		return nil
	}
	machine, hasWorkflow := d.WorkflowOf(before) // the workflow under which it was approved
	if !hasWorkflow {
		return nil
	}
	status := desk.WorkflowField(kind)
	decided, was, now := before.Fields[status], before.Text(status), state.Text(status)
	from, wasDecided := machine.ApprovalStateBefore(was)
	if !wasDecided || len(decided.Values) == 0 || now != was && (!machine.FollowsApproval(now) || machine.Phase(now) != workflow.Open) {
		return nil
	}
	drafts := slices.Collect(maps.Values(d.RulesOf(state.Kind).Drafts))
	if !slices.ContainsFunc(kind.Fields, func(f record.Definition) bool {
		isSupplied := now != was && !desk.IsFilled(before, f.Name) && slices.Contains(machine.Required(was, now), f.Name)
		return f.Judged && !isSupplied && !slices.Contains(drafts, f.Name) && fieldDiffers(before, state, f.Name)
	}) || isPreapproved(d, state) {
		return nil
	}
	if roles, err := desk.RolesOf(r, e.Author); err == nil && decided.Values[0].Author == e.Author && machine.MayTake(from, was, roles) &&
		decidedWithoutRound(d, before) {
		return nil
	}
	sameOrder := len(state.Shown(trait.FieldForm)) > 0 && !fieldDiffers(before, state, trait.FieldForm) &&
		!fieldDiffers(before, state, trait.FieldAnswers)
	if sameOrder && needsNoApproval(d, before) && needsNoApproval(d, state) {
		return nil // a new round would ask nobody and only repeat the tasks
	}
	return []record.Mutation{{
		Op: record.OpTransition, Record: state.ID, Field: status, From: now, Value: record.Text(from), Seen: state.SeenIn(status),
	}}
}

// decidedWithoutRound reports whether a record's decision rests on the transition alone, because it has no round or never had an
// approver.
func decidedWithoutRound(d *desk.Desk, state *record.State) bool {
	round := approval.CurrentRound(state)
	return round == nil || !desk.EverHadApprovers(state) && unfilledGroup(d, state, round) != nil
}

// subjectDiffers reports whether any field under approval differs between two states of a record.
func subjectDiffers(kind *record.Kind, before, after *record.State) bool {
	return slices.ContainsFunc(kind.Fields, func(f record.Definition) bool { return f.Judged && fieldDiffers(before, after, f.Name) })
}

// fieldDiffers reports whether a field has a different value, number of entries or members in two states of a record.
func fieldDiffers(before, after *record.State, field string) bool {
	was, is := before.Fields[field], after.Fields[field]
	same := func(a, b record.Element) bool { return a.Value.Equal(b.Value) }
	return !before.Shown(field).Equal(after.Shown(field)) || len(was.Items) != len(is.Items) ||
		!slices.EqualFunc(was.Elements, is.Elements, same)
}

// HasApprovalFields reports whether records of a kind have fields that approvals are bound to.
func HasApprovalFields(d *desk.Desk, kindName string) bool {
	kind, known := d.Kinds().Kind(kindName)
	return known && slices.ContainsFunc(kind.Fields, func(f record.Definition) bool { return f.Judged })
}

// Difference is how a field under approval changed after an approver had seen it.
type Difference struct {
	Field record.Definition
	Then  record.Value // nil if the field was empty, and for a new list entry
	Now   record.Value
}

// ChangesSinceDecision returns, from a record's history, how its fields under approval changed after the author of decision saw them.
// If decision is nil, it compares with the last applied decision, and returns nothing if there is none.
func ChangesSinceDecision(d *desk.Desk, kindName string, changes []record.Change, decision *record.Edit) []Difference {
	kind, known := d.Kinds().Kind(kindName)
	machine, hasWorkflow := d.Workflow(kindName)
	if !known || !hasWorkflow {
		return nil
	}
	changes = slices.DeleteFunc(slices.Clone(changes), func(c record.Change) bool {
		return c.Result == record.Parked || c.Result == record.Poison
	})
	last := -1
	for i := range changes {
		if c := &changes[i]; c.Field == desk.WorkflowField(kind) && machine.IsDecision(c.From.AsText(), c.To.AsText()) {
			last = i
		}
	}
	if decision != nil && decision.Mutations[0].Field == trait.FieldVotes { // a vote applies to the version that started its round
		vote := decision.Mutations[0]
		round := approval.DecodeVote(vote.Value, decision.Author, 0).Round
		decision, last = nil, -1
		for i := range changes {
			if roundID(vote.Record, changes[i].Edit) == round {
				last = i
			}
		}
	}
	var found []Difference
	for _, field := range kind.Fields {
		if !field.Judged {
			continue
		}
		saw := func(i int) bool { return i <= last }
		if decision != nil {
			ids := editsSeenBy(decision, field.Name)
			saw = func(i int) bool { return slices.Contains(ids, changes[i].Edit.String()) }
		} else if last < 0 {
			return nil
		}
		found = append(found, unseenChanges(field, changes, saw)...)
	}
	return found
}

// editsSeenBy returns the ids of a field's edits that the author of an approval or rejection saw, as stored in the decision's first
// transition. It returns none if the decision does not store them.
func editsSeenBy(decision *record.Edit, field string) []string {
	for i := range decision.Mutations {
		if m := &decision.Mutations[i]; m.Op == record.OpTransition {
			return strings.Fields(m.Base.AsNamed()[field].AsText())
		}
	}
	return nil
}

// unseenChanges returns how a field has changed since an approver saw it: its value then and now or, for a list or set, each change that
// they did not see. changes is the record's history, and saw(i) reports whether the approver saw changes[i].
func unseenChanges(field record.Definition, changes []record.Change, saw func(int) bool) []Difference {
	var then, now record.Value
	var added []Difference
	for i := range changes {
		switch c := &changes[i]; {
		case c.Field != field.Name:
		case field.Rule == record.RuleList, field.Rule == record.RuleSet:
			if !saw(i) {
				added = append(added, Difference{Field: field, Then: c.From, Now: c.To})
			}
		default:
			if now = c.To; saw(i) {
				then = c.To
			}
		}
	}
	if !then.Equal(now) {
		return []Difference{{field, then, now}}
	}
	return added
}
