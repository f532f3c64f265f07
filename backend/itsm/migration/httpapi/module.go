// Package httpapi serves the requests, progress and reconciliation of imports by API, and the age of read-only copies.
package httpapi

import (
	"context"
	"net/http"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange"
	"holdfast/backend/itsm/migration"
	"holdfast/backend/itsm/ticket"
)

const op = "api.apiImport"

// Module returns what the migration area adds to the API.
func Module() api.Module {
	return api.Module{
		Routes:  register,
		Classes: api.RouteClasses{api.ForBrowser: {"api-import", "request-api-import", "api-import-differences", "ticket-copy"}},
		Kinds:   map[string]api.Presenter{migration.Kind: {Validate: validateSettings}},
	}
}

// register adds all of the area's routes.
func register(router *api.Router, s *api.Server) {
	api.Handle(
		router, http.MethodGet, "/api-imports/{id}", "api-import", "Get the progress of an API import", api.WithReadContext(s, getStatus),
	)
	api.Handle(
		router, http.MethodPost, "/api-imports/{id}/requests", "request-api-import", "Preview, run, stop or cut over an API import",
		api.WithReadContext(s, saveRequest),
	)
	api.Handle(
		router, http.MethodGet, "/api-imports/{id}/differences", "api-import-differences",
		"List the differences that the last reconciliation found", api.WithReadContext(s, listDifferences),
	)
	api.Handle(
		router, http.MethodGet, "/records/{id}/copy", "ticket-copy", "Get the source and age of a read-only copy",
		api.WithReadContext(s, getCopy),
	)
}

// findImport returns an import's record to somebody who may administer it.
func findImport(ctx context.Context, r *api.ReadContext, id string) (*record.State, error) {
	may, err := r.Desk.May(r.Actor.Person, []string{policy.ConfigPublish})
	if err != nil {
		return nil, err
	}
	if !may[policy.ConfigPublish] {
		return nil, fault.New(fault.Forbidden, op, i18n.T(
			"migration.forbidden", "Your roles do not allow you to manage API imports. Ask an administrator of your site.",
		))
	}
	return r.Find(ctx, migration.Kind, id)
}

// validateSettings refuses settings with which an import cannot run.
func validateSettings(ctx context.Context, r *api.ReadContext, edit api.EnteredValues) error {
	settings := migration.SettingsOf(edit.Result)
	if problem := settings.Problem(); !problem.IsZero() {
		return fault.New(fault.Invalid, op, problem)
	}
	for from, to := range migration.SettingsOf(edit.Added).Statuses {
		isStatusOf := func(kind string) bool { return ChoiceKey(r.Services, kind, trait.FieldStatus, to) != "" }
		if from == "" || !isStatusOf(ticket.Incident) && !isStatusOf(ticket.Request) {
			return fault.New(fault.Invalid, op, i18n.T(
				"migration.invalidMapping", "Write a status mapping as “With supplier = On hold”, with a status of Holdfast on the right.",
			))
		}
	}
	return api.RequireUpgradedNodes(ctx, r, edit)
}

// ChoiceKey returns the key of the status or other choice that a word names, or "".
func ChoiceKey(v *api.Services, kind, field, word string) string {
	var choices []config.Choice
	for _, choice := range v.Choices(kind, field) {
		choices = append(choices, config.Choice{Key: choice.Key, Label: choice.Label})
	}
	return exchange.MatchChoice(choices, field, word)
}
