package service

import (
	"context"

	"holdfast/backend/itsm/discovery"
	"holdfast/backend/site"
)

// Extension returns what the area tells the generic views and operations about its records.
func Extension() site.Extension {
	internal := site.Presenter{CreatedByArea: true}
	return site.Extension{
		Kinds: map[string]site.Presenter{
			discovery.KindRange: {CreatedByArea: true, ComputedFields: []string{discovery.FieldCredentials}, Validate: validateRange},
			discovery.KindScan:  internal, discovery.KindFinding: internal,
		},
	}
}

// validateRange checks a range, whichever route saves it.
func validateRange(_ context.Context, _ *site.ReadContext, edit site.EnteredValues) error {
	if len(edit.Added.Fields) == 0 {
		return nil // a range that merged edits have made invalid can still be archived
	}
	return discovery.RangeOf(edit.Result).Validate()
}
