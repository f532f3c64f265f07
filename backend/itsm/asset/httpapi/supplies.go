package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	assetservice "holdfast/backend/itsm/asset/service"
	"holdfast/backend/itsm/asset/supply"
	"holdfast/backend/itsm/ticket/visit"
	"holdfast/backend/web"
)

// SupplyList lists all supplies, those with low stock first.
type SupplyList struct {
	Supplies []assetservice.SupplyView `json:"supplies"`
}

type bookInput struct {
	web.ByID
	Body struct {
		Amount int64  `json:"amount" minimum:"-1000000" maximum:"1000000" doc:"the quantity received; negative for a withdrawal"`
		For    string `json:"for,omitempty" doc:"the visit, ticket or other record for which they are used, or from which they are returned"`
	}
}

// registerSupplies adds the routes that list consumables with their stock, and book pieces in or out.
func (s routes) registerSupplies(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/supplies", "list-supplies", "List the consumables and their stock levels", s.listSupplies,
	)
	web.Handle(
		router,
		http.MethodPost,
		"/supplies/{id}/book",
		"book-supply",
		"Record a stock receipt or withdrawal. Quantities that several people record offline add up",
		s.bookSupply,
	)
}

// listSupplies returns the supplies that are not archived, those at their reorder level first, then by name.
func (s routes) listSupplies(ctx context.Context, _ *web.None) (*web.Body[SupplyList], error) {
	v, err := s.Services(ctx, "api.listSupplies")
	if err != nil {
		return nil, err
	}
	list := SupplyList{Supplies: []assetservice.SupplyView{}}
	for _, id := range v.Tables.For(supply.Supply).Matching(nil) {
		state, err := v.Store.View(id)
		if err != nil {
			return nil, err
		}
		if state != nil && !state.Archived {
			list.Supplies = append(list.Supplies, assetservice.BuildSupplyView(v, state))
		}
	}
	slices.SortFunc(list.Supplies, func(a, b assetservice.SupplyView) int {
		if a.Low != b.Low {
			if a.Low {
				return -1
			}
			return 1
		}
		return cmp.Or(
			cmp.Compare(strings.ToLower(a.Title), strings.ToLower(b.Title)), cmp.Compare(a.Store, b.Store), cmp.Compare(a.ID, b.ID),
		)
	})
	return web.Respond(list, nil)
}

// bookSupply adds a positive or negative amount to a supply's stock. If the request names a record, the use is recorded there in the
// same atomic edit.
func (s routes) bookSupply(ctx context.Context, in *bookInput) (*web.Body[assetservice.SupplyView], error) {
	const op = "api.bookSupply"
	v, state, err := s.LoadRecord(ctx, op, in.ID)
	if err != nil {
		return nil, err
	}
	movement, err := assetservice.StockIntent(state, in.Body.Amount)
	if err != nil {
		return nil, err
	}
	intents := []desk.Intent{movement}
	var issues []record.Draft
	r := v.NewReadContext()
	if in.Body.For != "" {
		_, usedFor, err := s.LoadRecord(ctx, op, in.Body.For)
		if err != nil {
			return nil, err
		}
		used, err := assetservice.UsageIntent(v, usedFor, state, -in.Body.Amount)
		if err != nil {
			return nil, err
		}
		intents = []desk.Intent{used, movement}
		switch {
		case usedFor.Kind == visit.Visit: // its own list of parts is priced
		case in.Body.Amount > 0:
			intents = append(intents, assetservice.ReturnIntents(r, usedFor, state, in.Body.Amount)...)
		default:
			issue, _, err := v.Desk.CreationDraft(v.Actor, assetservice.StockIssue(r, usedFor, state, -in.Body.Amount))
			if err != nil {
				return nil, err
			}
			issues = append(issues, issue)
		}
	}
	if err := assetservice.SaveMovement(ctx, r, intents, issues); err != nil {
		return nil, err
	}
	if state, err = v.Store.View(state.ID); err != nil {
		return nil, err
	}
	return web.Respond(assetservice.BuildSupplyView(v, state), nil)
}
