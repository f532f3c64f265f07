package service

import (
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/doublework"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/asset/supply"
)

// OverdrawnStock finds withdrawals that together took more pieces of a consumable than were in stock.
func OverdrawnStock() doublework.Rule {
	return doublework.Rule{
		Name: "stock", Kinds: []string{supply.Supply}, Claims: withdrawalClaims, Shortfall: missingPieces,
		Describe: func(records *desk.RecordCache, claims []doublework.Claim, people i18n.Text) i18n.Text {
			return i18n.T(
				"asset.doubleWithdrawal",
				"The last stock of “{{.item}}” was used more than once, by {{.people}}. Return what was not used, or record a stock receipt.",
				"item", records.Desk().NameOf(claims[0].Record), "people", people,
			)
		},
	}
}

func missingPieces(_ *desk.RecordCache, state *record.State) int64 {
	return -state.Fields[supply.FieldQuantity].Sum
}

// withdrawalClaims returns the withdrawals from a stock that is below zero. One that never had any pieces is not being counted.
func withdrawalClaims(records *desk.RecordCache, state *record.State) (claims []doublework.Claim) {
	if missingPieces(records, state) <= 0 {
		return nil
	}
	for _, change := range doublework.History(records, state.ID) {
		before, after := change.From.AsInteger(), change.To.AsInteger()
		if change.Field == supply.FieldQuantity && after < before && (before > 0 || len(claims) > 0) {
			claims = append(claims, doublework.ClaimOfChange(&change, state.ID.String(), before-after))
		}
	}
	return claims
}
