package vocabulary

import (
	"cmp"
	"regexp"
	"strings"
)

// governanceHeadings maps the headings of risk registers and access lists to fields, by kind.
var governanceHeadings = map[string]map[string]string{
	"risk": indexHeadings(map[string]string{
		Number: `risk id, risk no, risiko id, risiko nr`, "title": `risk, risk name, risk title, risiko`,
		"description": `risk description, risikobeschreibung`,
		"owner":       `risk owner, risikoeigner`, "likelihood": `likelihood, probability, wahrscheinlichkeit`,
		"risk_impact": `severity, auswirkung, schadenshöhe, schadensausmaß, gravité`,
		"review_on":   `review date, next review, wiedervorlage`,
	}),
	"access": indexHeadings(map[string]string{
		"access_holder": `name, user, employee, email, e-mail, benutzer, mitarbeiter`,
		"of_right":      `permission, entitlement, access right, berechtigung`,
		"valid_until":   `expires, expiry date, befristet bis`,
	}),
}

// governanceWords are the words of such tables, by field.
var governanceWords = map[string]map[string]string{
	"status": indexSynonyms(map[string]string{
		"identified": `open, new, not started, offen, neu, erkannt`, "treated": `in progress, mitigate, mitigating, in behandlung`,
		"accepted": `accept, akzeptiert`,
		"granted":  `active, enabled, aktiv, erteilt`, "revoked": `disabled, removed, inactive, gesperrt, entzogen`,
	}),
	"likelihood": ratings, "risk_impact": ratings,
}

var ratings = indexSynonyms(map[string]string{
	"1": `very low, rare, slight, negligible, insignificant, sehr gering, selten, unbedeutend, very unlikely, highly unlikely, remote,
		minimal, lowest, least, niedrigste, geringste, vl`,
	"2": `low, unlikely, minor, niedrig, gering, unwahrscheinlich, improbable, seldom, marginal, l`,
	"3": `medium, possible, moderate, serious, mittel, möglich, spürbar, occasional, med, m`,
	"4": `high, likely, major, hoch, wahrscheinlich, schwer, probable, significant, h`,
	"5": `very high, almost certain, severe, ruinous, catastrophic, sehr hoch, fast sicher, existenzbedrohend, critical,
		extreme, certain, very likely, highly likely, frequent, highest, worst, höchste, vh`,
})

// Rating returns the number of a risk's likelihood or impact, such as "3" for "3 - Possible" and "Possible (3)". It returns "" for other
// fields and for words without a number. The number outranks the word, which each risk register uses differently.
func Rating(field, word string) string {
	if !isRating(field) {
		return ""
	}
	return strings.Trim(cmp.Or(rank.FindString(word), trailingRating.FindString(word)), " -–.:()")
}

// RatingLean returns 1 if a text begins with a word for a high rating, -1 for a low one, and otherwise 0.
func RatingLean(text string) int {
	words := strings.Fields(text)
	for n := len(words); n > 0; n-- {
		for _, step := range CandidateKeys("likelihood", strings.Join(words[:n], " ")) {
			if len(step) == 1 && step >= "1" && step <= "5" {
				return strings.Compare(step, "3")
			}
		}
	}
	return 0
}

var trailingRating = regexp.MustCompile(` \([1-5]\)$`)

func isRating(field string) bool { return field == "likelihood" || field == "risk_impact" }
