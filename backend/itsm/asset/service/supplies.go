package service

import (
	"cmp"
	"context"
	"fmt"
	"math/big"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/asset/supply"
	"holdfast/backend/itsm/ticket/visit"
	"holdfast/backend/site"
)

// SupplyView is a consumable that is stocked by quantity.
type SupplyView struct {
	site.RecordSummary
	Site     string `json:"site" doc:"the code of its site"`
	Store    string `json:"store"`
	Quantity int64  `json:"quantity"`
	Minimum  int64  `json:"minimum" doc:"the reorder level; 0 if none is set"`
	Low      bool   `json:"low" doc:"the reorder level is reached"`
	Pending  bool   `json:"pending" doc:"it has edits that are not synced yet"`
}

// buildSupplyView converts a consumable to its API form, with its location, its quantity in stock and whether it needs reordering.
func buildSupplyView(v *site.Services, state *record.State) SupplyView {
	quantity, minimum := state.Fields[supply.FieldQuantity].Sum, state.Shown(supply.FieldMinimum).AsInteger()
	return SupplyView{
		RecordSummary: site.RecordSummary{ID: state.ID.String(), Kind: state.Kind, Title: state.Shown(trait.FieldTitle).AsText()},
		Site:          state.Space.Site(), Store: state.Text(supply.FieldLocation),
		Quantity: quantity, Minimum: minimum, Low: supply.NeedsReorder(quantity, minimum), Pending: state.Pending > 0,
	}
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

// saveMovement saves the edits and the new records of a stock movement as one business action, or nothing if one is refused.
func saveMovement(ctx context.Context, r *site.ReadContext, intents []desk.Intent, creations []record.Draft) error {
	var drafts []record.Draft
	for _, draft := range creations {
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
	_, err := r.Desk.Store().Append(ctx, desk.AsOneAction(append(drafts, creations...))...)
	return err
}

// usageIntent returns the edit that records on usedFor that amount pieces of the supply from were used or, if negative, returned. On a
// visit it adjusts the quantity in the parts list and the reference to the supply, removing both if nothing remains. Other records get a
// note. It fails with fault.Invalid for a kind without notes, and for a return of pieces that a visit does not list.
func usageIntent(v *site.Services, usedFor, from *record.State, amount int64) (desk.Intent, error) {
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
		text = markdown.Escape(text)
		intent.Action = "note"
		intent.Mutations = []record.Mutation{
			{Op: record.OpAppend, Field: trait.FieldNotes, Value: record.Named(map[string]record.Value{trait.ItemText: record.Text(text)})},
		}
		return intent, nil
	}
	if amount < 0 && !holdsBookedPieces(usedFor, from, -amount) {
		return intent, fault.New(fault.Invalid, "api.bookSupply", i18n.T(
			"asset.partNotOnVisit", "The visit no longer lists these parts, so they were not returned to stock. Check its parts.",
		))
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

// holdsBookedPieces reports whether a visit lists at least count pieces of a supply. It does not if the booking was refused, or if
// somebody has already returned them.
func holdsBookedPieces(usedFor, from *record.State, count int64) bool {
	covers := func(part visit.Part) bool {
		return strings.EqualFold(part.Name, from.Text(trait.FieldTitle)) && part.Amount.Cmp(big.NewRat(count, 1)) >= 0
	}
	parts := visit.SumParts([]visit.Report{visit.Read(usedFor)})
	return slices.Contains(usedFor.Refs(visit.FieldFromStock), from.ID) && slices.ContainsFunc(parts, covers)
}

// SupplyList lists all supplies, those with low stock first.
type SupplyList struct {
	Supplies []SupplyView `json:"supplies"`
}

// ListSupplies returns the supplies that are not archived, those at their reorder level first, then by name.
func ListSupplies(_ context.Context, r *site.ReadContext) (SupplyList, error) {
	list := SupplyList{Supplies: []SupplyView{}}
	for _, id := range r.Tables.For(supply.Supply).Matching(nil) {
		state := r.Cache.Get(id)
		if state != nil && !state.Archived {
			list.Supplies = append(list.Supplies, buildSupplyView(r.Services, state))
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
			r.CompareNames(a.Title, b.Title), r.CompareNames(a.Store, b.Store), cmp.Compare(a.ID, b.ID),
		)
	})
	return list, r.Cache.Err()
}

// BookSupply adds a positive or negative amount to a supply's stock. If the request names a record, the use is recorded there in the
// same atomic edit.
func BookSupply(
	ctx context.Context, r *site.ReadContext, state *record.State, amount int64, usedForID string,
) (none SupplyView, err error) {
	movement, err := stockIntent(state, amount)
	if err != nil {
		return none, err
	}
	intents := []desk.Intent{movement}
	var issues []record.Draft
	if usedForID != "" {
		usedFor, err := r.FindAny(ctx, usedForID)
		if err != nil {
			return none, err
		}
		used, err := usageIntent(r.Services, usedFor, state, -amount)
		if err != nil {
			return none, err
		}
		intents = []desk.Intent{used, movement}
		switch {
		case usedFor.Kind == visit.Visit: // its own list of parts is priced
		case amount > 0:
			intents = append(intents, returnIntents(r, usedFor, state, amount)...)
		default:
			issue, _, err := r.Desk.CreationDraft(r.Actor, stockIssue(r, usedFor, state, -amount))
			if err != nil {
				return none, err
			}
			issues = append(issues, issue)
		}
	}
	if err := saveMovement(ctx, r, intents, issues); err != nil {
		return none, err
	}
	if state, err = r.Store.View(state.ID); err != nil {
		return none, err
	}
	return buildSupplyView(r.Services, state), nil
}
