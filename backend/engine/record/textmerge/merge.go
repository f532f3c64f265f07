// Package textmerge merges and compares texts by lines. It is pure: the same texts give the same result everywhere.
package textmerge

import (
	"cmp"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"
)

// Result is the result of a three-way merge.
type Result struct {
	// Text is the merged text, with LF line endings, in NFC and without conflict markers. It holds what either side wrote: where they
	// overlap, one version follows the other.
	Text string
	// Clean says that the sides changed neither the same nor adjacent lines, unless they did so alike.
	Clean bool
	// Overlaps says that the sides changed the same lines, or inserted at the same place, differently. A person must then correct Text.
	Overlaps bool
	// Contested lists the overlaps in Text that replace lines of the base, or fill an empty one. Unlike two insertions, such versions
	// are rarely both right.
	Contested []Lines
}

// Lines is the range [From, To) of a text's lines, counted from 0.
type Lines struct{ From, To int }

// Normalise returns text with LF line ends and in Unicode normal form NFC, which is what is hashed, stored and merged.
func Normalise(text string) string {
	if strings.ContainsRune(text, '\r') {
		text = strings.ReplaceAll(text, "\r\n", "\n")
		text = strings.ReplaceAll(text, "\r", "\n")
	}
	return norm.NFC.String(text)
}

// Merge normalises the three texts and combines the changes from base to ours and from base to theirs. Identical changes are applied
// once. Changes to adjacent lines are both applied but are not clean, because each was made without seeing the other. Swapping ours and
// theirs affects only the order of overlapping versions. The cost is roughly linear in the number of lines for any input.
func Merge(base, ours, theirs string) Result {
	base, ours, theirs = Normalise(base), Normalise(ours), Normalise(theirs)
	switch {
	case ours == theirs, theirs == base:
		return Result{Text: ours, Clean: true}
	case ours == base:
		return Result{Text: theirs, Clean: true}
	}
	m := newMerger(splitLines(base), splitLines(ours), splitLines(theirs))
	for {
		r, more := m.nextBlock()
		if !more {
			break
		}
		m.writeBlock(r)
	}
	m.copyUnchanged(len(m.base))
	return Result{Text: strings.Join(m.out, "\n"), Clean: !m.touches, Overlaps: m.overlaps, Contested: m.contested}
}

// splitLines splits a text at newlines. A trailing newline yields an empty last element, so that joining restores the text.
func splitLines(text string) []string { return strings.Split(text, "\n") }

// side is one of the two modified texts, with the hunks that are not merged yet.
type side struct {
	lines []string
	hunks []hunk
	shift int // offset from a line number in base to the same line in lines, given the hunks merged so far
}

// merger walks down base and writes the merged text.
type merger struct {
	base         []string
	ours, theirs side
	at           int // the next line of base to write
	out          []string
	touches      bool // both sides changed a block, and differently
	overlaps     bool
	contested    []Lines
}

// newMerger aligns both modified texts with base and returns a merger positioned at the first line.
func newMerger(base, ours, theirs []string) *merger {
	numbers := make(map[string]int, len(base))
	baseNumbers := internLines(base, numbers)
	return &merger{
		base:   base,
		ours:   side{lines: ours, hunks: align(baseNumbers, internLines(ours, numbers))},
		theirs: side{lines: theirs, hunks: align(baseNumbers, internLines(theirs, numbers))},
	}
}

// internLines maps each line to a number that is equal for equal lines, adding new lines to numbers.
func internLines(lines []string, numbers map[string]int) []int {
	out := make([]int, len(lines))
	for i, line := range lines {
		n, known := numbers[line]
		if !known {
			n = len(numbers)
			numbers[line] = n
		}
		out[i] = n
	}
	return out
}

// changedBlock is a range [from, to) of changed lines in base, with each side's version of it.
type changedBlock struct {
	from, to     int
	ours, theirs []string
	// byOurs and byTheirs are each side's changes. Together they cover every line of the range.
	byOurs, byTheirs []replacement
}

// replacement is what one side wrote in place of the lines [from, to) of base.
type replacement struct {
	from, to int
	lines    []string
}

// overlaps reports whether both replace a common line, or insert at the same place.
func (r replacement) overlaps(other replacement) bool {
	return r.from < other.to && other.from < r.to || r.from == other.from && r.to == other.to
}

// includes reports whether r begins or ends with the lines that other wrote at the same place.
func (r replacement) includes(other replacement) bool {
	rest := len(r.lines) - len(other.lines)
	return len(other.lines) > 0 && rest >= 0 && (r.from == other.from && slices.Equal(r.lines[:len(other.lines)], other.lines) ||
		r.to == other.to && slices.Equal(r.lines[rest:], other.lines))
}

// nextBlock consumes the first overlapping or adjacent hunks of both sides and returns them as one block, or false if none is left.
func (m *merger) nextBlock() (changedBlock, bool) {
	first, found := firstChangedLine(m.ours.hunks, m.theirs.hunks)
	if !found {
		return changedBlock{}, false
	}
	r := changedBlock{from: first, to: first}
	oursFrom, theirsFrom := r.from+m.ours.shift, r.from+m.theirs.shift
	for grown := true; grown; {
		ours := m.ours.absorbHunks(&r.to)
		theirs := m.theirs.absorbHunks(&r.to)
		r.byOurs, r.byTheirs = append(r.byOurs, ours...), append(r.byTheirs, theirs...)
		grown = len(ours)+len(theirs) > 0
	}
	r.ours = m.ours.lines[oursFrom : r.to+m.ours.shift]
	r.theirs = m.theirs.lines[theirsFrom : r.to+m.theirs.shift]
	return r, true
}

// firstChangedLine returns the first line of base that either list of hunks changes.
func firstChangedLine(ours, theirs []hunk) (int, bool) {
	switch {
	case len(ours) == 0 && len(theirs) == 0:
		return 0, false
	case len(ours) == 0:
		return theirs[0].oldFrom, true
	case len(theirs) == 0:
		return ours[0].oldFrom, true
	}
	return min(ours[0].oldFrom, theirs[0].oldFrom), true
}

// absorbHunks consumes the hunks that start at or before *to, extends *to to cover them, and returns them.
func (s *side) absorbHunks(to *int) (taken []replacement) {
	for len(s.hunks) > 0 && s.hunks[0].oldFrom <= *to {
		h := s.hunks[0]
		*to = max(*to, h.oldTo)
		s.shift = h.newTo - h.oldTo
		s.hunks = s.hunks[1:]
		taken = append(taken, replacement{h.oldFrom, h.oldTo, s.lines[h.newFrom:h.newTo]})
	}
	return taken
}

// writeBlock writes a changed block.
func (m *merger) writeBlock(r changedBlock) {
	m.copyUnchanged(r.from)
	switch {
	case len(r.byOurs) == 0:
		m.out = append(m.out, r.theirs...)
	case len(r.byTheirs) == 0 || slices.Equal(r.ours, r.theirs):
		m.out = append(m.out, r.ours...)
	default:
		m.touches = true
		from := len(m.out)
		overlaps := m.writeBothSides(slices.Concat(r.byOurs, r.byTheirs))
		if m.overlaps = m.overlaps || overlaps; overlaps && (r.to > r.from || slices.Equal(m.base, []string{""})) {
			m.contested = append(m.contested, Lines{from, len(m.out)})
		}
	}
	m.at = r.to
}

// writeBothSides writes a block's replacements in the order of base, and reports any overlap. What both sides wrote appears once.
func (m *merger) writeBothSides(all []replacement) (overlaps bool) {
	slices.SortStableFunc(all, func(a, b replacement) int { return cmp.Or(cmp.Compare(a.from, b.from), cmp.Compare(a.to, b.to)) })
	last := all[0]
	for _, next := range all[1:] {
		switch {
		case last.from == next.from && last.to == next.to && slices.Equal(last.lines, next.lines):
		case last.includes(next):
			overlaps = true
		case next.includes(last):
			overlaps, last = true, next
		default:
			m.out = append(m.out, last.lines...)
			overlaps, last = overlaps || last.overlaps(next), next
		}
	}
	m.out = append(m.out, last.lines...)
	return overlaps
}

// copyUnchanged writes the unchanged lines of base up to line to.
func (m *merger) copyUnchanged(to int) {
	m.out = append(m.out, m.base[m.at:to]...)
	m.at = to
}
