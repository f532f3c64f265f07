package exchange

import (
	"regexp"
	"slices"
	"strings"

	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/format/tabular"
)

var (
	// publicHeading matches the normalised headings of comments that were written for the requester.
	publicHeading = regexp.MustCompile(`repl[yi]|antwort|public|customer visible|additional comments`)
	// internalLabel matches the normalised headings and journal labels of comments that were not.
	internalLabel = regexp.MustCompile(`intern|privat|not[ei]|no[nt] ?public`)
)

func isPublicHeading(heading string) bool {
	heading = vocabulary.Normalise(heading)
	return publicHeading.MatchString(heading) && !internalLabel.MatchString(heading)
}

// findMarks returns the columns that say who may read the comments of their row, such as "Internal".
func (t *Table) findMarks() map[int]tabular.Mark {
	marks := map[int]tabular.Mark{}
	for i, heading := range t.Headings {
		values := t.sample.columns[i]
		if mark, isMark := tabular.MarkNamed(heading); isMark && (!mark.MayBeText || values.Most(tabular.IsFlag)) {
			marks[i] = mark
		}
	}
	return marks
}

// decidesReaders reports whether a column is used to tell replies from notes.
func (t *Table) decidesReaders(column int) bool {
	_, isMark := t.marks[column]
	return isMark && t.Mapping.mapsAnyOf(trait.FieldReplies)
}

// hasMarks reports whether the file says for each comment under a heading who may read it.
func (t *Table) hasMarks(heading string) bool {
	return len(t.marks) > 0 || t.sample.marked[vocabulary.Normalise(heading)]
}

// hasUnknownReaders reports whether neither the file nor the user says who may read the comments under a heading.
func (t *Table) hasUnknownReaders(heading string) bool {
	kind, isKnown := t.kinds.Kind(t.Mapping.Kind)
	if !isKnown {
		return false
	}
	_, hasRequester := kind.Field(trait.FieldCaller)
	holdsNotes := func(other string) bool {
		return slices.Contains([]string{"internal notes", "work notes"}, vocabulary.Normalise(other)) && t.rows.SeparatesNotes(other)
	}
	_, isChosen := t.chosenField(heading)
	return hasRequester && !isChosen && !isPublicHeading(heading) && !t.hasMarks(heading) &&
		!slices.ContainsFunc(t.Headings, holdsNotes)
}

// keepCommentsInternal maps the comments with unknown readers to the notes, because what a requester has read cannot be taken back.
func (t *Table) keepCommentsInternal() {
	for heading, field := range t.Mapping.Fields {
		if field == trait.FieldReplies && t.hasUnknownReaders(heading) {
			t.Mapping.Fields[heading] = trait.FieldNotes
		}
	}
}

// exposesComments reports whether a supplied mapping makes replies of a column, although the file does not say who may read it.
func (t *Table) exposesComments(column int) bool {
	return t.targets[column] == trait.FieldReplies && t.hasUnknownReaders(t.Headings[column])
}

// markReplies notes in a row which of the comments in its columns of replies are public. Among marked comments, an unmarked one is not.
func (t *Table) markReplies(row *tabular.Row) {
	for i, cell := range row.Cells {
		if t.targets[i] != trait.FieldReplies || strings.TrimSpace(cell) == "" {
			continue
		}
		for column, mark := range t.marks {
			row.MarkComment(i, mark.IsPublic(row.Cells[column]))
		}
		if _, isMarked := row.IsPublic[i]; !isMarked {
			row.MarkComment(i, !t.hasMarks(t.Headings[i]) || isPublicHeading(t.Headings[i]))
		}
	}
}

// commentField returns the field for a comment of the current row. What the file marks as internal is a note in any column.
func (t *Table) commentField(column int, c comment) string {
	isWorkNote := c.journal != "" &&
		(fieldForHeading(t.kind, c.journal) == trait.FieldNotes || internalLabel.MatchString(vocabulary.Normalise(c.journal)))
	if t.targets[column] == trait.FieldReplies && t.isPublic[column] && !isWorkNote {
		return trait.FieldReplies
	}
	return trait.FieldNotes
}
