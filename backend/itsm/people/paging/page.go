package paging

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
)

// Keys of a page's note, in addition to trait.ItemText and trait.ItemPaged. Notes of earlier releases lack them.
const (
	itemDue    = "due"
	itemNumber = "number"
	itemRota   = "rota"
	itemCause  = "cause"
	itemOnCall = "on_call"
)

// Page is one step of an escalation: one person is paged for one incident.
type Page struct {
	// ID is also the id of the note that records the page.
	ID, Incident, Person, Rota record.ID
	Number                     int // the position in its escalation, from 0
	Due                        time.Time
	Recorded                   bool // the leader's note exists
	// EscalatedFrom is the person of the page before. It is zero if there is none, if they are paged again, or if nobody waited for them.
	EscalatedFrom record.ID
	Failure       Failure
}

// Note returns the mutation that records the page on its incident, as an internal note with the given plain text.
func (p *Page) Note(text string) record.Mutation {
	named := map[string]record.Value{
		trait.ItemText: record.Text(markdown.Escape(text)), itemDue: record.Instant(clock.At(p.Due)),
		itemNumber: record.Integer(int64(p.Number)),
	}
	for key, id := range map[string]record.ID{trait.ItemPaged: p.Person, itemRota: p.Rota, itemOnCall: p.Failure.Person} {
		if id != (record.ID{}) {
			named[key] = record.Ref(id)
		}
	}
	if p.Failure.Cause != "" {
		named[itemCause] = record.Text(string(p.Failure.Cause))
	}
	return record.Mutation{Op: record.OpAppend, Record: p.Incident, Field: trait.FieldNotes, Item: p.ID, Value: record.Named(named)}
}

// RecordedSince returns the pages that the leader has recorded on an incident and that were due at or after a time, oldest first.
func RecordedSince(incident *record.State, since time.Time) (pages []Page) {
	for _, item := range incident.Fields[trait.FieldNotes].Items {
		named := item.Value.AsNamed()
		if len(named[trait.ItemPaged]) == 0 {
			continue
		}
		if due := dueOf(item); !due.Before(since) {
			pages = append(pages, Page{
				ID: item.ID, Incident: incident.ID, Person: named[trait.ItemPaged].AsRef(), Rota: named[itemRota].AsRef(),
				Number: int(named[itemNumber].AsInteger()), Due: due, Recorded: true,
				Failure: Failure{Cause(named[itemCause].AsText()), named[itemOnCall].AsRef()},
			})
		}
	}
	// The notes' own order says nothing: one may have been saved late, and several pages are due at once if somebody is absent.
	slices.SortStableFunc(pages, func(a, b Page) int { return cmp.Or(a.Due.Compare(b.Due), cmp.Compare(a.Number, b.Number)) })
	for i := range pages {
		pages[i].Number = i
	}
	return pages
}

// dueOf returns when the on-call page that a note records was due. For a note of an earlier release, that is the note's own time.
func dueOf(note record.Item) time.Time {
	if due := note.Value.AsNamed()[itemDue]; len(due) > 0 {
		return due.AsInstant().Time()
	}
	return note.When().Time()
}

// NewestPerPerson returns the last page of each person, in the order given.
func NewestPerPerson(pages []Page) (newest []Page) {
	last := map[record.ID]int{}
	for i := range pages {
		last[pages[i].Person] = i
	}
	for i := range pages {
		if last[pages[i].Person] == i {
			newest = append(newest, pages[i])
		}
	}
	return newest
}
