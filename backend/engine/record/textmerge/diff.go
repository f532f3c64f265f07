package textmerge

// LineChange is the status of a line in a diff.
type LineChange string

// The kinds of change of one line. A replaced line is a removed one followed by an added one.
const (
	Same    LineChange = "same"
	Added   LineChange = "added"
	Removed LineChange = "removed"
)

// Line is one line of a comparison. Old and New are its numbers in the two texts, counted from 1; 0 where it does not occur.
type Line struct {
	Change LineChange `json:"change"`
	Old    int        `json:"old"`
	New    int        `json:"new"`
	Text   string     `json:"text"`
}

// Diff normalises two texts and compares them line by line. It returns every line of both in reading order, with removed lines before
// added ones. An empty text has no lines, and a trailing newline does not count as an empty last line.
func Diff(old, new string) []Line {
	oldLines, newLines := displayLines(Normalise(old)), displayLines(Normalise(new))
	numbers := make(map[string]int, len(oldLines))
	hunks := align(internLines(oldLines, numbers), internLines(newLines, numbers))
	out := make([]Line, 0, len(newLines)+len(hunks))
	i, j := 0, 0
	for _, h := range append(hunks, hunk{len(oldLines), len(oldLines), len(newLines), len(newLines)}) {
		for ; i < h.oldFrom; i, j = i+1, j+1 {
			out = append(out, Line{Same, i + 1, j + 1, oldLines[i]})
		}
		for ; i < h.oldTo; i++ {
			out = append(out, Line{Removed, i + 1, 0, oldLines[i]})
		}
		for ; j < h.newTo; j++ {
			out = append(out, Line{Added, 0, j + 1, newLines[j]})
		}
	}
	return out
}

// displayLines splits a text into lines, ignoring a trailing newline.
func displayLines(text string) []string {
	if text == "" {
		return nil
	}
	lines := splitLines(text)
	if lines[len(lines)-1] == "" {
		return lines[:len(lines)-1]
	}
	return lines
}
