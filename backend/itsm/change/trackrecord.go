package change

import "time"

// TrackRecord counts finished changes and how many of them succeeded.
type TrackRecord struct {
	Done, Successful int
}

// Add counts a finished change. It succeeded if it was closed as successful, with or without issues, and caused no incident.
func (t *TrackRecord) Add(closeCode string, incidents int) {
	t.Done++
	if (closeCode == Successful || closeCode == WithIssues) && incidents == 0 {
		t.Successful++
	}
}

// QuestionHistory is the key of the question that past results answer.
const QuestionHistory = "history"

// A track record uses at most the MaxHistory newest changes and needs at least minHistory.
const (
	MaxHistory = 20
	minHistory = 3
)

// SuggestedAnswer returns the index of the answer to the risk question QuestionHistory that the success rate justifies: 0 for 100%, 1
// from 80%, 2 from 50% and otherwise maxAnswer. It returns false for fewer than minHistory changes.
func (t TrackRecord) SuggestedAnswer() (int, bool) {
	switch {
	case t.Done < minHistory:
		return 0, false
	case t.Successful == t.Done:
		return 0, true
	case t.Successful*5 >= t.Done*4:
		return 1, true
	case t.Successful*2 >= t.Done:
		return 2, true
	}
	return maxAnswer, true
}

// IncidentAttributionWindow is how long after a change ends an incident on what it affected is suggested as caused by it.
const IncidentAttributionWindow = 3 * 24 * time.Hour

// IsDelivered reports whether a change with a status and closure code has been, or may still be, carried out.
func IsDelivered(status, closureCode string) bool {
	return status != Cancelled && closureCode != Unsuccessful && closureCode != BackedOut
}

// CodeAfterCancellation returns the closure code of a change that is cancelled in a status. An attempt counts as a failure, and a change
// that never began has no outcome.
func CodeAfterCancellation(from, closureCode string) string {
	switch {
	case from != Implement && from != Review:
		return ""
	case closureCode == BackedOut:
		return BackedOut
	}
	return Unsuccessful
}
