// Package workflow validates workflow definitions and answers which transitions a record may take between its states. A workflow is a
// table, and Machine only looks things up in it. The package does no I/O.
package workflow

import "slices"

// Phase is the meaning of a state for SLA clocks and metrics, whatever its label.
type Phase string

// The phases.
const (
	Open     Phase = "open"     // someone has to act; SLA clocks run
	Paused   Phase = "paused"   // waiting for an outside party; SLA clocks are stopped
	Resolved Phase = "resolved" // done, but may be reopened; SLA clocks are stopped
	Closed   Phase = "closed"   // finished
)

// Phases returns all phases in their natural order.
func Phases() []Phase { return []Phase{Open, Paused, Resolved, Closed} }

// State is one state of a workflow.
type State struct {
	Key     string `yaml:"key"` // stored in records, so it must not change
	Label   string `yaml:"label"`
	Phase   Phase  `yaml:"phase"`
	Initial bool   `yaml:"initial"` // new records start here; exactly one state does
	// Required lists the fields that a record needs in this state, whichever transition it arrives by.
	Required []string `yaml:"required"`
	// ClosesAfterDays is the number of 24-hour days after which a record in this resolved state closes automatically. 0 means never.
	ClosesAfterDays int `yaml:"closes_after_days"`
	// TasksDone says which of a record's tasks must be done before it enters the state: CompulsoryTasks, AllTasks, or "" for none.
	TasksDone string `yaml:"tasks_done"`
}

// The values of State.TasksDone.
const (
	CompulsoryTasks = "compulsory"
	AllTasks        = "all"
)

// Transition is an allowed move from one state to another.
type Transition struct {
	From  string `yaml:"from"`
	To    string `yaml:"to"`
	Label string `yaml:"label"` // the button text, such as "Resolve"
	// Required lists the fields that the transition needs in addition to those of its target state.
	Required []string `yaml:"required"`
	// Roles lists the roles that may take the transition. If it is empty, anyone who may edit the record can.
	Roles []string `yaml:"roles"`
	// TakenOn names a date field: the transition is taken automatically when that day begins. TakenAfter does the same when the day
	// ends. If both are empty, only people take it.
	TakenOn    string `yaml:"taken_on"`
	TakenAfter string `yaml:"taken_after"`
	// When restricts the transition to records in which each named field has one of the listed values.
	When map[string][]string `yaml:"when"`
}

// appliesTo reports whether the transition is available for a record: each field named in t.When must have one of the values listed
// there. value returns the record's value for a field.
func (t *Transition) appliesTo(value func(field string) string) bool {
	for field, values := range t.When {
		if !slices.Contains(values, value(field)) {
			return false
		}
	}
	return true
}

// Definition is a workflow as it is written in the configuration.
type Definition struct {
	Kind        string       `yaml:"kind"` // the kind of record that it applies to
	States      []State      `yaml:"states"`
	Transitions []Transition `yaml:"transitions"`
}
