// Package task defines tasks: what has to be done for another record, by whom and until when.
package task

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// Task is the name of the kind.
const Task = "task"

// Names of the fields that rules and lists refer to, beside those of its traits.
const (
	FieldFor   = "task_for"   // the record that it belongs to, of any kind
	FieldPlace = "task_place" // where somebody put it among the other tasks of that record; see Place
	FieldAfter = "task_after" // the tasks that have to be done before it
	FieldPart  = "task_part"  // what it is done among: "Test", "Training"
	// FieldCompulsory marks a task without which the record does not go on where its life cycle asks for that; see workflow.State.
	FieldCompulsory = "task_compulsory"
)

// States of a task.
const (
	Waiting = "waiting" // for the tasks before it
	Open    = "open"
	Done    = "done"
	Failed  = "failed" // it was tried, and somebody has to see to it
	Dropped = "dropped"
)

// Kinds gives the definitions of this area.
func Kinds() []record.Kind {
	return []record.Kind{trait.Compose(record.Kind{
		Name: Task, Label: "Task", Prefix: "TSK", Title: trait.FieldTitle, Like: "ticket",
		Fields: append([]record.Definition{
			{Name: FieldFor, Label: "Belongs to", Rule: record.RuleRegister, Type: record.TypeRef, Filter: true},
			{Name: FieldPlace, Label: "Place in the order", Rule: record.RuleRegister, Type: record.TypeInteger},
			{Name: FieldAfter, Label: "After", Rule: record.RuleSet, Type: record.TypeRef, Target: Task},
			{Name: FieldPart, Label: "Part of the work", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldCompulsory, Label: "Compulsory", Rule: record.RuleRegister, Type: record.TypeFlag},
		}, sitemove.MovingFields()...),
	}, trait.Numbered, trait.Titled, trait.Staged, trait.Staffed, trait.Dated, trait.Discussed, trait.Linked, trait.Movable)}
}

// Lifecycles gives the states of a task and the steps between them.
func Lifecycles() []workflow.Definition {
	return []workflow.Definition{{
		Kind: Task,
		States: []workflow.State{
			{Key: Open, Label: "To do", Phase: workflow.Open, Initial: true, Required: []string{trait.FieldTitle}},
			{Key: Waiting, Label: "Its turn comes later", Phase: workflow.Paused},
			{Key: Failed, Label: "Failed", Phase: workflow.Open},
			{Key: Done, Label: "Done", Phase: workflow.Closed},
			{Key: Dropped, Label: "Not needed", Phase: workflow.Closed},
		},
		Transitions: []workflow.Transition{
			{From: Open, To: Done, Label: "Done"},
			{From: Open, To: Dropped, Label: "Not needed"},
			{From: Open, To: Failed, Label: "It failed"},
			{From: Open, To: Waiting, Label: "Later"},
			{From: Failed, To: Done, Label: "Done"},
			{From: Failed, To: Open, Label: "Try again"},
			{From: Failed, To: Dropped, Label: "Not needed"},
			{From: Waiting, To: Open, Label: "Begin all the same"},
			{From: Waiting, To: Dropped, Label: "Not needed"},
			{From: Done, To: Open, Label: "To do again"},
			{From: Dropped, To: Open, Label: "To do again"},
		},
	}}
}
