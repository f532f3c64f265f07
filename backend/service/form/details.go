package form

import (
	"regexp"
	"strings"
)

// quotedDetails matches what WithDetails puts before the answers.
var quotedDetails = regexp.MustCompile(`\A(>.*\n)+\n`)

// WithDetails returns the description of a request: the Markdown that somebody wrote in their own words, followed by the form's answers.
// The details are quoted, so that they can neither pass for an answer nor hide one.
func WithDetails(answers, details string) string {
	details = strings.TrimSpace(strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(details))
	if details == "" {
		return answers
	}
	var quote strings.Builder
	for line := range strings.SplitSeq(details, "\n") {
		quote.WriteString(strings.TrimSpace("> "+line) + "\n")
	}
	return quote.String() + "\n" + answers
}

// withoutDetails returns the part of a request's description that follows the details.
func withoutDetails(description string) string {
	return quotedDetails.ReplaceAllString(description, "")
}

// TitleQuestion returns the key of the text question whose answer is the whole title of a request, or "" if there is none.
func (f *Form) TitleQuestion() string {
	for i := range f.Questions {
		if q := &f.Questions[i]; q.Type == Text && len(q.When) == 0 && f.Title == "{"+q.Key+"}" {
			return q.Key
		}
	}
	return ""
}
