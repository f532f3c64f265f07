package trait

import (
	"strings"

	"holdfast/backend/engine/record"
)

// Said gives the words of a reply or note, and what a mail had below them. Both are one text, so that they are removed for good together.
func Said(entry record.Value) (text, quoted string) {
	named := entry.AsNamed()
	text, below := named[ItemText].AsText(), int(named[ItemQuoted].AsInteger())
	if below <= 0 || below > len(text) || text == record.Removed {
		return text, ""
	}
	return strings.TrimSpace(text[:len(text)-below]), text[len(text)-below:]
}
