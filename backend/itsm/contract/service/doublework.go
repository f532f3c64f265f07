package service

import (
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/doublework"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/contract"
	"holdfast/backend/itsm/contract/licence"
)

// DoubleRenewals finds two contracts that renew the same one. Identical renewals are one record; see renewalID.
func DoubleRenewals() doublework.Rule {
	return doublework.Rule{
		Name: "renewal", Kinds: []string{contract.Contract}, Claims: renewalClaims,
		Describe: func(records *desk.RecordCache, claims []doublework.Claim, people i18n.Text) i18n.Text {
			return i18n.T(
				"contract.doubleRenewal",
				"The contract “{{.contract}}” was renewed twice, by {{.people}}. Cancel one renewal, so that it is not paid twice.",
				"contract", records.Desk().NameOf(claims[0].Related), "people", people,
			)
		},
	}
}

func renewalClaims(records *desk.RecordCache, state *record.State) (claims []doublework.Claim) {
	for _, element := range state.Fields[record.FieldLinks].Elements {
		if l, isLink := record.LinkIn(element.Value); isLink && l.As == link.Renews && !isWithdrawn(state) {
			claim := doublework.ClaimOfElement(records, state.ID, element, l.To.String())
			claim.Related = l.To
			claims = append(claims, claim)
		}
	}
	return claims
}

// OverassignedSeats finds assignments that together took more licence seats than were free. missingSeats counts the seats that the pool
// of a licence lacks.
func OverassignedSeats(missingSeats func(*desk.RecordCache, *record.State) int64) doublework.Rule {
	return doublework.Rule{
		Name: "licence_seat", Kinds: []string{licence.Licence}, DependsOn: []string{asset.Asset},
		Claims: seatClaims, Shortfall: missingSeats,
		Describe: func(records *desk.RecordCache, claims []doublework.Claim, people i18n.Text) i18n.Text {
			return i18n.T(
				"contract.doubleSeat",
				"The last free seat of “{{.product}}” was assigned more than once, by {{.people}}. Remove an assignment or add seats.",
				"product", records.Get(claims[0].Record).Text(licence.FieldProgram), "people", people,
			)
		},
	}
}

func seatClaims(records *desk.RecordCache, state *record.State) (claims []doublework.Claim) {
	holders := state.Fields[licence.FieldDevices].Elements
	if licence.MetricOf(state) == licence.PerPerson {
		holders = slices.Concat(holders, state.Fields[licence.FieldUsers].Elements)
	}
	pool := licence.PoolKey(state)
	for _, holder := range holders {
		claims = append(claims, doublework.ClaimOfElement(records, state.ID, holder, pool))
	}
	return claims
}
