package api

import (
	"context"
	"net/http"

	"holdfast/backend/site"
	"holdfast/backend/web"
)

// registerConfigForms adds the routes that convert between configuration files and form values, read holidays from an iCalendar file, and
// show and edit the draft's roles.
func (s *routes) registerConfigForms(router *web.Router) {
	web.Handle(router, http.MethodPost, "/config/form", "config-form",
		"Read a file for a form, or write a form's value into its text; nothing is saved",
		s.configForm)
	web.Handle(router, http.MethodPost, "/config/holidays", "read-holidays", "Read the days of an iCalendar file", s.readHolidays)
	web.Handle(router, http.MethodGet, "/config/removals", "config-removals",
		"List the statuses and custom fields in use that the draft removes", web.WithReadContext(s.Server, listConfigRemovals))
	s.registerRoles(router)
}

type configFormInput struct {
	Body struct {
		Path  string         `json:"path"`
		Text  string         `json:"text"`
		Value map[string]any `json:"value,omitempty" doc:"the new content; if omitted, the file is only parsed"`
	}
}

// configForm responds with the submitted text of a configuration file parsed for a form, after writing the form's value into it if one is
// given. Nothing is saved.
func (s *routes) configForm(ctx context.Context, in *configFormInput) (*web.Body[site.ConfigForm], error) {
	return withConfiguration(ctx, s, "api.configForm", func(c site.Configuration) (site.ConfigForm, error) {
		return c.Form(ctx, in.Body.Path, in.Body.Text, in.Body.Value)
	})
}

type holidaysInput struct {
	Body struct {
		Text string `json:"text"`
	}
}

// readHolidays responds with the holidays in the submitted iCalendar text. Nothing is saved.
func (s *routes) readHolidays(ctx context.Context, in *holidaysInput) (*web.Body[site.Holidays], error) {
	return withConfiguration(ctx, s, "api.readHolidays", func(c site.Configuration) (site.Holidays, error) {
		return c.Holidays(in.Body.Text)
	})
}
