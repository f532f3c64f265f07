package service

import (
	"holdfast/backend/itsm/finance"
	"holdfast/backend/site"
)

// Extension returns what the area tells the generic views and operations about its records.
func Extension() site.Extension {
	return site.Extension{
		CurrencyWorth: currencyWorth,
		Kinds: map[string]site.Presenter{
			finance.KindClose:      {HiddenFromActivity: true, CreatedByArea: true},
			finance.KindStatement:  {HiddenFromActivity: true, CreatedByArea: true},
			finance.KindLabourRate: {Validate: validateLabourRate},
			finance.KindRate:       {Validate: validateRate},
		},
	}
}
