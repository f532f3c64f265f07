package markup

import (
	"regexp"
	"strings"
)

var (
	anyTag = regexp.MustCompile(`<(/?)([A-Za-z][\w:-]*)(?:\s[^<>]*)?/?>`)
	// structure matches the elements that people do not type to format a plain text.
	structure    = regexp.MustCompile(`(?i)^(blockquote|body|div|h[1-6]|head|html|li|ol|p|script|span|style|table|td|th|title|tr|ul)$`)
	markdownCode = regexp.MustCompile("(?s)```.*?```|`[^`\n]+`")
	lowerCase    = regexp.MustCompile(`^ \p{Ll}`)
)

// quotesHTML reports whether the tags in a text are what it talks about. In doubt they are, because converting them would lose them.
func quotesHTML(text string) bool {
	if strings.Contains(text, "`") && !tags.MatchString(markdownCode.ReplaceAllString(text, "")) {
		return true
	}
	found := anyTag.FindAllStringSubmatchIndex(text, -1)
	if len(found) == 0 {
		return false
	}
	name := func(tag []int) string { return text[tag[4]:tag[5]] }
	last := found[len(found)-1]
	if rest := text[last[1]:]; structure.MatchString(name(last)) && last[3] > last[2] && !strings.Contains(rest, "<") &&
		strings.HasPrefix(strings.TrimLeft(rest, " "), "\n") && strings.TrimSpace(rest) != "" {
		return true // A snippet is followed by its explanation.
	}
	areWords := true // The tags stand in sentences, as in "Use <br> here".
	for _, tag := range found {
		before := text[:tag[0]]
		areWords = areWords && tag[3] == tag[2] && (before == "" || strings.HasSuffix(before, " ")) && lowerCase.MatchString(text[tag[1]:])
	}
	if areWords || strings.TrimSpace(text[:found[0][0]]) == "" {
		return areWords
	}
	for _, tag := range found {
		if strings.EqualFold(name(tag), "br") {
			break
		}
		if structure.MatchString(name(tag)) { // An editor writes no space between its first line and the next element.
			return strings.ContainsRune(" \t\n\"'(`", rune(text[tag[0]-1]))
		}
	}
	return false
}

// IsWholeHTML reports whether a text is HTML from its first character to its last.
func IsWholeHTML(text string) bool {
	text = strings.TrimSpace(text)
	return strings.HasPrefix(text, "<") && strings.HasSuffix(text, ">") && IsHTML(text)
}
