package service

import (
	"cmp"
	"context"

	"holdfast/backend/core/feature"
	"holdfast/backend/itsm/discovery"
	"holdfast/backend/site"
)

// Feature is network discovery, whose kinds older nodes do not know.
var Feature = feature.Feature{Since: "0.3.0"}

// Extension returns what the area tells the generic views and operations about its records.
func Extension() site.Extension {
	internal := site.Presenter{CreatedByArea: true, Needs: Feature}
	return site.Extension{
		Kinds: map[string]site.Presenter{
			discovery.KindRange: {CreatedByArea: true, ComputedFields: []string{discovery.FieldCredentials}, Validate: validateRange},
			discovery.KindScan:  internal, discovery.KindFinding: internal,
		},
	}
}

// validateRange checks a range, whichever route saves it.
func validateRange(_ context.Context, r *site.ReadContext, edit site.EnteredValues) error {
	if len(edit.Added.Fields) == 0 {
		return nil // a range that merged edits have made invalid can still be archived
	}
	return cmp.Or(r.Desk.Features().Require("api.validateInput", Feature), discovery.RangeOf(edit.Result).Validate())
}
