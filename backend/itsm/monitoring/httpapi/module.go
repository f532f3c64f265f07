// Package httpapi serves alerts and availability checks.
package httpapi

import (
	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
	"holdfast/backend/itsm/monitoring/alert"
)

// Module returns what the monitoring area adds to the API.
func Module() api.Module {
	return api.Module{
		Routes: register,
		Kinds: map[string]api.Presenter{
			// An alert storm would bury everything else. Searches find the incidents that the alerts opened.
			alert.Kind: {MachineWritten: true, HiddenFromActivity: true, HiddenFromSearch: true},
		},
	}
}

// routes carries the handlers of this package.
type routes struct{ *api.Server }

// register adds all of the area's routes.
func register(router huma.API, server *api.Server) {
	s := routes{server}
	s.registerAlerts(router)
	s.registerChecks(router)
}
