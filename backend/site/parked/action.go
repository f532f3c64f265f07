// Package parked groups the edits that the leader has parked into the actions that people made, and dismisses or withdraws them.
// Package conflict shows them to a reader.
package parked

import (
	"cmp"
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/desk/offline"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

// Action holds the parked edits of one business action, in the order in which they were made, but with the files of its comments
// last. People see and settle it as a whole.
type Action struct {
	Parts []store.ParkedEdit
	// Superseded holds earlier attempts whose retry was parked too. They are settled with the action, but never applied.
	Superseded []*record.Edit
}

// Group returns the actions of parked edits, oldest first. An edit belongs to the one that it waits with or retries, a file to its
// comment, and the edits of a record that was never created belong together, as do one person's edits of a moved ticket. Edits of
// compromised devices never join others.
func Group(edits []store.ParkedEdit) []Action {
	edits = slices.DeleteFunc(slices.Clone(edits), func(p store.ParkedEdit) bool { return len(p.Edit.Mutations) == 0 })
	slices.SortStableFunc(edits, func(a, b store.ParkedEdit) int {
		return cmp.Or(cmp.Compare(a.Edit.Time, b.Edit.Time), cmp.Compare(a.Outcome.Commit, b.Outcome.Commit))
	})
	links := newParkedLinks(edits)
	for i := range edits {
		edits[i].Edit = offline.AsDecided(edits[i].Edit)
		links.connect(i)
	}
	actions := make([]Action, len(edits))
	for i, p := range edits {
		if action := &actions[links.first(i)]; links.retried[i] {
			action.Superseded = append(action.Superseded, p.Edit)
		} else if !links.listed[i] {
			action.Parts = append(action.Parts, p)
		}
	}
	for i, p := range edits {
		if action := &actions[links.first(i)]; links.listed[i] && !links.retried[i] {
			action.Parts = append(action.Parts, p)
		}
	}
	return slices.DeleteFunc(actions, func(a Action) bool { return len(a.Parts) == 0 })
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
	if ReasonCode(p) == desk.ReasonTeamReviews { // It names the edit that it is about, but is settled by itself.
		return
	}
	if id, waits := offline.WaitsWith(p.Outcome.Reason); waits {
		if other, isParked := l.byID[id]; isParked {
			l.join(i, other)
		}
	}
	hasLeft := ReasonCode(p) == string(desk.ReasonMoved) || ReasonCode(p) == record.ReasonLifted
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
		case m.Op == record.OpCreate && ReasonCode(p) != record.ReasonExists:
			l.creations[m.Record] = i
		case isMissing:
			l.join(i, creation)
		}
	}
}

// join puts two edits into one action, and reports whether that is allowed.
func (l *parkedLinks) join(a, b int) bool {
	if IsQuarantined(l.edits[a]) != IsQuarantined(l.edits[b]) {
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

// Cause returns the edit because of which the action waits.
func (a Action) Cause() store.ParkedEdit {
	return a.Parts[max(0, slices.IndexFunc(a.Parts, func(p store.ParkedEdit) bool {
		_, waits := offline.WaitsWith(p.Outcome.Reason)
		return !waits
	}))]
}

// Subject returns the record of the action's first edit.
func (a Action) Subject() record.ID { return a.Parts[0].Edit.Mutations[0].Record }

// Edits returns the edits that applying the action repeats.
func (a Action) Edits() (edits []*record.Edit) {
	for _, p := range a.Parts {
		edits = append(edits, p.Edit)
	}
	return edits
}

// AllEdits includes the superseded edits.
func (a Action) AllEdits() []*record.Edit { return append(a.Edits(), a.Superseded...) }

// AsOneEdit returns an edit with all the action's mutations, for display.
func (a Action) AsOneEdit() *record.Edit {
	whole := &record.Edit{Header: a.Parts[0].Edit.Header}
	for _, p := range a.Parts {
		whole.Mutations = append(whole.Mutations, p.Edit.Mutations...)
	}
	return whole
}

// Records returns the distinct records that the action would change.
func (a Action) Records() []record.ID { return EditedRecords(a.AsOneEdit()) }

// EditedRecords returns the distinct records of an edit's mutations.
func EditedRecords(edit *record.Edit) (ids []record.ID) {
	for i := range edit.Mutations {
		if id := edit.Mutations[i].Record; !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	return ids
}

// ByEdit indexes actions by each of their edits.
func ByEdit(actions []Action) map[record.EditID]Action {
	index := map[record.EditID]Action{}
	for _, action := range actions {
		for _, edit := range action.AllEdits() {
			index[edit.ID] = action
		}
	}
	return index
}

// IsQuarantined reports whether an edit was parked because its device is compromised.
func IsQuarantined(p store.ParkedEdit) bool { return ReasonCode(p) == desk.DeviceCompromised }

// ReasonCode returns the code of the reason for which an edit was parked, or "".
func ReasonCode(p store.ParkedEdit) string { return cmp.Or(p.Outcome.Reason, &record.Reason{}).Code }

// EditsWith returns the action's edits with corrected values, so that none of the later ones undoes a correction.
func (a Action) EditsWith(corrections []record.Pair) []*record.Edit {
	correct := func(field string, value *record.Value) {
		if at := slices.IndexFunc(corrections, func(c record.Pair) bool { return c.Field == field }); at >= 0 {
			*value = corrections[at].Value
		}
	}
	edits := a.Edits()
	for i := 1; i < len(edits); i++ {
		edits[i] = new(*edits[i])
		edits[i].Mutations = slices.Clone(edits[i].Mutations)
		for k := range edits[i].Mutations {
			if m := &edits[i].Mutations[k]; m.Record == a.Subject() {
				correct(m.Field, &m.Value)
				m.With = slices.Clone(m.With)
				for j := range m.With {
					correct(m.With[j].Field, &m.With[j].Value)
				}
			}
		}
	}
	return edits
}
