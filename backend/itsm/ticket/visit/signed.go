package visit

import (
	"encoding/json"
	"slices"
	"time"

	"holdfast/backend/core/clock"
)

// Line is what a customer signed of one visit.
type Line struct {
	Visit      string    `json:"visit"`
	Technician string    `json:"technician"` // as they were called then
	SetOff     time.Time `json:"setOff,omitzero"`
	Arrived    time.Time `json:"arrived,omitzero"`
	Left       time.Time `json:"left,omitzero"`
	Parts      []string  `json:"parts,omitempty"`
	Done       string    `json:"done,omitempty"`
}

// Statement gives what somebody signs who signs for visits: it is kept with the signature, so that a later change shows. named gives a technician's name.
func Statement(reports []Report, named func(Report) string) string {
	lines := make([]Line, 0, len(reports))
	for _, r := range reports {
		lines = append(lines, Line{
			Visit: r.ID.String(), Technician: named(r), SetOff: at(r.SetOff), Arrived: at(r.Arrived), Left: at(r.Left), Parts: r.Parts, Done: r.Done,
		})
	}
	text, err := json.Marshal(lines)
	if err != nil {
		return "" // texts and times always have a form in JSON
	}
	return string(text)
}

func at(stamp clock.Stamp) time.Time {
	if stamp == 0 {
		return time.Time{}
	}
	return stamp.Time().UTC()
}

// Signed reads a statement; nil where it is none.
func Signed(statement string) []Line {
	var lines []Line
	if json.Unmarshal([]byte(statement), &lines) != nil {
		return nil
	}
	return lines
}

// Holds reports whether the visits that were signed for still are what was signed. Others that came later change nothing about them.
func Holds(statement string, reports []Report) bool {
	now := Signed(Statement(reports, func(Report) string { return "" }))
	for _, signed := range Signed(statement) {
		if !slices.ContainsFunc(now, signed.same) {
			return false
		}
	}
	return true
}

func (l Line) same(other Line) bool {
	return l.Visit == other.Visit && l.SetOff.Equal(other.SetOff) && l.Arrived.Equal(other.Arrived) && l.Left.Equal(other.Left) &&
		slices.Equal(l.Parts, other.Parts) && l.Done == other.Done
}
