package exchange

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"holdfast/backend/itsm/governance"
)

// ratingSteps is the length of Holdfast's scales for the likelihood and the impact of a risk.
const ratingSteps = 5

var (
	// usualRatingTops are the usual ends of other scales: fractions, ten steps, products of two ratings, and percentages.
	usualRatingTops = []float64{1, ratingSteps, 10, 25, 100}
	headingScale    = regexp.MustCompile(`\b[01] ?(?:-|–|to|bis|a|à) ?(\d{1,3})\b`)
)

// parseRating reads a number, which may have a decimal comma. A percentage becomes a fraction.
func parseRating(word string) (rating float64, ok bool) {
	number, isPercentage := strings.CutSuffix(strings.ReplaceAll(word, ",", "."), "%")
	rating, err := strconv.ParseFloat(strings.TrimSpace(number), 64)
	if isPercentage {
		rating /= 100
	}
	return rating, err == nil && rating > 0 && !math.IsInf(rating, 0)
}

// findRatingScales notes where the scale of a risk's likelihood or impact ends if it is not Holdfast's, and maps its numbers again. The
// heading may say so, as in "Impact (1-10)". Otherwise the highest number does, unless it is a single outlier.
func (t *Table) findRatingScales() {
	t.ratingTops = map[string]float64{}
	for _, field := range []string{governance.FieldLikelihood, governance.FieldImpact} {
		var ratings []float64
		for _, word := range t.Words {
			if rating, ok := parseRating(word.Word); ok && word.Field == field {
				ratings = append(ratings, slices.Repeat([]float64{rating}, min(word.Count, 2))...)
			}
		}
		if slices.Sort(ratings); len(ratings) == 0 {
			continue
		}
		if n := len(ratings); n > ratingSteps && ratings[n-2] <= ratingSteps && ratings[n-1] > 10 {
			ratings = ratings[:n-1]
		}
		top := float64(ratingSteps)
		if at := slices.IndexFunc(usualRatingTops, func(top float64) bool { return ratings[len(ratings)-1] <= top }); at > 0 ||
			at == 0 && ratings[0] < 1 {
			top = usualRatingTops[at]
		}
		if m := headingScale.FindStringSubmatch(t.headingOf(field)); m != nil {
			if stated, _ := parseRating(m[1]); stated >= ratings[len(ratings)/2] && top > 1 { // A few numbers beyond it are mistakes.
				top = stated
			}
		}
		t.ratingTops[field] = top
	}
	clear(t.choiceCache)
	for i, word := range t.Words {
		if t.isRescaled(word.Field, word.Word) {
			t.Words[i].Key, t.Words[i].Known = t.choiceKey(word.Field, word.Word)
		}
	}
}

// mayHaveShorterScale reports whether a risk's likelihood and impact are numbers that never exceed 3, although nothing says that their
// scale ends there. It needs the survey.
func (t *Table) mayHaveShorterScale() bool {
	const shortTop = 3
	highest := 0.0
	for _, word := range t.Words {
		_, isMapped := t.Mapping.Words[word.Field][word.Word]
		if rating, ok := parseRating(word.Word); ok && !isMapped && t.ratingTops[word.Field] == ratingSteps {
			highest = max(highest, rating)
		}
	}
	return highest == shortTop
}

// isRescaled reports whether a word is a number on another scale, or between two steps, that the user has not mapped.
func (t *Table) isRescaled(field, word string) bool {
	top := t.ratingTops[field]
	if top == 0 {
		return false
	}
	_, isMapped := t.Mapping.Words[field][word]
	rating, ok := parseRating(word)
	return ok && !isMapped && rating <= top && (top != ratingSteps || rating != math.Trunc(rating))
}

// rescaledRating returns the step for such a number. A shorter scale is spread, so that 3 of 3 is the highest and 1 the lowest.
func (t *Table) rescaledRating(field, word string) string {
	rating, _ := parseRating(word)
	top := t.ratingTops[field]
	step := math.Ceil(rating*ratingSteps/top - 1e-9)
	if top > 1 && top <= ratingSteps {
		step = math.Round(1 + (rating-1)*(ratingSteps-1)/(top-1))
	}
	return strconv.Itoa(max(1, int(step)))
}
