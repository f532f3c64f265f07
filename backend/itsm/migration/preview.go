package migration

// Preview is the result of a connection test.
type Preview struct {
	Request, Scope string
	Error          Message
	Sample         ImportSample
}

// ImportSample says what an import would do with the tool's first tickets. It holds none of their texts, because every site can read it.
type ImportSample struct {
	Total     int             `json:"total" doc:"the number of tickets in the tool; 0 if it does not say"`
	Counts    ImportCounts    `json:"counts"`
	Existing  int             `json:"existing" doc:"tickets of the sample that were imported earlier"`
	Refused   int             `json:"refused" doc:"tickets of the sample that would be left out"`
	NewPeople int             `json:"newPeople"`
	NewTeams  int             `json:"newTeams"`
	Values    []ImportedValue `json:"values,omitempty"`
}

// ImportedValue is what a status or priority of the tool becomes.
type ImportedValue struct {
	Field string `json:"field" enum:"status,priority"`
	From  string `json:"from"`
	To    string `json:"to" doc:"the label in Holdfast; empty if the value is not imported"`
}
