package desk

import (
	"slices"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// When two people import one file, the second creation of each record has no effect. The undo of one import must still leave the records to
// the other, whichever of the two arrives last.

// ImportWithdrawal returns the mutation with which an undo leaves a record to somebody else's import. As one more repeated creation it has
// no effect, but its history row tells the other undo that this import no longer needs the record.
func ImportWithdrawal(state *record.State) record.Mutation {
	return record.Mutation{Op: record.OpCreate, Record: state.ID, Kind: state.Kind, From: ImportReversal}
}

func IsWithdrawal(e *record.Edit) bool {
	return e != nil && len(e.Mutations) == 1 && e.Mutations[0].Op == record.OpCreate && IsReversal(e.Mutations[0])
}

// RefuseRestorationBy returns the reason why an import may not bring an undone record back, or nil. The record may hold more than that
// import brings, such as a role.
func (d *Desk) RefuseRestorationBy(r record.Reader, e *record.Edit, undone *record.State) (*record.Reason, error) {
	return d.ProtectFacts(r, record.Draft{Author: e.Author, Action: e.Action, Mutations: Restoration(undone)})
}

// repeatedCreations returns the committed edits in which people imported a record that existed already.
func (c *RecordCache) repeatedCreations(state *record.State) (edits []*record.Edit) {
	rows, err := c.desk.AppliedHistory(state.ID)
	c.Fail(err)
	for _, row := range rows {
		if row.Field != "" || row.Action != ActionImport || row.Result == "" || row.Edit == state.Created.Edit ||
			c.desk.isOutsider(row.Author, state) {
			continue
		}
		if edit := c.storedEdit(row.Edit); edit != nil && edit.Author != (record.ID{}) && edit.Creates(state.ID) && !IsWithdrawal(edit) {
			edits = append(edits, edit)
		}
	}
	return edits
}

// isOutsider reports whether a person cannot read a record, and so cannot undo their import of it. Such an import never holds the record
// against the undo of a member.
func (d *Desk) isOutsider(person record.ID, state *record.State) bool {
	return person != record.ID{} && !identity.MayRead(d.Views(), person, state)
}

// isImportedByOthers reports whether another import has created an undone record too, has not been undone, and may bring the record back.
func (c *RecordCache) isImportedByOthers(undone *record.State) bool {
	return slices.ContainsFunc(c.repeatedCreations(undone), func(creation *record.Edit) bool {
		rows, err := c.desk.AppliedHistory(undone.ID)
		c.Fail(err)
		refusal, err := c.desk.RefuseRestorationBy(c.from, creation, undone)
		c.Fail(err)
		return refusal == nil && c.undoOn(creation.ID, rows) < 0
	})
}

// undoOn returns the index of the row in which the device that made a creation has undone its import, or -1.
func (c *RecordCache) undoOn(creation record.EditID, rows []record.Change) int {
	return slices.IndexFunc(rows, func(row record.Change) bool {
		return row.Edit.Device == creation.Device && row.Action == ActionImport &&
			(row.Field == record.FieldArchived && row.To.AsFlag() || row.Field == "" && IsWithdrawal(c.storedEdit(row.Edit)))
	})
}

// WithoutOtherImports removes from a record's history what other devices' imports of that record wrote before they were undone.
// isShared says that one of them has not been undone. isOwn selects the edits of the import in question.
func (c *RecordCache) WithoutOtherImports(
	state *record.State, rows []record.Change, isOwn func(record.EditID) bool,
) (rest []record.Change, isShared bool) {
	if !slices.ContainsFunc(rows, func(row record.Change) bool { return row.Action == ActionImport && !isOwn(row.Edit) }) {
		return rows, false
	}
	byOutsider := map[record.EditID]bool{}
	for _, row := range rows {
		if row.Action == ActionImport && row.Field == "" && c.desk.isOutsider(row.Author, state) {
			byOutsider[row.Edit] = true
		}
	}
	rows = slices.DeleteFunc(slices.Clone(rows), func(row record.Change) bool { return byOutsider[row.Edit] })
	var creations []record.EditID
	if !c.desk.isOutsider(state.Created.Author, state) {
		creations = append(creations, state.Created.Edit)
	}
	for _, creation := range c.repeatedCreations(state) {
		creations = append(creations, creation.ID)
	}
	isOther := make([]bool, len(rows))
	for _, creation := range slices.DeleteFunc(creations, isOwn) {
		undo := c.undoOn(creation, rows)
		isShared = isShared || undo < 0
		for i, row := range rows {
			isOther[i] = isOther[i] || row.Edit.Device == creation.Device && row.Action == ActionImport && (undo < 0 || i <= undo)
		}
	}
	for i, row := range rows {
		if !isOther[i] {
			rest = append(rest, row)
		}
	}
	return rest, isShared
}

// ImportReversal is the From of a mutation with which the undo of an import restores a field that stands alone.
const ImportReversal = "import_reversal"

func IsReversal(m record.Mutation) bool {
	return m.From == ImportReversal && m.Op != record.OpTransition
}
