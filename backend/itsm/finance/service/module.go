// Package service keeps the effective dates and the billing history of prices, budgets and customer shares, and protects closed months.
// It also computes the area's views and documents.
package service

import (
	"holdfast/backend/desk"
	"holdfast/backend/itsm/finance"
)

// Module returns what the finance area adds to the desk.
func Module() desk.Module {
	return desk.Module{
		Kinds: finance.Kinds(),
		Guards: []desk.Guard{
			{Stage: desk.EachMutation, Check: guardExchangeRate}, {Stage: desk.ProtectedFacts, Check: guardBooks},
		},
		Rules: map[string]desk.KindRules{
			finance.KindClose:     {Permission: closePermission, Protects: desk.FactClosedMonths},
			finance.KindStatement: {Permission: closePermission, Protects: desk.FactClosedMonths},
		},
		Effects:            []desk.Effect{{Stage: desk.BeforeApproval, Derive: dateBillingInputs}},
		Facts:              archivalFacts(),
		IsLinkHeldByTarget: billsService,
	}
}
