package configedit

import "holdfast/backend/site"

// ConfigForm is a configuration file parsed for editing in a form.
type ConfigForm struct {
	Text     string          `json:"text" doc:"the file's text; parts that the form did not change are preserved, including comments"`
	Value    map[string]any  `json:"value" doc:"the parsed content; empty if the file is invalid"`
	Problems []ConfigProblem `json:"problems"`
	Opens    []site.TimeSpan `json:"opens" doc:"for a calendar: its next opening hours; for a recurring record: its next occurrences"`
	Zone     string          `json:"zone,omitempty" doc:"the time zone of these times"`
}

// Holidays lists the days read from an iCalendar file.
type Holidays struct {
	Days []Holiday `json:"days"`
	Left int       `json:"left" doc:"the number of events skipped because they have a time of day"`

	LastYear int `json:"lastYear,omitempty" doc:"the last year for which endless rules, such as the first Monday in May, were expanded"`

	Reversed []string `json:"reversed,omitempty" doc:"the events that were left out because they end before they start"`
}

// Holiday is one day or several consecutive days.
type Holiday struct {
	From   string `json:"from" doc:"the first day, such as 2026-12-24"`
	To     string `json:"to" doc:"the last day"`
	Yearly bool   `json:"yearly" doc:"on the same days of every year"`
	Name   string `json:"name"`
	Group  string `json:"group" doc:"its category in the file, such as a country"`

	Observance bool `json:"observance,omitempty" doc:"the file says that it is not a public holiday"`
}
