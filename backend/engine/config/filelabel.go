package config

import (
	"strings"

	"holdfast/backend/format/budget"
)

// LabelOf returns the top-level label of a YAML file, or "" if it has none on a single line. It reads only that line, so it is cheap and
// also works for a draft that is invalid elsewhere.
func LabelOf(text string) string {
	for line := range strings.Lines(strings.TrimPrefix(text, "\ufeff")) {
		if !strings.HasPrefix(line, "label:") {
			continue
		}
		var file struct{ Label string }
		if budget.UnmarshalYAML([]byte(line), &file) != nil {
			return ""
		}
		return strings.TrimSpace(file.Label)
	}
	return ""
}

// NameOf returns the name that a file gives itself: the first heading of a Markdown file, or the label of a YAML file. It may be "".
func NameOf(path, text string) string {
	if !strings.HasSuffix(path, ".md") {
		return LabelOf(text)
	}
	if _, body, found := strings.Cut(text, "\n---"); found && strings.HasPrefix(text, "---") { // In front matter, # begins a comment.
		text = body
	}
	for line := range strings.Lines(text) {
		if heading, found := strings.CutPrefix(line, "# "); found {
			return strings.TrimSpace(heading)
		}
	}
	return ""
}
