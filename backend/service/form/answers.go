package form

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"holdfast/backend/engine/record/textmerge"
	"holdfast/backend/format/markdown"
)

// Yes is the answer to a question of the type Flag.
const Yes = "yes"

// Wrong is why an answer is not taken.
type Wrong string

// The reasons.
const (
	Missing     Wrong = "missing"
	NoChoice    Wrong = "no_choice"
	NoNumber    Wrong = "no_number"
	OutOfBounds Wrong = "out_of_bounds"
	NoDate      Wrong = "no_date"
	TooLong     Wrong = "too_long"
)

// answerMax is the longest answer in bytes.
const answerMax = 8 << 10

// Filled is a form with answers.
type Filled struct {
	Asked []string         // the keys of the questions that are asked with these answers, in their order
	Wrong map[string]Wrong // by question
	Price Price
	Title string            // of the request
	Text  string            // the answers in Markdown
	Given map[string]string // the answers to the questions that are asked
	form  *Form
	// unescaped is Text as requests hold it that were stored with Markdown characters in their answers unescaped.
	unescaped string
}

// Fill holds answers against a form. Those to questions that are not asked are left out.
func (f *Form) Fill(answers map[string]string) Filled {
	given := map[string]string{}
	if caller := strings.TrimSpace(answers[Caller]); caller != "" {
		given[Caller] = caller
	}
	filled := Filled{Wrong: map[string]Wrong{}, Given: given, form: f}
	var lines, unescaped []string
	for i := range f.Questions {
		q := &f.Questions[i]
		if !meets(q.When, given) {
			continue
		}
		filled.Asked = append(filled.Asked, q.Key)
		answer := strings.TrimSpace(answers[q.Key])
		if q.Type == Flag && answer != Yes {
			answer = ""
		}
		if wrong := q.wrong(answer); wrong != "" {
			filled.Wrong[q.Key] = wrong
			continue
		}
		if answer != "" {
			given[q.Key] = answer
		}
		words, price := q.read(answer)
		filled.Price = filled.Price.plus(price)
		if words != "" {
			line := func(words string) string {
				return "- **" + q.Label + ":** " + strings.ReplaceAll(words, "\n", "\n  ") + f.priced(price)
			}
			lines, unescaped = append(lines, line(markdown.Escape(words))), append(unescaped, line(words))
		}
	}
	if total := f.Total(filled.Price); total != "" {
		lines, unescaped = append(lines, "", "**"+total+"**"), append(unescaped, "", "**"+total+"**")
	}
	filled.Title = filled.in(f.Title)
	filled.Text = textmerge.Normalise(strings.Join(lines, "\n")) // as a record keeps it
	filled.unescaped = textmerge.Normalise(strings.Join(unescaped, "\n"))
	return filled
}

// in gives a line with the answers in the places of their keys.
func (f *Filled) in(line string) string {
	for i := range f.form.Questions {
		q := &f.form.Questions[i]
		words, _ := q.read(f.Given[q.Key])
		line = strings.ReplaceAll(line, "{"+q.Key+"}", words)
	}
	return strings.Join(strings.Fields(strings.ReplaceAll(line, "{"+Caller+"}", f.Given[Caller])), " ")
}

// meets reports whether each question that is named has one of its answers.
func meets(when map[string][]string, given map[string]string) bool {
	for key, answers := range when {
		if !slices.Contains(answers, given[key]) && (given[key] == "" || !slices.Contains(answers, Any)) {
			return false
		}
	}
	return true
}

func (q *Question) wrong(answer string) Wrong {
	if answer == "" {
		if q.Required {
			return Missing
		}
		return ""
	}
	if len(answer) > answerMax {
		return TooLong
	}
	switch q.Type {
	case Choice:
		if q.option(answer) == nil {
			return NoChoice
		}
	case Number:
		number, err := strconv.ParseInt(answer, 10, 32)
		if err != nil || number < 0 {
			return NoNumber
		}
		if number < q.Min || q.Max != 0 && number > q.Max {
			return OutOfBounds
		}
	case Date:
		// A browser's date input turns a year typed as 26 into 0026.
		if day, err := time.Parse(time.DateOnly, answer); err != nil || day.Year() < 1000 {
			return NoDate
		}
	}
	return ""
}

// read gives an answer in words, with what it costs.
func (q *Question) read(answer string) (words string, price Price) {
	switch {
	case answer == "":
		return "", Price{}
	case q.Type == Choice:
		option := q.option(answer)
		return option.Label, option.Price
	case q.Type == Number:
		number, _ := strconv.ParseInt(answer, 10, 32) // checked before
		return answer, q.Price.times(number)
	case q.Type == Flag:
		return "✓", q.Price
	}
	return answer, q.Price
}

func (f *Form) priced(price Price) string {
	if said := f.Total(price); said != "" {
		return " (" + said + ")"
	}
	return ""
}

// Total says a price in words: "Once 900.00 EUR, monthly 25.00 EUR"; "" where nothing is to be paid.
func (f *Form) Total(price Price) string {
	var parts []string
	if price.Once != 0 {
		parts = append(parts, f.Once+" "+f.money(price.Once))
	}
	if price.Monthly != 0 {
		parts = append(parts, f.Monthly+" "+f.money(price.Monthly))
	}
	return strings.Join(parts, ", ")
}

func (f *Form) money(amount int64) string {
	return fmt.Sprintf("%d.%02d %s", amount/100, amount%100, f.Currency)
}

// ParseMoney reads an amount such as 900 or 12.50 in hundredths.
func ParseMoney(text string) (int64, bool) {
	whole, part, _ := strings.Cut(strings.TrimSpace(text), ".")
	if whole == "" && part == "" {
		return 0, true
	}
	if len(part) > 2 {
		return 0, false
	}
	units, err := strconv.ParseInt(whole+(part + "00")[:2], 10, 64)
	return units, err == nil && units >= 0 && units < 1e12
}
