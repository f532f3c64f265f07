package config

import (
	"strings"
	"testing"
)

func TestTheImportMarkNeverConflicts(t *testing.T) {
	const id, otherID = "0a25eb49-0000-4000-8000-000000000001", "0a25eb49-0000-4000-8000-000000000002"
	plain := func(a, b string) string { return "---\ntitle: T\n---\n" + a + "\n\nBetween\n\n" + b + "\n" }
	imported := func(a, b string) string { return MarkImported(id, plain(a, b)) }
	base := imported("a", "b")
	edited := func(a, b string) string {
		return strings.NewReplacer("\na\n", "\n"+a+"\n", "\nb\n", "\n"+b+"\n").Replace(base)
	}
	for name, c := range map[string]struct {
		base, ours, theirs, id string
		isAsImported           bool
	}{
		"two imports":           {base, imported("A", "b"), imported("a", "B"), id, true},
		"an import and an edit": {base, imported("A", "b"), edited("a", "B"), id, false},
		"two edits":             {base, edited("A", "b"), edited("a", "B"), id, false},
		"a removed mark":        {base, imported("A", "b"), plain("a", "B"), "", false},
		"an added mark":         {plain("a", "b"), imported("A", "b"), plain("a", "B"), id, false},
		"two first imports":     {"", imported("A", "B"), MarkImported(otherID, plain("A", "B")), otherID, true},
	} {
		for _, sides := range [][2]string{{c.ours, c.theirs}, {c.theirs, c.ours}} {
			text, _, conflict := mergeFile("a.md", Tree{"a.md": c.base}, Tree{"a.md": sides[0]}, Tree{"a.md": sides[1]})
			_, rest := cutImportMark(text)
			id, isAsImported := ImportOf(text)
			if conflict != nil || rest != plain("A", "B") || id != c.id || isAsImported != c.isAsImported {
				t.Errorf("%s give %q, %+v", name, text, conflict)
			}
		}
	}
}
