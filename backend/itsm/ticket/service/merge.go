package service

import (
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/desk/merging"
	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
)

// NotMergeable is the code of a merge that is not allowed.
const NotMergeable fault.Code = "not_mergeable"

// requireMergeTarget refuses to merge a ticket into one that this device does not have.
func requireMergeTarget(c *desk.GuardContext) (*record.Reason, error) {
	for i := range c.Mutations {
		if m := &c.Mutations[i]; m.Field == ticket.FieldMergedInto && len(m.Value) > 0 {
			if _, err := c.Desk.Find("desk.Change", m.Value.AsRef()); err != nil {
				return nil, err
			}
		}
	}
	return nil, nil
}

// refuseMerge returns the reason why a ticket cannot be merged into another one, or nil. It refuses a merge cycle, the merge of an open
// ticket into a resolved or closed one, and a target that is not a ticket, is archived, moved or at another site, has a different
// restriction, or meets a MergeObstacle. A missing target is accepted, because it may not be synced yet.
func refuseMerge(d *desk.Desk, r record.Reader, mutations []record.Mutation) (*record.Reason, error) {
	for i := range mutations {
		m := &mutations[i]
		if m.Field != ticket.FieldMergedInto || len(m.Value) == 0 {
			continue
		}
		state, err := r.Committed(m.Record)
		if err != nil {
			return nil, err
		}
		if former, _ := conversion.In(mutations); former == m.Record {
			continue // see guardConversion
		}
		other, err := r.Committed(m.Value.AsRef())
		if err != nil || state == nil || other == nil || !ticket.IsTicket(state.Kind) {
			return nil, err
		}
		refuse := func(message i18n.Text) (*record.Reason, error) {
			return record.NewReason(NotMergeable, message, nil), nil
		}
		switch makesCycle, err := lineage.WouldCreateMergeCycle(r, state.ID, other.ID); {
		case err != nil:
			return nil, err
		case makesCycle:
			return refuse(i18n.T(
				"ticket.mergeCycle", "These tickets are already merged. To merge them in the other direction, undo that merge first.",
			))
		case !ticket.IsTicket(other.Kind):
			return refuse(i18n.T(
				"ticket.mergeTargetNotTicket", "A ticket can only be merged into another ticket. Link the two records instead.",
			))
		case other.Archived && !other.IsPlaceholder():
			records := d.RecordsFrom(r)
			return record.NewReason(NotMergeable, archivedTargetMessage(records, other), nil), records.Err()
		case sitemove.MovedTo(other) != "":
			return refuse(i18n.T(
				"ticket.mergeTargetMoved",
				"The target ticket was moved to another site. Move this ticket to that site, then merge the tickets.",
			))
		case other.IsPlaceholder() || other.RestrictedTo() != state.RestrictedTo():
			return refuse(i18n.T(
				"ticket.mergeAcrossRestrictions",
				"The two tickets are not restricted to the same team. Give both the same restriction, or link them instead.",
			))
		case other.Space != state.Space:
			return refuse(i18n.T(
				"ticket.mergeAcrossSites", "The two tickets belong to different sites. Move one to the other's site, then merge them.",
			))
		}
		records := d.RecordsFrom(r)
		if further := MergeTargets(records, other); len(further) > 0 {
			other = further[len(further)-1].Ticket
		}
		if err := records.Err(); err != nil {
			return nil, err
		}
		// Choosing between the targets of two concurrent merges combines nothing new, and must always be possible.
		merges := state.Fields[m.Field].Values
		isSettling := slices.ContainsFunc(merges, func(held record.Held) bool { return held.Value.Equal(m.Value) })
		if why := merging.MergeObstacle(d, state, other); !why.IsZero() && !isSettling {
			return refuse(why)
		}
		if hidesOpenTicket(d, state, other) {
			return refuse(i18n.T(
				"ticket.mergeTargetClosed",
				"An open ticket cannot be merged into one that is resolved or closed. Reopen that ticket first, or link the two.",
			))
		}
	}
	return nil, nil
}

// archivedTargetMessage says what to do about an archived target. Restoring is no advice for one that a later import has replaced.
func archivedTargetMessage(records *desk.RecordCache, target *record.State) i18n.Text {
	if replacement := records.ReplacementOf(target); replacement != nil && replacement.Text(record.FieldNumber) != "" {
		return i18n.T(
			"ticket.mergeTargetReplaced",
			"The import of the target ticket was undone, and {{.number}} replaces it. Merge this ticket, or its replacement, into that.",
			"number", replacement.Text(record.FieldNumber),
		)
	}
	if desk.IsUndoneImport(target) {
		return i18n.T(
			"ticket.mergeTargetUndone",
			"The import of the target ticket was undone. If the file was imported again, merge the new tickets. If not, restore it first.",
		)
	}
	return i18n.T("ticket.mergeTargetArchived", "The target ticket is archived. Restore it first.")
}

// hidesOpenTicket reports whether a merge would take an open ticket out of every queue, because the work on its target has ended.
func hidesOpenTicket(d *desk.Desk, state, target *record.State) bool {
	ended := func(candidate *record.State) bool {
		return candidate.Archived || desk.IsFinalPhaseName(d.Phase(candidate.Kind, candidate.Text(trait.FieldStatus)))
	}
	return ended(target) && !ended(state)
}

// orderObstacle refuses to merge an order into anything but a repetition of it, because its requester would be told that it was approved
// and fulfilled when the other ticket is.
func orderObstacle(d *desk.Desk, duplicate, target *record.State) i18n.Text {
	differs := func(field string) bool { return !duplicate.Shown(field).Equal(target.Shown(field)) }
	ordered := []string{trait.FieldCaller, trait.FieldService, trait.FieldForm, trait.FieldAnswers, trait.FieldDescription}
	switch {
	case !approvals.IsOrder(d, duplicate):
	case !approvals.IsOrder(d, target):
		return i18n.T(
			"ticket.mergeHidesOrder",
			"{{.order}} needs its own approval or fulfilment, which {{.target}} cannot replace. Merge the other way round, or link them.",
			"order", d.NumberOrTitle(duplicate), "target", d.NumberOrTitle(target),
		)
	case slices.ContainsFunc(ordered, differs):
		return i18n.T(
			"ticket.mergeTwoOrders",
			"{{.order}} and {{.target}} are different orders, and each is approved and fulfilled on its own. Link them, or cancel one.",
			"order", d.NumberOrTitle(duplicate), "target", d.NumberOrTitle(target),
		)
	}
	return i18n.Text{}
}

// isReverseMerge reports whether an edit only merges two tickets that somebody else has meanwhile merged the other way round. Both
// wanted one ticket, so nobody has to review it.
func isReverseMerge(r record.Reader, e *record.Edit) (bool, error) {
	if len(e.Mutations) != 1 || e.Unreadable != "" {
		return false, nil
	}
	m := &e.Mutations[0]
	if m.Op != record.OpSet || m.Field != ticket.FieldMergedInto || len(m.Value) == 0 || m.Value.AsRef() == m.Record {
		return false, nil
	}
	return lineage.WouldCreateMergeCycle(r, m.Record, m.Value.AsRef())
}
