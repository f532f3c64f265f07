package desk

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket/visit"
	"holdfast/backend/service/task"
)

// movesByItself reports whether people send records of a kind to another site. A task goes where its record goes.
func (d *Desk) movesByItself(kind string) bool {
	return kind != task.Task && d.catalogue().Has(kind, trait.Movable)
}

// BelongsTo gives the record that a task or a visit is for; zero for all others.
func BelongsTo(state *record.State) record.ID {
	return cmp.Or(state.Shown(task.FieldFor).AsRef(), state.Shown(visit.FieldFor).AsRef())
}

// belonging gives the committed records of a kind that name another one in a field, in the order of their ids. noted is one that the lists may not have yet.
func (d *Desk) belonging(r record.Reader, kind, field string, to, noted record.ID) ([]*record.State, error) {
	ids := append(d.having(kind, map[string][]string{field: {to.String()}}), noted)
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
func (d *Desk) goAlong(r record.Reader, old, here *record.State, noted record.ID) ([]record.Draft, error) {
	tasks, err := d.belonging(r, task.Task, task.FieldFor, old.ID, noted)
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
		drafts = append(drafts, draftAt(old.Space, ActionGoAlong, sent))
	}
	visits, err := d.belonging(r, visit.Visit, visit.FieldFor, old.ID, noted)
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
		if report.Left != 0 && !known(here, note) {
			drafts = append(drafts, draftAt(here.Space, ActionFollow, note))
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

// madeFor gives the task that the system made at a place of a request's round, at whichever site the request was then; nil: none was made. One that is still on
// its way is in another space than the request.
func madeFor(r record.Reader, request *record.State, round record.ID, place int) (*record.State, error) {
	made, err := r.Committed(taskID(request.ID, round, place))
	from, _ := sitemove.MovedFrom(request)
	if err != nil || made != nil || from == (record.ID{}) {
		return made, err
	}
	former, err := r.Committed(from)
	if err != nil || former == nil {
		return nil, err
	}
	if landing, _, err := sitemove.Landing(r, former); err != nil || landing != request.ID {
		return nil, err // an import may name any origin
	}
	made, err = madeFor(r, former, round, place)
	if err != nil || made == nil {
		return nil, err
	}
	_, arrived, err := sitemove.Landing(r, made)
	return cmp.Or(arrived, made), err
}
