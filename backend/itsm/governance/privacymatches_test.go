package governance

import (
	"testing"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
)

func TestATaskRemembersAnyNumberOfMatches(t *testing.T) {
	for _, count := range []int{1, maxListedIDs, 3 * maxListedIDs} {
		matches := make([]PrivacyMatch, count)
		for i := range matches {
			matches[i].Record = uuid.New()
		}
		matched := record.Field{Values: []record.Held{{Value: MatchedValue(nil, NewMatches(matches, nil))}}}
		tasks := []*record.State{{Fields: map[string]record.Field{FieldMatched: matched}}}
		if again := NewMatches(matches, tasks); len(again) > 0 {
			t.Errorf("%d of %d unchanged matches are new", len(again), count)
		}
		matches[0].Edit.Sequence++
		if len(NewMatches(matches, tasks)) == 0 {
			t.Errorf("a rewritten text among %d matches is not new", count)
		}
	}
}
