package check

import (
	"strconv"
	"strings"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Fields of a history.
const (
	FieldCheck = "of_check"
	FieldLooks = "looks"
)

// Outcomes of a look.
const (
	Passed  = "passed"
	Failed  = "failed"
	Unknown = "unknown" // the node could not look, which says nothing of the target
)

// Result is what one look found.
type Result struct {
	At          time.Time
	Outcome     string
	Why         string // it did not pass
	Took        time.Duration
	Certificate time.Time // when the target's runs out; zero: none was seen
}

// FailedHour stands in a history for an hour in which a look failed.
const FailedHour = -1

// History is the last look, and the day before it.
type History struct {
	Last Result
	// Hours end with that of the last look. Each has the milliseconds of its slowest look, FailedHour, or 0 where nobody looked.
	Hours [24]int
}

// HoursUntil gives the hours that end with that of an instant.
func (h *History) HoursUntil(now time.Time) (hours [24]int) {
	passed := int(now.Truncate(time.Hour).Sub(h.Last.At.Truncate(time.Hour)) / time.Hour)
	copy(hours[:], h.Hours[min(max(passed, 0), len(hours)):])
	return hours
}

// Add takes a look in.
func (h *History) Add(r Result) {
	h.Hours = h.HoursUntil(r.At)
	h.Last = r
	switch hour := &h.Hours[len(h.Hours)-1]; {
	case r.Outcome == Failed:
		*hour = FailedHour
	case r.Outcome == Passed && *hour != FailedHour:
		*hour = max(*hour, int(r.Took.Milliseconds()), 1)
	}
}

// Value gives what its record keeps.
func (h *History) Value() record.Value {
	hours := make([]string, len(h.Hours))
	for i, hour := range h.Hours {
		hours[i] = strconv.Itoa(hour)
	}
	return record.Named(map[string]record.Value{
		"looked": record.Integer(h.Last.At.Unix()), trait.ItemText: record.Text(strings.TrimSpace(h.Last.Outcome + " " + h.Last.Why)),
		"took": record.Integer(h.Last.Took.Milliseconds()), "certificate": record.Integer(h.Last.Certificate.Unix()), "hours": record.Text(strings.Join(hours, " ")),
	})
}

// HistoryOf reads the record of a history; nil is an empty one.
func HistoryOf(state *record.State) (h History) {
	if state == nil {
		return h
	}
	named := state.Shown(FieldLooks).AsNamed()
	h.Last = Result{
		At: time.Unix(named["looked"].AsInteger(), 0).UTC(), Certificate: time.Unix(named["certificate"].AsInteger(), 0).UTC(),
		Took: time.Duration(named["took"].AsInteger()) * time.Millisecond,
	}
	h.Last.Outcome, h.Last.Why, _ = strings.Cut(named[trait.ItemText].AsText(), " ")
	hours := strings.Fields(named["hours"].AsText())
	for i := range min(len(hours), len(h.Hours)) {
		h.Hours[i], _ = strconv.Atoi(hours[i]) // anything else is no look
	}
	return h
}
