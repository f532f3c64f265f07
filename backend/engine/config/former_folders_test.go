package config

import (
	"maps"
	"testing"
)

func TestFilesOfFormerFoldersAreReadAtTheirCurrentPaths(t *testing.T) {
	const note = "\n# This file replaced the following one:\n"
	for name, c := range map[string]struct{ stored, want Tree }{
		"rules of the same name": {
			Tree{"automation/a.yaml": "one\n", "chat-rules/a.yaml": "two\n"},
			Tree{"automation/a.yaml": "one\n", "automation/a.chat-rule.yaml": "two\n"},
		},
		"a hidden dashboard": {
			Tree{"dashboards/a.yaml": "basic\n", "extended-dashboards/a.yaml": "extended"},
			Tree{"dashboards/a.yaml": "extended\n" + note + "# basic\n"},
		},
		"a file that is written there again": {
			Tree{"dashboards/a.yaml": "second\n" + note + "# first\n", "extended-dashboards/a.yaml": "third\n"},
			Tree{"dashboards/a.yaml": "third\n" + note + "# second\n"},
		},
		"the same text in both folders": {
			Tree{"automation/a.chat-rule.yaml": "one\n", "chat-rules/a.yaml": "one\n"}, Tree{"automation/a.chat-rule.yaml": "one\n"},
		},
		"files that were never loaded": {
			Tree{"chat-rules/a.yml": "", "chat-rules/old/a.yaml": ""}, Tree{"chat-rules/a.yml": "", "chat-rules/old/a.yaml": ""},
		},
	} {
		if got := c.stored.withCurrentPaths(); !maps.Equal(got, c.want) {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
