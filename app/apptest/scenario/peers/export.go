package main

import (
	"bufio"
	"encoding/json"
	"errors"
	"os"
	"strings"
	"time"

	"holdfast/backend/itsm/ticket/tickettest"
)

// The last ticket has a unique word in its title. A search that finds it shows that all tickets are indexed.
const (
	marker      = "zyxwv"
	markedTitle = "Zyxwv marker"
)

// ticket returns the benchmark's n-th ticket. The last one gets markedTitle.
func (b *benchmark) ticket(n int) tickettest.Ticket {
	t := tickettest.Make(n)
	if n == b.tickets-1 {
		t.Title = markedTitle
	}
	return t
}

// writeExport writes the tickets in Holdfast's export format.
func (b *benchmark) writeExport(name string) (err error) {
	file, err := os.Create(name)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	out := bufio.NewWriterSize(file, 1<<20)
	lines := json.NewEncoder(out)
	lines.SetEscapeHTML(false)
	for n := range b.tickets {
		t := b.ticket(n)
		if err := lines.Encode(exportLine(&t)); err != nil {
			return err
		}
	}
	return errors.Join(out.Flush(), file.Sync()) // otherwise the system would write the file during the measurement
}

type fields = map[string]any

// The device and the person that the export names as the tickets' origin.
var (
	originDevice = strings.Repeat("b", 32)
	originPerson = "74d90744-deb1-5ea7-a28d-d1748dace99e"
)

// withOrigin adds the benchmark's fixed author and device, and the time at, to the JSON object more of a generated export, and returns it.
func withOrigin(at time.Time, more fields) fields {
	more["by"], more["at"], more["device"] = originPerson, at.UTC().Format("2006-01-02T15:04:05.000Z07:00"), originDevice
	return more
}

// exportLine returns a ticket as a line of an export.
func exportLine(t *tickettest.Ticket) fields {
	value := func(field, text, rule string) fields {
		return withOrigin(t.Created, fields{"field": field, "value": text, "rule": rule})
	}
	notes := []fields{}
	for _, note := range t.Notes {
		notes = append(notes, withOrigin(note.At, fields{"id": note.ID, "value": fields{"named": fields{"text": note.Text}}}))
	}
	return fields{
		"format": 1, "kind": "incident", "id": t.ID, "space": "site/LYO", "created": withOrigin(t.Created, fields{}),
		"values": []fields{
			value(
				"title",
				t.Title,
				"register",
			), value("description", t.Description, "text"), value("impact", t.Impact, "register"), value("urgency", t.Urgency, "register"),
			value("priority", t.Priority, "register"), value("category", t.Category, "register"), value("status", t.Status, "state"),
		},
		"members": fields{"tags": t.Tags}, "items": fields{"notes": notes},
	}
}
