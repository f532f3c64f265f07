package api

import (
	"context"
	"net/http"

	"holdfast/backend/site/configedit"
	"holdfast/backend/web"
)

// registerConfigForms adds the routes that convert between configuration files and form values, read holidays from an iCalendar file, and
// show and edit the draft's roles.
func (s *routes) registerConfigForms(router *web.Router) {
	web.Handle(router, http.MethodPost, "/config/form", "config-form",
		"Read a file for a form, or write a form's value into its text; nothing is saved",
		web.WithBody(s.draft, configForm))
	web.Handle(
		router, http.MethodPost, "/config/holidays", "read-holidays", "Read the days of an iCalendar file",
		web.WithBody(s.draft, readHolidays),
	)
	web.Handle(router, http.MethodGet, "/config/removals", "config-removals",
		"Show the draft's effect on records, and where removed items are used", web.WithoutInput(s.editor, configedit.ListRemovals))
	web.Handle(router, http.MethodPost, "/config/replace", "replace-config-item",
		"Replace a removed item in the draft or, after publishing, in records", web.WithBody(s.editor, configedit.Replace))
	web.Handle(
		router, http.MethodGet, "/config/roles", "role-matrix", "Show the draft's roles and their rights",
		web.WithoutInput(s.editor, configedit.BuildRoleMatrix),
	)
	web.Handle(
		router, http.MethodPost, "/config/roles", "edit-roles", "Edit the roles in the draft", web.WithBody(s.editor, configedit.EditRoles),
	)
}

type ConfigFormInputBody struct {
	Path  string         `json:"path"`
	Text  string         `json:"text"`
	Value map[string]any `json:"value,omitempty" doc:"the new content; if omitted, the file is only parsed"`
}

// configForm responds with the submitted text of a configuration file parsed for a form, after writing the form's value into it if one is
// given. Nothing is saved.
func configForm(ctx context.Context, draft configedit.Repository, in *ConfigFormInputBody) (configedit.ConfigForm, error) {
	return draft.Form(ctx, in.Path, in.Text, in.Value)
}

type HolidaysInputBody struct {
	Text string `json:"text"`
}

// readHolidays responds with the holidays in the submitted iCalendar text. Nothing is saved.
func readHolidays(_ context.Context, draft configedit.Repository, in *HolidaysInputBody) (configedit.Holidays, error) {
	return draft.Holidays(in.Text)
}
