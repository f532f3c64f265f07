// Package httpapi serves on-call rotas and personal notifications.
package httpapi

import (
	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
	"holdfast/backend/itsm/people/rota"
)

// Module returns what the people area adds to the API.
func Module() api.Module {
	return api.Module{
		Routes:        register,
		Kinds:         map[string]api.Presenter{rota.Kind: {ComputedFields: []string{rota.FieldSchedule}}},
		DescribeEntry: describeRotationOrder,
	}
}

// routes carries the handlers of this package.
type routes struct{ *api.Server }

// register adds all of the area's routes.
func register(router huma.API, server *api.Server) {
	s := routes{server}
	s.registerNotifications(router)
	s.registerOnCall(router)
}
