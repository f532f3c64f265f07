package exchange

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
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
	isAssumed       bool        // neither the file nor the user has named the scale
}

// holdsRatings reports whether most values of a column are words for a likelihood or an impact, or numbers on a usual scale.
func (t *Table) holdsRatings(kind *record.Kind, column int) bool {
	isWord := t.isChoiceOf(kind, governance.FieldImpact)
	return t.sample.columns[column].Most(func(value string) bool {
		rating, isNumber := parseRating(value)
		return isNumber && rating <= slices.Max(usualRatingTops) || isWord(value)
	})
}

// findRatingScales notes the scales of a risk's likelihood and impact, and maps their numbers again. A scale in the heading comes first,
// then the user's answer, and then a guess.
func (t *Table) findRatingScales() {
	t.ratings = map[string]*ratingColumn{}
	var open []*ratingColumn
	var beside ratingScale
	for _, field := range ratingFields {
		column := t.surveyRatings(field)
		if column.scale.top > 0 {
			t.ratings[field], beside = column, column.scale
		} else if column.count > 0 {
			t.ratings[field], open = column, append(open, column)
		}
	}
	if len(open) > 0 {
		t.askAboutRatings(open, beside)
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

// askAboutRatings chooses the scale of the columns that state none, and asks about it. If their numbers span Holdfast's scale, only
// a proposal asks, so that the scale can be reversed. beside is the scale that the other column states, if any.
// A guess stays in the mapping, so that a later file with fewer rows is read alike.
func (t *Table) askAboutRatings(open []*ratingColumn, beside ratingScale) {
	all := ratingColumn{lowest: math.Inf(1)}
	for _, column := range open {
		all.lowest, all.highest, all.count = min(all.lowest, column.lowest), max(all.highest, column.highest), all.count+column.count
	}
	canAsk := t.isFreeForm(t.kind)
	guess := t.guessRatingScale(&all, beside)
	if earlier, ok := parseRatingScale(t.Mapping.AssumedRatings); ok && canAsk && earlier.has(all.lowest) && earlier.has(all.highest) {
		guess = earlier
	}
	answer, isAnswered := parseRatingScale(t.Mapping.Ratings)
	isAnswered = isAnswered && canAsk && answer.top >= min(all.highest, ratingSteps) // It may be left from a file with lower numbers.
	fitsAnswer := func(column *ratingColumn) bool { return isAnswered && column.highest <= answer.top }
	isPlain := !canAsk || guess == ownRatingScale && (all.highest > ratingSteps-1 && beside.top != 10 || beside == ownRatingScale)
	for _, column := range open {
		isReversed := column.scale.isReversed
		switch column.scale, column.isAssumed = guess, true; {
		case fitsAnswer(column):
			column.scale, column.isAssumed = answer, false
		case column.highest <= ratingSteps && all.highest > 3*ratingSteps: // The other column holds scores or amounts.
			column.scale = ownRatingScale
		}
		column.scale.isReversed = column.scale.isReversed || isReversed
	}
	chosen := guess
	switch {
	case slices.ContainsFunc(open, fitsAnswer):
		chosen = answer
	case isPlain && (!canAsk || !t.options.Proposes || beside == ownRatingScale):
		return
	case !isPlain:
		if t.Mapping.AssumedRatings = guess.key(); t.options.Proposes && t.isDetected && !t.Mapping.Unconfirmed {
			t.askToConfirm()
		}
	}
	t.asksAboutRatings = !isPlain
	t.addQuestion(questionRatings, chosen.key(), t.ratingChoices(open, all.lowest, chosen)...)
}

// guessRatingScale returns the likeliest scale for some numbers. Only a proposal, which the user confirms, takes numbers that fit
// Holdfast's scale for another one.
func (t *Table) guessRatingScale(numbers *ratingColumn, beside ratingScale) ratingScale {
	scale := ratingScale{first: 1, top: math.Ceil(numbers.highest)}
	if numbers.lowest == 0 {
		scale.first = 0
	}
	isComplete := scale.top >= 3 && math.Pow(scale.top/ratingSteps, float64(numbers.count)) < 0.05 // A higher one would have occurred.
	switch beside.isReversed = false; {
	case t.options.Proposes && beside.top > 1 && beside.top <= 10 && beside.has(numbers.lowest) && beside.has(numbers.highest):
		return beside
	case scale.top > ratingSteps:
		if at := slices.IndexFunc(usualRatingTops, func(top float64) bool { return scale.top <= top && scale.top >= 0.8*top }); at >= 0 {
			scale.top = usualRatingTops[at]
		}
	case !t.options.Proposes || !isComplete:
		scale.top = max(scale.top, scale.first+ratingSteps-1)
	}
	return scale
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

// describeAssumedRatings names the scales that are guessed. It needs the survey.
func (t *Table) describeAssumedRatings() (texts []i18n.Text) {
	for _, field := range ratingFields {
		if column := t.ratings[field]; t.asksAboutRatings && column != nil && column.isAssumed {
			texts = append(texts, i18n.T(
				"exchange.assumedRatings",
				"The column “{{.column}}” is read on the scale {{.scale}}. If it has another scale, answer the question about ratings.",
				"column", t.headingOf(field), "scale", column.scale.name(),
			))
		}
	}
	return texts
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

// keepsRating reports whether a cell has the number from which the risk got its rating, which a new guess at the scale must not change.
// isNoted says that the number is in a note, as it is after a conversion.
func (b *rowBuilder) keepsRating(column int) (keeps, isNoted bool) {
	t := b.table
	field, word := t.targets[column], strings.TrimSpace(b.cells[column])
	if _, isRating := t.ratingStep(field, word); !isRating || b.update == nil || !t.ratings[field].isAssumed {
		return false, false
	}
	existing := b.update.existing
	var latest record.Item
	var noted string
	for _, note := range existing.Fields[trait.FieldNotes].Items {
		for line := range strings.SplitSeq(note.Value.AsNamed()[trait.ItemText].AsText(), "\n") {
			heading, value := parseDetail(line)
			if own, _ := parseDetail(formatDetail(t.Headings[column], word)); heading == own && note.At >= latest.At {
				latest, noted = note, value
			}
		}
	}
	if noted == "" {
		return existing.Text(field) == withoutZeroDecimal(word), false
	}
	keeps = noted == word && latest.At >= existing.Origin(field).At
	return keeps, keeps
}

// notesRating reports whether the row's note keeps the number of a converted rating.
func (b *rowBuilder) notesRating(column int) bool {
	if keeps, isNoted := b.keepsRating(column); keeps {
		return isNoted
	}
	return b.table.isRescaled(b.table.targets[column], strings.TrimSpace(b.cells[column]))
}
