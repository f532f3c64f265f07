package config

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"regexp"
	"strings"

	"holdfast/backend/engine/record/textmerge"
)

// frontMatterFence is the line before and after a runbook's front matter.
const frontMatterFence = "---\n"

// importMark holds a runbook's id and the checksum of the rest of the file. It is stored as a comment.
type importMark struct{ id, checksum string }

var importMarkLine = regexp.MustCompile(`(?m)^# Imported document ([0-9a-f-]{36}), checksum (\w+)\n`)

func importChecksum(content string) string {
	return fmt.Sprintf("%.8x", sha256.Sum256([]byte(content)))
}

// MarkImported adds the line to a runbook's front matter by which a later import recognises the runbook and any edits to it.
func MarkImported(id, content string) string {
	return importMark{id, importChecksum(content)}.addTo(content)
}

// ImportOf returns the id of an imported runbook, or "" for another file, and whether nobody has edited it since the import.
func ImportOf(content string) (id string, isAsImported bool) {
	mark, rest := cutImportMark(content)
	return mark.id, mark.matches(rest)
}

func (m importMark) matches(rest string) bool { return m.checksum == importChecksum(rest) }

func (m importMark) addTo(content string) string {
	rest, hasFrontMatter := strings.CutPrefix(content, frontMatterFence)
	if m.id == "" || !hasFrontMatter {
		return content
	}
	return fmt.Sprintf("%s# Imported document %s, checksum %s\n%s", frontMatterFence, m.id, m.checksum, rest)
}

// cutImportMark returns the mark in a file's front matter, if it has one, and the file without it.
func cutImportMark(content string) (mark importMark, rest string) {
	head, _, _ := strings.Cut(content, "\n"+frontMatterFence)
	found := importMarkLine.FindStringSubmatch(head + "\n")
	if found == nil || !strings.HasPrefix(content, frontMatterFence) {
		return importMark{}, content
	}
	return importMark{found[1], found[2]}, strings.Replace(content, found[0], "", 1)
}

// mergeImported merges three versions of a Markdown file without their import marks, which differ after any two imports. It returns the
// result and its text with the overlaps marked and a new import mark. That text is as imported if both sides are.
func mergeImported(base, ours, theirs string) (result textmerge.Result, text string) {
	baseMark, baseRest := cutImportMark(base)
	ourMark, ourRest := cutImportMark(ours)
	theirMark, theirRest := cutImportMark(theirs)
	result = textmerge.Merge(baseRest, ourRest, theirRest)
	if text = withOverlapsMarked(result); !strings.HasPrefix(text, frontMatterFence) {
		// Two new files overlap as a whole, and the one that a person keeps needs its own mark.
		result = textmerge.Merge(base, ours, theirs)
		return result, withOverlapsMarked(result)
	}
	// No choice depends on which side is ours, so that every device computes the same file.
	merged := importMark{id: max(ourMark.id, theirMark.id)}
	if ourMark.id == baseMark.id {
		merged.id = theirMark.id
	} else if theirMark.id == baseMark.id {
		merged.id = ourMark.id
	}
	// An edited side passes on its outdated checksum, which matches again if the edits are taken back.
	outdated := func(mark importMark, rest string) string {
		if mark.matches(rest) {
			return ""
		}
		return cmp.Or(mark.checksum, "edited")
	}
	merged.checksum = cmp.Or(max(outdated(ourMark, ourRest), outdated(theirMark, theirRest)), importChecksum(text))
	return result, merged.addTo(text)
}
