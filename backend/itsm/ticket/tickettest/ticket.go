// Package tickettest generates realistic tickets for benchmarks and scale tests: a description of about 70 words and two notes on
// average, about a kilobyte of text in all. The n-th ticket is always the same.
package tickettest

import (
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"strings"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
)

// Ticket is a generated ticket with its notes.
type Ticket struct {
	ID                                record.ID
	Title, Description                string
	Status                            string
	Impact, Urgency, Priority         string
	Category, Channel, Location, Site string
	Tags                              []string
	Notes                             []Note
	Created                           time.Time
}

// Note is an internal note of a ticket.
type Note struct {
	ID   record.ID
	Text string
	At   time.Time
}

// newest is the latest creation time. Tickets are spread over the year before it.
var newest = time.Date(2026, 6, 1, 8, 0, 0, 0, time.UTC)

// seed separates this random sequence from others that are seeded by an index.
const seed = 0x5eed

// generator draws the random content of one ticket.
type generator struct {
	*rand.Rand
	words []any // the arguments of the sentence templates
}

// pick returns a random one of the strings.
func (g *generator) pick(of []string) string { return of[g.IntN(len(of))] }

// fillTemplate formats a sentence template with the current ticket's random words.
func (g *generator) fillTemplate(sentence string) string {
	text := fmt.Sprintf(sentence, g.words...)
	filled, _, _ := strings.Cut(text, "%!(EXTRA") // drops fmt's complaint about unused arguments
	return filled
}

// id returns a UUIDv7 for the given time, so that ids sort by creation time as real ones do.
func (g *generator) id(at time.Time) record.ID {
	var id record.ID
	binary.BigEndian.PutUint64(id[:8], uint64(at.UnixMilli())<<16|uint64(g.IntN(1<<12)))
	binary.BigEndian.PutUint64(id[8:], g.Uint64())
	id[6] = id[6]&0x0f | 0x70
	id[8] = id[8]&0x3f | 0x80
	return id
}

// Make generates the n-th synthetic ticket for tests, counting from 0. The same n always yields the same ticket.
func Make(n int) Ticket {
	m := &generator{Rand: rand.New(rand.NewPCG(seed, uint64(n)))}
	thing, fault, beginning := m.pick(faultyItems), m.pick(faults), m.pick(onsets)
	site, service := m.pick(sites), m.pick(services)
	host := fmt.Sprintf("%s-%05d", strings.ToLower(site[:3]), m.IntN(20_000))
	m.words = []any{
		thing, fault, beginning, 2 + m.IntN(90), host, fmt.Sprintf("0x%08X", 0x80070000+m.IntN(4096)), site, service, m.IntN(5000),
	}
	t := Ticket{
		Title:  strings.ToUpper(service[:1]) + service[1:] + ": " + thing + " " + fault + " " + beginning,
		Status: m.pick(states), Category: m.pick(categories), Channel: "phone", Location: "Building " + fmt.Sprint(1+m.IntN(12)),
		Site:    site,
		Created: newest.Add(-time.Duration(m.IntN(365*24*3600)) * time.Second),
	}
	impact, urgency := 1+m.IntN(3), 1+m.IntN(3)
	t.Impact, t.Urgency, t.Priority = fmt.Sprint(impact), fmt.Sprint(urgency), fmt.Sprint(impact+urgency-1)
	t.ID = m.id(t.Created)
	filled := make([]string, 0, 6)
	for _, k := range m.Perm(len(descriptionTemplates))[:4+m.IntN(3)] {
		filled = append(filled, m.fillTemplate(descriptionTemplates[k]))
	}
	t.Description = strings.Join(filled, " ")
	for range m.IntN(4) {
		t.Tags = append(t.Tags, m.pick(tags))
	}
	at := t.Created
	for range m.IntN(5) {
		at = at.Add(time.Minute + time.Duration(m.IntN(12*3600))*time.Second)
		t.Notes = append(t.Notes, Note{ID: m.id(at), Text: m.fillTemplate(m.pick(noteTemplates)), At: at})
	}
	return t
}

// Draft returns the edit that imports the ticket as an incident into a space. As in a real import, each mutation is attributed to
// author at its original time.
func (t *Ticket) Draft(space record.Space, author record.ID) record.Draft {
	created := clock.At(t.Created)
	draft := record.Draft{Space: space, Author: author, Action: "import"}
	add := func(at clock.Stamp, m record.Mutation) {
		m.Record, m.By, m.On = t.ID, author, at
		draft.Mutations = append(draft.Mutations, m)
	}
	add(created, record.Mutation{Op: record.OpCreate, Kind: ticket.Incident})
	for _, field := range [][2]string{
		{trait.FieldTitle, t.Title}, {trait.FieldImpact, t.Impact}, {trait.FieldUrgency, t.Urgency}, {trait.FieldPriority, t.Priority},
		{ticket.FieldCategory, t.Category}, {ticket.FieldChannel, t.Channel}, {ticket.FieldLocation, t.Location},
	} {
		add(created, record.Mutation{Op: record.OpSet, Field: field[0], Value: record.Text(field[1])})
	}
	add(created, record.Mutation{Op: record.OpText, Field: trait.FieldDescription, Value: record.Text(t.Description)})
	add(created, record.Mutation{Op: record.OpTransition, Field: trait.FieldStatus, Value: record.Text(t.Status)})
	for _, tag := range t.Tags {
		add(created, record.Mutation{Op: record.OpAdd, Field: trait.FieldTags, Value: record.Text(tag)})
	}
	for _, note := range t.Notes {
		add(clock.At(note.At), record.Mutation{
			Op: record.OpAppend, Field: trait.FieldNotes, Item: note.ID,
			Value: record.Named(map[string]record.Value{trait.ItemText: record.Text(note.Text)}),
		})
	}
	return draft
}

// Drafts returns the import edits of count tickets, starting at index from.
func Drafts(from, count int, space record.Space, author record.ID) []record.Draft {
	drafts := make([]record.Draft, count)
	for i := range drafts {
		t := Make(from + i)
		drafts[i] = t.Draft(space, author)
	}
	return drafts
}
