package service

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket/visit"
	"holdfast/backend/service/task"
)

// ParentOf gives the record that a task or a visit is for; zero for all others.
func ParentOf(state *record.State) record.ID {
	return cmp.Or(state.Shown(task.FieldFor).AsRef(), state.Shown(visit.FieldFor).AsRef())
}

// belonging gives the committed records of a kind that name another one in a field, in the order of their ids. noted is one that the lists may not have yet.
func belonging(d *desk.Desk, r record.Reader, kind, field string, to, noted record.ID) ([]*record.State, error) {
	ids := append(d.Having(kind, map[string][]string{field: {to.String()}}), noted)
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

// goAlong sends the tasks of a record after it once it has arrived, and tells the new site of its visits. These stay in the sheet of times of the site that
// made them.
func goAlong(d *desk.Desk, r record.Reader, old, here *record.State, noted record.ID) ([]record.Draft, error) {
	tasks, err := belonging(d, r, task.Task, task.FieldFor, old.ID, noted)
	if err != nil {
		return nil, err
	}
	var sent []record.Mutation
	for _, one := range tasks {
		if one.Space == old.Space && sitemove.MovedTo(one) == "" && len(sent) < carryItems {
			sent = append(sent, record.Mutation{Op: record.OpSet, Record: one.ID, Field: sitemove.FieldMovedTo, Value: sitemove.Toward(here.Space.Site())})
		}
	}
	var drafts []record.Draft
	if len(sent) > 0 {
		drafts = append(drafts, desk.SystemDraft(old.Space, desk.ActionGoAlong, sent))
	}
	visits, err := belonging(d, r, visit.Visit, visit.FieldFor, old.ID, noted)
	if err != nil {
		return nil, err
	}
	for _, one := range visits {
		report := visit.Read(one)
		words := report.Summary(old.Space.Site())
		note := []record.Mutation{{
			Op: record.OpAppend, Record: here.ID, Field: trait.FieldNotes, Item: uuid.NewSHA1(one.ID, []byte(words)),
			Value: record.Named(map[string]record.Value{trait.ItemText: record.Text(words)}), By: report.Technician, On: report.Left,
		}}
		if report.Left != 0 && !desk.HasAllEntries(here, note) {
			drafts = append(drafts, desk.SystemDraft(here.Space, desk.ActionFollow, note))
		}
	}
	return drafts, nil
}

// repoint has an arriving task name its record, and the tasks before it, as the new site knows them.
func repoint(r record.Reader, mutations []record.Mutation) error {
	for i := range mutations {
		m := &mutations[i]
		if m.Field != task.FieldFor && m.Field != task.FieldAfter {
			continue
		}
		named, err := r.Committed(m.Value.AsRef())
		if err != nil {
			return err
		}
		if named == nil || sitemove.MovedTo(named) == "" {
			continue
		}
		id, _, err := sitemove.Landing(r, named)
		if err != nil {
			return err
		}
		m.Value = record.Ref(id)
	}
	return nil
}
