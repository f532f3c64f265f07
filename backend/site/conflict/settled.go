package conflict

import (
	"cmp"
	"context"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/desk/offline"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/backend/site"
	"holdfast/backend/site/parked"
)

// Settlement says who applied or dismissed a parked action.
type Settlement struct {
	By      *site.Ref `json:"by"`
	At      time.Time `json:"at"`
	Applied bool      `json:"applied,omitempty" doc:"it was applied, not dismissed; proposed then holds the applied values"`
}

// appliedEdit returns, for display, what the edits that settled an action did to its records. A dismissed action yields no mutations.
func appliedEdit(v *Reviewer, action parked.Action, settledBy map[record.EditID]record.Header) *record.Edit {
	applied, records, isAdded := &record.Edit{}, action.Records(), map[record.EditID]bool{}
	for _, part := range action.Edits() {
		by := settledBy[part.ID]
		settling := v.Parked.TentativeSettlement(part)
		if settling == nil {
			settling, _ = v.Store.Edit(by.ID)
		}
		if settling != nil && offline.SettlesFollowedEdit(settling) {
			if settling, _ = v.Store.Edit(settling.First); settling != nil {
				records = append(records, parked.EditedRecords(settling)...)
			}
		}
		if settling == nil && by.Action != "settle" { // only its header is left, and a retry has the action of what it repeats
			settling = part
		}
		isWithdrawn := by.Action == desk.ActionUndo && part.Action != desk.ActionUndo || by.ID.HoldsClientActions()
		if settling == nil || isAdded[settling.ID] || isWithdrawn {
			continue
		}
		isAdded[settling.ID] = true
		for _, m := range settling.Mutations {
			if m.Op != record.OpSettle && slices.Contains(records, m.Record) {
				applied.Mutations = append(applied.Mutations, m)
			}
		}
	}
	applied.Mutations = offline.WithoutDocuments(v.Desk, applied.Mutations)
	return applied
}

// settledActions returns the actions that people have settled, even tentatively, and that may still be shown. It also returns the header
// of the edit that settled each parked one.
func settledActions(ctx context.Context, v *Reviewer) ([]parked.Action, map[record.EditID]record.Header, error) {
	edits, err := parked.All(ctx, v.Store)
	if err != nil {
		return nil, nil, err
	}
	settled := map[record.EditID]store.SettledEdit{}
	for _, p := range edits { // these come first, so that a settlement that is committed meanwhile is still found
		if by := v.Parked.TentativeSettlement(p.Edit); by != nil {
			settled[p.Edit.ID] = store.SettledEdit{ParkedEdit: p, By: by.Header}
		}
	}
	committed, err := v.Store.SettledEdits(ctx)
	if err != nil {
		return nil, nil, err
	}
	for _, s := range committed {
		settled[s.Edit.ID] = s
	}
	var shown []store.ParkedEdit
	settledBy := map[record.EditID]record.Header{}
	for id, s := range settled {
		isWithdrawn, err := mayHoldWithdrawnContent(ctx, v, s.ParkedEdit)
		if err != nil {
			return nil, nil, err
		}
		if !isWithdrawn && !parked.IsQuarantined(s.ParkedEdit) && s.By.Author != (record.ID{}) {
			shown, settledBy[id] = append(shown, s.ParkedEdit), s.By
		}
	}
	return parked.Group(shown), settledBy, nil
}

// mayHoldWithdrawnContent reports whether a parked edit may repeat something that was erased or restricted. Its author may have missed an
// erasure of a field that it changes, and any later erasure in its records may have removed a copy of its text.
func mayHoldWithdrawnContent(ctx context.Context, v *Reviewer, p store.ParkedEdit) (bool, error) {
	for _, id := range parked.EditedRecords(p.Edit) {
		state, err := v.Store.View(id)
		hasLeft := state != nil && state.Space != p.Edit.Space && parked.ReasonCode(p) != record.ReasonLifted
		if state != nil && state.IsPlaceholder() { // a restricted record that was never created has one too
			hasLeft = !p.Edit.Space.IsRestricted()
		}
		if err != nil || hasLeft {
			return true, err
		}
		rows, err := v.Store.History(ctx, id)
		if err != nil || slices.ContainsFunc(rows, func(row record.Change) bool {
			erasure := record.Redaction{Record: id, Field: row.Field}
			return row.Action == record.ActionRedact && (row.Commit == 0 || row.Commit > p.Outcome.Commit || erasure.Affects(p.Edit))
		}) {
			return true, err
		}
	}
	return parked.ReasonCode(p) == erasure.ReasonErased, nil
}

// SettledConflicts is a page of the parked actions that were applied or dismissed, the last settled first.
type SettledConflicts struct {
	Parked []ParkedEdit `json:"parked"`
	Total  int          `json:"total"`
}

type SettledConflictsInput struct {
	Mine   bool   `query:"mine" doc:"only those that the reader made or settled"`
	Edit   string `query:"edit" doc:"only the action that this edit belongs to"`
	Offset int    `query:"offset" minimum:"0"`
	Limit  int    `query:"limit" default:"20" minimum:"1" maximum:"200"`
}

// ListSettled returns the texts, values and files of settled actions, for as long as this device's log has them.
func ListSettled(ctx context.Context, r *Reviewer, in *SettledConflictsInput) (SettledConflicts, error) {
	actions, settledBy, err := settledActions(ctx, r)
	if err != nil {
		return SettledConflicts{}, err
	}
	settlementOf := func(a parked.Action) record.Header { return settledBy[a.Parts[0].Edit.ID] }
	actions = slices.DeleteFunc(actions, func(a parked.Action) bool {
		isMine := func(e *record.Edit) bool {
			return e.Author == r.Actor.Person || settledBy[e.ID].Author == r.Actor.Person
		}
		return in.Mine && !slices.ContainsFunc(a.AllEdits(), isMine) ||
			in.Edit != "" && !slices.ContainsFunc(a.AllEdits(), func(e *record.Edit) bool { return e.ID.String() == in.Edit })
	})
	slices.SortStableFunc(actions, func(a, b parked.Action) int { return cmp.Compare(settlementOf(b).Time, settlementOf(a).Time) })
	page := SettledConflicts{Parked: []ParkedEdit{}, Total: len(actions)}
	actions = actions[min(in.Offset, len(actions)):]
	for _, action := range actions[:min(in.Limit, len(actions))] {
		view, err := actionView(r, action)
		if err != nil {
			return SettledConflicts{}, err
		}
		view.Reason.Sentence = i18n.Text{} // it is outdated, and may quote other records
		applied := appliedEdit(r, action, settledBy)
		view.Settled = &Settlement{
			By: r.Ref(settlementOf(action).Author), At: settlementOf(action).Time.Time(), Applied: len(applied.Mutations) > 0,
		}
		if view.Settled.Applied {
			if view.Proposed, err = proposedValues(r, applied, true); err != nil {
				return SettledConflicts{}, err
			}
		}
		page.Parked = append(page.Parked, view)
	}
	return page, nil
}
