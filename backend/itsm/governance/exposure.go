package governance

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"holdfast/backend/engine/record"
)

// Exposure is a place on the heat map.
type Exposure struct {
	Likelihood int    `json:"likelihood" doc:"1 to 5; 0: not rated"`
	Impact     int    `json:"impact"`
	Score      int    `json:"score"`
	Band       string `json:"band" enum:"unrated,low,moderate,high,critical"`
}

// Exposed gives score and band of a likelihood and an impact.
func Exposed(likelihood, impact int) Exposure {
	score := likelihood * impact
	band, _ := slices.BinarySearch([]int{0, 4, 9, 15}, score)
	return Exposure{likelihood, impact, score, []string{"unrated", "low", "moderate", "high", "critical"}[band]}
}

// ExposureOf gives how a risk or an alternative is rated.
func ExposureOf(state *record.State) Exposure {
	step := func(field string) int {
		number, _ := strconv.Atoi(state.Text(field)) // empty is not rated
		return number
	}
	return Exposed(step(FieldLikelihood), step(FieldImpact))
}

// After gives what is left after an alternative. What that does not say stays.
func (e Exposure) After(alternative *record.State) Exposure {
	said := ExposureOf(alternative)
	return Exposed(cmp.Or(said.Likelihood, e.Likelihood), cmp.Or(said.Impact, e.Impact))
}

// Lowered gives it under a control that holds.
func (e Exposure) Lowered(control *record.State) Exposure {
	steps := int(min(max(control.Integer(FieldSteps), 1), 4))
	switch lowers := control.Text(FieldLowers); {
	case e.Score > 0 && lowers == FieldLikelihood:
		return Exposed(max(e.Likelihood-steps, 1), e.Impact)
	case e.Score > 0 && lowers == FieldImpact:
		return Exposed(e.Likelihood, max(e.Impact-steps, 1))
	}
	return e
}

var ambiguousNumber = regexp.MustCompile(`^\s*[1-9]\d{0,2}[.,]\d{3}\s*$`)

// Rate reads how often in a year something happens, from 0 to 100,000, with a point or a comma. It refuses "1,000" and
// "1.000", which mean one in one language and a thousand in the other.
func Rate(written string) (float64, bool) {
	if ambiguousNumber.MatchString(written) {
		return 0, false
	}
	rate, err := strconv.ParseFloat(strings.Replace(strings.TrimSpace(written), ",", ".", 1), 64)
	return rate, err == nil && rate >= 0 && rate <= 100_000
}

// Yearly gives the cents that an alternative and the losses that it leaves cost in a year; nil without a loss or a rate.
func Yearly(risk, after *record.State) *int64 {
	loss := after.Shown(FieldLoss)
	if len(loss) == 0 {
		loss = risk.Shown(FieldLoss)
	}
	rate, known := Rate(cmp.Or(after.Text(FieldRate), risk.Text(FieldRate)))
	if !known || len(loss) == 0 {
		return nil
	}
	return new(after.Integer(FieldCost) + int64(math.Round(float64(loss.AsInteger())*rate)))
}
