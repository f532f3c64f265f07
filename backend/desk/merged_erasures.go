package desk

import (
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/succession"
)

func isPartOfMerge(_ *Desk, state *record.State) bool {
	return isMerged(state) || len(state.Fields[succession.FieldDuplicates].Elements) > 0
}

// eraseLateMerges proposes to erase the values that a merge has copied, if that merge arrived after they were erased on the duplicate. It
// looks from both sides, because either may be committed last.
func eraseLateMerges(c *JobContext) (drafts []record.Draft, _ error) {
	records := c.Desk.RecordsFrom(c.Reader)
	for _, duplicate := range append(records.Duplicates(c.State), c.State) {
		if survivor := records.Get(succession.MergedInto(duplicate)); survivor != nil && !survivor.IsInTransit() {
			drafts = append(drafts, erasuresOfCopiedValues(c.Desk, duplicate, survivor)...)
		}
	}
	return drafts, records.Err()
}

func erasuresOfCopiedValues(d *Desk, duplicate, survivor *record.State) (drafts []record.Draft) {
	own, _ := d.History(duplicate.ID) // without it, the next change tries again
	merge := duplicate.Origin(succession.Field).Edit
	before := own[:max(0, slices.IndexFunc(own, func(row record.Change) bool { return row.Edit == merge }))]
	if !slices.ContainsFunc(before, func(row record.Change) bool { return row.Action == record.ActionRedact }) {
		return nil
	}
	var merging []record.EditID
	for _, element := range survivor.Fields[succession.FieldDuplicates].Elements {
		if element.Value.AsText() == duplicate.ID.String() {
			merging = element.Adds
		}
	}
	rows, _ := d.History(survivor.ID)
	for _, copied := range rows {
		erases := func(row record.Change) bool { return row.Action == record.ActionRedact && row.Field == copied.Field }
		hasValue := func(row record.Change) bool {
			return row.Field == copied.Field && (row.To.Equal(copied.To) || row.From.Equal(copied.To))
		}
		if !slices.Contains(merging, copied.Edit) || copied.To.AsText() == "" || copied.To.IsErased() ||
			survivor.Fields[copied.Field].Rule == record.RuleSet || !slices.ContainsFunc(before, erases) ||
			slices.ContainsFunc(own, hasValue) || duplicate.Shown(copied.Field).Equal(copied.To) ||
			slices.ContainsFunc(rows, func(row record.Change) bool { return erases(row) && row.Commit == 0 }) {
			continue
		}
		m := record.Mutation{
			Op: record.OpRedactSparing, Record: survivor.ID, Field: copied.Field, Value: record.Text("A merge repeated an erased text."),
		}
		if survivor.Shown(copied.Field).Equal(copied.To) {
			m.Op = record.OpRedact
		}
		drafts = append(drafts, SystemDraft(survivor.Space, record.ActionRedact, []record.Mutation{m}))
	}
	return drafts
}
