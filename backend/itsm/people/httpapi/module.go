// Package httpapi serves on-call rotas, pages, personal notifications and a person's effective access.
package httpapi

import (
	"holdfast/app/api"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/people/paging"
	"holdfast/backend/itsm/people/rota"
)

// Module returns what the people area adds to the API.
func Module() api.Module {
	return api.Module{
		Routes:  register,
		Classes: routeClasses,
		Kinds: map[string]api.Presenter{
			rota.Kind:       {ComputedFields: []string{rota.FieldSchedule}},
			identity.Person: {DisplayAs: map[string]string{identity.FieldDirectoryGrants: identity.FieldRoles}},
			identity.Team:   {DisplayAs: map[string]string{identity.FieldDirectoryGrants: identity.FieldMembers}},
		},
		DescribeEntry:     describeEntry,
		IsMentionAnswered: paging.IsMentionAnswered,
	}
}

// routes carries the handlers of this package.
type routes struct{ *api.Server }

// register adds all of the area's routes.
func register(router *api.Router, server *api.Server) {
	s := routes{server}
	s.registerNotifications(router)
	s.registerOnCall(router)
	s.registerPages(router)
	s.registerAccess(router)
	registerPhonePages(router)
}

// describeEntry returns the display text of a structured field value: an entry of the alert log or a rota's rotation order. It reports
// false for any other field.
func describeEntry(v *api.Services, field string, value record.Value) (i18n.Text, bool) {
	if text, known := describeLogEntry(v, field, value); known {
		return text, true
	}
	return describeRotationOrder(v, field, value)
}

// routeClasses says who may call each of these routes.
var routeClasses = api.RouteClasses{
	api.ForBrowser: {
		"acknowledge-page", "list-notifications", "on-call-calendar", "page-answers", "person-access", "set-rota-order", "set-wishes",
	},
	api.ForUnscopedToken: {"on-call"},
}
