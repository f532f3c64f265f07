package erasure

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"holdfast/backend/desk/lineage"
)

// addedLines returns the lines of edited that erased lacks. They may repeat parts of the erased text, so the words of replaced lines are
// masked, and so is any other word with a digit or symbol, which could be a password or an address. Case is ignored.
func addedLines(erased, edited string) string {
	var secrets []string
	remaining := lineSet(edited)
	for line := range lineSet(erased) {
		for word := range strings.FieldsSeq(line) {
			if word = strings.TrimFunc(word, unicode.IsPunct); word != "" && (!remaining[line] || lineage.MayBeSecret(word)) {
				secrets = append(secrets, strings.ToLower(word))
			}
		}
	}
	return wordPattern.ReplaceAllStringFunc(newLines(erased, edited), func(word string) string {
		lower := strings.ToLower(word)
		if slices.ContainsFunc(secrets, func(secret string) bool {
			return secret == strings.TrimFunc(lower, unicode.IsPunct) ||
				len(secret) >= lineage.SecretBytesMin && strings.Contains(lower, secret)
		}) {
			return "…"
		}
		return word
	})
}

var wordPattern = regexp.MustCompile(`\S+`)

// newLines returns the lines of edited that are nowhere in earlier, with the blank lines between them.
func newLines(earlier, edited string) string {
	known := lineSet(earlier)
	lines := slices.DeleteFunc(strings.Split(edited, "\n"), func(line string) bool { return known[strings.TrimSpace(line)] })
	lines = slices.CompactFunc(lines, func(a, b string) bool { return strings.TrimSpace(a+b) == "" })
	return strings.TrimSpace(strings.Join(lines, "\n"))
}

// lineSet returns the trimmed lines of a text that are not blank.
func lineSet(text string) map[string]bool {
	set := map[string]bool{}
	for line := range strings.Lines(text) {
		set[strings.TrimSpace(line)] = true
	}
	delete(set, "")
	return set
}
