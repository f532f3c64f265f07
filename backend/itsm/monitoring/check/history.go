package check

import (
	"strconv"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Fields of a history.
const (
	FieldCheck   = "of_check"
	FieldResults = "looks"
)

// itemReason is the key of the translatable reason in FieldResults. The results of earlier releases lack it.
const itemReason = "reason"

// Outcomes of a probe.
const (
	Passed  = "passed"
	Failed  = "failed"
	Unknown = "unknown" // the node could not run the probe, so the target's state is unknown
)

// Result is the result of one probe.
type Result struct {
	At                time.Time
	Outcome           string
	Reason            i18n.Text // why the probe did not pass
	Duration          time.Duration
	CertificateExpiry time.Time // when the target's certificate expires; zero if none was seen
}

// FailedHour marks an hour of a history in which a probe failed.
const FailedHour = -1

// History holds the latest result and an hourly summary of the 24 hours up to it.
type History struct {
	Last Result
	// Hours ends with the hour of the latest result. Each holds the milliseconds of the slowest probe, FailedHour, or 0 if no probe
	// ran.
	Hours [24]int
}

// HoursUntil returns the hourly summary of the 24 hours that end with the hour of now, oldest first. Each is the slowest response in
// milliseconds, FailedHour, or 0 if no probe ran.
func (h *History) HoursUntil(now time.Time) (hours [24]int) {
	passed := int(now.Truncate(time.Hour).Sub(h.Last.At.Truncate(time.Hour)) / time.Hour)
	copy(hours[:], h.Hours[min(max(passed, 0), len(hours)):])
	return hours
}

// Add makes r the latest result and updates its hour: a failure marks the hour as failed, and otherwise the slowest response counts.
func (h *History) Add(r Result) {
	h.Hours = h.HoursUntil(r.At)
	h.Last = r
	switch hour := &h.Hours[len(h.Hours)-1]; {
	case r.Outcome == Failed:
		*hour = FailedHour
	case r.Outcome == Passed && *hour != FailedHour:
		*hour = max(*hour, int(r.Duration.Milliseconds()), 1)
	}
}

// Value encodes the history for FieldResults.
func (h *History) Value() record.Value {
	hours := make([]string, len(h.Hours))
	for i, hour := range h.Hours {
		hours[i] = strconv.Itoa(hour)
	}
	named := map[string]record.Value{
		"looked":       record.Integer(h.Last.At.Unix()),
		trait.ItemText: record.Text(strings.TrimSpace(h.Last.Outcome + " " + h.Last.Reason.String())),
		"took":         record.Integer(h.Last.Duration.Milliseconds()), "certificate": record.Integer(h.Last.CertificateExpiry.Unix()),
		"hours": record.Text(strings.Join(hours, " ")),
	}
	if h.Last.Reason.ID() != "" {
		named[itemReason] = record.Text(h.Last.Reason.Encode())
	}
	return record.Named(named)
}

// HistoryOf reads a history record. A nil record yields an empty history.
func HistoryOf(state *record.State) (h History) {
	if state == nil {
		return h
	}
	named := state.Shown(FieldResults).AsNamed()
	h.Last = Result{
		At: time.Unix(named["looked"].AsInteger(), 0).UTC(), CertificateExpiry: time.Unix(named["certificate"].AsInteger(), 0).UTC(),
		Duration: time.Duration(named["took"].AsInteger()) * time.Millisecond,
	}
	outcome, reason, _ := strings.Cut(named[trait.ItemText].AsText(), " ")
	h.Last.Outcome, h.Last.Reason = outcome, i18n.Decode(named[itemReason].AsText(), reason)
	hours := strings.Fields(named["hours"].AsText())
	for i := range min(len(hours), len(h.Hours)) {
		h.Hours[i], _ = strconv.Atoi(hours[i]) // an unreadable number counts as no probe
	}
	return h
}
