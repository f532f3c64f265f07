// Package handover defines the notes that one shift leaves for the next.
package handover

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// Note is the record kind. Its team is the recipient, and its assignee is the person who took over.
const Note = "handover"

// States of a note.
const (
	Waiting = "waiting"
	Taken   = "taken"
)

// Kinds returns the record kinds of this package.
func Kinds() []record.Kind {
	return []record.Kind{trait.Compose(record.Kind{
		Name: Note, Label: "Handover note", Title: trait.FieldTitle, Like: "ticket",
	}, trait.Titled, trait.HasWorkflow, trait.Assignable)}
}

// Workflows returns the workflow of a handover note.
func Workflows() []workflow.Definition {
	return []workflow.Definition{{
		Kind: Note,
		States: []workflow.State{
			{
				Key: Waiting, Label: "Awaiting acknowledgement", Phase: workflow.Open, Initial: true,
				Required: []string{trait.FieldTitle, trait.FieldDescription},
			},
			{Key: Taken, Label: "Acknowledged", Phase: workflow.Closed, Required: []string{trait.FieldAssignee}},
		},
		Transitions: []workflow.Transition{
			{From: Waiting, To: Taken, Label: "Acknowledge"},
			{From: Taken, To: Waiting, Label: "Hand over again"},
		},
	}}
}
