package service

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/desk"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/itsm/ticket/visit"
	"holdfast/backend/service/task"
)

// parentOf returns the record that a task, a visit, a part or a merged ticket belongs to, or zero for any other record.
func parentOf(state *record.State) record.ID {
	if state.Kind == asset.Asset {
		return state.Ref(asset.FieldParent)
	}
	return cmp.Or(state.Shown(task.FieldFor).AsRef(), state.Shown(visit.FieldFor).AsRef(), state.Ref(ticket.FieldMergedInto))
}

// childRecords returns the committed, unarchived records of a kind whose field refers to the record to, sorted by id. It finds them in the
// list index, and also checks recent, a record that has just changed and may not be indexed yet.
func childRecords(d *desk.Desk, r record.Reader, kind, field string, to, recent record.ID) ([]*record.State, error) {
	ids := append(d.Having(kind, map[string][]string{field: {to.String()}}), recent)
	slices.SortFunc(ids, func(a, b record.ID) int { return bytes.Compare(a[:], b[:]) })
	var found []*record.State
	for _, id := range slices.Compact(ids) {
		state, err := r.Committed(id)
		if err != nil {
			return nil, err
		}
		if state != nil && !state.Archived && state.Shown(field).AsRef() == to {
			found = append(found, state)
		}
	}
	return found, nil
}

// childrenWithFormer is childRecords for a record together with those from which it was converted.
func childrenWithFormer(d *desk.Desk, r record.Reader, kind, field string, of *record.State, recent record.ID) ([]*record.State, error) {
	var all []*record.State
	for _, parent := range lineage.WithFormer(r, of) {
		children, err := childRecords(d, r, kind, field, parent.ID, recent)
		if err != nil {
			return nil, err
		}
		all = append(all, children...)
	}
	return all, nil
}

// moveChildren returns the system edits that follow a record's move to another site: they move its tasks, parts and merged tickets, and
// add a note about each finished visit to here, its record at the new site. The visits stay in the timesheet of the site that made
// them. recent is a child that the lists may not have yet.
func moveChildren(d *desk.Desk, r record.Reader, old, here *record.State, recent record.ID) ([]record.Draft, error) {
	tasks, err := childrenWithFormer(d, r, task.Task, task.FieldFor, old, recent)
	if err != nil {
		return nil, err
	}
	var moves []record.Mutation
	for _, child := range tasks {
		if child.Space == old.Space && sitemove.MovedTo(child) == "" && len(moves) < maxCopyItems {
			moves = append(moves, moveMutations(child.ID, here.Space.Site())...)
		}
	}
	var drafts []record.Draft
	if len(moves) > 0 {
		drafts = append(drafts, desk.SystemDraft(old.Space, desk.ActionMoveTasks, moves))
	}
	parts, err := childRecords(d, r, asset.Asset, asset.FieldParent, old.ID, recent)
	if err != nil {
		return nil, err
	}
	if ticket.IsTicket(old.Kind) {
		if parts, err = childrenWithFormer(d, r, old.Kind, ticket.FieldMergedInto, old, recent); err != nil {
			return nil, err
		}
	}
	for _, part := range parts { // each has its own edit, because a person may move it elsewhere first
		if desk.IsMovable(d.Kinds(), part.Kind) && !conversion.IsFormer(part) && part.Space == old.Space && sitemove.MovedTo(part) == "" {
			drafts = append(drafts, desk.SystemDraft(old.Space, desk.ActionMoveTasks, moveMutations(part.ID, here.Space.Site())))
		}
	}
	visits, err := childrenWithFormer(d, r, visit.Visit, visit.FieldFor, old, recent)
	if err != nil {
		return nil, err
	}
	for _, child := range visits {
		report := visit.Read(child)
		summary, seed := report.Summary(d.Locale(), old.Space.Site()), report.SummarySeed(old.Space.Site())
		note := []record.Mutation{{
			Op: record.OpAppend, Record: here.ID, Field: trait.FieldNotes, Item: uuid.NewSHA1(child.ID, seed),
			Value: record.Named(map[string]record.Value{trait.ItemText: record.Text(summary)}), By: report.Technician, On: report.Left,
		}}
		if report.Left != 0 && !visit.IsStockIssue(child) && !desk.HasAllEntries(here, note) {
			drafts = append(drafts, desk.SystemDraft(here.Space, desk.ActionCopyEntries, note))
		}
	}
	return drafts, nil
}

// namesCompanion reports whether a field refers to a record with which its own moves: a parent, a merge's target or a task's predecessor.
func namesCompanion(kind, field string) bool {
	return field == task.FieldFor || field == task.FieldAfter || field == ticket.FieldMergedInto ||
		kind == asset.Asset && field == asset.FieldParent
}

// remapCompanions makes an arriving record refer to those with which it moves by their ids at the new site.
func remapCompanions(r record.Reader, kind string, mutations []record.Mutation) error {
	for i := range mutations {
		m := &mutations[i]
		if !namesCompanion(kind, m.Field) {
			continue
		}
		named, err := r.Committed(m.Value.AsRef())
		if err != nil {
			return err
		}
		if named = lineage.Current(r, named, lineage.Conversion); named == nil || sitemove.MovedTo(named) == "" {
			continue
		}
		id, _, err := sitemove.Destination(r, named)
		if err != nil {
			return err
		}
		m.Value = record.Ref(id)
	}
	return nil
}
