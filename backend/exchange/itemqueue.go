package exchange

import (
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// itemQueue holds the items that a source is about to return. Records that an item refers to by name are queued before it, once each.
type itemQueue struct {
	space  record.Space
	views  Views
	queue  []Item
	queued map[record.ID]bool // referenced records that were already queued
}

// newItemQueue returns an empty queue of items to import into a space. views is used to find the records that already exist.
func newItemQueue(space record.Space, views Views) itemQueue {
	return itemQueue{space: space, views: views, queued: map[record.ID]bool{}}
}

// reject queues a line that cannot be imported.
func (q *itemQueue) reject(line int, reason i18n.Text) {
	q.queue = append(q.queue, Item{Line: line, Problem: reason})
}

// deriveID returns a deterministic id for a name in the source, so that importing again finds the same record. It passes over a person
// whose name has been erased, because the id would otherwise still tie that name to them.
func (q *itemQueue) deriveID(kind, name string) record.ID {
	id := uuid.NewSHA1(uuid.NameSpaceURL, []byte("holdfast:import:"+string(q.space)+":"+kind+":"+name))
	for q.views != nil && strings.TrimPrefix(kind, "row:") == identity.Person {
		person, _ := q.views.View(id) // the caller reads the record next, and gets the error then
		if person == nil || !person.Shown(identity.FieldTitle).IsErased() {
			break
		}
		id = uuid.NewSHA1(id, []byte("erased"))
	}
	return id
}

// ensureRecord queues the creation of a record with the name as its title, unless it was queued before, and returns its id. If an
// earlier import created the record, the item is marked as skipped.
func (q *itemQueue) ensureRecord(kind, name string, line int) (record.ID, error) {
	return q.ensureRecordWithKey(kind, name, strings.Join(strings.Fields(name), " "), "", line)
}

// ensureRecordWithKey returns the id that key derives for a referenced record, and queues its creation once, marked as skipped if it
// already exists. name and address are its title and optional e-mail address, and line is the line of the file that refers to it.
func (q *itemQueue) ensureRecordWithKey(kind, key, name, address string, line int) (record.ID, error) {
	id := q.deriveID(kind, key)
	if q.queued[id] {
		return id, nil
	}
	q.queued[id] = true
	existing, err := q.views.View(id)
	if err != nil {
		return id, err
	}
	item := Item{Line: line, Kind: kind, Record: id, Title: name, IsNew: true, Referenced: true, Mutations: []record.Mutation{
		{Op: record.OpCreate, Record: id, Kind: kind},
		{Op: record.OpSet, Record: id, Field: identity.FieldTitle, Value: record.Text(name)},
	}}
	if kind == identity.Person || kind == identity.Team {
		item.Mutations = append(item.Mutations, record.Mutation{
			Op: record.OpSet, Record: id, Field: identity.FieldSite, Value: record.Text(q.space.Site()),
		})
	}
	if address != "" {
		item.Mutations = append(item.Mutations, record.Mutation{
			Op: record.OpSet, Record: id, Field: identity.FieldEmail, Value: record.Text(address),
		})
	}
	if existing != nil {
		item.Skip, item.IsNew = recordExists(), false
	}
	q.queue = append(q.queue, item)
	return id, nil
}
