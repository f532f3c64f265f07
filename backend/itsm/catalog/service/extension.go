package service

import (
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/site"
)

// Extension returns what the area tells the generic views and operations about its records.
func Extension() site.Extension {
	return site.Extension{Kinds: map[string]site.Presenter{catalog.Service: {ExportedByTitle: true}}}
}
