package exchange

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/governance"
)

// questionRatings is the question on which scale the likelihood and the impact of risks are rated.
const questionRatings = "ratings"

var (
	ratingFields = []string{governance.FieldLikelihood, governance.FieldImpact}
	// usualRatingTops are the usual ends of longer scales: ten steps, products of two ratings, and percentages.
	usualRatingTops = []float64{10, 25, 100}
)

// ratingColumn is what the heading and the numbers of a likelihood or an impact show.
type ratingColumn struct {
	field           string
	lowest, highest float64
	count           int         // of the numbers that the user has not mapped
	scale           ratingScale // its top is 0 until it is known
}

// findRatingScales notes the scales of a risk's likelihood and impact, and maps their numbers again. A scale in the heading comes first.
func (t *Table) findRatingScales() {
	t.ratings = map[string]*ratingColumn{}
	var open []*ratingColumn
	for _, field := range ratingFields {
		column := t.surveyRatings(field)
		if column.scale.top > 0 {
			t.ratings[field] = column
		} else if column.count > 0 {
			t.ratings[field], open = column, append(open, column)
		}
	}
	if len(open) > 0 {
		t.askAboutRatings(open)
	}
	clear(t.choiceCache)
	for i, word := range t.Words {
		if t.ratings[word.Field] != nil {
			t.Words[i].Key, t.Words[i].Known = t.choiceKey(word.Field, word.Word)
		}
	}
}

// surveyRatings returns the range of a field's numbers without a single outlier, and the scale if the heading or fractions show it.
func (t *Table) surveyRatings(field string) *ratingColumn {
	column := &ratingColumn{field: field, scale: scaleInHeading(t.headingOf(field))}
	var ratings []float64
	hasPercentages := false
	for _, word := range t.Words {
		if rating, ok := parseRating(word.Word); ok && word.Field == field {
			if _, isMapped := t.Mapping.Words[field][word.Word]; !isMapped {
				column.count += word.Count
			}
			ratings = append(ratings, slices.Repeat([]float64{rating}, min(word.Count, 2))...)
			hasPercentages = hasPercentages || strings.HasSuffix(word.Word, "%")
		}
	}
	if slices.Sort(ratings); len(ratings) == 0 {
		return column
	}
	if n := len(ratings); n > ratingSteps && ratings[n-2] <= ratingSteps && ratings[n-1] > 10 {
		ratings = ratings[:n-1]
	}
	column.lowest, column.highest = ratings[0], ratings[len(ratings)-1]
	hasFractions := slices.ContainsFunc(ratings, func(rating float64) bool { return rating != math.Trunc(rating) })
	if column.highest <= 1 && (hasPercentages || hasFractions && (column.scale.top == 0 || column.scale.top == 100)) {
		column.scale = fractionScale
	}
	return column
}

// askAboutRatings asks for the scale of the columns that state none, unless their numbers span Holdfast's own.
func (t *Table) askAboutRatings(open []*ratingColumn) {
	lowest, highest := math.Inf(1), 0.0
	for _, column := range open {
		lowest, highest = min(lowest, column.lowest), max(highest, column.highest)
	}
	scale := ratingScale{first: min(1, math.Ceil(lowest)), top: max(ratingSteps, math.Ceil(highest))}
	if at := slices.IndexFunc(usualRatingTops, func(top float64) bool { return scale.top <= top && scale.top >= 0.8*top }); at >= 0 {
		scale.top = usualRatingTops[at]
	}
	if answer, isAnswered := parseRatingScale(t.Mapping.Ratings); isAnswered && (!t.options.IsSaved || answer.top >= highest) {
		scale, t.Mapping.Ratings = answer, answer.key()
	} else if t.Mapping.Ratings = ""; t.isTrusted(t.kind) || scale == ownRatingScale && highest == ratingSteps {
		scale, t.Mapping.Ratings = ownRatingScale, ownRatingScale.key()
	}
	for _, column := range open {
		isReversed := column.scale.isReversed
		column.scale = scale
		column.scale.isReversed = scale.isReversed || isReversed
	}
	t.ask(questionRatings, scale.key(), t.ratingChoices(open, lowest, scale)...)
}

// ratingChoices returns the chosen scale and the other likely ones, each with what becomes of a column's highest number.
func (t *Table) ratingChoices(open []*ratingColumn, lowest float64, chosen ratingScale) (choices []QuestionChoice) {
	sample := slices.MaxFunc(open, func(a, b *ratingColumn) int { return cmp.Compare(a.highest, b.highest) })
	if !chosen.has(sample.highest) {
		sample = slices.MinFunc(open, func(a, b *ratingColumn) int { return cmp.Compare(a.highest, b.highest) })
	}
	reversed := chosen
	reversed.isReversed = !chosen.isReversed
	scales := []ratingScale{chosen, reversed}
	for _, top := range slices.Concat([]float64{max(3, math.Ceil(sample.highest)), 4, ratingSteps}, usualRatingTops) {
		if top >= sample.highest && top <= max(10, 4*sample.highest) {
			scales = append(scales, ratingScale{first: 1, top: top})
			if lowest == 0 {
				scales = append(scales, ratingScale{top: top})
			}
		}
	}
	slices.SortFunc(scales, func(a, b ratingScale) int {
		return cmp.Or(cmp.Compare(a.top, b.top), strings.Compare(a.key(), b.key()))
	})
	for _, scale := range slices.Compact(scales) {
		applied := scale
		applied.isReversed = scale.isReversed || scaleInHeading(t.headingOf(sample.field)).isReversed
		choices = append(choices, QuestionChoice{scale.key(), i18n.T(
			"exchange.ratingSample", "{{.scale}}: {{.column}} {{.cell}} = {{.rating}}",
			"scale", applied.name(), "column", t.headingOf(sample.field), "cell", formatRating(sample.highest),
			"rating", i18n.Term(t.choiceLabel(t.kind.Name, sample.field, applied.step(sample.highest))),
		)})
	}
	return choices
}

// ratingStep returns the step for a number in a column of ratings, or "" if it is not on the column's scale. isRating is false for other
// words, and for those that the user has mapped.
func (t *Table) ratingStep(field, word string) (step string, isRating bool) {
	column := t.ratings[field]
	if column == nil {
		return "", false
	}
	_, isMapped := t.Mapping.Words[field][word]
	rating, ok := parseRating(word)
	if !ok || isMapped || !column.scale.has(rating) {
		return "", ok && !isMapped
	}
	return column.scale.step(rating), true
}

// isRescaled reports whether a word is a number on another scale, or between two steps.
func (t *Table) isRescaled(field, word string) bool {
	step, _ := t.ratingStep(field, word)
	return step != "" && (t.ratings[field].scale != ownRatingScale || step != withoutZeroDecimal(word))
}
