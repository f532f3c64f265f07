package importtest

import (
	"strings"
	"testing"

	"holdfast/backend/exchange"
)

func TestTheScaleOfRatingsIsAskedForIfTheValuesLeaveItOpen(t *testing.T) {
	const risks = "Risk,Likelihood,Impact\nFire,1,3\nFlood,2,2\nTheft,3,1\nStorm,2,"
	wantProposals(t, [][3]string{
		{"risks.csv", risks + "3", `asks ratings (5-highest)|likelihood: "3"`},
		{"risks.csv", risks + "4", `asks ratings (5-highest)|likelihood: "2"`},
		{"risks.csv", risks + "9", `asks ratings (10-highest)|!likelihood: "3"|risk_impact: "5"`},
		{"risks.csv", risks + "5", `offers ratings (5-highest)|likelihood: "2"|!asks`},
		{"risks.csv", "Risk,Likelihood (1-5),Impact (1-5)\nFire,1,3", "!asks ratings"},
		{"risks.csv", "Risk,Likelihood (1-3),Impact\nFire,1,2", `asks ratings|warns partial Likelihood (1-3)`},
		{"risks.csv", "Risk,Likelihood,Impact\nFire,Low,High", "!asks ratings"},
		{"risks.csv", risks + "13", `asks ratings (13-highest)|risk_impact: "5"`},
	})
	for answer, want := range map[string][]string{
		"":           {"asks ratings (5-highest)", `risk_impact: "4"`},
		"3-highest":  {"asks values", `likelihood: "5"`}, // The 4 is not on this scale.
		"4-highest":  {`risk_impact: "5"`, "Impact: 4"},
		"10-highest": {`risk_impact: "2"`},
		"6-highest":  {"offers ratings (6-highest)"},
		"4-to-1":     {"offers ratings (4-to-1)", `likelihood: "5"`},
	} {
		mapping := exchange.TableMapping{Kind: "risk", Answers: exchange.Answers{Ratings: answer}}
		wantParts(t, newTableFixture(t, nil).describe(t, risks+"4", mapping), want...)
	}
}

func TestRatingsGetTheStepsOfTheirScale(t *testing.T) {
	const plain, stated = "Risk,Likelihood,Impact\n", "Risk,Likelihood (0-4),Impact (1 = highest; 4 = lowest)\n"
	wantProposals(t, [][3]string{
		{"risks.csv", plain + "Fire,6,6", `asks ratings (6-highest)|likelihood: "5"|risk_impact: "5"|scale 1 (lowest) to 6 (highest)`},
		{"risks.csv", plain + "Fire,0,4", `asks ratings (0-to-5)|likelihood: "1"`},
		{"risks.csv", plain + "Fire,90%,A\nFlood,95%,E", `likelihood: "5"|asks values|!risk_impact`},
		{"risks.csv", stated + "Fire,0,1\nFlood,2,2\nTheft,2,2", `!asks ratings|likelihood: "1"|likelihood: "3"|risk_impact: "5"`},
		{"risks.csv", stated + "Fire,4,4", `!asks ratings|likelihood: "5"|risk_impact: "1"`},
		{"risks.csv", stated + "Fire,5,0", `asks values|!likelihood:|!risk_impact|warns unreadable`},
	})
}

func TestRatingsOfRisksAreFoundUnderOtherHeadings(t *testing.T) {
	wantProposals(t, [][3]string{
		{"a.csv", "Risk,Likelihood,Consequence\nFire,1,5\nFlood,2,4", `risk Fire|risk_impact: "5"`},
		{"a.csv", "Risk,Likelihood,Severity\nFire,1,5\nFlood,2,4", `risk Fire|risk_impact: "5"`},
		{"a.csv", "Risk,Likelihood,Consequence\nFire,1,No office\nFlood,5,Wet files", `No office|!risk_impact: `},
	})
}

func TestTheAnswerDecidesTheScaleOfPriorities(t *testing.T) {
	s := newTableFixture(t, nil)
	for scale, want := range map[string]string{
		"1-highest": `priority: "4"`, "3-highest": "warns unreadable", "4-highest": `priority: "1"`, "5-highest": `priority: "2"`,
	} {
		got := s.describe(t, "Subject,Priority\nJam,4", exchange.TableMapping{Answers: exchange.Answers{Scale: scale}})
		if !strings.Contains(got, want) || strings.Contains(got, "asks scale") {
			t.Errorf("%s gives\n%s", scale, got)
		}
	}
}

func TestThePrioritiesOfOtherScalesAreUnderstood(t *testing.T) {
	wantProposals(t, [][3]string{
		{"t.csv", "Subject,Priority\nJam,Major\nFire,Blocker", "incident Jam\n  priority: \"2\""},
		{"t.csv", "id,type,priority,short_description\n1,incident,P2,No mail\n2,change,P1,Patch window", `priority: "2"|priority: P1`},
	})
}
