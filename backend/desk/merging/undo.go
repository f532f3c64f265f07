package merging

import (
	"cmp"
	"iter"
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/succession"
	"holdfast/backend/engine/trait"
)

// withReturnedOrigin extends the mutations that make a duplicate a member again, if its merge took a directory's membership. history holds
// the team's rows by field.
func withReturnedOrigin(
	team *record.State, duplicate record.ID, history map[string][]record.Change, mutations []record.Mutation,
) []record.Mutation {
	var replaced record.EditID
	for _, row := range history[identity.FieldMembers] {
		if row.Action == desk.ActionFollowMerge && row.From.AsRef() == duplicate {
			replaced = row.Edit
		}
	}
	if slices.ContainsFunc(history[identity.FieldDirectoryGrants], func(row record.Change) bool { return row.Edit == replaced }) {
		return desk.WithGrantMarkers(team, mutations)
	}
	return mutations
}

// UnmergeDrafts returns the action that restores a duplicate and gives both records their own values again, except for those that were
// edited since. References return once it is committed. It fails with fault.Invalid unless this is the last merge of a chain.
func UnmergeDrafts(d *desk.Desk, actor desk.Actor, duplicate *record.State) ([]record.Draft, error) {
	if !isMerged(duplicate) {
		return nil, fault.New(fault.Invalid, opMerge, i18n.T("merge.notMerged", "This record is not merged, so there is nothing to undo."))
	}
	records := d.Records()
	survivor := records.Get(succession.MergedInto(duplicate))
	if isMerged(survivor) {
		return nil, fault.New(
			fault.Invalid, opMerge, i18n.T("merge.mergedAgain", "The record that was kept has been merged too. Undo that merge first."),
		)
	}
	restoring := record.Draft{Space: duplicate.Space, Author: actor.Person, Action: desk.ActionUnmerge, Mutations: append(
		regainedValues(records, duplicate), record.Mutation{Op: record.OpRestore, Record: duplicate.ID, Seen: duplicate.SeenAll()},
	)}
	drafts := []record.Draft{restoring}
	// Only the leader can take a status back against the workflow.
	if returned := returnedValues(records, duplicate, survivor); len(returned) > 0 &&
		!slices.ContainsFunc(returned, func(m record.Mutation) bool { return m.Op == record.OpTransition }) {
		drafts = append(drafts, record.Draft{Space: survivor.Space, Author: actor.Person, Action: desk.ActionUnmerge, Mutations: returned})
	}
	for _, draft := range drafts {
		records.Fail(d.CheckLocally(opMerge, draft))
	}
	return desk.AsOneAction(drafts), records.Err()
}

// IsReversal reports whether an action takes back an edit or a merge.
func IsReversal(action string) bool {
	return action == desk.ActionUndo || action == desk.ActionUnmerge || action == desk.ActionFollowUnmerge
}

// beginUndoing marks a duplicate that is restored, by whichever route, for Unmerging.
func beginUndoing(c *desk.EffectContext) (derived []record.Mutation) {
	for i := range c.Edit.Mutations {
		m := &c.Edit.Mutations[i]
		after := c.Touched[m.Record]
		if m.Op != record.OpRestore || after == nil || after.Archived || !c.Desk.Kinds().Has(after.Kind, succession.Mergeable) {
			continue
		}
		if before, err := c.Reader.Committed(m.Record); err == nil && isMerged(before) {
			undoing := succession.MergedInto(before).String() + " " + c.Edit.Responsible().String()
			derived = append(derived, desk.Addition(after, succession.FieldUndoing, record.Text(undoing)))
		}
	}
	return derived
}

// Unmerging yields the system edits that are still due for an element of a record's succession.FieldUndoing. If there are none, it yields
// the edit that removes the element. Each has only what the person who undid the merge may do by hand. Check Err afterwards.
func Unmerging(c *desk.RecordCache, duplicate *record.State, undoing string) iter.Seq[record.Draft] {
	return func(yield func(record.Draft) bool) {
		into, by, _ := strings.Cut(undoing, " ")
		id, _ := uuid.Parse(into) // no record has the zero id
		person, _ := uuid.Parse(by)
		choice := succession.Choice{Scope: succession.Everything, ByAdministrator: c.Desk().IsAdministrator(c.Reader(), person)}
		survivor, last := c.Get(id), c.Get(c.Successor(id, succession.Everything))
		var holders []record.ID
		if last != nil && last.ID != c.Successor(duplicate.ID, succession.Everything) { // otherwise they have been merged again
			holders = append(c.Desk().AwaitingSuccessor(last, succession.Everything), duplicate.ID, id)
			if slices.Contains(c.Desk().NamedInTexts(), duplicate.Kind) { // the survivor may have borne the duplicate's name
				holders = append(holders, c.Desk().AwaitingSuccessor(duplicate, succession.Everything)...)
			}
		}
		// In a chain, the references have to return to the survivor first.
		isDone := survivor == nil || len(survivor.Texts(succession.FieldUndoing)) == 0 || isUndoing(survivor, duplicate.ID)
		for _, holder := range holders {
			records := c.Desk().RecordsFrom(c.Reader()) // c would keep them all in memory
			state := records.Get(holder)
			if state == nil || state.IsInTransit() {
				c.Fail(records.Err())
				continue
			}
			draft := desk.SystemDraft(state.Space, desk.ActionFollowUnmerge, nil)
			draft.OnBehalfOf = person
			for _, group := range unmergedParts(records, state, duplicate, survivor) {
				more := draft
				more.Mutations = slices.Concat(draft.Mutations, group)
				if len(group) > 0 && records.MayPassOn(state, more, choice) {
					draft = more
				}
			}
			if c.Fail(records.Err()); c.Err() != nil || len(draft.Mutations) > 0 && !yield(draft) {
				return
			}
			isDone = isDone && len(draft.Mutations) == 0
		}
		if isDone && c.Err() == nil {
			done := desk.Removal(duplicate, succession.FieldUndoing, record.Text(undoing))
			yield(desk.SystemDraft(duplicate.Space, desk.ActionFollowUnmerge, []record.Mutation{done}))
		}
	}
}

// isUndoing reports whether a record's merge into another is still being reversed.
func isUndoing(state *record.State, into record.ID) bool {
	return strings.Contains(strings.Join(state.Texts(succession.FieldUndoing), " "), into.String())
}

// unmergedParts returns the groups of mutations that reverse a merge in one record.
func unmergedParts(c *desk.RecordCache, holder, duplicate, survivor *record.State) (groups [][]record.Mutation) {
	kind, known := c.Desk().Kinds().Kind(holder.Kind)
	switch {
	case !known:
		return nil
	case holder.ID == survivor.ID:
		groups = append(groups, returnedValues(c, duplicate, holder))
	case holder.ID == duplicate.ID && !isMerged(holder):
		groups = append(groups, regainedValues(c, holder), endedDecision(c, holder, survivor))
	}
	history := HistoryAtAllSites(c, holder)
	byField := map[string][]record.Change{}
	for _, row := range history {
		if row.Result != "" {
			byField[row.Field] = append(byField[row.Field], row)
		}
	}
	for i := range kind.Fields {
		switch field := &kind.Fields[i]; {
		case !field.CanReferTo(duplicate.Kind):
		case field.Rule == record.RuleSet:
			returned := returnedElements(c, holder, field, byField[field.Name], duplicate.ID, survivor.ID)
			if kind.Name == identity.Team && field.Name == identity.FieldMembers {
				returned = withReturnedOrigin(holder, duplicate.ID, byField, returned)
			}
			groups = append(groups, returned)
		default:
			groups = append(groups, returnedReference(c, holder, field, byField[field.Name], duplicate, survivor))
		}
	}
	return groups
}

// HistoryAtAllSites returns a record's applied history, with that at its former sites in the place of its arrival.
func HistoryAtAllSites(c *desk.RecordCache, state *record.State) []record.Change {
	rows, err := c.Desk().AppliedHistory(state.ID)
	c.Fail(err)
	arrives := func(row record.Change) bool { return row.Edit == state.Created.Edit && row.Action == desk.ActionArrive }
	from, _ := sitemove.MovedFrom(state)
	if c.Get(from) == nil || !slices.ContainsFunc(rows, arrives) {
		return rows
	}
	earlier := HistoryAtAllSites(c, c.Get(from))
	if left := slices.IndexFunc(earlier, func(row record.Change) bool { return row.Field == sitemove.FieldMovedAs }); left >= 0 {
		earlier = earlier[:left]
	}
	return append(earlier, slices.DeleteFunc(rows, arrives)...)
}

// returnedReference gives a single-valued field the value again with which it meant the duplicate, or did not, if only merges and renames
// have changed that. A rename does so while the survivor bears a name that a late edit gave the duplicate.
func returnedReference(
	c *desk.RecordCache, holder *record.State, field *record.Definition, rows []record.Change, duplicate, survivor *record.State,
) (returned []record.Mutation) {
	belongs := false
	for _, row := range rows {
		// A moved holder has named the duplicate since its arrival, which has no row here.
		belongs = belongs || returned == nil && row.Action == desk.ActionFollowMerge && row.From.AsRef() == duplicate.ID
		means, isRename := c.Desk().Means(holder, field, row.To, duplicate), row.Action == desk.ActionFollowRename
		isOfSurvivor := isRename && (c.Desk().Means(holder, field, row.From, survivor) || c.Desk().Means(holder, field, row.To, survivor))
		switch {
		case !desk.KeepsMeaning(row.Author, row.Action), means == belongs, !isOfSurvivor && (means || isRename && returned == nil):
			belongs, returned = means, nil
		case returned == nil:
			returned = []record.Mutation{holder.SetMutation(field.Name, row.From)}
		}
	}
	if !belongs || !desk.NamesRecord(field) {
		return returned
	}
	text := holder.Text(field.Name)
	if len(returned) > 0 {
		text = returned[0].Value.AsText()
	}
	// A former name could pass to the survivor again, if that has borne it too.
	if name, _ := c.Desk().NameInTexts(duplicate); !desk.BeginsWithName(text, name) && name != record.Removed {
		if current := desk.WithNameOf(c.Desk(), text, duplicate, duplicate); current != holder.Text(field.Name) {
			return []record.Mutation{holder.SetMutation(field.Name, record.Text(current))}
		}
	}
	return returned
}

// returnedElements puts the duplicate back into a set in which the survivor still stands for it. The survivor leaves, unless it was there
// anyway or stands for another duplicate too.
func returnedElements(
	c *desk.RecordCache, holder *record.State, field *record.Definition, rows []record.Change, duplicate, survivor record.ID,
) (returned []record.Mutation) {
	var replaced []record.Value
	isStandIn := map[string]bool{}
	for _, row := range rows {
		follows := desk.KeepsMeaning(row.Author, row.Action)
		replaced = slices.DeleteFunc(replaced, row.To.Equal)
		if follows && row.Action == desk.ActionFollowMerge && len(row.From) > 0 {
			replaced = append(replaced, row.From)
		} else if !follows || row.Action == desk.ActionFollowMerge {
			isStandIn[string(row.To)] = follows
		}
	}
	survivor = c.Successor(survivor, succession.Everything)
	for _, old := range replaced {
		standIn := desk.Retargeted(field, old, survivor)
		if desk.TargetOf(field, old) != duplicate || holder.ID != survivor && !desk.HasElement(holder, field.Name, standIn) {
			continue
		}
		returned = append(returned, desk.Addition(holder, field.Name, old))
		if isStandIn[string(standIn)] && !slices.ContainsFunc(replaced, func(other record.Value) bool {
			return desk.Retargeted(field, other, c.Successor(desk.TargetOf(field, other), succession.Everything)).Equal(standIn)
		}) {
			returned = append(returned, desk.Removal(holder, field.Name, standIn))
			if repointed := c.Desk().RulesOf(holder.Kind).Repointed; repointed != nil {
				returned = append(returned, repointed(holder, field.Name, survivor, duplicate)...)
			}
		}
	}
	return returned
}

// regainedValues returns the mutations that give a duplicate its unique values again, or none if that has been done.
func regainedValues(c *desk.RecordCache, duplicate *record.State) []record.Mutation {
	if duplicate.Text(succession.FieldCarried) == "" {
		return nil
	}
	rows, err := c.Desk().AppliedHistory(duplicate.ID)
	c.Fail(err)
	for i, row := range slices.Backward(rows) {
		if row.Field == succession.FieldCarried && len(row.To) == 0 { // an earlier undo
			rows = rows[i+1:]
			break
		}
	}
	return append(reversal(c.Desk(), duplicate, rows, mergeEditsIn(rows)), duplicate.SetMutation(succession.FieldCarried, nil))
}

// returnedValues returns the mutations that take a duplicate's values from the survivor, which may be nil, as far as they fit in an edit.
func returnedValues(c *desk.RecordCache, duplicate, survivor *record.State) []record.Mutation {
	mark := record.Text(duplicate.ID.String())
	if survivor == nil || !desk.HasElement(survivor, succession.FieldDuplicates, mark) {
		return nil
	}
	rows, err := c.Desk().AppliedHistory(survivor.ID)
	c.Fail(err)
	unmark := desk.Removal(survivor, succession.FieldDuplicates, mark)
	mutations := reversal(c.Desk(), survivor, rows, unmark.Seen)
	if len(mutations) > limit.MutationsMax/2 {
		return mutations[:limit.MutationsMax/2]
	}
	former := identity.FormerEmails(survivor)
	own := slices.DeleteFunc(slices.Clone(former), func(one string) bool { return slices.Contains(identity.AllEmails(duplicate), one) })
	if _, isReversed := desk.ValuesSetBy(mutations)[survivor.ID][identity.FieldFormerEmails]; !isReversed && len(own) < len(former) {
		mutations = append(mutations, survivor.SetMutation(identity.FieldFormerEmails, record.Text(strings.Join(own, ", "))))
	}
	for _, note := range survivor.Fields[trait.FieldNotes].Items {
		if slices.Contains(unmark.Seen, note.Edit) {
			mutations = append(mutations, record.Mutation{
				Op: record.OpAppend, Record: survivor.ID, Field: trait.FieldNotes, Item: uuid.NewSHA1(note.ID, nil),
				Value: trait.Retraction(note.ID), By: note.Author, Seen: survivor.SeenIn(record.FieldArchived),
			})
		}
	}
	return append([]record.Mutation{unmark}, mutations...)
}

// reversal returns the mutations that take back what some edits in a record's history have written, unless others have written it since.
func reversal(d *desk.Desk, state *record.State, rows []record.Change, edits []record.EditID) (mutations []record.Mutation) {
	type place struct{ field, element string }
	kind, _ := d.Kinds().Kind(state.Kind)
	var order []place
	before := map[place]record.Value{}
	for _, row := range rows {
		field, defined := kind.Field(row.Field)
		at := place{field: row.Field}
		if field.Rule == record.RuleSet {
			at.element = cmp.Or(string(row.To), string(row.From))
		}
		switch _, known := before[at]; {
		case !defined || !desk.IsMergedField(&field), row.From.Equal(row.To) &&
			!row.To.IsErased(), desk.KeepsMeaning(row.Author, row.Action) && at.element == "":
		case !slices.Contains(edits, row.Edit):
			delete(before, at)
		case !known:
			before[at], order = row.From, append(order, at)
		}
	}
	kept := append(irreversibleAmounts(d, state, rows, edits), continuedDecision(d, state, rows, edits)...)
	for _, at := range order {
		value, isDue := before[at]
		delete(before, at)
		field, _ := kind.Field(at.field)
		switch element := record.Value(at.element); {
		case !isDue, slices.Contains(kept, at.field):
		case field.Rule != record.RuleSet:
			mutations = append(mutations, takingBack(state, &field, value, edits))
		case len(value) > 0:
			mutations = append(mutations, desk.Addition(state, at.field, element))
		case desk.HasElement(state, at.field, element):
			mutations = append(mutations, desk.Removal(state, at.field, element))
		}
	}
	return mutations
}

// takingBack returns the mutation that replaces what some edits have written to a single-valued field. The values of other edits that are
// in conflict stay so.
func takingBack(state *record.State, field *record.Definition, value record.Value, edits []record.EditID) record.Mutation {
	m := desk.Replacement(state, field, value)
	for _, held := range state.Fields[field.Name].Values {
		if desk.IsInConflict(state, field.Name) && !held.Value.Equal(value) && !slices.Contains(edits, held.Edit) {
			m.Seen = slices.DeleteFunc(m.Seen, func(id record.EditID) bool { return slices.Contains(held.Seen(), id) })
		}
	}
	return m
}
