//go:build specimen

package itsm

import (
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/area"
)

// trialAreas returns an area that only tests have.
func trialAreas() []area.Module {
	return []area.Module{{Desk: desk.Module{
		Kinds: []record.Kind{trait.Compose(record.Kind{
			Name: "loan", Label: "Loan", Prefix: "LOA", Title: trait.FieldTitle, Like: "ticket",
			Fields: []record.Definition{
				{Name: "borrower", Label: "Borrower", Rule: record.RuleRegister, Type: record.TypeRef, Target: "person", Facet: true},
				{Name: "back_on", Label: "Back on", Rule: record.RuleRegister, Type: record.TypeInstant},
				{Name: "deposit", Label: "Deposit", Rule: record.RuleRegister, Type: record.TypeMoney},
			},
		}, trait.Numbered, trait.Titled, trait.Staged, trait.Tagged, trait.Discussed, trait.Linked)},
		Workflows: []workflow.Definition{{
			Kind: "loan",
			States: []workflow.State{
				{Key: "out", Label: "Lent out", Phase: workflow.Open, Initial: true, Required: []string{"title", "borrower"}},
				{Key: "back", Label: "Back", Phase: workflow.Closed},
			},
			Transitions: []workflow.Transition{{From: "out", To: "back", Label: "Take back"}},
		}},
	}}}
}
