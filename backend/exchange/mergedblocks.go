package exchange

import (
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/tabular"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/contract/licence"
)

// readBlock returns the next row, joined with the rows below it that share its merged title or key. Their values fill its empty fields
// and extend its long texts and tags. The rest of each row becomes one line of the additional details, so that it stays together.
func (t *Table) readBlock() (tabular.Row, error) {
	row, err := t.readRow()
	t.markReplies(&row)
	if err != nil || t.rows.Sheet == "" || t.snipe != nil || len(row.Cells) == 0 {
		return row, err
	}
	var details []string
	for t.continuesBlock(t.upcomingRow()) {
		later, _ := t.readRow() // It has been read already.
		if rest := t.addToBlock(&row, later); rest != "" {
			details = append(details, rest)
		}
		if t.blocks == nil {
			t.blocks = map[int][]string{}
		}
		t.blocks[row.Line] = details
	}
	return row, nil
}

// continuesBlock reports whether a row shares the title or a key of the one above, and has nothing that makes it a record of its own.
// The seats of a licence are left to gatherSeats.
func (t *Table) continuesBlock(row tabular.Row) bool {
	if len(row.Inherited) == 0 || !t.listsDetails || !canImportField(t.defaultKind, trait.FieldOtherDetails) {
		return false
	}
	var sharesTitle, sharesKey, isOtherThing bool
	for i, cell := range row.Cells {
		field, _ := t.defaultKind.Field(t.targets[i])
		isKey := i == t.keyColumn || field.Rule == record.RuleUnique || slices.Contains(personKeys, field.Name)
		switch {
		case isBlank(cell):
		case slices.Contains(row.Inherited, i):
			sharesTitle, sharesKey = sharesTitle || field.Name == t.defaultKind.Title, sharesKey || isKey
		case isKey, field.Name == record.FieldRestrictedTo, t.defaultKind.Name == licence.Licence && field.Name == licence.FieldUsers:
			return false
		case t.defaultKind.Name == asset.Asset && slices.Contains(assetTraits, field.Name):
			isOtherThing = true
		}
	}
	return sharesKey || sharesTitle && !isOtherThing
}

// addToBlock adds a later row's own values to the first row of its block, and returns those that no field takes as a line of details.
func (t *Table) addToBlock(first *tabular.Row, later tabular.Row) string {
	t.markReplies(&later)
	for column, isPublic := range later.IsPublic { // The comments of a column become one.
		first.MarkComment(column, isPublic)
	}
	var rest []string
	for i, cell := range later.Cells {
		target := t.targets[i]
		switch field, _ := t.defaultKind.Field(target); {
		case isBlank(cell), isLostValue(cell), slices.Contains(later.Inherited, i):
		case target != trait.FieldOtherDetails && isBlank(first.Cells[i]):
			first.Cells[i] = cell
			if shown, differs := later.Displayed[i]; differs {
				first.Displayed[i] = shown
			}
		case target == "", target != trait.FieldOtherDetails && cell == first.Cells[i]:
		case target != trait.FieldOtherDetails && (field.Type == record.TypeMarkdown || slices.Contains(commentFields, target)):
			first.Cells[i] += "\n\n" + cell
		case target == trait.FieldTags:
			first.Cells[i] += "\n" + cell
		default:
			rest = append(rest, strings.TrimPrefix(formatDetail(t.Headings[i], withoutMidnight(strings.Join(countLines(cell), " "))), "- "))
		}
	}
	if len(rest) == 0 {
		return ""
	}
	return "- " + strings.Join(rest, "; ")
}

func (t *Table) describeBlocks() []i18n.Text {
	if len(t.blockLines) == 0 {
		return nil
	}
	return []i18n.Text{i18n.T(
		"exchange.assumedBlocks",
		"Rows that share a merged title or number become one record ({{.count}}, the first in line {{.line}}). Values that its fields cannot take are kept in the additional details or in a note. For one record per row, unmerge those cells and fill in each row.",
		"count", len(t.blockLines), "line", t.blockLines[0],
	)}
}
