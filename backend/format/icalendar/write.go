// Package icalendar reads and writes iCalendar files (RFC 5545). It expands recurring events into holidays or time spans, and writes
// calendar feeds.
package icalendar

import (
	"io"
	"strings"
	"time"
	"unicode"

	ics "github.com/arran4/golang-ical"
)

// The values of Event.Status.
const (
	Tentative = "TENTATIVE"
	Confirmed = "CONFIRMED"
	Cancelled = "CANCELLED"
)

// Event is one entry of a calendar. Recurring entries are written as single events, because a rule cannot express an end in local time.
type Event struct {
	UID                  string // never changes
	Summary, Description string
	Status               string
	From, To             time.Time
	Changed              time.Time
	Sequence             int // increases with each revision
}

// Write writes a calendar whose events do not mark anyone as busy.
func Write(w io.Writer, name string, events []Event) error {
	calendar := ics.NewCalendarFor("Holdfast")
	calendar.SetMethod(ics.MethodPublish)
	calendar.SetName(name)
	calendar.SetRefreshInterval("PT1H")
	for _, source := range events {
		event := calendar.AddEvent(source.UID)
		event.SetDtStampTime(source.Changed)
		event.SetSequence(source.Sequence)
		event.SetStartAt(source.From)
		event.SetEndAt(source.To)
		event.SetSummary(printable(source.Summary))
		if source.Description != "" {
			event.SetDescription(printable(source.Description))
		}
		event.SetStatus(ics.ObjectStatus(source.Status))
		event.SetTimeTransparency(ics.TransparencyTransparent)
	}
	return calendar.SerializeTo(w, ics.WithNewLineWindows)
}

// printable removes the control characters that the format cannot represent.
func printable(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) && r != '\n' {
			return -1
		}
		return r
	}, text)
}
