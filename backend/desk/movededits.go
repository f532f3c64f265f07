package desk

import (
	"cmp"
	"slices"

	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/succession"
	"holdfast/backend/engine/trait"
)

// FollowMove returns a moved ticket as it is at its new site, and a copy of a parked edit that applies there. It returns its arguments
// if the ticket was not moved or this device cannot read it there, and for another move or a vote.
func (d *Desk) FollowMove(old *record.State, parked *record.Edit) (*record.State, *record.Edit, error) {
	staysBehind := func(m record.Mutation) bool { return m.Field == sitemove.FieldMovedTo || m.Field == trait.FieldVotes }
	if sitemove.MovedTo(old) == "" || slices.ContainsFunc(parked.Mutations, staysBehind) {
		return old, parked, nil
	}
	_, here, err := sitemove.Destination(d.Views(), old)
	if here == nil || here.IsPlaceholder() || !KeepsRestriction(old, here) {
		return old, parked, err
	}
	followed := *parked
	followed.Mutations = nil
	for _, m := range parked.Mutations {
		if m.Record == old.ID {
			if HasAllEntries(old, []record.Mutation{m}) || d.isOvertakenStart(here, &m) { // the leader copies the entries
				continue
			}
			m.Record, m.Seen = here.ID, seenAfterMove(old, here, &m)
		}
		followed.Mutations = append(followed.Mutations, m)
	}
	return d.FollowMove(here, &followed)
}

// SettlesFollowedEdit reports whether e marks a parked edit as applied at a ticket's new site, by the first edit of e's action.
func SettlesFollowedEdit(e *record.Edit) bool {
	return e.IsEffect() && e.Action != "settle" && len(e.Mutations) > 0 && e.Mutations[0].Op == record.OpSettle
}

// isOvertakenStart reports whether m only began work, but would now undo a decision.
func (d *Desk) isOvertakenStart(state *record.State, m *record.Mutation) bool {
	rules, current := d.statusRules(state), state.Text(m.Field)
	return m.Op == record.OpTransition && rules.machine != nil && rules.isStart(m.From, m.Value.AsText()) &&
		!rules.differOnlyByStarts(m.From, current)
}

// seenAfterMove translates what the author of m saw. The arrival stands for the values that the ticket left with, so a value that was
// set at the new site is not overwritten.
func seenAfterMove(old, here *record.State, m *record.Mutation) []record.EditID {
	// An erasure has replaced the origin, and must be recognised at the new site.
	sawLastValue := slices.Contains(m.Seen, old.Origin(m.Field).Edit) || old.Shown(m.Field).IsErased()
	if (m.Op == record.OpSet || m.Op == record.OpText) && sawLastValue {
		return []record.EditID{here.Created.Edit}
	}
	return nil
}

// LateEditDrafts returns the drafts that apply, at its new site and in its author's name, the oldest edit that reached a record after it
// had moved. The values merge as if the record had stayed. A decision that met another, an edit that its author could not make now,
// and their later edits stay parked for review.
func LateEditDrafts(d *Desk, old *record.State) ([]record.Draft, error) {
	here, err := lineage.Follow(d.Views(), old, lineage.Move)
	if err != nil || here == old || d.spaces == nil || slices.ContainsFunc(d.tentative(old.ID), isErasure) { // it may concern a late edit
		return nil, err
	}
	var late []*record.Edit
	isOfOld := func(m record.Mutation) bool { return m.Record == old.ID }
	err = d.spaces.EachParkedIn(old.Space, func(e *record.Edit, o *record.Outcome) {
		if o.Reason != nil && o.Reason.Code == string(ReasonMoved) && slices.ContainsFunc(e.Mutations, isOfOld) &&
			!slices.ContainsFunc(d.tentative(e.Mutations[0].Record), func(other *record.Edit) bool { return other.ResolvesParked(e.ID) }) {
			late = append(late, e)
		}
	})
	slices.SortFunc(late, func(a, b *record.Edit) int { return cmp.Or(cmp.Compare(a.Time, b.Time), a.ID.Compare(b.ID)) })
	awaitsReview := map[record.ID]bool{}
	for _, e := range late {
		if !awaitsReview[e.Author] && isUncontested(d.Records(), old, e) {
			author := Actor{Person: e.Author, Site: e.Space.Site()}
			drafts, refusal := d.RetryDrafts(author, []*record.Edit{e}, ownCorrections(old, here, e)...)
			if refusal == nil {
				return drafts, err
			}
		}
		awaitsReview[e.Author] = true
	}
	return nil, err
}

// isUncontested reports whether an edit is a whole action on a moved record that only changes values, and that replaces no decision which
// its author had not seen.
func isUncontested(records *RecordCache, old *record.State, e *record.Edit) bool {
	d, document := records.desk, records.desk.hooks.documentOf(e.Mutations)
	ordinary := []record.Op{record.OpSet, record.OpText, record.OpAdd, record.OpRemove, record.OpAppend, record.OpTransition}
	return e.First.IsZero() && !slices.ContainsFunc(e.Mutations, func(m record.Mutation) bool {
		if document != nil && m.Record == document.Record {
			return false
		}
		seen := records.Get(m.Record)
		if seen == nil || m.Record != old.ID && document == nil || sitemove.IsMoveField(m.Field) || !slices.Contains(ordinary, m.Op) ||
			m.Writes(record.FieldRestrictedTo, succession.Field, conversion.FieldMergedInto, trait.FieldVotes) {
			return true
		}
		now := lineage.Current(records, seen, lineage.Move)
		if m.Op != record.OpTransition && (document == nil || m.Op != record.OpSet) &&
			!(d.hooks.isDecidedTogether(seen.Kind, m.Field) && d.hooks.isJointDecision(seen, e.Mutations)) {
			return false
		}
		left, current := seen.Origin(m.Field), now.Origin(m.Field)
		isAsSeen := len(seen.Shown(m.Field))+len(now.Shown(m.Field)) == 0 ||
			current.When() == left.When() && slices.Contains(m.Seen, left.Edit)
		isOwn := current.Author == e.Author && current.When() != left.When()
		isAnswered := slices.ContainsFunc(slices.Concat(now.Fields[trait.FieldReplies].Items, seen.Fields[trait.FieldReplies].Items),
			func(reply record.Item) bool {
				return reply.When() > left.When() && reply.Value.AsNamed()[trait.ItemExternal].AsFlag()
			})
		// A phone is told at once that its decision waits, and its node can apply it.
		return !isAsSeen && !isOwn || e.ID.HoldsClientActions() || m.Op == record.OpTransition && isAnswered
	})
}

// ownCorrections returns the values with which a late edit replaces those of its author's previous late edit. That one has another id at
// the new site, so the two would otherwise conflict. A text merges by its base instead.
func ownCorrections(old, here *record.State, e *record.Edit) (values []record.Pair) {
	for _, m := range e.Mutations {
		wasLateToo := func(seen record.EditID) bool { return seen.Device == e.ID.Device && seen != old.Origin(m.Field).Edit }
		held := here.Fields[m.Field].Values
		if m.Op == record.OpSet && len(held) == 1 && held[0].Author == e.Author && held[0].Edit != here.Created.Edit &&
			len(held[0].Merged) == 0 &&
			slices.ContainsFunc(m.Seen, wasLateToo) {
			values = append(values, record.Pair{Field: m.Field, Value: m.Value})
		}
	}
	return values
}
