package governance

import (
	"crypto/sha256"
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// Record kinds: an audit and its findings.
const (
	KindAudit   = "audit"
	KindFinding = "finding"
)

// Fields of these kinds.
const (
	FieldAuditor     = "auditor"
	FieldFrom        = "audited_from"
	FieldUntil       = "audited_until"
	FieldSampleLists = "sample_lists"
	FieldSampleSize  = "sample_size"
	FieldSeed        = "sample_seed"
	FieldAudit       = "of_audit"
	FieldGrade       = "finding_grade"
	FieldRemediation = "remedy"
)

// auditKinds returns the record kinds for audits and their findings.
func auditKinds() []record.Kind {
	return []record.Kind{
		ownedKind(record.Kind{Name: KindAudit, Label: "Audit", Prefix: "AUD", Fields: []record.Definition{
			{Name: FieldAuditor, Label: "Auditor", Rule: record.RuleRegister, Type: record.TypeText, Searchable: true},
			{Name: FieldFrom, Label: "Audit period start", Rule: record.RuleRegister, Type: record.TypeInstant, Day: true, Required: true},
			{
				Name: FieldUntil, Label: "Audit period end", Rule: record.RuleRegister, Type: record.TypeInstant, Day: true, Required: true,
				Start: FieldFrom,
			},
			{Name: FieldControls, Label: "Controls", Rule: record.RuleSet, Type: record.TypeRef, Target: KindControl, Filter: true},
			{Name: FieldSampleLists, Label: "Sample sources", Rule: record.RuleSet, Type: record.TypeText},
			{Name: FieldSampleSize, Label: "Sample size", Rule: record.RuleRegister, Type: record.TypeInteger},
			{Name: FieldSeed, Label: "Sampling seed", Rule: record.RuleRegister, Type: record.TypeText},
		}}, trait.HasWorkflow, trait.HasReviewDate, trait.Finishable),
		ownedKind(record.Kind{Name: KindFinding, Label: "Finding", Prefix: "FND", Like: likeTickets, Fields: []record.Definition{
			{
				Name: FieldAudit, Label: "Audit", Rule: record.RuleRegister, Type: record.TypeRef, Target: KindAudit, Required: true,
				Facet: true,
			},
			{Name: FieldControl, Label: "Control", Rule: record.RuleRegister, Type: record.TypeRef, Target: KindControl, Facet: true},
			{
				Name: FieldGrade, Label: "Classification", Rule: record.RuleRegister, Type: record.TypeChoice, Facet: true,
				Choices: []record.Choice{
					{Key: "major", Label: "Major nonconformity"},
					{Key: "minor", Label: "Minor nonconformity"},
					{Key: "observation", Label: "Observation"},
				},
			},
			{Name: trait.FieldDueOn, Label: "Due date", Rule: record.RuleRegister, Type: record.TypeInstant, Day: true},
			{Name: FieldRemediation, Label: "Corrective action", Rule: record.RuleRegister, Type: record.TypeText, Searchable: true},
		}}, trait.HasWorkflow, trait.Finishable),
	}
}

// auditWorkflows returns the workflows of an audit and of a finding.
func auditWorkflows() []workflow.Definition {
	const open = "open"
	return []workflow.Definition{{
		Kind: KindAudit,
		States: []workflow.State{
			{Key: Planned, Label: "Planned", Phase: workflow.Open, Initial: true},
			{Key: UnderWay, Label: "In progress", Phase: workflow.Open, Required: []string{trait.FieldOwner, FieldSeed}},
			{Key: Closed, Label: "Closed", Phase: workflow.Closed},
			{Key: Cancelled, Label: "Cancelled", Phase: workflow.Closed},
		},
		Transitions: []workflow.Transition{
			{From: Planned, To: UnderWay, Label: "Start work"},
			{From: Planned, To: Cancelled, Label: "Cancel audit"},
			{From: UnderWay, To: Closed, Label: "Close"},
			{From: Closed, To: UnderWay, Label: "Reopen"},
		},
	}, {
		Kind: KindFinding,
		States: []workflow.State{
			{Key: open, Label: "Open", Phase: workflow.Open, Initial: true},
			{Key: Closed, Label: "Closed", Phase: workflow.Closed, Required: []string{FieldRemediation}, TasksDone: workflow.AllTasks},
		},
		Transitions: []workflow.Transition{{From: open, To: Closed, Label: "Close"}, {From: Closed, To: open, Label: "Reopen"}},
	}}
}

// The default and maximum size of an audit sample.
const (
	DefaultSampleSize = 10
	MaxSampleSize     = 500
)

// DrawSample returns the size record numbers with the lowest SHA-256 of "seed:number", so that anybody can reproduce the sample without
// Holdfast.
func DrawSample(seed string, numbers []string, size int) (drawn []string) {
	hashed := make([]string, len(numbers))
	for i, number := range numbers {
		sum := sha256.Sum256([]byte(seed + ":" + number))
		hashed[i] = string(sum[:]) + number
	}
	slices.Sort(hashed)
	for _, entry := range hashed[:max(min(size, len(hashed)), 0)] {
		drawn = append(drawn, entry[sha256.Size:])
	}
	return drawn
}
