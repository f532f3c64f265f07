package service

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/continuity/major"
	"holdfast/backend/itsm/continuity/outage"
)

// OutageUpdates returns the public status updates of an outage record, oldest first. It leaves out those that call the outage ongoing
// although they were written after its end was announced. r.Err reports a history that cannot be read.
func OutageUpdates(r *desk.RecordCache, state *record.State) []outage.Update {
	return withoutOutdated(r, state, false, isWrittenAfter)
}

// UpdatesToSend is like OutageUpdates, but also leaves out those that only arrived after the end was announced, because an email cannot
// take its place in the past. committedOnly ignores tentative edits.
func UpdatesToSend(r *desk.RecordCache, state *record.State, committedOnly bool) []outage.Update {
	return withoutOutdated(r, state, committedOnly, func(update, final outage.Update) bool {
		return isWrittenAfter(update, final) || final.Commit != 0 && (update.Commit == 0 || update.Commit > final.Commit)
	})
}

func isWrittenAfter(update, final outage.Update) bool { return update.At.After(final.At) }

// withoutOutdated returns a record's updates without those that call the outage ongoing and follow an announcement of its end.
func withoutOutdated(
	r *desk.RecordCache, state *record.State, committedOnly bool, follows func(update, final outage.Update) bool,
) []outage.Update {
	updates := writtenUpdates(r, state, committedOnly)
	end, related := state.Time(trait.FieldEnd), CombinedOutage(r, state).Records
	if majors := r.Linked(major.Kind, state); end.IsZero() && len(majors) > 0 { // the leader may have yet to end it
		if primary := declarationOf(r, majors[0]).group()[0]; primary.isPubliclyOver() && primary.leavesOver(state) {
			end, related = primary.end().Time(), r.Linked(outage.Kind, primary.State)
		}
	}
	if end.IsZero() {
		return updates
	}
	all := slices.Clone(updates)
	for _, other := range related {
		if other.ID != state.ID {
			all = append(all, writtenUpdates(r, other, committedOnly)...)
		}
	}
	finals := slices.DeleteFunc(all, func(u outage.Update) bool { return !u.HasEnded(u.At) || clock.Later(u.At, u.To).Before(end) })
	return slices.DeleteFunc(updates, func(update outage.Update) bool {
		return !update.HasEnded(update.At) && slices.ContainsFunc(finals, func(final outage.Update) bool { return follows(update, final) })
	})
}

// settleConcurrentUpdates keeps the status updates of people who were apart from conflicting. The newest counts, except that a final
// update outranks one that calls the outage ongoing. A direct edit of a field may be a correction, so people decide that.
func settleConcurrentUpdates(c *desk.EffectContext) (mutations []record.Mutation) {
	isPosted := c.Edit.Action == outage.ActionUpdate || c.Edit.Action == outage.ActionAlign
	if c.State.Kind != outage.Kind || !isPosted {
		return nil
	}
	before, err := c.Reader.Committed(c.State.ID)
	if err != nil || before == nil {
		return nil
	}
	isOutdated := outage.IsProgressReport(c.Edit.Action, c.Edited) && outage.FromRecord(before).HasEnded(c.Edit.Time.Time())
	isFinal := outage.HasEnd(c.State) && !outage.HasEnd(before)
	for _, name := range []string{outage.FieldMessage, outage.FieldNextUpdate, trait.FieldEnd} {
		field, earlier := c.State.Fields[name], before.Fields[name].Values
		own := slices.IndexFunc(field.Values, func(held record.Held) bool { return held.Edit == c.Edit.ID })
		if own < 0 || len(earlier) == 0 {
			continue
		}
		candidates := field.Values
		switch {
		case isOutdated:
			candidates = earlier
		case isFinal:
			candidates = field.Values[own : own+1]
		case earlier[0].On != 0 && earlier[0].Edit.Device == c.Edit.ID.Device:
			// A settled value bears the id of the edit that lost, so that author's next edit replaces it unseen.
			candidates = slices.Concat(candidates, earlier)
		}
		newest := slices.MaxFunc(candidates, func(a, b record.Held) int { return cmp.Compare(a.When(), b.When()) })
		if len(field.Conflicts()) > 0 || !newest.Value.Equal(c.State.Shown(name)) {
			m := c.State.SetMutation(name, newest.Value)
			m.By, m.On = newest.Author, newest.When()
			mutations = append(mutations, m)
		}
	}
	return mutations
}

// overSince returns when a major incident, or the declaration that it follows, was restored or ended. It is zero while it is ongoing.
func overSince(records *desk.RecordCache, state *record.State) time.Time {
	since := major.InactiveSince(state)
	if since.IsZero() && declarationOf(records, state).times().decided == 0 { // the leader may have yet to align it
		return major.InStateSince(Declarations(records, state)[0], major.Resolved)
	}
	return since
}

// isOutdatedReply reports whether an edit tells a requester of the progress of a major incident that is over by now. The update stays in
// that incident's timeline.
func isOutdatedReply(d *desk.Desk, r record.Reader, e *record.Edit) (bool, error) {
	if len(e.Mutations) != 1 || e.Mutations[0].Field != trait.FieldReplies || len(e.Mutations[0].Base) == 0 {
		return false, nil
	}
	records := d.RecordsFrom(r)
	state := records.Get(e.Mutations[0].Base.AsRef())
	// In another space, the author's own later decision may have been committed first.
	return state != nil && state.Kind == major.Kind && !isRejected(state) && !overSince(records, state).IsZero() &&
		(major.IsOngoing(state) || state.Origin(trait.FieldStatus).Author != e.Author), records.Err()
}
