package trait

import (
	"strings"

	"holdfast/backend/engine/record"
)

// SplitComment returns the text of a reply or note, and the quoted part that an e-mail had below it. Both are stored as one text, so
// that they are erased together.
func SplitComment(entry record.Value) (text, quoted string) {
	named := entry.AsNamed()
	text, below := named[ItemText].AsText(), int(named[ItemQuoted].AsInteger())
	if below <= 0 || below > len(text) || text == record.Removed {
		return text, ""
	}
	return strings.TrimSpace(text[:len(text)-below]), text[len(text)-below:]
}
