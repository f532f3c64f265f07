// Package task defines tasks: units of work that belong to another record, with an assignee, a due date, prerequisites and an order.
package task

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// Task is the record kind.
const Task = "task"

// Field names, in addition to those of the traits.
const (
	FieldFor      = "task_for"   // the parent record, of any kind
	FieldPosition = "task_place" // the manually set sort key among the parent's tasks; see Position
	FieldAfter    = "task_after" // the prerequisite tasks
	FieldPhase    = "task_part"  // the phase that it belongs to, such as "Test" or "Training"
	// FieldCompulsory marks a task that must be done before the parent enters a state that requires it; see workflow.State.
	FieldCompulsory = "task_compulsory"
)

// States of a task.
const (
	Waiting = "waiting" // waiting for its prerequisites
	Open    = "open"
	Done    = "done"
	Failed  = "failed" // it was attempted and needs attention
	Dropped = "dropped"
)

// Kinds returns the record kinds of this package.
func Kinds() []record.Kind {
	return []record.Kind{trait.Compose(record.Kind{
		Name: Task, Label: "Task", Prefix: "TSK", Title: trait.FieldTitle, Like: "ticket", RestrictedWith: []string{FieldFor},
		Fields: append([]record.Definition{
			{Name: FieldFor, Label: "Belongs to", Rule: record.RuleRegister, Type: record.TypeRef, Filter: true},
			{Name: FieldPosition, Label: "Order", Rule: record.RuleRegister, Type: record.TypeInteger, Signed: true},
			{Name: FieldAfter, Label: "Preceding tasks", Rule: record.RuleSet, Type: record.TypeRef, Target: Task},
			{Name: FieldPhase, Label: "Section", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldCompulsory, Label: "Mandatory", Rule: record.RuleRegister, Type: record.TypeFlag},
			trait.IntendedWork(),
		}, sitemove.Fields()...),
	}, trait.Numbered, trait.Titled, trait.HasWorkflow, trait.Assignable, trait.Dated, trait.HasComments, trait.Linked, trait.Movable)}
}

// Workflows returns the workflow of a task.
func Workflows() []workflow.Definition {
	return []workflow.Definition{{
		Kind: Task,
		States: []workflow.State{
			{Key: Open, Label: "To do", Phase: workflow.Open, Initial: true, Required: []string{trait.FieldTitle}},
			{Key: Waiting, Label: "Waiting", Phase: workflow.Paused},
			{Key: Failed, Label: "Failed", Phase: workflow.Open},
			{Key: Done, Label: "Done", Phase: workflow.Closed},
			{Key: Dropped, Label: "Not needed", Phase: workflow.Closed},
		},
		Transitions: []workflow.Transition{
			{From: Open, To: Done, Label: "Mark as done"},
			{From: Open, To: Dropped, Label: "Mark as not needed"},
			{From: Open, To: Failed, Label: "Mark as failed"},
			{From: Open, To: Waiting, Label: "Defer"},
			{From: Failed, To: Done, Label: "Mark as done"},
			{From: Failed, To: Open, Label: "Retry"},
			{From: Failed, To: Dropped, Label: "Mark as not needed"},
			{From: Waiting, To: Open, Label: "Start anyway"},
			{From: Waiting, To: Dropped, Label: "Mark as not needed"},
			{From: Done, To: Open, Label: "Reopen"},
			{From: Dropped, To: Open, Label: "Reopen"},
		},
	}}
}
