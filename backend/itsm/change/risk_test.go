package change_test

import (
	"testing"

	"holdfast/backend/itsm/change"
)

// answered returns answers to the default questions, in this order: criticality, reach, reversibility, testing, history, timing,
// novelty.
func answered(places ...int) map[string]int {
	answers := map[string]int{}
	for i, question := range change.DefaultRiskModel().Questions {
		answers[question.Key] = places[i]
	}
	return answers
}

func TestTheRiskFollowsFromTheAnswers(t *testing.T) {
	scale := change.RiskModel{Questions: change.DefaultRiskModel().Questions}
	for _, c := range []struct {
		name    string
		answers map[string]int
		score   int
		want    change.Risk
	}{
		{"criticality 1 and timing 1", answered(1, 0, 0, 0, 0, 1, 0), 11, change.Low},
		{"much of everything but the timing", answered(3, 2, 2, 1, 1, 0, 2), 59, change.High},
		{"the worst of all", answered(3, 3, 3, 3, 3, 3, 3), 100, change.VeryHigh},
		{"nothing at all", answered(0, 0, 0, 0, 0, 0, 0), 0, change.Low},
	} {
		got := scale.Assess(c.answers, change.Facts{})
		if got.Score != c.score || got.Risk != c.want || got.MaxSum != 54 {
			t.Errorf("%s: %d of 54 gives %d, %s, want %d, %s", c.name, got.Sum, got.Score, got.Risk, c.score, c.want)
		}
	}
	half := answered(3, 3, 3, 3, 3, 3, 3)
	delete(half, "timing")
	if got := scale.Assess(half, change.Facts{}); got.Risk != "" || len(got.Unanswered) != 1 || got.Unanswered[0] != "timing" {
		t.Errorf("with one question open the risk is %q, open are %v", got.Risk, got.Unanswered)
	}
}

func TestHigherRiskOfAnswersAndConditionsApplies(t *testing.T) {
	scale := change.DefaultRiskModel()
	critical := change.Facts{
		LeadHours: 200, Values: map[string][]string{"service_class": {"deferrable", "critical"}, "outage": {"yes"}, "type": {"normal"}},
	}
	if got := scale.Assess(answered(0, 0, 0, 0, 0, 0, 0), critical); got.Risk != change.High || got.Condition == "" {
		t.Errorf("an outage of a critical service is %s because of %q", got.Risk, got.Condition)
	}
	if got := scale.Assess(answered(3, 3, 3, 3, 3, 3, 3), critical); got.Risk != change.VeryHigh || got.Condition != "" {
		t.Errorf("the worst answers give %s because of %q", got.Risk, got.Condition)
	}
	soon := change.Facts{LeadHours: 3, Values: map[string][]string{"type": {"normal"}}}
	if got := scale.Assess(nil, soon); got.Risk != change.Moderate {
		t.Errorf("what begins in three hours is %q", got.Risk)
	}
	soon.Stored = change.High
	if got := scale.Assess(nil, soon); got.Risk != "" || got.Condition != "" {
		t.Errorf("the condition %q lowers a chosen risk to %q", got.Condition, got.Risk)
	}
	if got := scale.Assess(answered(0, 0, 0, 0, 0, 0, 0), soon); got.Risk != change.Moderate {
		t.Errorf("complete answers leave the chosen risk, or give %q", got.Risk)
	}
}
