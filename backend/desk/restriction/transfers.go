package restriction

import (
	"context"
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// ArchivedDocuments returns the archived records of a kind whose set field refers to the record id, such as the receipts of repeated
// actions. No list has them, so it reads all records, which is slow.
func ArchivedDocuments(d *desk.Desk, kind, field string, id record.ID) (states []*record.State, err error) {
	if d.Spaces() == nil {
		return nil, nil
	}
	err = d.Spaces().EachView(context.Background(), func(state *record.State) error {
		if state.Kind == kind && state.Archived && slices.Contains(state.Refs(field), id) {
			states = append(states, state)
		}
		return nil
	})
	return states, err
}

// mayHaveWork reports whether followUp may have something to do for a record.
func mayHaveWork(d *desk.Desk, state *record.State) bool {
	// A new placeholder has no work itself, but a postponed delivery may be waiting for it.
	return state.MayHaveCopies() || state.Envelope() != nil || len(d.RestrictionParents(state.Kind, state.Shown)) > 0
}

// hasLastingWork reports whether a record must be checked after a restart however long ago it changed.
func hasLastingWork(state *record.State) bool {
	return state.IsInTransit() || state.WasTransferred() || state.Envelope() != nil
}

// followUp returns the next system edits that a record's restriction calls for. They depend only on committed state, so a new leader
// continues where the last one stopped.
func followUp(d *desk.Desk, c *desk.JobContext, index *dependants) ([]record.Draft, error) {
	switch state := c.State; {
	case d.Spaces() == nil || state.IsPlaceholder():
		return nil, nil
	case state.Envelope() != nil:
		return openEnvelope(d, c)
	case !state.IsInTransit() && !state.Space.IsRestricted():
		if team, err := d.InheritedTeam(c.Reader, state); err != nil || team != (record.ID{}) {
			return []record.Draft{desk.InheritanceDraft(state, team)}, err
		}
	}
	drafts, err := ConfidentialTeamEdits(c.Reader, c.State.RestrictedTo())
	if err != nil || !c.State.MayHaveCopies() {
		return drafts, err
	}
	moving, err := moveDrafts(d, c, index)
	return append(drafts, moving...), err
}

// ConfidentialTeamEdits returns the system edit that marks a team as holding restricted records, unless it is marked or id is zero.
func ConfidentialTeamEdits(r record.Reader, id record.ID) ([]record.Draft, error) {
	if id == (record.ID{}) {
		return nil, nil
	}
	team, err := r.Committed(id)
	if err != nil || team == nil || team.Shown(identity.FieldHoldsRestricted).AsFlag() {
		return nil, err
	}
	flag := team.SetMutation(identity.FieldHoldsRestricted, record.Flag(true))
	return []record.Draft{desk.SystemDraft(team.Space, desk.ActionUpsert, []record.Mutation{flag})}, nil
}

// moveDrafts returns the edits that clear the copies which a record has left behind, and transfer it if it is in transit. A record returns
// to a space only after its earlier copy there is cleared. They also keep its number in step with its placeholder.
func moveDrafts(d *desk.Desk, c *desk.JobContext, index *dependants) ([]record.Draft, error) {
	current := c.State
	copies, err := d.Spaces().Copies(current.ID)
	if err != nil {
		return nil, err
	}
	drafts := placeholderNumberDrafts(current, copies)
	var atDestination *record.State
	isDestinationClear := true
	for _, other := range copies {
		if other.Space == current.Destination() {
			atDestination = other
		}
		if !isLeftBehind(other, current) {
			continue
		}
		clearing, isClear, err := clearingDrafts(d, c, index, other)
		if err != nil {
			return nil, err
		}
		drafts, isDestinationClear = append(drafts, clearing...), isDestinationClear && (isClear || other != atDestination)
	}
	if !current.IsInTransit() || !isDestinationClear {
		return drafts, nil
	}
	history, err := d.Spaces().HistoryIn(current.Space, current.ID)
	if err != nil {
		return nil, err
	}
	report, err := reportLifted(d, c.Reader, current, history)
	return append(append(drafts, report...), record.TransferDraft(current, atDestination, history, generation(d))), err
}

// clearingDrafts returns the next edits for the copy that a record has left behind, and whether nothing remains to be done. Late edits are
// delivered first. Then the records that belong to it follow, and the copy's fields are erased. While deliveries or files are outstanding,
// it postpones the record to a later round.
func clearingDrafts(
	d *desk.Desk, c *desk.JobContext, index *dependants, left *record.State,
) (drafts []record.Draft, isClear bool, err error) {
	late, err := lateEdits(d, left)
	if err != nil {
		return nil, false, err
	}
	for _, pending := range late.undelivered {
		delivering, err := deliveryDrafts(d, c, pending.draft, pending.delivery)
		if err != nil {
			return nil, false, err
		}
		drafts = append(drafts, delivering...)
	}
	if len(late.undelivered) > 0 {
		c.Round.Postpone(left.ID) // a delivery to another record does not queue this one again
		return drafts, false, nil
	}
	if !left.IsPlaceholder() {
		if drafts, err = followerDrafts(d, c, index, left); err != nil {
			return nil, false, err
		}
	}
	fields, files := left.FieldsToVacate(), map[string][]record.Hash{}
	for _, field := range fields {
		files[field] = left.Files(field)
	}
	for _, e := range late.parked {
		field := e.Mutations[slices.IndexFunc(e.Mutations, func(m record.Mutation) bool { return m.Record == left.ID })].Field
		if files[field] = append(files[field], e.Blobs...); !slices.Contains(fields, field) {
			fields = append(fields, field)
		}
	}
	isClear = len(fields) == 0
	awaited := left.AwaitedFiles()
	if len(awaited) > 0 {
		c.Round.Postpone(left.ID) // a file's arrival changes no record
	}
	if isClear && slices.ContainsFunc(awaited, d.Spaces().HasBlob) {
		fields, files[attachment.Field] = []string{attachment.Field}, awaited
	}
	// Fields with files come first, because erasing another field may also erase the late edit that names them.
	slices.SortStableFunc(fields, func(a, b string) int { return len(files[b]) - len(files[a]) })
	var destination []byte
	if len(fields) > 0 && len(left.SealedDestination()) == 0 {
		if destination, err = sealDestination(d, c.State); err != nil {
			return nil, false, err
		}
	}
	for _, field := range fields {
		leaving, err := sortFiles(d, index, left, files[field])
		if err != nil {
			return nil, false, err
		}
		drafts, destination = append(drafts, record.VacateDraft(left, field, leaving, destination)), nil
	}
	return drafts, isClear, nil
}

// sortFiles divides the files of a copy that was left behind into those that can leave its space now, those that other records there still
// use, and those that this device has not received yet.
func sortFiles(d *desk.Desk, index *dependants, left *record.State, files []record.Hash) (record.LeavingFiles, error) {
	var sorted record.LeavingFiles
	for _, file := range files {
		isShared, err := index.isFileShared(d, file, left)
		switch {
		case err != nil:
			return sorted, err
		case isShared:
			sorted.Shared = append(sorted.Shared, file)
		case d.Spaces().HasBlob(file):
			sorted.Unused = append(sorted.Unused, file)
		default:
			sorted.Awaited = append(sorted.Awaited, file)
		}
	}
	return sorted, nil
}

// followerDrafts returns the edits that give the restriction of a transferred record to the records that belong to it. One that has a
// restriction of its own keeps it.
func followerDrafts(d *desk.Desk, c *desk.JobContext, index *dependants, left *record.State) ([]record.Draft, error) {
	children, err := index.childrenOf(d, left.ID)
	if err != nil {
		return nil, err
	}
	var drafts []record.Draft
	team := c.State.Space.Team()
	for _, id := range children {
		child, err := c.Reader.Committed(id)
		if err != nil {
			return nil, err
		}
		if child == nil || child.IsPlaceholder() || !d.IsRestrictable(child.Kind) {
			continue
		}
		if has := child.Destination().Team(); has != team && (has == record.ID{} || has == left.Space.Team()) {
			drafts = append(drafts, desk.InheritanceDraft(child, team))
		}
	}
	return drafts, nil
}

// lateEditSet holds the parked edits of a copy that was left behind, and those of their parts that have not reached the current copies yet.
type lateEditSet struct {
	parked      []*record.Edit
	undelivered []pendingDelivery
}

// pendingDelivery is the part of a parked edit that must be saved again in one space.
type pendingDelivery struct {
	draft    record.Draft
	delivery record.Delivery
}

// lateEdits returns the parked edits of a copy that was left behind, and their parts that are not delivered yet. It omits edits made for a
// restriction that never took effect or was lifted, because their authors did not mean them for the record's present readers.
func lateEdits(d *desk.Desk, left *record.State) (lateEditSet, error) {
	var late lateEditSet
	var reasons []*record.Reason
	err := d.Spaces().EachParkedIn(left.Space, func(e *record.Edit, o *record.Outcome) {
		concerns := slices.ContainsFunc(e.Mutations, func(m record.Mutation) bool { return m.Record == left.ID && !m.Op.Redacts() })
		stays := o.Reason == nil || o.Reason.Code == desk.ReasonNotRestricted || o.Reason.Code == record.ReasonLifted
		if concerns && !stays && !e.IsReservation() && !e.IsTransfer() {
			late.parked, reasons = append(late.parked, e), append(reasons, o.Reason)
		}
	})
	for i := 0; i < len(late.parked) && err == nil; i++ {
		var parts []pendingDelivery
		parts, err = undeliveredParts(d, late.parked[i], reasons[i])
		late.undelivered = append(late.undelivered, parts...)
	}
	return late, err
}

// deliveryPart identifies the part of a late edit that begins with a record.
func deliveryPart(e *record.Edit, first record.ID) record.ID {
	return uuid.NewSHA1(first, []byte(e.ID.String()))
}

// undeliveredParts splits a parked edit by the spaces that its records are in now, and returns the parts that have no receipt. New records
// go with the first record that was transferred. An edit that was parked for another reason than being late is delivered for review only.
func undeliveredParts(d *desk.Desk, e *record.Edit, reason *record.Reason) ([]pendingDelivery, error) {
	delivery, wasDelivered := record.DeliveryIn(e.Mutations)
	if !wasDelivered {
		delivery = record.Delivery{Original: e.ID, Time: e.Time}
	}
	if reason.Code != desk.ReasonLate {
		delivery.Refusal = reason
	}
	mutations := e.WithoutRoutingNotes().Mutations
	spaces, forNew := map[record.ID]record.Space{}, e.Space
	for i := range mutations {
		state, err := d.Store().Committed(mutations[i].Record)
		if err != nil {
			return nil, err
		}
		if state != nil && !state.IsPlaceholder() {
			if spaces[state.ID] = state.Space; forNew == e.Space {
				forNew = state.Space
			}
		}
	}
	var parts []pendingDelivery
	for _, m := range mutations {
		space, exists := spaces[m.Record]
		if !exists {
			space = forNew
		}
		at := slices.IndexFunc(parts, func(p pendingDelivery) bool { return p.draft.Space == space })
		if at < 0 {
			delivery.Part = deliveryPart(e, m.Record)
			draft := record.Draft{Space: space, Author: e.Author, OnBehalfOf: e.OnBehalfOf, Action: e.Action}
			at, parts = len(parts), append(parts, pendingDelivery{draft, delivery})
		}
		parts[at].draft.Mutations = append(parts[at].draft.Mutations, m)
	}
	var undelivered []pendingDelivery
	for _, p := range parts {
		receipt, err := d.Store().Committed(p.delivery.ReceiptID())
		if err != nil {
			return nil, err
		}
		if p.draft.Blobs = attachment.Blobs(p.draft.Mutations); receipt == nil {
			undelivered = append(undelivered, p)
			continue
		}
		notices, err := noticesOfLateEdit(d, e, p)
		if err != nil {
			return nil, err
		}
		undelivered = append(undelivered, notices...)
	}
	return undelivered, nil
}
