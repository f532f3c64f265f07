//go:build specimen

package area

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// specimens are kinds that only tests have. What a definition alone gives a kind is tried with this one, in a program that is built with the tag specimen.
func specimens() []area {
	return []area{{
		kinds: func() []record.Kind {
			return []record.Kind{trait.Compose(record.Kind{
				Name: "loan", Label: "Loan", Prefix: "LOA", Title: trait.FieldTitle, Like: "ticket",
				Fields: []record.Definition{
					{Name: "borrower", Label: "Borrower", Rule: record.RuleRegister, Type: record.TypeRef, Target: "person", Facet: true},
					{Name: "back_on", Label: "Back on", Rule: record.RuleRegister, Type: record.TypeInstant},
					{Name: "deposit", Label: "Deposit", Rule: record.RuleRegister, Type: record.TypeMoney},
				},
			}, trait.Numbered, trait.Titled, trait.Staged, trait.Tagged, trait.Discussed, trait.Linked)}
		},
		lifecycles: func() []workflow.Definition {
			return []workflow.Definition{{
				Kind: "loan",
				States: []workflow.State{
					{Key: "out", Label: "Lent out", Phase: workflow.Open, Initial: true, Required: []string{"title", "borrower"}},
					{Key: "back", Label: "Back", Phase: workflow.Closed},
				},
				Transitions: []workflow.Transition{{From: "out", To: "back", Label: "Take back"}},
			}}
		},
	}}
}
