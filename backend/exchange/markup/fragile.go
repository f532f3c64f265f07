package markup

import (
	"regexp"
	"strings"
)

var (
	escapeInPath   = regexp.MustCompile(`(\b[A-Za-z]:|\\\\\w\S*)(\\\S*[^\\\s])?\\[_*.$%{#~(-]`)
	linkDefinition = regexp.MustCompile(`(?m)^ *\[[^\]\n]+\]: *\S+\s*$`)
)

// IsFragile reports whether a text is plain, and reading it as Markdown would hide a part: a backslash of C:\Temp\*.log, or a whole
// line such as "[ERROR]: timeout".
func IsFragile(text string) bool {
	return !strings.Contains(text, "`") && (strings.Contains(text, `\`) && escapeInPath.MatchString(text) ||
		strings.Contains(text, "]:") && !strings.Contains(text, "][") && linkDefinition.MatchString(text))
}
