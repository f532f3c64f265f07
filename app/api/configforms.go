package api

import (
	"context"
	"net/http"
	"time"

	"holdfast/backend/core/i18n"
)

// ConfigForm is a configuration file parsed for editing in a form.
type ConfigForm struct {
	Text     string          `json:"text" doc:"the file's text; parts that the form did not change are preserved, including comments"`
	Value    map[string]any  `json:"value" doc:"the parsed content; empty if the file is invalid"`
	Problems []ConfigProblem `json:"problems"`
	Opens    []TimeSpan      `json:"opens" doc:"for a calendar: its next opening hours; for a recurring record: its next occurrences"`
	Zone     string          `json:"zone,omitempty" doc:"the time zone of these times"`
}

// TimeSpan is an interval, such as a calendar's opening hours.
type TimeSpan struct {
	From time.Time `json:"from"`
	To   time.Time `json:"to"`
}

// Holidays lists the days read from an iCalendar file.
type Holidays struct {
	Days []Holiday `json:"days"`
	Left int       `json:"left" doc:"the number of events skipped because they have a time of day"`

	LastYear int `json:"lastYear,omitempty" doc:"the last year for which endless rules, such as the first Monday in May, were expanded"`
}

// Holiday is one day or several consecutive days.
type Holiday struct {
	From   string `json:"from" doc:"the first day, such as 2026-12-24"`
	To     string `json:"to" doc:"the last day"`
	Yearly bool   `json:"yearly" doc:"on the same days of every year"`
	Name   string `json:"name"`
	Group  string `json:"group" doc:"its category in the file, such as a country"`
}

// registerConfigForms adds the routes that convert between configuration files and form values, read holidays from an iCalendar file, and
// show and edit the draft's roles.
func (s configRoutes) registerConfigForms(router *Router) {
	Handle(router, http.MethodPost, "/config/form", "config-form",
		"Read a file for a form, or write a form's value into its text; nothing is saved",
		s.configForm)
	Handle(router, http.MethodPost, "/config/holidays", "read-holidays", "Read the days of an iCalendar file", s.readHolidays)
	Handle(router, http.MethodGet, "/config/removals", "config-removals",
		"List the statuses and custom fields in use that the draft removes", WithReadContext(s.Server, listConfigRemovals))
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
func (s configRoutes) configForm(ctx context.Context, in *configFormInput) (*Body[ConfigForm], error) {
	return withConfiguration(ctx, s.Server, "api.configForm", func(c Configuration) (ConfigForm, error) {
		return c.Form(ctx, in.Body.Path, in.Body.Text, in.Body.Value)
	})
}

type holidaysInput struct {
	Body struct {
		Text string `json:"text"`
	}
}

// readHolidays responds with the holidays in the submitted iCalendar text. Nothing is saved.
func (s configRoutes) readHolidays(ctx context.Context, in *holidaysInput) (*Body[Holidays], error) {
	return withConfiguration(ctx, s.Server, "api.readHolidays", func(c Configuration) (Holidays, error) { return c.Holidays(in.Body.Text) })
}

// ConfigEffectsInput requests a preview of the draft with the unsaved text of one file.
type ConfigEffectsInput struct {
	Body struct {
		Path string `json:"path,omitempty"`
		Text string `json:"text,omitempty"`
		All  bool   `json:"all,omitempty" doc:"examine every record, however long it takes, instead of the newest 5,000"`
	}
}

// AgreementTarget is the resolution time agreed with a supplier or a team.
type AgreementTarget struct {
	Level      string    `json:"level" doc:"the service level that it is part of"`
	Within     i18n.Text `json:"within" doc:"such as 4 hours"`
	Calendar   string    `json:"calendar" doc:"the calendar whose business hours count"`
	Priorities []string  `json:"priorities"`
}
