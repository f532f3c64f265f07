package exchange

import (
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/exchange/vocabulary"
)

// ratingSteps is the length of Holdfast's scales for the likelihood and the impact of a risk.
const ratingSteps = 5

// ratingScale is a scale on which a file rates risks. It begins at 0 or 1.
type ratingScale struct {
	first, top float64
	isReversed bool // first is the highest rating
}

var (
	ownRatingScale = ratingScale{first: 1, top: ratingSteps}
	fractionScale  = ratingScale{top: 1}
)

// parseRating reads a number that is not negative, and may have a decimal comma. A percentage becomes a fraction.
func parseRating(word string) (rating float64, ok bool) {
	number, isPercentage := strings.CutSuffix(strings.ReplaceAll(word, ",", "."), "%")
	rating, err := strconv.ParseFloat(strings.TrimSpace(number), 64)
	if isPercentage {
		rating /= 100
	}
	return rating, err == nil && rating >= 0 && !math.IsInf(rating, 0)
}

func formatRating(rating float64) string { return strconv.FormatFloat(rating, 'f', -1, 64) }

// has reports whether a number is on the scale.
func (s ratingScale) has(rating float64) bool {
	return rating <= s.top && (rating > 0 || s.first == 0)
}

// step converts a rating to one of Holdfast's steps. The scale is cut into five equal bands, and its ends become the outer steps.
func (s ratingScale) step(rating float64) string {
	if s == fractionScale {
		s.top, rating = 100, rating*100
	}
	if math.Mod(s.top, ratingSteps) == 0 {
		s.first = 1 // The bands are equal without 0, which joins the first.
	}
	step := math.Floor((rating-s.first+0.5)*ratingSteps/(s.top-s.first+1)) + 1
	if rating <= s.first {
		step = 1
	} else if rating >= s.top {
		step = ratingSteps
	}
	if s.isReversed {
		step = ratingSteps + 1 - step
	}
	return formatRating(step)
}

// ends returns the numbers for the lowest and the highest rating.
func (s ratingScale) ends() (lowest, highest string) {
	if s.isReversed {
		return formatRating(s.top), formatRating(s.first)
	}
	return formatRating(s.first), formatRating(s.top)
}

// name describes the scale, in a form that can stand alone or after a colon.
func (s ratingScale) name() i18n.Text {
	lowest, highest := s.ends()
	if s == fractionScale {
		lowest, highest = "0%", "100%"
	}
	return i18n.T("exchange.ratingScale", "{{.lowest}} (lowest) to {{.highest}} (highest)", "lowest", lowest, "highest", highest)
}

// key returns the answer that chooses the scale.
func (s ratingScale) key() string {
	lowest, highest := s.ends()
	if lowest == "1" && !s.isReversed {
		return highest + "-highest"
	}
	return fmt.Sprintf("%s-to-%s", lowest, highest)
}

var ratingKey = regexp.MustCompile(`^(?:(\d{1,9})-highest|(\d{1,9})-to-(\d{1,9}))$`)

// parseRatingScale reads an answer such as 6-highest, or the lowest and the highest rating, as in 0-to-4 and 4-to-1.
func parseRatingScale(key string) (scale ratingScale, ok bool) {
	m := ratingKey.FindStringSubmatch(key)
	if m == nil {
		return scale, false
	} else if m[1] != "" {
		m[2], m[3] = "1", m[1]
	}
	lowest, _ := parseRating(m[2])
	highest, _ := parseRating(m[3])
	scale = ratingScale{min(lowest, highest), max(lowest, highest), lowest > highest}
	return scale, scale.first <= 1 && scale.top > scale.first && key != "0-highest"
}

// checkRatingsAnswer returns an error for an answer that names no scale.
func checkRatingsAnswer(answer string) error {
	if _, ok := parseRatingScale(answer); ok || answer == "" {
		return nil
	}
	return invalidFileError(i18n.T(
		"exchange.unknownRatingScale",
		"The answer “{{.answer}}” is not a rating scale. Give the lowest and then the highest rating, such as 1-to-6, 0-to-4 or 4-to-1. One of them must be 0 or 1.",
		"answer", answer,
	), nil)
}

var (
	headingRange  = regexp.MustCompile(`\b(\d{1,4}) ?(?:-+|–|\.\.+|to|bis|a|à) ?(\d{1,4})\b`)
	headingAnchor = regexp.MustCompile(`\b(\d{1,4}) ?(?:[-–=:(]|is |ist |being ) ?(?:the |die )?(\pL[\pL ]*)`)
)

// scaleInHeading returns what a heading says about its scale, as in "Impact (0-4)" or "Impact (1 = highest; 4 = lowest)". top is 0 if it
// does not name both ends.
func scaleInHeading(heading string) (scale ratingScale) {
	first, top := math.Inf(1), 0.0
	note := func(number string) float64 {
		n, _ := parseRating(number)
		first, top = min(first, n), max(top, n)
		return n
	}
	if m := headingRange.FindStringSubmatch(heading); m != nil {
		note(m[1])
		note(m[2])
	}
	trend := 0 // positive if the described numbers rise with the rating
	for _, m := range headingAnchor.FindAllStringSubmatch(heading, -1) {
		if lean := vocabulary.RatingLean(m[2]); note(m[1]) <= 1 {
			trend -= 2 * lean // The start of the scale outweighs a number that may be in its middle.
		} else {
			trend += lean
		}
	}
	if scale.isReversed = trend < 0; first <= 1 && top > first {
		scale.first, scale.top = first, top
	} else if strings.Contains(heading, "%") {
		scale.top = 100
	}
	return scale
}
