// Package httpapi serves alerts and availability checks.
package httpapi

import (
	"context"
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/monitoring/alert"
)

// Module returns what the monitoring area adds to the API.
func Module() api.Module {
	return api.Module{
		Routes:  register,
		Classes: routeClasses,
		Delays:  listDelays,
		Kinds: map[string]api.Presenter{
			// An alert storm would bury everything else. Searches find the incidents that the alerts opened.
			alert.Kind: {MachineWritten: true, HiddenFromActivity: true, HiddenFromSearch: true},
		},
	}
}

// listDelays returns one fixed entry for the list of work that waits for a leader: alerts and their incidents. It has no count, because
// this device cannot know how many alerts have not arrived.
func listDelays(context.Context, *api.ReadContext, time.Time) ([]api.Delay, error) {
	return []api.Delay{{
		Key: "alerts", Label: i18n.T("monitoring.delayAlerts", "Monitoring alerts and the incidents that they create"),
	}}, nil
}

// routes carries the handlers of this package.
type routes struct{ *api.Server }

// register adds all of the area's routes.
func register(router *api.Router, server *api.Server) {
	s := routes{server}
	s.registerAlerts(router)
	s.registerZabbix(router)
	s.registerChecks(router)
}

// routeClasses says who may call each of these routes.
var routeClasses = api.RouteClasses{
	api.ForBrowser: {"check-board", "incident-alerts", "make-source-token", "zabbix-media-type"},
}
