package offline

import (
	"cmp"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/succession"
	"holdfast/backend/engine/trait"
)

// FollowRecord returns the record in which one continues after conversions and moves, as far as this device can read it, and a copy of a
// parked edit that applies there, with the equivalent statuses. A vote stays behind, and so does a move of a record that has moved.
func FollowRecord(d *desk.Desk, old *record.State, parked *record.Edit) (*record.State, *record.Edit, error) {
	next, err := lineage.Next(d.Views(), old, lineage.Same)
	staysBehind := func(m record.Mutation) bool {
		return m.Field == trait.FieldVotes || m.Field == sitemove.FieldMovedTo && sitemove.MovedTo(old) != ""
	}
	if next == nil || next.IsPlaceholder() || !desk.KeepsRestriction(old, next) || slices.ContainsFunc(parked.Mutations, staysBehind) {
		return old, parked, err
	}
	followed := *parked
	followed.Mutations = nil
	for _, m := range parked.Mutations {
		if m.Record == old.ID {
			if desk.HasAllEntries(old, []record.Mutation{m}) || old.Kind == next.Kind &&
				d.IsOvertakenStart(next, &m) { // entries follow anyway
				continue
			}
			m.Record, m.Seen = next.ID, lineage.SeenAfterCopy(old, next, &m)
			if m.Op == record.OpTransition && old.Kind != next.Kind {
				translateTransition(d, old, next, &m)
			}
		}
		followed.Mutations = append(followed.Mutations, m)
	}
	return FollowRecord(d, next, &followed)
}

// translateTransition makes a transition of a converted ticket lead to the equivalent status of its next record, if there is one.
func translateTransition(d *desk.Desk, old, next *record.State, m *record.Mutation) {
	from, hadWorkflow := d.WorkflowOf(old)
	if to, hasWorkflow := d.WorkflowOf(next); hadWorkflow && hasWorkflow {
		if status, exists := to.Equivalent(from, m.Value.AsText()); exists {
			m.From, m.Value = next.Text(m.Field), record.Text(status)
		}
	}
}

// SettlesFollowedEdit reports whether e marks a parked edit as applied at a ticket's new site, by the first edit of e's action.
func SettlesFollowedEdit(e *record.Edit) bool {
	return e.IsEffect() && e.Action != "settle" && len(e.Mutations) > 0 && e.Mutations[0].Op == record.OpSettle
}

// LateEditDrafts returns the drafts that apply, at its new site and in its author's name, the oldest edit that reached a record after it
// had moved. The values merge as if the record had stayed. A decision that met another, an edit that its author could not make now,
// and their later edits stay parked for review.
func LateEditDrafts(d *desk.Desk, old *record.State) ([]record.Draft, error) {
	here, err := lineage.Follow(d.Views(), old, lineage.Move)
	if err != nil || here == old || d.Spaces() == nil ||
		slices.ContainsFunc(d.TentativeEdits(old.ID), erasure.IsErasure) { // it may concern a late edit
		return nil, err
	}
	var late []*record.Edit
	isOfOld := func(m record.Mutation) bool { return m.Record == old.ID }
	err = d.Spaces().EachParkedIn(old.Space, func(e *record.Edit, o *record.Outcome) {
		if o.Reason != nil && o.Reason.Code == string(desk.ReasonMoved) && slices.ContainsFunc(e.Mutations, isOfOld) &&
			!slices.ContainsFunc(
				d.TentativeEdits(e.Mutations[0].Record), func(other *record.Edit) bool { return other.ResolvesParked(e.ID) },
			) {
			late = append(late, e)
		}
	})
	slices.SortFunc(late, func(a, b *record.Edit) int { return cmp.Or(cmp.Compare(a.Time, b.Time), a.ID.Compare(b.ID)) })
	awaitsReview := map[record.ID]bool{}
	for _, e := range late {
		if !awaitsReview[e.Author] && isUncontested(d.Records(), old, e) {
			author := desk.Actor{Person: e.Author, Site: e.Space.Site()}
			drafts, refusal := RetryDrafts(d, author, []*record.Edit{e}, ownCorrections(old, here, e)...)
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
func isUncontested(records *desk.RecordCache, old *record.State, e *record.Edit) bool {
	d, document := records.Desk(), documentOf(records.Desk(), e.Mutations)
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
			!(isDecidedTogether(d, seen.Kind, m.Field) && isJointDecision(d, seen, e.Mutations)) {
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

// parkEditOfMoved parks an edit of a record that has moved, for LateEditDrafts. An edit of texts that were erased since passes, because it
// becomes notes, which follow the record by themselves.
func parkEditOfMoved(c *desk.GuardContext) (*record.Reason, error) {
	reason, err := c.Desk.RefuseEditOfMoved(c.Reader, c.Author, c.Mutations)
	if reason != nil && !slices.ContainsFunc(c.Mutations, func(m record.Mutation) bool {
		state, _ := c.Reader.Committed(m.Record)
		return !desk.IsAllowedAfterMove(&m) &&
			(state == nil || m.Op == record.OpTransition || len(erasure.ErasedFields(c.Desk, state, &m)) == 0)
	}) {
		return nil, err
	}
	if _, converts := conversion.In(c.Mutations); reason != nil && converts {
		return record.NewReason(desk.ReasonMoved, i18n.T(
			"desk.movedBeforeConversion",
			"The ticket was moved to {{.site}} before this conversion was committed. Apply it on a device that syncs both sites. That also keeps what was written after the conversion.",
			"site", reason.Args["site"],
		), reason.Args), err
	}
	return reason, err
}
