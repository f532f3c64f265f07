// Package merging merges two people, assets, suppliers, locations or teams, passes on the duplicate's late edits, and undoes a merge.
package merging

import (
	"cmp"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/succession"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
)

const opMerge = "desk.Merge"

// Module returns the rules by which merges and their undoing are followed up.
func Module() desk.Module {
	return desk.Module{
		Guards: []desk.Guard{
			{Stage: desk.ProtectedFacts, Check: guardMerges}, {Stage: desk.ProtectedFacts, Check: guardMovedMerges},
			{Stage: desk.WholeEdit, Check: guardMergeObstacles},
			{Stage: desk.OnLeader, Check: parkLateDecision}, {Stage: desk.OnLeader, Check: parkAfterUndo},
		},
		Effects: []desk.Effect{{Stage: desk.AfterEdit, Derive: beginUndoing}},
		Jobs: []desk.Job{{
			MayHaveWork: func(_ *desk.Desk, state *record.State) bool { return isMerged(state) }, IsPersistent: isMerged,
			Propose: carryOverLateEdit,
		}},
		Actions: map[string]desk.SystemAction{
			desk.ActionCarryOver:     {IsObsolete: isCarryOverObsolete, SkipsWorkflow: true},
			desk.ActionFollowUnmerge: {IsObsolete: desk.IsProposalSuperseded, SkipsWorkflow: true},
		},
	}
}

func isMerged(state *record.State) bool { return succession.MergedInto(state) != record.ID{} }

// Merge is the intent to merge two records of a succession.Mergeable kind.
type Merge struct {
	Actor               desk.Actor
	Duplicate, Survivor *record.State
	// Take names the fields in which the duplicate's value replaces the survivor's.
	Take []string
	// Note is added to the survivor if its kind has notes.
	Note string
}

// MergeDrafts returns the action that archives a duplicate and gives the survivor the values that it lacks, as far as the actor could enter
// them by hand. References follow once it is committed. It fails if the actor may not archive the one, edit the other or set a taken value.
func MergeDrafts(d *desk.Desk, m Merge) ([]record.Draft, error) {
	records := d.Records()
	if why := mergeObstacle(records, m); !why.IsZero() {
		return nil, fault.New(fault.Invalid, opMerge, why)
	}
	ofDuplicate, ofSurvivor, err := mergeMarks(d, m)
	if err != nil {
		return nil, err
	}
	gained, released, err := mergedValues(d, m)
	if err != nil {
		return nil, err
	}
	if d.Kinds().Has(m.Survivor.Kind, trait.Linked) {
		gained = append(
			gained, desk.Addition(m.Survivor, record.FieldLinks, record.Link{As: link.DuplicatedBy, To: m.Duplicate.ID}.Value()),
		)
	}
	if d.Kinds().Has(m.Survivor.Kind, trait.HasComments) {
		note := record.Named(map[string]record.Value{trait.ItemText: record.Text(markdown.Escape(m.Note))})
		gained = append(gained, record.Mutation{Op: record.OpAppend, Field: trait.FieldNotes, Value: note})
	}
	archiving := slices.Concat(released, ofDuplicate, []record.Mutation{{Op: record.OpArchive}})
	first, err := mergeDraft(d, m.Actor, m.Duplicate, archiving)
	drafts := []record.Draft{first}
	for err == nil && (len(gained) > 0 || len(drafts) == 1) { // a computer may have more software entries than fit in one edit
		size := min(len(gained), limit.MutationsMax/2)
		var part record.Draft
		part, err = mergeDraft(d, m.Actor, m.Survivor, append(gained[:size:size], ofSurvivor...))
		part.IsEffect = len(drafts) > 1
		drafts, gained = append(drafts, part), gained[size:]
	}
	return desk.AsOneAction(drafts), cmp.Or(err, records.Err())
}

// mergeMarks returns the mutations by which the leader follows up a merge: those of the duplicate, and those for each edit of the survivor.
func mergeMarks(d *desk.Desk, m Merge) (ofDuplicate, ofSurvivor []record.Mutation, err error) {
	choice, err := d.ChooseSuccessor(m.Actor, m.Duplicate, m.Survivor.ID, succession.Everything)
	history, _ := d.History(m.Duplicate.ID)
	seen := m.Duplicate.SeenAll()
	for i := range history { // removals from a set leave no trace in the record
		seen = append(seen, history[i].Edit)
	}
	return []record.Mutation{choice, carriedMutation(m.Duplicate, seen)}, []record.Mutation{mergeMark(m.Duplicate, m.Survivor)}, err
}

// mergeDraft returns a person's edit of one of the two records, with the error for which it would be refused.
func mergeDraft(d *desk.Desk, actor desk.Actor, state *record.State, mutations []record.Mutation) (record.Draft, error) {
	mutations, err := d.PrepareMutations(state, actor.Person, desk.ActionMergeRecords, slices.Clone(mutations))
	draft := record.Draft{Space: state.Space, Author: actor.Person, Action: desk.ActionMergeRecords, Mutations: mutations}
	if err != nil {
		return draft, err
	}
	return draft, d.CheckLocally(opMerge, draft)
}

// mergeMark returns the mutation by which an undo recognises an edit of the survivor.
func mergeMark(duplicate, survivor *record.State) record.Mutation {
	return desk.Addition(survivor, succession.FieldDuplicates, record.Text(duplicate.ID.String()))
}

// mergeObstacle says why two records cannot be merged, or returns the empty text.
func mergeObstacle(records *desk.RecordCache, m Merge) i18n.Text {
	from, to := m.Duplicate, m.Survivor
	usesDevice := func(device *record.State) bool {
		return desk.RevocationRefusal(device) == nil && slices.Contains(identity.PeopleOf(device), from.ID)
	}
	switch {
	case sitemove.MovedTo(from) != "" || sitemove.MovedTo(to) != "":
		return i18n.T("merge.moved", "One of these records was moved to another site. Merge its record at the new site instead.")
	case from.Kind != to.Kind || from.ID == to.ID || from.Archived || to.Archived ||
		!records.Desk().Kinds().Has(from.Kind, succession.Mergeable):
		return i18n.T("merge.needsTwo", "Choose two different people, assets, suppliers, locations or teams that are not archived.")
	case succession.IsRetired(to):
		return i18n.T("merge.inactive", "The person to keep is inactive. Reactivate them, or keep the other record.")
	case from.RestrictedTo() != to.RestrictedTo():
		return i18n.T("merge.restrictions", "The two records are visible to different people. Give them the same restriction first.")
	case from.Kind == identity.Location && from.Space != to.Space:
		return i18n.T("merge.sites", "These locations belong to different sites. Choose two of the same site.")
	case identity.IsConfidential(from):
		return i18n.T("merge.confidential", "This team has restricted records, which a merge never passes on. Keep this team instead.")
	case from.ID == m.Actor.Person, from.Kind == identity.Person && slices.ContainsFunc(records.Find(identity.Device, nil), usesDevice):
		return i18n.T("merge.signsIn", "This person signs in with the duplicate record. Keep it instead, or revoke its devices first.")
	case identity.IsActive(from) && from.Text(identity.FieldDirectoryID) != "" && to.Text(identity.FieldDirectoryID) != "":
		return i18n.T("merge.directory", "Both people have a directory account. Disable the duplicate in the directory first.")
	case isDistantAncestor(records, from, to) || isDistantAncestor(records, to, from):
		return i18n.T("merge.circle", "One record belongs to the other through a third one. Remove that relationship first.")
	}
	return MergeObstacle(records.Desk(), from, to)
}

// MergeObstacle returns what the duplicate's kind says against combining it with another record, or the empty text.
func MergeObstacle(d *desk.Desk, duplicate, survivor *record.State) i18n.Text {
	if obstacle := d.RulesOf(duplicate.Kind).MergeObstacle; obstacle != nil {
		return obstacle(d, duplicate, survivor)
	}
	return i18n.Text{}
}

// guardMergeObstacles asks MergeObstacle again, because either record may have changed since a merge was made offline.
func guardMergeObstacles(c *desk.GuardContext) (*record.Reason, error) {
	for i := range c.Mutations {
		m := &c.Mutations[i]
		if !mergesRecord(c.Mutations[i:i+1], m.Record) {
			continue
		}
		records, allSpaces, into := c.Desk.RecordsFrom(c.Reader), c.Desk.RecordsFrom(c.Desk.Store()), succession.Read(m.Value).To
		duplicate, survivor := records.Get(m.Record), cmp.Or(records.Get(into), allSpaces.Get(into))
		if err := cmp.Or(records.Err(), allSpaces.Err()); err != nil {
			return nil, err
		}
		if duplicate == nil || survivor == nil || isMerged(duplicate) {
			continue
		}
		if reason := desk.Invalid(MergeObstacle(c.Desk, duplicate, cmp.Or(Survivor(records, survivor), survivor))); reason != nil {
			return reason, nil
		}
	}
	return nil, nil
}

// isDistantAncestor reports whether a record is two or more levels above another in a hierarchy, so that merging them would close a circle.
func isDistantAncestor(records *desk.RecordCache, ancestor, of *record.State) bool {
	kind, _ := records.Desk().Kinds().Kind(of.Kind)
	return slices.ContainsFunc(kind.Fields, func(field record.Definition) bool {
		if field.Target != of.Kind || field.Name == identity.FieldDeputy {
			return false
		}
		above := records.Get(of.Ref(field.Name))
		for n := 0; above != nil && above.ID != ancestor.ID && n < desk.SuccessorsMax; n++ {
			if above.Ref(field.Name) == ancestor.ID {
				return true
			}
			above = records.Get(above.Ref(field.Name))
		}
		return false
	})
}

// guardMerges keeps others from undoing an administrator's merge, and from writing the fields by which the system acts for somebody.
func guardMerges(c *desk.GuardContext) (*record.Reason, error) {
	for i := 0; i < len(c.Mutations) && !c.IsAdministrator; i++ {
		m := &c.Mutations[i]
		rewinds := m.Writes(succession.FieldCarried) && (len(m.Value) > 0 || len(m.With) > 0) && !mergesRecord(c.Mutations, m.Record)
		if rewinds || m.Writes(succession.FieldUndoing) {
			return desk.Forbidden(i18n.T(
				"desk.accessFieldBySystem", "This field is maintained by the sync nodes and cannot be edited.",
			)), nil
		}
		if m.Op != record.OpRestore && !m.Writes(succession.Field, record.FieldArchived) {
			continue
		}
		state := c.Existing(m.Record)
		if choice, _ := succession.Of(state); isMerged(state) && choice.ByAdministrator {
			return desk.Forbidden(i18n.T(
				"merge.byAdministrator", "An administrator has merged this record, so only an administrator can change or undo the merge.",
			)), nil
		}
	}
	return nil, nil
}

// Survivor returns the last record in a duplicate's chain of merges, without following moves. It is nil if the record is nil or not merged,
// or if the reader lacks the survivor.
func Survivor(c *desk.RecordCache, duplicate *record.State) (survivor *record.State) {
	for n := 0; isMerged(duplicate) && n < desk.SuccessorsMax; n++ {
		survivor = c.Get(succession.MergedInto(duplicate))
		duplicate = survivor
	}
	return survivor
}

// guardMovedMerges refuses to move a duplicate, and to restore one whose values, notes and files have moved with its survivor.
func guardMovedMerges(c *desk.GuardContext) (*record.Reason, error) {
	for i := range c.Mutations {
		switch m := &c.Mutations[i]; {
		case m.Writes(sitemove.FieldMovedTo) && isMerged(c.Existing(m.Record)):
			return desk.Invalid(i18n.T("merge.cannotMove", "This record was merged into another one. Move that one instead.")), nil
		case m.Op == record.OpRestore:
			if survivor := Survivor(c.Records, c.Existing(m.Record)); survivor != nil && sitemove.MovedTo(survivor) != "" {
				return desk.Invalid(i18n.T(
					"merge.survivorMoved",
					"The record that was kept has moved to {{.site}}, so the merge can no longer be undone. Create a new record instead.",
					"site", sitemove.MovedTo(survivor),
				)), nil
			}
		}
	}
	return nil, nil
}

// mergesRecord reports whether some mutations merge the record id into another.
func mergesRecord(mutations []record.Mutation, id record.ID) bool {
	return slices.ContainsFunc(mutations, func(m record.Mutation) bool {
		return m.Field == succession.Field && m.Record == id && succession.Read(m.Value).Scope == succession.Everything
	})
}
