package knowledge_test

import (
	"testing"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/knowledge"
)

func feedbackItem(id byte, parts map[string]record.Value) record.Item {
	return record.Item{ID: record.ID{id}, Value: record.Named(parts)}
}

func TestArticleNeedsItsOwnersAttention(t *testing.T) {
	now := time.Date(2026, 4, 3, 14, 0, 0, 0, time.UTC)
	remark := feedbackItem(1, map[string]record.Value{"text": record.Text("Step 3 is missing"), "helped": record.Flag(false)})
	answered := feedbackItem(2, map[string]record.Value{"text": record.Text("Added"), "answers": record.Text(record.ID{1}.String())})
	removed := record.Item{ID: record.ID{3}}
	for name, tc := range map[string]struct {
		status string
		review time.Time
		items  []record.Item
		waits  bool
	}{
		"nothing is to be done":               {status: knowledge.Published},
		"its review is due":                   {status: knowledge.Published, review: now, waits: true},
		"its review is due tomorrow":          {status: knowledge.Published, review: now.AddDate(0, 0, 1)},
		"a draft has no review":               {status: knowledge.Draft, review: now},
		"somebody said something":             {status: knowledge.Published, items: []record.Item{remark}, waits: true},
		"also of a draft":                     {status: knowledge.Draft, items: []record.Item{remark}, waits: true},
		"it was answered":                     {status: knowledge.Published, items: []record.Item{remark, answered}},
		"the answer came first":               {status: knowledge.Published, items: []record.Item{answered, remark}},
		"the feedback was erased permanently": {status: knowledge.Published, items: []record.Item{removed}},
		"it is retired with all its dues":     {status: knowledge.Retired, review: now, items: []record.Item{remark}},
	} {
		state := &record.State{Fields: map[string]record.Field{
			knowledge.FieldStatus:   {Values: []record.Held{{Value: record.Text(tc.status)}}},
			knowledge.FieldFeedback: {Items: tc.items},
		}}
		if !tc.review.IsZero() {
			state.Fields[knowledge.FieldReviewOn] = record.Field{Values: []record.Held{{Value: record.Instant(clock.At(tc.review))}}}
		}
		if got := knowledge.NeedsAttention(state, now); got != tc.waits {
			t.Errorf("%s: waits %v, want %v", name, got, tc.waits)
		}
	}
}

func TestIsRatingAcceptsOnlyReaderFeedback(t *testing.T) {
	for name, tc := range map[string]struct {
		mutation record.Mutation
		rating   bool
	}{
		"one more":  {record.Mutation{Op: record.OpCount, Field: knowledge.FieldHelpful, Delta: 1}, true},
		"a hundred": {record.Mutation{Op: record.OpCount, Field: knowledge.FieldHelpful, Delta: 100}, false},
		"a word": {
			record.Mutation{
				Op: record.OpAppend, Field: knowledge.FieldFeedback,
				Value: record.Named(map[string]record.Value{"text": record.Text("Thanks")}),
			},
			true,
		},
		"an answer": {
			record.Mutation{
				Op: record.OpAppend, Field: knowledge.FieldFeedback,
				Value: record.Named(map[string]record.Value{"answers": record.Text("x")}),
			},
			false,
		},
		"another title": {record.Mutation{Op: record.OpSet, Field: knowledge.FieldTitle, Value: record.Text("x")}, false},
	} {
		if got := knowledge.IsRating(&tc.mutation); got != tc.rating {
			t.Errorf("%s is a rating: %v, want %v", name, got, tc.rating)
		}
	}
}
