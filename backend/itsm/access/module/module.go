// Package module registers sign-in, API tokens, phones and the portal with the program.
package module

import (
	accessapi "holdfast/backend/itsm/access/httpapi"
	accessservice "holdfast/backend/itsm/access/service"
	"holdfast/backend/itsm/area"
)

// Module returns everything that the access area adds to the program.
func Module() area.Module {
	return area.Module{Desk: accessservice.Module(), API: accessapi.Module(), Extension: accessservice.Extension()}
}
