package service

import (
	"holdfast/backend/core/feature"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/update"
	"holdfast/backend/site"
)

// Feature is software updates, whose kind and version reports older nodes do not know.
var Feature = feature.Feature{Since: "0.3.0"}

const Op = "api.update"

// Extension returns what the area tells the generic views and operations about its records.
func Extension() site.Extension {
	return site.Extension{
		Kinds: map[string]site.Presenter{update.Kind: {
			CreatedByArea: true, HiddenFromSearch: true, HiddenFromActivity: true, Needs: Feature,
			ComputedFields: []string{trait.FieldTitle, update.FieldManifest, update.FieldWithdrawn},
		}},
	}
}
