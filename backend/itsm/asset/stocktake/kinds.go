// Package stocktake defines stock-takes, in which people walk through a location and record the devices that they find.
package stocktake

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// Round is the record kind: one person's pass through a location. Two people at one location each have their own round, so they can
// work offline, and RelatedRounds combines them. Each device stores the rounds that found it, which merges as a set regardless of the
// number of devices.
const Round = "stocktake"

// Field names. The creator of a round is the person who takes stock.
const (
	FieldLocation     = "location"
	FieldUnknownCodes = "unknown_codes" // scanned codes that match no known device
)

// States of a round.
const (
	InProgress = "going_on"
	Finished   = "finished"
)

// Kinds returns the record kinds of this package.
func Kinds() []record.Kind {
	return []record.Kind{trait.Compose(record.Kind{
		Name: Round, Label: "Stocktake", Title: FieldLocation, Like: "ticket",
		Fields: []record.Definition{
			{
				Name: FieldLocation, Label: "Location", Rule: record.RuleRegister, Type: record.TypeText, Target: "location",
				Required: true, Searchable: true,
			},
			{Name: FieldUnknownCodes, Label: "Unknown codes", Rule: record.RuleSet, Type: record.TypeText},
		},
	}, trait.HasWorkflow, trait.Finishable)}
}

// Workflows returns the workflow of a stock-take round: in progress or finished.
func Workflows() []workflow.Definition {
	return []workflow.Definition{{
		Kind: Round,
		States: []workflow.State{
			{Key: InProgress, Label: "In progress", Phase: workflow.Open, Initial: true, Required: []string{FieldLocation}},
			{Key: Finished, Label: "Completed", Phase: workflow.Closed},
		},
		Transitions: []workflow.Transition{
			{From: InProgress, To: Finished, Label: "Complete"},
			{From: Finished, To: InProgress, Label: "Resume"},
		},
	}}
}
