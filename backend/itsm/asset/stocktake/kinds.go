// Package stocktake defines stock-takes: somebody goes through a place and notes which devices are there.
package stocktake

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// Round is the name of the kind: one person's way through a place. Two people at one place have a round each, so that neither needs the other's laptop, and what
// they saw is one list; see Together. Which devices a round saw is kept by the devices: there it merges as a set, however many there are.
const Round = "stocktake"

// Names of the fields that rules and lists refer to. Whoever made a round is the one who takes stock.
const (
	FieldPlace   = "location"
	FieldUnknown = "unknown_codes" // what was scanned and is on no device that is known
)

// States of a round.
const (
	GoingOn  = "going_on"
	Finished = "finished"
)

// Kinds gives the definitions of this area.
func Kinds() []record.Kind {
	return []record.Kind{trait.Compose(record.Kind{
		Name: Round, Label: "Stock-take", Title: FieldPlace, Like: "ticket",
		Fields: []record.Definition{
			{Name: FieldPlace, Label: "Location", Rule: record.RuleRegister, Type: record.TypeText, Required: true, Searchable: true},
			{Name: FieldUnknown, Label: "Unknown codes", Rule: record.RuleSet, Type: record.TypeText},
		},
	}, trait.Staged)}
}

// Lifecycles gives the states of a round and the steps between them.
func Lifecycles() []workflow.Definition {
	return []workflow.Definition{{
		Kind: Round,
		States: []workflow.State{
			{Key: GoingOn, Label: "Going on", Phase: workflow.Open, Initial: true, Required: []string{FieldPlace}},
			{Key: Finished, Label: "Finished", Phase: workflow.Closed},
		},
		Transitions: []workflow.Transition{
			{From: GoingOn, To: Finished, Label: "Finish"},
			{From: Finished, To: GoingOn, Label: "Go on"},
		},
	}}
}
