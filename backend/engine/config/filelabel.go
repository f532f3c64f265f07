package config

import (
	"strings"

	"github.com/goccy/go-yaml"
)

// LabelOf returns the top-level label of a YAML file, or "" if it has none on a single line. It reads only that line, so it is cheap and
// also works for a draft that is invalid elsewhere.
func LabelOf(text string) string {
	for line := range strings.Lines(strings.TrimPrefix(text, "\ufeff")) {
		if !strings.HasPrefix(line, "label:") {
			continue
		}
		var file struct{ Label string }
		if yaml.Unmarshal([]byte(line), &file) != nil {
			return ""
		}
		return strings.TrimSpace(file.Label)
	}
	return ""
}
