package automation

import "strings"

// Placeholders are the words in braces that a text may say of its record.
func Placeholders() []string { return []string{"caller", "service", "number", "title", "me"} }

// Fill puts what named gives in place of the words in braces. What is not known leaves no gap.
func Fill(text string, named func(placeholder string) string) string {
	var pairs []string
	for _, one := range Placeholders() {
		word, value := "{"+one+"}", named(one)
		if value == "" {
			pairs = append(pairs, " "+word, "")
		}
		pairs = append(pairs, word, value)
	}
	return strings.NewReplacer(pairs...).Replace(text)
}
