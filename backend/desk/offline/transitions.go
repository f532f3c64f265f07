package offline

import (
	"cmp"
	"slices"
	"sort"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// verdict is what the leader does with a change of status, given what its author had seen.
type verdict int

const (
	applies   verdict = iota // the workflow decides
	joins                    // the status stays, and the author's later edits may build on it
	yields                   // the status stays, because of a decision that the author has not seen
	conflicts                // the edit is parked
)

// concurrentDecision is the reason for parking a decision that met another one.
var concurrentDecision = i18n.T("desk.concurrentDecision", "Somebody else changed the status in the meantime, so this change was not applied.")

// IsConcurrentDecision reports whether an edit was parked because it met a decision or a reply that its author had not seen.
func IsConcurrentDecision(reason *record.Reason) bool {
	ids := []string{concurrentDecision.ID(), concurrentValues.ID(), mergedMeanwhile.ID(), decidedMeanwhile.ID(), reversedPeriod.ID()}
	return MetReply(reason) || reason != nil && slices.Contains(ids, reason.Message().ID())
}

// statusChange is an edit's change of a committed record's status, through any intermediate statuses.
type statusChange struct {
	desk.StatusRules
	state             *record.State
	edit              *record.Edit
	first             *record.Mutation
	from, to, current string
	history           func() []record.Change
}

// reconcileStatus applies the verdict on an edit's change of a record's status to result, or returns the reason to park the edit.
func reconcileStatus(d *desk.Desk, r record.Reader, state *record.State, e *record.Edit, result *record.Reconciliation) *record.Reason {
	isStep := func(m record.Mutation) bool { return m.Op == record.OpTransition && m.Record == state.ID }
	at := slices.IndexFunc(e.Mutations, isStep)
	if at < 0 {
		return nil
	}
	first := &e.Mutations[at]
	c := statusChange{
		StatusRules: d.StatusRules(state), state: state, edit: e, first: first, current: state.Text(first.Field),
		history: func() []record.Change {
			rows, _ := d.History(state.ID) // without it, fewer repetitions are recognised
			return rows
		},
	}
	if c.Machine == nil || c.current == "" || first.Value.AsText() == c.current && approvals.RepeatsLeader(d, r, state, e, first) {
		return nil
	}
	c.from, c.to = cmp.Or(first.From, c.current), desk.ValuesSetBy(e.Mutations)[state.ID][first.Field].AsText()
	if whole, _ := d.WholeWorkflowOf(state); d.HasOptionalApproval(whole, state) {
		c.followRouteTaken(whole)
	}
	if c.undoesSharedDecision() { // only its retractions apply
		result.Mutations = slices.DeleteFunc(result.Mutations, func(m record.Mutation) bool {
			return !slices.ContainsFunc(state.Fields[m.Field].Items, func(item record.Item) bool {
				return m.Value.Equal(trait.Retraction(item.ID))
			})
		})
		return nil
	}
	verdict := c.judge()
	if verdict == applies && slices.ContainsFunc(d.ExpiredReasons(c.Machine, c.current, c.to), c.wasRewrittenLater) {
		verdict = conflicts // it would clear what somebody typed after it
	}
	var twin record.EditID
	if verdict != applies && !c.missedNoDecision() {
		if same, isOutdated := unseenTwin(d, state, e); !same.IsZero() && (isOutdated || c.wasFinishedMeanwhile()) {
			if twin = same; verdict == conflicts {
				verdict = yields
			}
		}
	}
	if verdict != applies && c.Machine.IsDecision(c.from, c.to) && d.CheckTransitionRoles(r, c.Machine, e, c.from, c.to) != nil {
		verdict = conflicts // nobody shares a decision that they may not make
	}
	switch verdict {
	case applies:
		if isOvertakenByReply(d, r, &c) {
			return record.NewReason(workflow.NotAllowed, repliedMeanwhile, nil)
		}
		if last := c.laterPhase(); last != nil {
			result.NotBefore = max(result.NotBefore, last.At+1)
		}
		return nil
	case conflicts:
		return record.NewReason(workflow.NotAllowed, concurrentDecision, nil)
	case joins:
		result.Joins = append(result.Joins, *first)
	}
	result.Mutations = withoutRepeatedComments(state, e, withoutTransitions(state, result.Mutations), func(by record.Origin) bool {
		return by.Edit == state.Origin(first.Field).Edit || by.Edit == twin
	})
	if same := c.sameDecision(); same != nil || !twin.IsZero() {
		// Its values may have expired since. SLA clocks count from the earlier of the two decisions.
		result.Mutations = withoutValues(state, result.Mutations)
		if same != nil && e.Time < same.When() {
			result.Mutations = append(result.Mutations, desk.LogPhase(state, e, c.Machine.Phase(c.to)))
		}
	}
	return nil
}

// withoutTransitions replaces a record's transitions with updates of the fields that they set, and omits updates that change nothing.
func withoutTransitions(state *record.State, mutations []record.Mutation) (rest []record.Mutation) {
	for _, m := range mutations {
		if m.Op != record.OpTransition || m.Record != state.ID {
			rest = append(rest, m)
			continue
		}
		for _, pair := range m.With {
			rest = append(rest, record.Mutation{Op: record.OpSet, Record: m.Record, Field: pair.Field, Value: pair.Value, Seen: m.Seen})
		}
	}
	return slices.DeleteFunc(rest, func(m record.Mutation) bool {
		differs := func(held record.Held) bool { return !held.Value.Equal(m.Value) }
		return m.Record == state.ID && (m.Op == record.OpSet || m.Op == record.OpClaim) && state.Shown(m.Field).Equal(m.Value) &&
			(m.Op == record.OpClaim || !slices.ContainsFunc(state.Fields[m.Field].Values, differs))
	})
}

func (c *statusChange) judge() verdict {
	informed := c.missedNoDecision()
	switch {
	case (!c.IsTicket || !c.IsStart(c.from, c.to)) && c.mixesDecisions():
		return conflicts
	case informed && c.from == c.current && c.precedesLastPhase():
		if c.IsTicket && c.IsStart(c.from, c.to) {
			return yields // the author resumed their own hold before a colleague made the same one
		}
		return conflicts
	case informed && (c.from == c.current || c.edit.Action == desk.ActionUndo):
		return applies
	case c.IsStart(c.from, c.to) || c.edit.Action == desk.ActionStartWork || c.edit.Action == desk.ActionFulfil:
		return c.judgeStart(informed)
	case c.LeadsTo(c.to, c.current, c.IsStart) && (c.to == c.current || c.hasPassed()) && c.hasSameValues():
		return joins
	case informed && (c.DifferOnlyByStarts(c.from, c.current) || c.followsFromOwnEdit()) && !c.precedesLastPhase():
		return applies
	case c.hasPassed() && c.hasSameValues(), c.sameDecision() != nil:
		return yields
	}
	return conflicts
}

// wasRewrittenLater reports whether somebody else gave a reason of the current status a new value after the edit was made.
func (c *statusChange) wasRewrittenLater(field string) bool {
	by, value := c.state.Origin(field), c.state.Shown(field)
	return len(value) > 0 && !value.IsErased() && by.At > max(c.edit.Time, c.state.Origin(c.first.Field).At) &&
		by.Author != c.edit.Author && by.Author != (record.ID{})
}

// wasFinishedMeanwhile reports whether the edit is a step in work that has been finished since.
func (c *statusChange) wasFinishedMeanwhile() bool {
	return desk.IsFinalPhase(c.Machine.Phase(c.current)) && !desk.IsFinalPhase(c.Machine.Phase(c.from)) &&
		!desk.IsFinalPhase(c.Machine.Phase(c.to))
}

// undoesSharedDecision reports whether the edit undoes a change of status that somebody else has made too, and that therefore stands.
func (c *statusChange) undoesSharedDecision() bool {
	by := c.state.Origin(c.first.Field)
	return c.edit.Action == desk.ActionUndo && c.from == c.current && by.Author != c.edit.Author && by.Author != (record.ID{}) &&
		len(c.first.Seen) > 0 && !slices.Contains(c.first.Seen, by.Edit)
}

// judgeStart decides a change that only begins work. It gives way to every decision, and to a start that went further.
func (c *statusChange) judgeStart(informed bool) verdict {
	goesFurther := c.IsStart(c.current, c.to) && (desk.IsWorkingStatus(c.Machine, c.to) || c.current == c.Machine.Initial())
	switch isPaused := c.Machine.Phase(c.current) == workflow.Paused; {
	case c.to == c.current && (informed || !c.IsTicket && !c.IsStart(c.from, c.to)):
		return joins
	case isPaused && c.Machine.Phase(c.from) == workflow.Paused:
		return conflicts // it would lift another hold than the one that its author saw
	case !informed || isPaused || !c.DifferOnlyByStarts(c.from, c.current):
		return yields
	case goesFurther && c.edit.Action != desk.ActionStartWork:
		return applies
	}
	return joins
}

// missedNoDecision reports whether the author knew the last decision about the status. It compares edits, because a status may have left a
// value and returned to it. A device knows its own edits, although not what the leader has derived from them.
func (c *statusChange) missedNoDecision() bool {
	status := c.state.Fields[c.first.Field]
	isKnown := func(id record.EditID) bool {
		return slices.Contains(c.first.Seen, id) || id.Device == c.edit.ID.Device && !c.edit.ID.HoldsClientActions()
	}
	if len(c.first.Seen) == 0 || slices.ContainsFunc(status.Seen(), isKnown) {
		return true
	}
	// Leaders of earlier releases kept no lineage, but they logged every hold and resolution.
	return status.Values[0].Edit == c.state.Created.Edit && c.from == c.current ||
		c.IsTicket && len(c.state.Fields[trait.FieldPhases].Items) == 0 && c.Machine.Phase(c.from) == workflow.Open &&
			c.DifferOnlyByStarts(c.from, c.current)
}

// mixesDecisions reports whether a transition sets a field to which somebody else gave another value on their way to a status.
func (c *statusChange) mixesDecisions() bool {
	status := c.state.Fields[c.first.Field]
	return slices.ContainsFunc(c.edit.Mutations, func(m record.Mutation) bool {
		return m.Record == c.state.ID && len(m.Seen) > 0 && slices.ContainsFunc(m.With, func(pair record.Pair) bool {
			by, value := c.state.Origin(pair.Field), c.state.Shown(pair.Field)
			return len(value) > 0 && !value.Equal(pair.Value) && by.Author != c.edit.Author && by.Author != (record.ID{}) &&
				!slices.Contains(m.Seen, by.Edit) && (status.HasArrived(by.Edit) || c.IsStart(c.from, c.to))
		})
	})
}

// followsFromOwnEdit reports whether the record is open, and the author or the system moved it there, as when a new request is submitted.
func (c *statusChange) followsFromOwnEdit() bool {
	by := c.state.Origin(c.first.Field).Author
	return (by == c.edit.Author || by == record.ID{}) && c.Machine.Phase(c.current) == workflow.Open && c.to != c.current
}

// laterPhase returns the log entry of the phase that the edit would end, if that began only after the edit was made, and otherwise nil.
// SLA clocks read the phases in the order of their times, so the edit must take effect behind it.
func (c *statusChange) laterPhase() *record.Item {
	phases := c.state.Fields[trait.FieldPhases].Items
	if len(phases) == 0 || c.Machine.Phase(c.to) == c.Machine.Phase(c.current) || phases[len(phases)-1].At <= c.edit.Time {
		return nil
	}
	return &phases[len(phases)-1]
}

// precedesLastPhase reports whether the edit would end a phase that somebody else chose only after it was made. Resuming work on a
// ticket is no such choice.
func (c *statusChange) precedesLastPhase() bool {
	last, phases := c.laterPhase(), c.state.Fields[trait.FieldPhases].Items
	if last == nil || len(c.first.Seen) == 0 || last.Author == c.edit.Author || slices.Contains(c.first.Seen, last.Edit) {
		return false
	}
	if len(phases) > 1 && last.At == phases[len(phases)-2].At+1 {
		return false // it was chosen earlier, and only put behind a resumption
	}
	wasFinished := len(phases) > 1 && desk.IsFinalPhaseName(phases[len(phases)-2].Value.AsNamed()[trait.ItemText].AsText())
	return !c.IsTicket || c.Machine.Phase(c.current) != workflow.Open || wasFinished
}

// sameDecision returns the entry of the phase log for somebody else's decision with the same status and values, if that was in force when
// the edit was made or came next. It returns nil otherwise.
func (c *statusChange) sameDecision() *record.Item {
	if c.IsStart(c.from, c.to) || c.Machine.Phase(c.from) == c.Machine.Phase(c.to) {
		return nil
	}
	phases := c.state.Fields[trait.FieldPhases].Items
	next := sort.Search(len(phases), func(i int) bool { return phases[i].When() > c.edit.Time })
	for _, phase := range phases[max(0, next-1):min(next+1, len(phases))] {
		differing := desk.ValuesSetBy(c.edit.Mutations)[c.state.ID]
		for _, row := range c.history() {
			if row.Edit == phase.Edit && row.To.Equal(differing[row.Field]) {
				delete(differing, row.Field)
			}
		}
		if len(differing) == 0 && phase.Author != c.edit.Author {
			return &phase
		}
	}
	return nil
}

// hasSameValues reports whether the record has every value that the edit sets, apart from the status.
func (c *statusChange) hasSameValues() bool {
	for field, value := range desk.ValuesSetBy(c.edit.Mutations)[c.state.ID] {
		if field != c.first.Field && !c.state.Shown(field).Equal(value) {
			return false
		}
	}
	return true
}

// hasPassed reports whether somebody else has made the same change and gone on: every way to the current status leads through the wanted
// one.
func (c *statusChange) hasPassed() bool {
	return c.LeadsTo(c.from, c.current, func(string, string) bool { return true }) &&
		!c.LeadsTo(c.from, c.current, func(_, to string) bool { return to != c.to })
}

// followRouteTaken chooses the workflow by which a change of a request's status is compared with what its author has missed. whole is the
// one with the way around the approval. A start on that way stays a start, and a request that was put to approvers did not take it.
func (c *statusChange) followRouteTaken(whole *workflow.Machine) {
	wasSubmitted := func(row record.Change) bool {
		_, _, asks := whole.Decision(row.To.AsText())
		return asks && row.Field == c.first.Field && row.Result != "" && row.Result != record.Parked
	}
	if c.Machine = whole; c.from != c.current && !c.IsStart(c.from, c.to) && slices.ContainsFunc(c.history(), wasSubmitted) {
		c.Machine = whole.RequiringApproval()
	}
}
