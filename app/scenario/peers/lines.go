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

// markedTitle is the title of the last ticket: who finds it by its word has all of them.
const (
	marker      = "zyxwv"
	markedTitle = "Zyxwv marker"
)

// made gives the n-th of the contest's tickets.
func (r *rig) made(n int) tickettest.Ticket {
	t := tickettest.Make(n)
	if n == r.tickets-1 {
		t.Title = markedTitle
	}
	return t
}

// writeExport writes the tickets as an export of Holdfast.
func (r *rig) writeExport(name string) (err error) {
	file, err := os.Create(name)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	out := bufio.NewWriterSize(file, 1<<20)
	lines := json.NewEncoder(out)
	lines.SetEscapeHTML(false)
	for n := range r.tickets {
		t := r.made(n)
		if err := lines.Encode(exported(&t)); err != nil {
			return err
		}
	}
	return out.Flush()
}

type fields = map[string]any

// elsewhere is the device and the person of the tickets' first life.
var (
	elsewhere = strings.Repeat("b", 32)
	somebody  = "74d90744-deb1-5ea7-a28d-d1748dace99e"
)

func origin(at time.Time, more fields) fields {
	more["by"], more["at"], more["device"] = somebody, at.UTC().Format("2006-01-02T15:04:05.000Z07:00"), elsewhere
	return more
}

// exported is a ticket as a line of an export.
func exported(t *tickettest.Ticket) fields {
	value := func(field, text, rule string) fields {
		return origin(t.Created, fields{"field": field, "value": text, "rule": rule})
	}
	notes := []fields{}
	for _, note := range t.Notes {
		notes = append(notes, origin(note.At, fields{"id": note.ID, "value": fields{"named": fields{"text": note.Text}}}))
	}
	return fields{
		"format": 1, "kind": "incident", "id": t.ID, "space": "site/LYO", "created": origin(t.Created, fields{}),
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
