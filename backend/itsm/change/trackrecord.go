package change

import "time"

// TrackRecord is how changes went.
type TrackRecord struct {
	Done, Successful int
}

// Count adds a change that has ended. It was a success if it was closed as one, also with issues, and caused no incident.
func (t *TrackRecord) Count(closeCode string, incidents int) {
	t.Done++
	if (closeCode == Successful || closeCode == WithIssues) && incidents == 0 {
		t.Successful++
	}
}

// QuestionHistory is the key of the question that past results answer.
const QuestionHistory = "history"

// Of the past, so many changes count at most, the newest first, and so many at least.
const (
	PastMost  = 20
	pastLeast = 3
)

// Answer gives the most harmless answer to QuestionHistory that past results allow; false: there are too few to say.
func (t TrackRecord) Answer() (int, bool) {
	switch {
	case t.Done < pastLeast:
		return 0, false
	case t.Successful == t.Done:
		return 0, true
	case t.Successful*5 >= t.Done*4:
		return 1, true
	case t.Successful*2 >= t.Done:
		return 2, true
	}
	return answerMost, true
}

// Aftermath is for how long after the end of a change an incident on what it touched is proposed as caused by it.
const Aftermath = 3 * 24 * time.Hour
