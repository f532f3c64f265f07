package service

import (
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/stocktake"
	"holdfast/backend/site"
)

// Extension returns what the area tells the generic views and operations about its records.
func Extension() site.Extension {
	return site.Extension{
		DoubleWork: site.DoubleWorkRules(OverdrawnStock()),
		Kinds: map[string]site.Presenter{
			asset.Asset:     {IconField: asset.FieldClass, UserField: asset.FieldUser},
			stocktake.Round: {PhoneFields: []string{trait.FieldStatus}, Result: stocktakeLines},
		},
		Fields: map[string]site.FieldOptions{
			asset.FieldSeenIn:        site.Computed,
			asset.FieldLentBy:        site.Computed,
			asset.FieldReportedAt:    site.Computed,
			asset.FieldInventoriedOn: site.Computed,
		},
	}
}
