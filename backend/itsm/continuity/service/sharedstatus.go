package service

import (
	"cmp"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/continuity/major"
	"holdfast/backend/itsm/continuity/outage"
	"holdfast/backend/itsm/continuity/plan"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// progress lists the statuses that the declarations of one outage share, in their order.
var progress = []string{major.Candidate, major.Active, major.Resolved, major.Reviewed, major.Closed}

// cascadeToPrimary passes a decision about a subordinate major incident on to the primary one, which the others then follow.
func cascadeToPrimary(d *desk.Desk, actor desk.Actor, state *record.State, mutations []record.Mutation) ([]record.Draft, error) {
	edited, records := desk.ValuesSetBy(mutations)[state.ID], d.Records()
	to := edited[trait.FieldStatus].AsText()
	if !slices.Contains(progress, to) || to == state.Text(trait.FieldStatus) {
		return nil, nil
	}
	own := declarationOf(records, state)
	group := own.group()
	primary := group[0]
	if own.rank(group) != rankSubordinate || primary.rank(group) != rankIndependent ||
		primary.Text(trait.FieldStatus) != state.Text(trait.FieldStatus) {
		return nil, records.Err()
	}
	step := sharedStep(primary.State, to, cmp.Or(edited[major.FieldResult].AsText(), state.Text(major.FieldResult)))
	return d.EditDrafts(actor, desk.Intent{Record: primary.ID, Mutations: []record.Mutation{withReopenReason(step, edited)}})
}

// withReopenReason passes the reason for reopening one record of an outage on to the transition of another.
func withReopenReason(step record.Mutation, edited map[string]record.Value) record.Mutation {
	if reason := edited[trait.FieldReopenReason]; len(reason) > 0 {
		step.With = append(step.With, record.Pair{Field: trait.FieldReopenReason, Value: reason})
	}
	return step
}

// sharedStep returns the transition by which a major incident or an event follows another, with the other's outcome if it has none.
func sharedStep(state *record.State, to, result string) record.Mutation {
	step := desk.TransitionTo(state, to)
	if result != "" && len(state.Shown(major.FieldResult)) == 0 {
		step.With = []record.Pair{{Field: major.FieldResult, Value: record.Text(result)}}
	}
	return step
}

func mayHaveDuplicates(_ *desk.Desk, state *record.State) bool {
	return state.Kind == major.Kind || state.Kind == outage.Kind || state.Kind == plan.KindEvent ||
		state.Kind == ticket.Incident && len(state.Fields[ticket.FieldMajor].Values) > 0
}

// alignDuplicates proposes the edits that give the records of one outage one status, in whichever order they have arrived.
func alignDuplicates(c *desk.JobContext) ([]record.Draft, error) {
	if !mayHaveDuplicates(c.Desk, c.State) || c.State.Archived {
		return nil, nil
	}
	records, majors := c.Desk.RecordsFrom(c.Reader), []*record.State{c.State}
	switch c.State.Kind {
	case plan.KindEvent:
		return alignEvent(plan.RecordsOf(records, c.State)), records.Err()
	case outage.Kind:
		majors = records.Linked(major.Kind, c.State)
	case ticket.Incident:
		majors = records.Referring(major.Kind, major.FieldIncident, c.State.ID)
	}
	if len(majors) == 0 {
		return nil, records.Err()
	}
	group := declarationOf(records, majors[0]).group()
	return append(alignStatuses(group), endLeftoverOutages(group)...), records.Err()
}

// isAlignmentObsolete reports whether alignDuplicates would no longer propose an edit.
func isAlignmentObsolete(c *desk.ProposalContext) (bool, error) {
	if c.State == nil {
		return true, nil
	}
	due, err := alignDuplicates(&desk.JobContext{Desk: c.Desk, Reader: c.Reader, State: c.State})
	return !slices.ContainsFunc(due, func(draft record.Draft) bool {
		m, proposed := &draft.Mutations[0], &c.Edit.Mutations[0]
		return m.Record == proposed.Record && m.From == proposed.From && m.Value.Equal(proposed.Value)
	}), err
}

// followDraft returns the system edit that gives a record the status of another, as of the time when that one got it.
func followDraft(state, model *record.State) record.Draft {
	step := sharedStep(state, model.Text(trait.FieldStatus), model.Text(major.FieldResult))
	step.On = model.Origin(trait.FieldStatus).When()
	return desk.SystemDraft(state.Space, outage.ActionAlign, []record.Mutation{step})
}

// alignStatuses moves major incidents to the status of the primary one, unless somebody has decided otherwise since.
func alignStatuses(group []declaration) (drafts []record.Draft) {
	primary := group[0]
	to := primary.Text(trait.FieldStatus)
	for _, other := range group[1:] {
		from := other.Text(trait.FieldStatus)
		follows := slices.Contains(progress, from) && slices.Index(progress, from) < slices.Index(progress, to)
		if to == major.Active { // only people accept a proposal, because that needs roles
			follows = from == major.Resolved
		}
		if follows && other.times().decided <= primary.times().decided {
			drafts = append(drafts, followDraft(other.State, primary.State))
		}
	}
	return drafts
}

// endLeftoverOutages ends the outage records that nobody looks after any more: those of duplicates once the primary major incident and its
// own outages are over, and those of a withdrawn one once its ticket is done.
func endLeftoverOutages(group []declaration) (drafts []record.Draft) {
	primary, records := group[0], group[0].records
	switch {
	case primary.isWithdrawn:
		if records.Desk().IsActive(ticketservice.CurrentTicket(records, primary.ticket)) {
			return nil
		}
	case !primary.isPubliclyOver():
		return nil
	}
	for _, member := range group {
		if major.IsOngoing(member.State) && !member.isWithdrawn {
			continue
		}
		for _, state := range records.Linked(outage.Kind, member.State) {
			if primary.leavesOver(state) {
				end := state.SetMutation(trait.FieldEnd, record.Instant(clock.At(primary.end().Time())))
				drafts = append(drafts, desk.SystemDraft(state.Space, outage.ActionAlign, []record.Mutation{end}))
			}
		}
	}
	return drafts
}

// isPubliclyOver reports whether a major incident is over and each of its outage records has an end, or repeats one that ended with it.
func (d declaration) isPubliclyOver() bool {
	endedWithIt := func(state *record.State) bool { return state.Time(trait.FieldEnd).Equal(d.end().Time()) }
	isOpen := func(state *record.State) bool {
		return !outage.HasEnd(state) && !slices.ContainsFunc(CombinedOutage(d.records, state).Records, endedWithIt)
	}
	return !major.InactiveSince(d.State).IsZero() && !slices.ContainsFunc(d.records.Linked(outage.Kind, d.State), isOpen)
}

// leavesOver reports whether an outage record began before the major incident ended and never had an end. An emptied end stays empty.
func (d declaration) leavesOver(state *record.State) bool {
	return len(state.Fields[trait.FieldEnd].Values) == 0 && !outage.FromRecord(state).From.After(d.end().Time())
}

// alignEvent ends the activations of a plan that were unknown to the person who marked the event as restored.
func alignEvent(states []*record.State) (drafts []record.Draft) {
	restored := slices.IndexFunc(states, plan.IsRestored)
	if restored < 0 || plan.EndOf(states).IsZero() {
		return nil
	}
	for _, state := range states {
		if state.Text(trait.FieldStatus) == plan.Active && state.RestrictedTo() == states[restored].RestrictedTo() {
			drafts = append(drafts, followDraft(state, states[restored]))
		}
	}
	return drafts
}
