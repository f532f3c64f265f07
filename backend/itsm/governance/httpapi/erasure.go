package httpapi

import (
	"context"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/governance"
	governanceservice "holdfast/backend/itsm/governance/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type erasureInput struct {
	Body struct {
		Places []governanceservice.ErasureTarget `json:"places" maxItems:"2000"`
		Why    string                            `json:"why" doc:"the reason, which stays in the history"`
	}
}

// erasePersonalData permanently erases the texts and files that the request names, in order, and stops at the first error.
func erasePersonalData(ctx context.Context, r *site.ReadContext, in *erasureInput) (governanceservice.ErasureResult, error) {
	return governanceservice.EraseAll(ctx, r, in.Body.Places, in.Body.Why)
}

type privacySelectionInput struct {
	web.ByID
	Body struct {
		Places []governanceservice.ErasureTarget `json:"places" minItems:"1" maxItems:"2000" doc:"those that are not among the task's matches are ignored"`
	}
}

// selectForErasure notes on a privacy task which of its matches the leader is to erase.
func selectForErasure(ctx context.Context, r *site.ReadContext, in *privacySelectionInput) (none PrivacyStatus, _ error) {
	task, err := r.Find(ctx, governance.KindPrivacyTask, in.ID)
	if err != nil {
		return none, err
	}
	keys := governance.ListedIDs(task, governance.FieldSelected)
	for _, place := range in.Body.Places {
		entry, err := place.Entry()
		if err != nil {
			return none, err
		}
		match := governance.PrivacyMatch{Record: entry.Record, Field: place.Field, Item: place.Item, IsFormer: place.Former}
		keys = append(keys, match.Key())
	}
	selection := task.SetMutation(governance.FieldSelected, governance.IDList(keys))
	if _, err := r.Desk.Edit(ctx, r.Actor, desk.Intent{Record: task.ID, Mutations: []record.Mutation{selection}}); err != nil {
		return none, err
	}
	return getPrivacyStatus(ctx, r.NewReadContext(), &in.ByID)
}
