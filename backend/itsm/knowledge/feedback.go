package knowledge

import (
	"slices"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/sla"
)

// Names in the map of an item of FieldFeedback, beside trait.ItemText.
const (
	itemHelped  = "helped"
	itemAnswers = "answers" // the remark that this item answers
)

// Remark is what a reader said of an article.
type Remark struct {
	record.Item
	Text   string
	Helped bool
	Answer *record.Item // of whoever keeps the article; nil: it waits for one
}

// AnswerText gives what was said to the reader; it may be empty.
func (r *Remark) AnswerText() string {
	if r.Answer == nil {
		return ""
	}
	return r.Answer.Value.AsNamed()[trait.ItemText].AsText()
}

// Remarks gives what readers said, the earliest first.
func Remarks(state *record.State) []Remark {
	items := state.Fields[FieldFeedback].Items
	var remarks []Remark
	for _, item := range items {
		named := item.Value.AsNamed()
		if len(named) == 0 || len(named[itemAnswers]) > 0 { // one that was removed for good says nothing
			continue
		}
		remark := Remark{Item: item, Text: named[trait.ItemText].AsText(), Helped: named[itemHelped].AsFlag()}
		answers := func(other record.Item) bool { return other.Value.AsNamed()[itemAnswers].AsText() == item.ID.String() }
		if at := slices.IndexFunc(items, answers); at >= 0 {
			remark.Answer = &items[at]
		}
		remarks = append(remarks, remark)
	}
	return remarks
}

// ReviewDue reports whether somebody has to see if a published article is still right. now is in the site's zone.
func ReviewDue(state *record.State, now time.Time) bool {
	on := state.Shown(FieldReviewOn)
	at := on.AsInstant().Time()
	// Earlier releases stored a time of day with the date; such a review is due no later than that time.
	reached := !at.After(now) || !sla.DateOf(now).Before(sla.DateMeant(at, now.Location()))
	return len(on) > 0 && state.Shown(FieldStatus).AsText() == Published && reached
}

// Waits reports whether an article waits for whoever answers for it: its review is due, or a reader said something that nobody has answered.
func Waits(state *record.State, now time.Time) bool {
	if state.Archived || state.Shown(FieldStatus).AsText() == Retired {
		return false
	}
	return ReviewDue(state, now) || slices.ContainsFunc(Remarks(state), func(r Remark) bool { return r.Answer == nil })
}

// IsRating reports whether a mutation says no more than how an article helped, which whoever reads it may say.
func IsRating(m *record.Mutation) bool {
	switch m.Field {
	case FieldHelpful, FieldNotHelpful:
		return m.Op == record.OpCount && (m.Delta == 1 || m.Delta == -1)
	case FieldFeedback:
		return m.Op == record.OpAppend && len(m.Value.AsNamed()[itemAnswers]) == 0
	}
	return false
}
