package service

import (
	"holdfast/backend/desk"
	"holdfast/backend/desk/doublework"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/contract"
	"holdfast/backend/site"
)

// Extension returns what the area tells the generic views and operations about its records.
func Extension() site.Extension {
	return site.Extension{
		DoubleWork: doubleWorkRules,
		Kinds: map[string]site.Presenter{
			contract.Contract: {ComputedFields: []string{contract.FieldNoticeDeadline, contract.FieldAnnualCost, contract.FieldReminded}},
		},
	}
}

// doubleWorkRules returns the area's rules, which count seats like the licence position.
func doubleWorkRules(v *site.Services) []doublework.Rule {
	missingSeats := func(records *desk.RecordCache, state *record.State) int64 {
		position, err := ComputeLicencePosition(v, state, site.ZoneParam{})
		records.Fail(err)
		return int64(position.Short)
	}
	return []doublework.Rule{DoubleRenewals(), OverassignedSeats(missingSeats)}
}
