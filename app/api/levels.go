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

// LevelEffects say what a change of calendars and service levels would do to open tickets.
type LevelEffects struct {
	Tickets  int           `json:"tickets" doc:"open tickets that were looked at"`
	Left     int           `json:"left" doc:"open tickets that were not looked at; see all"`
	Earlier  int           `json:"earlier" doc:"due earlier, or due where nothing was promised"`
	Later    int           `json:"later" doc:"due later, or no longer"`
	Overdue  int           `json:"overdue" doc:"of the earlier ones, those that would be overdue at once"`
	Past     PastLevels    `json:"past"`
	Examples []LevelEffect `json:"examples" doc:"the first of them, by when they would be due"`
}

// LevelEffect is a ticket that would be due at another time.
type LevelEffect struct {
	ID     string     `json:"id"`
	Number string     `json:"number"`
	Title  string     `json:"title"`
	Before *time.Time `json:"before"`
	After  *time.Time `json:"after"`
}

func (s configRoutes) registerLevels(router huma.API) {
	Handle(router, http.MethodPost, "/config/form", "config-form", "Read a file for a form, or write a form's value into its text; nothing is saved",
		s.configForm)
	Handle(router, http.MethodPost, "/config/holidays", "read-holidays", "Read the days of an iCalendar file", s.readHolidays)
	Handle(router, http.MethodPost, "/config/effects", "config-effects", "What the draft would change for open tickets, with one file as it is typed",
		s.configEffects)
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

type configEffectsInput struct {
	Body struct {
		Path string `json:"path,omitempty"`
		Text string `json:"text,omitempty"`
		All  bool   `json:"all,omitempty" doc:"looks at every record, however long that takes; otherwise at the newest 5,000"`
	}
}

func (s configRoutes) configEffects(ctx context.Context, in *configEffectsInput) (*Body[LevelEffects], error) {
	return configuration(s.Server, "api.configEffects", func(c Configuration) (LevelEffects, error) {
		return c.Effects(ctx, in.Body.Path, in.Body.Text, in.Body.All)
	})
}

// PastLevels says which percentage of the clocks of finished tickets was kept, and would have been.
type PastLevels struct {
	Tickets int      `json:"tickets" doc:"the newest that were looked at"`
	Left    int      `json:"left"`
	Kept    *float64 `json:"kept,omitempty"`
	Would   *float64 `json:"would,omitempty"`
}

// AgreedTarget is within which time a supplier or a team has agreed to be done with a ticket.
type AgreedTarget struct {
	Level      string   `json:"level" doc:"the service level that it is part of"`
	Within     string   `json:"within" doc:"such as 4 hours"`
	Calendar   string   `json:"calendar" doc:"in whose open time"`
	Priorities []string `json:"priorities"`
}
