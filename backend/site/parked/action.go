package site

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

// ParkedAction holds the parked edits of one business action, in the order in which they were made, but with the files of its comments
// last. People see and settle it as a whole.
type ParkedAction struct {
	Parts []store.ParkedEdit
	// superseded holds earlier attempts whose retry was parked too. They are settled with the action, but never applied.
	superseded []*record.Edit
}

// GroupParked returns the actions of parked edits, oldest first. An edit belongs to the one that it waits with or retries, a file to its
// comment, and the edits of a record that was never created belong together, as do one person's edits of a moved ticket. Edits of
// compromised devices never join others.
func GroupParked(edits []store.ParkedEdit) []ParkedAction {
	edits = slices.DeleteFunc(slices.Clone(edits), func(p store.ParkedEdit) bool { return len(p.Edit.Mutations) == 0 })
	slices.SortStableFunc(edits, func(a, b store.ParkedEdit) int {
		return cmp.Or(cmp.Compare(a.Edit.Time, b.Edit.Time), cmp.Compare(a.Outcome.Commit, b.Outcome.Commit))
	})
	links := newParkedLinks(edits)
	for i := range edits {
		edits[i].Edit = desk.AsDecided(edits[i].Edit)
		links.connect(i)
	}
	actions := make([]ParkedAction, len(edits))
	for i, p := range edits {
		if action := &actions[links.first(i)]; links.retried[i] {
			action.superseded = append(action.superseded, p.Edit)
		} else if !links.listed[i] {
			action.Parts = append(action.Parts, p)
		}
	}
	for i, p := range edits {
		if action := &actions[links.first(i)]; links.listed[i] && !links.retried[i] {
			action.Parts = append(action.Parts, p)
		}
	}
	return slices.DeleteFunc(actions, func(a ParkedAction) bool { return len(a.Parts) == 0 })
}

// parkedLinks is a union-find structure over the indexes of parked edits.
type parkedLinks struct {
	edits     []store.ParkedEdit
	byID      map[record.EditID]int
	creations map[record.ID]int
	earlier   map[int]int
	retried   map[int]bool
	files     map[record.ID][]int  // by record, the edits that may attach a file
	listed    map[int]bool         // those of them whose file a parked comment lists
	moved     map[[2]record.ID]int // by author and ticket, the latest edit that met a move
}

func newParkedLinks(edits []store.ParkedEdit) *parkedLinks {
	links := &parkedLinks{
		edits, map[record.EditID]int{}, map[record.ID]int{}, map[int]int{}, map[int]bool{}, map[record.ID][]int{}, map[int]bool{},
		map[[2]record.ID]int{},
	}
	for i, p := range edits {
		links.byID[p.Edit.ID] = i
		if m := &p.Edit.Mutations[0]; m.Field == attachment.Field {
			links.files[m.Record] = append(links.files[m.Record], i)
		}
	}
	return links
}

// connect joins an edit with those that it depends on. It must be called in the order of the edits.
func (l *parkedLinks) connect(i int) {
	p := l.edits[i]
	if reasonCode(p) == desk.ReasonTeamReviews { // It names the edit that it is about, but is settled by itself.
		return
	}
	if id, waits := desk.WaitsWith(p.Outcome.Reason); waits {
		if other, isParked := l.byID[id]; isParked {
			l.join(i, other)
		}
	}
	hasLeft := reasonCode(p) == string(desk.ReasonMoved) || reasonCode(p) == record.ReasonLifted
	if key := [2]record.ID{p.Edit.Author, p.Edit.Mutations[0].Record}; hasLeft {
		if other, has := l.moved[key]; has {
			l.join(i, other)
		}
		l.moved[key] = i
	}
	for _, file := range l.files[p.Edit.Mutations[0].Record] {
		if desk.AttachesFileOf(l.edits[file].Edit, p.Edit) && l.join(i, file) {
			l.listed[file] = true
		}
	}
	isRetry := slices.ContainsFunc(p.Edit.Mutations, func(m record.Mutation) bool { return m.Op != record.OpSettle })
	for _, m := range p.Edit.Mutations {
		creation, isMissing := l.creations[m.Record]
		switch {
		case m.Op == record.OpSettle && m.Field == "":
			for _, id := range m.Seen {
				if other, isParked := l.byID[id]; isParked && other < i && l.join(i, other) && isRetry {
					l.retried[other] = true
				}
			}
		case m.Op == record.OpCreate && reasonCode(p) != record.ReasonExists:
			l.creations[m.Record] = i
		case isMissing:
			l.join(i, creation)
		}
	}
}

// join puts two edits into one action, and reports whether that is allowed.
func (l *parkedLinks) join(a, b int) bool {
	if isQuarantined(l.edits[a]) != isQuarantined(l.edits[b]) {
		return false
	}
	if a, b = l.first(a), l.first(b); a != b {
		l.earlier[max(a, b)] = min(a, b)
	}
	return true
}

// first returns the oldest edit of the action that edit i belongs to.
func (l *parkedLinks) first(i int) int {
	if earlier, has := l.earlier[i]; has {
		return l.first(earlier)
	}
	return i
}

// cause returns the edit because of which the action waits.
func (a ParkedAction) cause() store.ParkedEdit {
	return a.Parts[max(0, slices.IndexFunc(a.Parts, func(p store.ParkedEdit) bool {
		_, waits := desk.WaitsWith(p.Outcome.Reason)
		return !waits
	}))]
}

// subject returns the record of the action's first edit.
func (a ParkedAction) subject() record.ID { return a.Parts[0].Edit.Mutations[0].Record }

// edits returns the edits that applying the action repeats.
func (a ParkedAction) edits() (edits []*record.Edit) {
	for _, p := range a.Parts {
		edits = append(edits, p.Edit)
	}
	return edits
}

// AllEdits includes the superseded edits.
func (a ParkedAction) AllEdits() []*record.Edit { return append(a.edits(), a.superseded...) }

// asOneEdit returns an edit with all the action's mutations, for display.
func (a ParkedAction) asOneEdit() *record.Edit {
	whole := &record.Edit{Header: a.Parts[0].Edit.Header}
	for _, p := range a.Parts {
		whole.Mutations = append(whole.Mutations, p.Edit.Mutations...)
	}
	return whole
}

// Records returns the distinct records that the action would change.
func (a ParkedAction) Records() []record.ID { return editedRecords(a.asOneEdit()) }

func editedRecords(edit *record.Edit) (ids []record.ID) {
	for i := range edit.Mutations {
		if id := edit.Mutations[i].Record; !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	return ids
}

// ActionsByEdit indexes actions by each of their edits.
func ActionsByEdit(actions []ParkedAction) map[record.EditID]ParkedAction {
	index := map[record.EditID]ParkedAction{}
	for _, action := range actions {
		for _, edit := range action.AllEdits() {
			index[edit.ID] = action
		}
	}
	return index
}

// AllParked returns the readable parked edits whose settlement is not committed.
func AllParked(ctx context.Context, from Store) (all []store.ParkedEdit, err error) {
	for cursor, first := "", true; first || cursor != ""; first = false {
		var page []store.ParkedEdit
		if page, cursor, err = from.Parked(ctx, cursor); err != nil {
			return nil, err
		}
		all = append(all, page...)
	}
	return slices.DeleteFunc(all, func(p store.ParkedEdit) bool { return len(p.Edit.Mutations) == 0 }), nil
}

// tentativeSettlement returns the tentative edit that settles a parked one, or nil.
func tentativeSettlement(v *Services, parked *record.Edit) *record.Edit {
	for _, id := range editedRecords(parked) {
		for _, edit := range v.Store.PendingOf(id) {
			if edit.ResolvesParked(parked.ID) {
				return edit
			}
		}
	}
	return nil
}

// OpenActions returns the parked actions that nobody has settled, not even tentatively.
func OpenActions(ctx context.Context, v *Services) ([]ParkedAction, error) {
	edits, err := AllParked(ctx, v.Store)
	if len(edits) == 0 {
		return nil, err
	}
	isSettled := map[record.EditID]bool{}
	for _, p := range edits {
		isSettled[p.Edit.ID] = tentativeSettlement(v, p.Edit) != nil || v.Desk.IsReplacedByNotice(p.Edit, p.Outcome.Reason)
	}
	// A settlement that was committed in between is no longer tentative, so only a second read shows it.
	edits, err = AllParked(ctx, v.Store)
	return GroupParked(slices.DeleteFunc(edits, func(p store.ParkedEdit) bool { return isSettled[p.Edit.ID] })), err
}

// reviewableActions returns the open actions that the actor can review. Those of compromised devices need permission to revoke devices,
// and the notice of a refused restricted record is only for its author.
func reviewableActions(ctx context.Context, v *Services) ([]ParkedAction, error) {
	may, err := v.Desk.Has(v.Actor.Person, policy.DeviceRevoke)
	if err != nil {
		return nil, err
	}
	actions, err := OpenActions(ctx, v)
	return slices.DeleteFunc(actions, func(a ParkedAction) bool {
		cause := a.cause()
		return !may && isQuarantined(cause) || reasonCode(cause) == desk.ReasonTeamReviews && cause.Edit.Author != v.Actor.Person
	}), err
}

// isQuarantined reports whether an edit was parked because its device is compromised.
func isQuarantined(p store.ParkedEdit) bool { return reasonCode(p) == desk.DeviceCompromised }

func reasonCode(p store.ParkedEdit) string { return cmp.Or(p.Outcome.Reason, &record.Reason{}).Code }
