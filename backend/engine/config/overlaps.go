package config

import (
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record/textmerge"
)

// The markers differ from Git's own, which a runbook may quote.
const (
	overlapStart = "<<<<<<< overlap"
	overlapEnd   = ">>>>>>> overlap"
)

// withOverlapsMarked returns a merged text with a marker line before and after the two versions of lines that both sides replaced.
func withOverlapsMarked(merged textmerge.Result) string {
	lines := strings.Split(merged.Text, "\n")
	for _, overlap := range slices.Backward(merged.Contested) {
		lines = slices.Insert(slices.Insert(lines, overlap.To, overlapEnd), overlap.From, overlapStart)
	}
	return strings.Join(lines, "\n")
}

// WithOverlaps returns a problem for each overlap of a merge whose marker lines have not both been removed, followed by the others. It
// leaves out those of the files with overlaps, because the markers cause errors that would mislead.
func WithOverlaps(tree Tree, others []Problem) (problems []Problem) {
	hasOverlap := map[string]bool{}
	for _, path := range sortedKeys(tree) {
		isInside := false
		for i, line := range strings.Split(tree[path], "\n") {
			line = strings.TrimSpace(line)
			if line == overlapStart || line == overlapEnd && !isInside {
				hasOverlap[path] = true
				problems = append(problems, Problem{File: path, Line: i + 1, Column: 1, What: i18n.T(
					"config.overlap", "Two people changed these lines. Keep what is right, and remove the marker lines around them.",
				)})
			}
			isInside = line == overlapStart || isInside && line != overlapEnd
		}
	}
	return append(problems, slices.DeleteFunc(slices.Clone(others), func(p Problem) bool { return hasOverlap[p.File] })...)
}
