package service

import (
	"holdfast/backend/itsm/reporting"
	"holdfast/backend/site"
)

// Extension returns what the area tells the generic views and operations about its records.
func Extension() site.Extension {
	return site.Extension{
		Kinds: map[string]site.Presenter{
			reporting.KindTarget:      {Validate: ValidateMetricQuery},
			reporting.KindMeasurement: {HiddenFromActivity: true},
			reporting.KindComment: {
				CreatedByArea:  true,
				ComputedFields: []string{reporting.FieldFrom, reporting.FieldTo, reporting.FieldCommentScope},
			},
		},
	}
}
