package api

import (
	"context"
	"net/http"
	"time"

	"github.com/danielgtaylor/huma/v2"
)

// ConfigForm is a configuration file as a form shows it.
type ConfigForm struct {
	Text     string          `json:"text" doc:"the file; what the form did not change stands as it stood, comments included"`
	Value    map[string]any  `json:"value" doc:"what the file says; empty while it cannot be read"`
	Problems []ConfigProblem `json:"problems"`
	Opens    []OpenSpan      `json:"opens" doc:"of a calendar: when it is open next; of a recurring record: when it is made next"`
	Zone     string          `json:"zone,omitempty" doc:"the time zone of these times"`
}

// OpenSpan is a time in which a calendar is open.
type OpenSpan struct {
	From time.Time `json:"from"`
	To   time.Time `json:"to"`
}

// Holidays are the days that a calendar file names.
type Holidays struct {
	Days []Holiday `json:"days"`
	Left int       `json:"left" doc:"events with a time of day, which are no holidays"`

	LastYear int `json:"lastYear,omitempty" doc:"the last year for which endless rules, such as the first Monday in May, were expanded"`
}

// Holiday is a day, or several in a row.
type Holiday struct {
	From   string `json:"from" doc:"the first day, such as 2026-12-24"`
	To     string `json:"to" doc:"the last day"`
	Yearly bool   `json:"yearly" doc:"on the same days of every year"`
	Name   string `json:"name"`
	Group  string `json:"group" doc:"what the file sorts it under, such as a country"`
}

func (s configRoutes) registerLevels(router huma.API) {
	Handle(router, http.MethodPost, "/config/form", "config-form", "Read a file for a form, or write a form's value into its text; nothing is saved",
		s.configForm)
	Handle(router, http.MethodPost, "/config/holidays", "read-holidays", "Read the days of an iCalendar file", s.readHolidays)
}

type configFormInput struct {
	Body struct {
		Path  string         `json:"path"`
		Text  string         `json:"text"`
		Value map[string]any `json:"value,omitempty" doc:"what the file is to say; left out, it is only read"`
	}
}

func (s configRoutes) configForm(ctx context.Context, in *configFormInput) (*Body[ConfigForm], error) {
	return configuration(s.Server, "api.configForm", func(c Configuration) (ConfigForm, error) {
		return c.Form(ctx, in.Body.Path, in.Body.Text, in.Body.Value)
	})
}

type holidaysInput struct {
	Body struct {
		Text string `json:"text"`
	}
}

func (s configRoutes) readHolidays(_ context.Context, in *holidaysInput) (*Body[Holidays], error) {
	return configuration(s.Server, "api.readHolidays", func(c Configuration) (Holidays, error) { return c.Holidays(in.Body.Text) })
}

// ConfigEffectsInput asks for a preview of the draft, with one file as it is typed.
type ConfigEffectsInput struct {
	Body struct {
		Path string `json:"path,omitempty"`
		Text string `json:"text,omitempty"`
		All  bool   `json:"all,omitempty" doc:"looks at every record, however long that takes; otherwise at the newest 5,000"`
	}
}

// AgreedTarget is within which time a supplier or a team has agreed to be done with a ticket.
type AgreedTarget struct {
	Level      string   `json:"level" doc:"the service level that it is part of"`
	Within     string   `json:"within" doc:"such as 4 hours"`
	Calendar   string   `json:"calendar" doc:"in whose open time"`
	Priorities []string `json:"priorities"`
}
