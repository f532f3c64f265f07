package service

import (
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/update"
	"holdfast/backend/site"
)

const Op = "api.update"

// Extension returns what the area tells the generic views and operations about its records.
func Extension() site.Extension {
	return site.Extension{
		Kinds: map[string]site.Presenter{update.Kind: {
			CreatedByArea: true, HiddenFromSearch: true, HiddenFromActivity: true,
			ComputedFields: []string{trait.FieldTitle, update.FieldManifest, update.FieldWithdrawn},
		}},
	}
}
