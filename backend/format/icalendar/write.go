// Package icalendar reads and writes the files that calendar programs exchange (RFC 5545).
package icalendar

import (
	"io"
	"strings"
	"time"
	"unicode"

	ics "github.com/arran4/golang-ical"
)

// How certain an event is.
const (
	Tentative = "TENTATIVE"
	Confirmed = "CONFIRMED"
	Cancelled = "CANCELLED"
)

// Event is one entry of a calendar. What comes back is written as single events, as no rule can say that it ends by the clock on the wall.
type Event struct {
	UID                  string // the same for ever
	Summary, Description string
	Status               string
	From, To             time.Time
	Changed              time.Time
	Sequence             int // goes up with each change
}

// Write writes a calendar that blocks nobody's time.
func Write(w io.Writer, name string, events []Event) error {
	calendar := ics.NewCalendarFor("Holdfast")
	calendar.SetMethod(ics.MethodPublish)
	calendar.SetName(name)
	calendar.SetRefreshInterval("PT1H")
	for _, one := range events {
		event := calendar.AddEvent(one.UID)
		event.SetDtStampTime(one.Changed)
		event.SetSequence(one.Sequence)
		event.SetStartAt(one.From)
		event.SetEndAt(one.To)
		event.SetSummary(printable(one.Summary))
		if one.Description != "" {
			event.SetDescription(printable(one.Description))
		}
		event.SetStatus(ics.ObjectStatus(one.Status))
		event.SetTimeTransparency(ics.TransparencyTransparent)
	}
	return calendar.SerializeTo(w, ics.WithNewLineWindows)
}

// printable drops the control characters that the format has no way to write.
func printable(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) && r != '\n' {
			return -1
		}
		return r
	}, text)
}
