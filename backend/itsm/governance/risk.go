package governance

import (
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/contract"
	"holdfast/backend/itsm/contract/supplier"
)

// Record kinds: a risk, and one alternative for treating it.
const (
	KindRisk        = "risk"
	KindAlternative = "risk_alternative"
)

// Fields of these kinds. In an alternative, likelihood, impact, loss and rate describe the residual risk.
const (
	FieldLikelihood = "likelihood"
	FieldImpact     = "risk_impact"
	FieldLoss       = "risk_loss"
	FieldRate       = "risk_rate" // occurrences per year, as a decimal number
	FieldCause      = "cause"
	FieldEvent      = "risk_event"
	FieldEffect     = "risk_effect"
	FieldAsset      = "of_asset"
	FieldControls   = "controls"
	FieldChosen     = "chosen_alternative"
	FieldDecision   = "decision_reason"
	FieldRisk       = "of_risk"
	FieldCost       = "alternative_cost"
)

// States of a risk.
const (
	Identified = "identified"
	Treated    = "treated"
	Accepted   = "accepted"
)

// riskKinds returns the record kinds for risks and their treatment alternatives.
func riskKinds() []record.Kind {
	estimate := []record.Definition{
		{
			Name: FieldLikelihood, Label: "Likelihood", Rule: record.RuleRegister, Type: record.TypeChoice, Facet: true,
			Choices: []record.Choice{
				{Key: "1", Label: "1 Rare"},
				{Key: "2", Label: "2 Unlikely"},
				{Key: "3", Label: "3 Possible"},
				{Key: "4", Label: "4 Likely"},
				{Key: "5", Label: "5 Almost certain"},
			},
		},
		{Name: FieldImpact, Label: "Impact", Rule: record.RuleRegister, Type: record.TypeChoice, Facet: true, Choices: []record.Choice{
			{Key: "1", Label: "1 Negligible"},
			{Key: "2", Label: "2 Minor"},
			{Key: "3", Label: "3 Serious"},
			{Key: "4", Label: "4 Major"},
			{Key: "5", Label: "5 Catastrophic"},
		}},
		{Name: FieldLoss, Label: "Loss per occurrence", Rule: record.RuleRegister, Type: record.TypeMoney},
		record.CurrencyDefinition().AsAppended(),
		{Name: FieldRate, Label: "Occurrences per year", Rule: record.RuleRegister, Type: record.TypeText},
	}
	// An acceptance applies to the accepted score, owner and review date. If somebody else edits one of them, the risk is reassessed.
	score := slices.Clone(estimate)
	for i := range score {
		score[i].Judged = true
	}
	return []record.Kind{
		ownedKind(record.Kind{Name: KindRisk, Label: "Risk", Prefix: "RSK", Like: likeTickets, Fields: slices.Concat(
			score,
			[]record.Definition{
				{
					Name: trait.FieldOwner, Label: "Owner", Rule: record.RuleRegister, Type: record.TypeRef, Target: "person", Facet: true,
					Judged: true,
				},
				{
					Name: trait.FieldReviewOn, Label: "Review date", Rule: record.RuleRegister, Type: record.TypeInstant, Day: true,
					Judged: true,
				},
				{Name: FieldCause, Label: "Cause", Rule: record.RuleText, Type: record.TypeMarkdown, Searchable: true},
				{Name: FieldEvent, Label: "Risk event", Rule: record.RuleText, Type: record.TypeMarkdown, Searchable: true},
				{Name: FieldEffect, Label: "Consequence", Rule: record.RuleText, Type: record.TypeMarkdown, Searchable: true},
				{
					Name: trait.FieldService, Label: "Service", Rule: record.RuleRegister, Type: record.TypeRef, Target: catalog.Service,
					Facet: true,
				},
				{Name: FieldAsset, Label: "Asset", Rule: record.RuleRegister, Type: record.TypeRef, Target: asset.Asset, Filter: true},
				{
					Name: contract.FieldSupplier, Label: "Supplier", Rule: record.RuleRegister, Type: record.TypeRef,
					Target: supplier.Supplier, Filter: true,
				},
				{
					Name: FieldControls, Label: "Controls", Rule: record.RuleSet, Type: record.TypeRef, Target: KindControl, Filter: true,
					Judged: true,
				},
				{
					Name: FieldChosen, Label: "Selected treatment option", Rule: record.RuleRegister, Type: record.TypeRef,
					Target: KindAlternative,
				},
				{
					Name: FieldDecision, Label: "Reason for the decision", Rule: record.RuleRegister, Type: record.TypeText,
					Searchable: true, Judged: true,
				},
			},
		)}, trait.HasWorkflow, trait.HasReviewDate, trait.Confidential),
		trait.Compose(record.Kind{
			Name: KindAlternative, Label: "Treatment option", Like: likeTickets, RestrictedWith: []string{FieldRisk},
			Fields: append([]record.Definition{
				{
					Name: FieldRisk, Label: "Risk", Rule: record.RuleRegister, Type: record.TypeRef, Target: KindRisk, Required: true,
					Facet: true,
				},
				{Name: FieldCost, Label: "Annual cost", Rule: record.RuleRegister, Type: record.TypeMoney},
			}, estimate...),
		}, trait.Titled),
	}
}

// RiskTransitionRefusal explains why a risk cannot enter a state, or returns "". A risk cannot be accepted with a review date in the
// past, because the acceptance would expire at once.
func RiskTransitionRefusal(to string, value func(field string) record.Value, now time.Time) i18n.Text {
	review := value(trait.FieldReviewOn)
	if to == Accepted && len(review) > 0 && review.AsInstant().Time().AddDate(0, 0, 1).Before(now) {
		return i18n.T("governance.reviewDatePassed", "The review date has passed. Choose a future date.")
	}
	return i18n.Text{}
}

// riskWorkflows returns the workflow of a risk. Only approverRoles may accept or close one.
func riskWorkflows() []workflow.Definition {
	decided := []string{FieldLikelihood, FieldImpact, trait.FieldOwner, trait.FieldReviewOn, FieldDecision}
	return []workflow.Definition{{
		Kind: KindRisk,
		States: []workflow.State{
			{Key: Identified, Label: "Identified", Phase: workflow.Open, Initial: true},
			{Key: Treated, Label: "In treatment", Phase: workflow.Open, Required: decided},
			{Key: Accepted, Label: "Accepted", Phase: workflow.Open, Required: decided},
			{Key: Closed, Label: "Closed", Phase: workflow.Closed, Required: []string{FieldDecision}},
		},
		Transitions: []workflow.Transition{
			{From: Identified, To: Treated, Label: "Start treatment"},
			{From: Identified, To: Accepted, Label: "Accept risk", Roles: approverRoles},
			{From: Identified, To: Closed, Label: "Close", Roles: approverRoles},
			{From: Treated, To: Accepted, Label: "Accept residual risk", Roles: approverRoles},
			{From: Treated, To: Closed, Label: "Close", Roles: approverRoles},
			{From: Accepted, To: Identified, Label: "Reassess"},
			{From: Accepted, To: Closed, Label: "Close", Roles: approverRoles},
			{From: Closed, To: Identified, Label: "Reopen"},
		},
	}}
}
