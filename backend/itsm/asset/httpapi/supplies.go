package httpapi

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/asset/supply"
	"holdfast/backend/itsm/ticket/visit"
)

// SupplyView is a consumable that is stocked by quantity.
type SupplyView struct {
	api.RecordSummary
	Store    string `json:"store"`
	Quantity int64  `json:"quantity"`
	Minimum  int64  `json:"minimum" doc:"the reorder level; 0 if none is set"`
	Low      bool   `json:"low" doc:"the reorder level is reached"`
	Pending  bool   `json:"pending" doc:"it has edits that are not synced yet"`
}

// SupplyList lists all supplies, those with low stock first.
type SupplyList struct {
	Supplies []SupplyView `json:"supplies"`
}

type bookInput struct {
	api.ByID
	Body struct {
		Amount int64  `json:"amount" minimum:"-1000000" maximum:"1000000" doc:"the quantity received; negative for a withdrawal"`
		For    string `json:"for,omitempty" doc:"the visit, ticket or other record for which they are used, or from which they are returned"`
	}
}

// registerSupplies adds the routes that list consumables with their stock, and book pieces in or out.
func (s routes) registerSupplies(router *api.Router) {
	api.Handle(
		router, http.MethodGet, "/supplies", "list-supplies", "List the consumables and their stock levels", s.listSupplies,
	)
	api.Handle(
		router,
		http.MethodPost,
		"/supplies/{id}/book",
		"book-supply",
		"Record a stock receipt or withdrawal. Quantities that several people record offline add up",
		s.bookSupply,
	)
}

// listSupplies returns the supplies that are not archived, those at their reorder level first, then by name.
func (s routes) listSupplies(ctx context.Context, _ *api.None) (*api.Body[SupplyList], error) {
	v, err := s.Services(ctx, "api.listSupplies")
	if err != nil {
		return nil, err
	}
	list := SupplyList{Supplies: []SupplyView{}}
	for _, id := range v.Tables.For(supply.Supply).Matching(nil) {
		state, err := v.Store.View(id)
		if err != nil {
			return nil, err
		}
		if state != nil && !state.Archived {
			list.Supplies = append(list.Supplies, supplyView(v, state))
		}
	}
	slices.SortFunc(list.Supplies, func(a, b SupplyView) int {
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
	return api.Respond(list, nil)
}

// supplyView converts a consumable to its API form, with its location, its quantity in stock and whether it needs reordering.
func supplyView(v *api.Services, state *record.State) SupplyView {
	quantity, minimum := state.Fields[supply.FieldQuantity].Sum, state.Shown(supply.FieldMinimum).AsInteger()
	return SupplyView{
		RecordSummary: api.RecordSummary{ID: state.ID.String(), Kind: state.Kind, Title: state.Shown(trait.FieldTitle).AsText()},
		Store: state.Shown(supply.FieldLocation).
			AsText(),
		Quantity: quantity, Minimum: minimum, Low: supply.NeedsReorder(quantity, minimum), Pending: state.Pending > 0,
	}
}

// bookSupply adds a positive or negative amount to a supply's stock. If the request names a record, the use is recorded there in the
// same atomic edit.
func (s routes) bookSupply(ctx context.Context, in *bookInput) (*api.Body[SupplyView], error) {
	const op = "api.bookSupply"
	v, state, err := s.LoadRecord(ctx, op, in.ID)
	if err != nil {
		return nil, err
	}
	movement, err := stockIntent(state, in.Body.Amount)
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
		used, err := usageIntent(v, usedFor, state, -in.Body.Amount)
		if err != nil {
			return nil, err
		}
		intents = append(intents, used)
		switch {
		case usedFor.Kind == visit.Visit: // its own list of parts is priced
		case in.Body.Amount > 0:
			intents = append(intents, returnIntents(r, usedFor, state, in.Body.Amount)...)
		default:
			issue, _, err := v.Desk.CreationDraft(v.Actor, stockIssue(r, usedFor, state, -in.Body.Amount))
			if err != nil {
				return nil, err
			}
			issues = append(issues, issue)
		}
	}
	if err := saveMovement(ctx, r, intents, issues); err != nil {
		return nil, err
	}
	if state, err = v.Store.View(state.ID); err != nil {
		return nil, err
	}
	return api.Respond(supplyView(v, state), nil)
}

// stockIntent returns the edit that adds a positive or negative amount to a supply's stock.
func stockIntent(state *record.State, amount int64) (desk.Intent, error) {
	if state.Kind != supply.Supply || amount == 0 {
		message := i18n.T("asset.invalidStockMovement", "Choose a consumable and enter the quantity to add or withdraw.")
		return desk.Intent{}, fault.New(fault.Invalid, "api.bookSupply", message)
	}
	count := record.Mutation{Op: record.OpCount, Field: supply.FieldQuantity, Delta: amount}
	return desk.Intent{Record: state.ID, Mutations: []record.Mutation{count}}, nil
}

// saveMovement saves the edits and the new records of a stock movement together, or nothing if one is refused.
func saveMovement(ctx context.Context, r *api.ReadContext, intents []desk.Intent, drafts []record.Draft) error {
	for _, draft := range drafts {
		if err := r.Desk.CheckLocally("api.bookSupply", draft); err != nil {
			return err
		}
	}
	for _, intent := range intents {
		edits, err := r.Desk.EditDrafts(r.Actor, intent)
		if err := cmp.Or(r.Cache.Err(), err); err != nil {
			return err
		}
		drafts = append(drafts, edits...)
	}
	_, err := r.Desk.Store().Append(ctx, drafts...)
	return err
}

// usageIntent returns the edit that records on usedFor that amount pieces of the supply from were used or, if negative, returned. On a
// visit it adjusts the quantity in the parts list and the reference to the supply, removing both if nothing remains. Other records get a
// note, and a kind without notes fails with fault.Invalid.
func usageIntent(v *api.Services, usedFor, from *record.State, amount int64) (desk.Intent, error) {
	intent, name := desk.Intent{Record: usedFor.ID}, from.Shown(trait.FieldTitle).AsText()
	if usedFor.Kind != visit.Visit {
		if kind, known := v.Kinds.Kind(usedFor.Kind); !known || !kind.Has(trait.HasComments) {
			return intent, fault.New(
				fault.Invalid, "api.bookSupply",
				i18n.T("asset.invalidPartsRecord", "Parts can only be used for a field visit, a ticket or another record that has notes."),
			)
		}
		text := fmt.Sprintf("%+d × %s", amount, name)
		if store := from.Shown(supply.FieldLocation).AsText(); store != "" {
			text += " (" + store + ")"
		}
		intent.Action = "note"
		intent.Mutations = []record.Mutation{
			{Op: record.OpAppend, Field: trait.FieldNotes, Value: record.Named(map[string]record.Value{trait.ItemText: record.Text(text)})},
		}
		return intent, nil
	}
	replaced, adjusted := visit.AdjustPart(visit.Read(usedFor).Parts, name, amount)
	for _, part := range replaced {
		if part != adjusted {
			intent.Mutations = append(intent.Mutations, record.Mutation{
				Op: record.OpRemove, Field: visit.FieldParts, Value: record.Text(part),
			})
		}
	}
	if adjusted != "" {
		intent.Mutations = append(intent.Mutations, record.Mutation{
			Op: record.OpAdd, Field: visit.FieldParts, Value: record.Text(adjusted),
		})
	}
	source := record.Mutation{Op: record.OpAdd, Field: visit.FieldFromStock, Value: record.Ref(from.ID)}
	if adjusted == "" {
		source.Op = record.OpRemove
	}
	intent.Mutations = append(intent.Mutations, source)
	return intent, nil
}
