// Package service keeps the effective dates and the billing history of prices, budgets and customer shares.
package service

import (
	"holdfast/backend/desk"
	"holdfast/backend/itsm/finance"
)

// Module returns what the finance area adds to the desk.
func Module() desk.Module {
	return desk.Module{
		Kinds:              finance.Kinds(),
		Guards:             []desk.Guard{{Stage: desk.EachMutation, Check: guardExchangeRate}},
		Effects:            []desk.Effect{{Stage: desk.BeforeApproval, Derive: dateBillingInputs}},
		Facts:              archivalFacts(),
		IsLinkHeldByTarget: billsService,
	}
}
