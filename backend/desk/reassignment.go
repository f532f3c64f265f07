package desk

import (
	"slices"
	"time"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/succession"
	"holdfast/backend/engine/trait"
)

// ActionSucceed is the action of the system edits that replace a retired record by its successor, or return its work to a queue.
// It also restores a record of an undone import that is in use.
const ActionSucceed = "succeed"

// AwaitingSuccessor returns the sorted ids of the records that still have a reference to target which a scope covers.
func (d *Desk) AwaitingSuccessor(target *record.State, scope succession.Scope) (ids []record.ID) {
	for _, use := range d.UsesOf(target, scope) {
		if use.PassesOn(scope) {
			ids = append(ids, use.Records...)
		}
	}
	return sortedSet(ids)
}

// Reassignment returns the system edit that is due on holder because it refers to a retired record, and false if there is none. A reference
// that the person who chose the successor could not change by hand is treated as if there were no successor. Either record may be nil.
// A field that is in conflict waits for the people to resolve that.
func (c *RecordCache) Reassignment(holder, retired *record.State, now time.Time) (record.Draft, bool) {
	d := c.desk
	if holder == nil || holder.Archived || holder.IsInTransit() || !succession.IsRetired(retired) || d.hooks.isExternal(holder) {
		return record.Draft{}, false
	}
	kind, known := d.Kinds().Kind(holder.Kind)
	if !known || ReturnsWhenUsed(retired) {
		return record.Draft{}, false
	}
	choice, _ := succession.Of(retired)
	successor, finished := c.Get(choice.To), d.isHistory(kind, holder, now)
	passed, returned := SystemDraft(holder.Space, ActionSucceed, nil), SystemDraft(holder.Space, ActionSucceed, nil)
	passed.OnBehalfOf = retired.Origin(succession.Field).Author
	if choice.Scope == succession.Everything {
		passed.Action = ActionFollowMerge
	}
	for i := range kind.Fields {
		field := &kind.Fields[i]
		if !field.CanReferTo(retired.Kind) || keepsMovedRecord(d, kind.Name, retired) || IsInConflict(holder, field.Name) {
			continue
		}
		if successor != nil && choice.Scope.Covers(field, finished) {
			more := passed
			more.Mutations = slices.Concat(passed.Mutations, d.Repoint(holder, field, retired, successor))
			if !finished && slices.Contains(succession.ReturnedFrom(holder, field.Name), retired.ID) && !succession.IsRetired(successor) {
				more.Mutations = append(more.Mutations, holder.SetMutation(field.Name, record.Ref(successor.ID)))
			}
			if len(more.Mutations) > len(passed.Mutations) && c.MayPassOn(holder, more, choice) {
				passed = more
			}
		}
		if !finished && succession.ReturnsToQueue(kind, field.Name) {
			returned.Mutations = append(returned.Mutations, d.Repoint(holder, field, retired, nil)...)
		}
	}
	if len(passed.Mutations) > 0 || len(returned.Mutations) == 0 {
		return passed, len(passed.Mutations) > 0
	}
	returned.Mutations = append(returned.Mutations, c.queueMutations(holder, retired)...)
	return returned, true
}

// StillRefers reports whether one of the records from AwaitingSuccessor has anything left to pass on. The lists may lag behind it.
func (c *RecordCache) StillRefers(id record.ID, retired *record.State) bool {
	holder := c.Get(id)
	if holder == nil || holder.Archived {
		return false
	}
	choice, _ := succession.Of(retired)
	kind, known := c.desk.Kinds().Kind(holder.Kind)
	return succession.AwaitsPickUp(holder, retired) || known && slices.ContainsFunc(kind.Fields, func(field record.Definition) bool {
		return field.CanReferTo(retired.Kind) && choice.Scope.Covers(&field, false) &&
			len(c.desk.Repoint(holder, &field, retired, c.Get(choice.To))) > 0
	})
}

// QueueOf returns the team that gets a leaver's work: their primary team, or else their only one. It is zero if there is none.
func (c *RecordCache) QueueOf(leaver *record.State) record.ID {
	teams := c.CurrentTeamsOf(leaver.ID)
	if len(teams) == 1 || len(teams) > 1 && teams[0].ID == leaver.Ref(identity.FieldTeam) {
		return teams[0].ID
	}
	return record.ID{}
}

// queueMutations notes from whom a record was taken, and gives one without a team to a leaver's team.
func (c *RecordCache) queueMutations(holder, retired *record.State) []record.Mutation {
	mutations := []record.Mutation{
		{Op: record.OpAdd, Record: holder.ID, Field: succession.FieldReturnedFrom, Value: record.Ref(retired.ID)},
	}
	if holder.Ref(trait.FieldTeam) != (record.ID{}) || holder.Space.IsRestricted() || IsInConflict(holder, trait.FieldTeam) {
		return mutations
	}
	if team := c.QueueOf(retired); team != (record.ID{}) {
		mutations = append(mutations, holder.SetMutation(trait.FieldTeam, record.Ref(team)))
	}
	return mutations
}

// MayPassOn reports whether the person who chose a successor could make a draft's edit of holder. An administrator's choice outlives their
// account, except for protected facts. A merge changes no meaning, so it skips the checks of values.
func (c *RecordCache) MayPassOn(holder *record.State, draft record.Draft, choice succession.Choice) bool {
	d, person := c.desk, draft.OnBehalfOf
	passes := func(reason *record.Reason, err error) bool {
		c.Fail(err)
		return reason == nil && err == nil
	}
	if !choice.ByAdministrator && (holder.Space.IsRestricted() && !identity.IsMember(c.from, person, holder.RestrictedTo()) ||
		!passes(d.Authorize(c.from, person, draft.Action, draft.Mutations))) {
		return false
	}
	if choice.Scope != succession.Everything && !passes(d.validator().validateEdit(c.from, person, draft.Action, draft.Mutations)) {
		return false
	}
	return d.checkAssigneeIsMember(holder, draft.Mutations) == nil && passes(d.ProtectFacts(c.from, draft)) &&
		passes(d.RefuseEditOfMoved(c.from, record.ID{}, draft.Mutations))
}

// retiredTargets returns the retired records that a record refers to, as far as the lists know.
func (d *Desk) retiredTargets(state *record.State) (ids []record.ID) {
	tables := d.Tables()
	kind, known := d.Kinds().Kind(state.Kind)
	if !known || tables == nil || tables.RetiredRevision() == 0 {
		return nil
	}
	for i := range kind.Fields {
		field := &kind.Fields[i]
		if !field.IsReference() || field.Meaning == record.Binding && !IsReliedOn(field) {
			continue
		}
		for _, value := range ValuesIn(state, field.Name) {
			if field.Type == record.TypeText {
				for name := range possibleNames(value.AsText()) {
					ids = append(ids, d.retiredNamed(field.Target, name)...)
				}
			} else if id := TargetOf(field, value); tables.IsRetired(id) {
				ids = append(ids, id)
			}
		}
	}
	return ids
}

// refersToRetired reports whether a record may need a reassignment, for example because it was reopened or arrived late.
func refersToRetired(d *Desk, state *record.State) bool { return len(d.retiredTargets(state)) > 0 }

// proposeReassignment returns the first reassignment that is due on a record. Committing it queues the record again.
func proposeReassignment(c *JobContext) ([]record.Draft, error) {
	for _, id := range c.Desk.retiredTargets(c.State) {
		records := c.Desk.RecordsFrom(c.Reader)
		draft, due := records.Reassignment(c.State, records.Get(id), c.Now)
		if records.Err() != nil {
			return nil, records.Err()
		}
		if due {
			return []record.Draft{draft}, nil
		}
	}
	return nil, nil
}

// isReassignmentObsolete reports whether the committed records no longer call for exactly the proposed edit.
func isReassignmentObsolete(c *ProposalContext) (bool, error) {
	if c.State == nil {
		return true, nil
	}
	records := c.Desk.RecordsFrom(c.Reader)
	if c.Edit.Mutations[0].Op == record.OpRestore {
		isDue := ReturnsWhenUsed(c.State) || records.conflictsWithUndo(c.State)
		return !isDue, records.Err()
	}
	isDue := slices.ContainsFunc(c.Desk.retiredTargets(c.State), func(id record.ID) bool {
		draft, _ := records.Reassignment(c.State, records.Get(id), c.Edit.Time.Time())
		return slices.EqualFunc(draft.Mutations, c.Edit.Mutations, func(a, b record.Mutation) bool {
			return a.Op == b.Op && a.Field == b.Field && a.Value.Equal(b.Value) && slices.Equal(a.Seen, b.Seen)
		})
	})
	return !isDue, records.Err()
}
