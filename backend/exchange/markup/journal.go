package markup

import (
	"regexp"
	"strings"
)

// journalCode matches the parts of a journal entry that ServiceNow shows as HTML.
var journalCode = regexp.MustCompile(`(?s)\[code\](.*?)\[/code\]`)

// HasJournalHTML reports whether a text has HTML between ServiceNow's markers, and is plain elsewhere.
func HasJournalHTML(text string) bool {
	return strings.Contains(text, "[/code]") && tags.MatchString(text) && !IsHTML(journalCode.ReplaceAllString(text, ""))
}

// FromJournal converts an entry of ServiceNow's journal, which is plain text around those parts.
func FromJournal(entry string) string {
	var text strings.Builder
	done := 0
	for _, at := range journalCode.FindAllStringSubmatchIndex(entry, -1) {
		text.WriteString(FromPlain(entry[done:at[0]]) + FromStrictHTML(entry[at[2]:at[3]]))
		done = at[1]
	}
	return text.String() + FromPlain(entry[done:])
}
