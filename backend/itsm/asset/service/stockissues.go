package service

import (
	"math/big"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket/visit"
	"holdfast/backend/site"
)

// stockIssue returns the record through which pieces that are issued without a field visit count as a cost; see visit.IsStockIssue.
func stockIssue(r *site.ReadContext, usedFor, from *record.State, amount int64) desk.Creation {
	name := from.Text(trait.FieldTitle)
	part := visit.Part{Amount: big.NewRat(amount, 1), Name: name}
	title := r.Desk.LocaleFor(usedFor).Text(i18n.T("asset.stockIssueTitle", "Issued from stock: {{.name}}", "name", name))
	return desk.Creation{
		Kind: visit.Visit, Site: usedFor.Space.Site(),
		Fields: map[string]record.Value{
			visit.FieldTitle: record.Text(title), visit.FieldFor: record.Ref(usedFor.ID), visit.FieldLeft: record.Instant(clock.At(r.AsOf)),
		},
		Elements: map[string][]record.Value{visit.FieldParts: {record.Text(part.String())}, visit.FieldFromStock: {record.Ref(from.ID)}},
	}
}

// returnIntents takes returned pieces off a record's stock issues, the newest first, so that they are credited at the price that they
// cost. Pieces beyond those that were issued credit nothing.
func returnIntents(r *site.ReadContext, usedFor, to *record.State, amount int64) (intents []desk.Intent) {
	issues := r.Cache.Find(visit.Visit, map[string][]string{visit.FieldFor: {usedFor.ID.String()}})
	left := big.NewRat(amount, 1)
	for _, issue := range slices.Backward(issues) {
		if !visit.IsStockIssue(issue) || !slices.Contains(issue.Refs(visit.FieldFromStock), to.ID) {
			continue
		}
		for _, written := range visit.Read(issue).Parts {
			if left.Sign() <= 0 {
				return intents
			}
			part := visit.ParsePart(written)
			mutations := []record.Mutation{{Op: record.OpRemove, Field: visit.FieldParts, Value: record.Text(written)}}
			if left.Sub(left, part.Amount).Sign() < 0 {
				part.Amount.Neg(left)
				mutations = append(mutations, record.Mutation{Op: record.OpAdd, Field: visit.FieldParts, Value: record.Text(part.String())})
			}
			intents = append(intents, desk.Intent{Record: issue.ID, Mutations: mutations})
		}
	}
	return intents
}
