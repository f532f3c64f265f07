package api

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
)

// SettledConflicts is a page of the parked actions that were applied or dismissed, the last settled first.
type SettledConflicts struct {
	Parked []site.ParkedEdit `json:"parked"`
	Total  int               `json:"total"`
}

type settledConflictsInput struct {
	Mine   bool   `query:"mine" doc:"only those that the reader made or settled"`
	Edit   string `query:"edit" doc:"only the action that this edit belongs to"`
	Offset int    `query:"offset" minimum:"0"`
	Limit  int    `query:"limit" default:"20" minimum:"1" maximum:"200"`
}

// listSettledConflicts responds with the texts, values and files of settled actions, for as long as this device's log has them.
func listSettledConflicts(ctx context.Context, r *site.ReadContext, in *settledConflictsInput) (SettledConflicts, error) {
	actions, settledBy, err := site.SettledActions(ctx, r.Services)
	if err != nil {
		return SettledConflicts{}, err
	}
	settlementOf := func(a site.ParkedAction) record.Header { return settledBy[a.Parts[0].Edit.ID] }
	actions = slices.DeleteFunc(actions, func(a site.ParkedAction) bool {
		isMine := func(e *record.Edit) bool {
			return e.Author == r.Actor.Person || settledBy[e.ID].Author == r.Actor.Person
		}
		return in.Mine && !slices.ContainsFunc(a.AllEdits(), isMine) ||
			in.Edit != "" && !slices.ContainsFunc(a.AllEdits(), func(e *record.Edit) bool { return e.ID.String() == in.Edit })
	})
	slices.SortStableFunc(actions, func(a, b site.ParkedAction) int { return cmp.Compare(settlementOf(b).Time, settlementOf(a).Time) })
	page := SettledConflicts{Parked: []site.ParkedEdit{}, Total: len(actions)}
	actions = actions[min(in.Offset, len(actions)):]
	for _, action := range actions[:min(in.Limit, len(actions))] {
		view, err := site.ActionView(r.Services, action)
		if err != nil {
			return SettledConflicts{}, err
		}
		view.Reason.Sentence = i18n.Text{} // it is outdated, and may quote other records
		applied := site.AppliedEdit(r.Services, action, settledBy)
		view.Settled = &site.Settlement{
			By: r.Ref(settlementOf(action).Author), At: settlementOf(action).Time.Time(), Applied: len(applied.Mutations) > 0,
		}
		if view.Settled.Applied {
			if view.Proposed, err = site.ProposedValues(r.Services, applied, true); err != nil {
				return SettledConflicts{}, err
			}
		}
		page.Parked = append(page.Parked, view)
	}
	return page, nil
}
