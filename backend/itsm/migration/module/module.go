// Package module registers the import by API and its read-only copies with the program.
package module

import (
	"holdfast/backend/itsm/area"
	migrationapi "holdfast/backend/itsm/migration/httpapi"
	migrationservice "holdfast/backend/itsm/migration/service"
)

// Module returns everything that the migration area adds to the program.
func Module() area.Module {
	return area.Module{Desk: migrationservice.Module(), API: migrationapi.Module(),
		Extension: migrationservice.Extension()}
}
