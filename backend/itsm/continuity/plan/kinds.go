// Package plan defines continuity plans: steps with dependencies, the emergency roles that perform them, and the events (exercises or
// real emergencies) in which a plan is carried out.
package plan

import (
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/continuity/bia"
)

// Record kinds. All are shared by the whole organisation, because nobody knows in advance whose laptop will be at hand.
const (
	KindPlan  = "plan"
	KindStep  = "plan_step"
	KindRole  = "plan_role"
	KindEvent = "continuity_event"
)

// Fields of a plan.
const (
	FieldSite               = "applies_at" // empty means all sites
	FieldRestores           = "restores"   // the services that the plan restores; steps have it too
	FieldLeadRole           = "lead_role"  // performs the steps that name no role
	FieldAcknowledgeMinutes = "take_up_minutes"
	FieldExerciseMonths     = "exercise_months"
	FieldSourceRunbook      = "source_runbook" // the published runbook from which its steps were copied
)

// Names in the value of FieldSourceRunbook.
const (
	SourcePath   = "path"
	SourceCommit = "commit"
)

// Fields of a step.
const (
	FieldPlan     = "of_plan" // events have it too
	FieldMinutes  = "step_minutes"
	FieldRole     = "step_role"
	FieldAfter    = "step_after"
	FieldContacts = "step_contacts"
	FieldRunbook  = "step_runbook"
	FieldIncludes = "includes" // the plan whose steps replace this step
	FieldAnswers  = "step_answers"
	FieldDecision = "if_decision"
	FieldAnswer   = "if_answer"
)

// Fields of a role.
const (
	FieldHolder   = "held_by"
	FieldDeputy   = "role_deputy"
	FieldCalledBy = "called_by"
	FieldHotline  = "hotline" // for an external role, such as a provider
)

// Fields of an event.
const (
	FieldOccasion     = "occasion"
	FieldStepSnapshot = "course"     // a snapshot of the steps at activation
	FieldObjectives   = "objectives" // a snapshot of each service's RTO and RPO
	FieldTimeline     = "ticks"
	FieldLastBackup   = "last_copy" // the time of the last restorable backup
	FieldResult       = "result"
)

// Occasions of an event.
const (
	Exercise = "exercise"
	Real     = "real"
)

// States of a plan, followed by those of an event.
const (
	Draft   = "draft"
	InForce = "in_force"
	Retired = "retired"

	Active    = "active"
	Validated = "validated"
	Closed    = "closed"
	Cancelled = "cancelled"
)

// Kinds returns the record kinds of this package.
func Kinds() []record.Kind {
	register, set, list := record.RuleRegister, record.RuleSet, record.RuleList
	restores := record.Definition{
		Name: FieldRestores, Label: "Services to recover", Rule: set, Type: record.TypeRef, Target: "service", Filter: true,
	}
	ofPlan := record.Definition{
		Name: FieldPlan, Label: "Continuity plan", Rule: register, Type: record.TypeRef, Target: KindPlan, Required: true, Facet: true,
	}
	acknowledgeMinutes := record.Definition{
		Name: FieldAcknowledgeMinutes, Label: "Escalate to deputy after (minutes)", Rule: register, Type: record.TypeInteger,
	}
	return []record.Kind{
		trait.Compose(record.Kind{
			Name: KindPlan, Label: "Continuity plan", Prefix: "PLN", Shared: true, Title: trait.FieldTitle, Like: "ticket", Curated: true,
			Fields: []record.Definition{
				{Name: FieldSite, Label: "Applies to site", Rule: register, Type: record.TypeRef, Target: identity.Site, Facet: true},
				{Name: FieldLeadRole, Label: "Lead role", Rule: register, Type: record.TypeRef, Target: KindRole, Facet: true},
				restores, bia.RTOField(), acknowledgeMinutes,
				{Name: FieldExerciseMonths, Label: "Exercise interval (months)", Rule: register, Type: record.TypeInteger},
				{Name: FieldSourceRunbook, Label: "Runbook", Rule: register, Type: record.TypeEntry, Hidden: true},
			},
		}, trait.Numbered, trait.Titled, trait.HasWorkflow, trait.Owned, trait.HasComments, trait.Linked),
		trait.Compose(record.Kind{
			Name: KindStep, Label: "Plan step", Shared: true, Title: trait.FieldTitle, Like: "ticket", Curated: true,
			Fields: []record.Definition{
				ofPlan,
				{Name: FieldMinutes, Label: "Planned duration (minutes)", Rule: register, Type: record.TypeInteger},
				{Name: FieldRole, Label: "Emergency role", Rule: register, Type: record.TypeRef, Target: KindRole, Facet: true},
				{Name: FieldAfter, Label: "Preceding steps", Rule: set, Type: record.TypeRef, Target: KindStep},
				{Name: FieldContacts, Label: "Contacts to call", Rule: set, Type: record.TypeRef, Target: KindRole},
				{Name: FieldRunbook, Label: "Runbook", Rule: register, Type: record.TypeText},
				{Name: FieldIncludes, Label: "Included plan", Rule: register, Type: record.TypeRef, Target: KindPlan},
				{Name: FieldAnswers, Label: "Possible answers", Rule: set, Type: record.TypeText},
				{Name: FieldDecision, Label: "Depends on decision", Rule: register, Type: record.TypeRef, Target: KindStep},
				{Name: FieldAnswer, Label: "Required answer", Rule: register, Type: record.TypeText},
				restores,
			},
		}, trait.Titled),
		trait.Compose(record.Kind{
			Name: KindRole, Label: "Emergency role", Shared: true, Title: trait.FieldTitle, Like: "ticket", Curated: true,
			Fields: []record.Definition{
				{Name: FieldHolder, Label: "Role holder", Rule: register, Type: record.TypeRef, Target: identity.Person, Facet: true},
				{Name: FieldDeputy, Label: "Deputy", Rule: register, Type: record.TypeRef, Target: identity.Person, Facet: true},
				{Name: FieldCalledBy, Label: "Called by", Rule: register, Type: record.TypeRef, Target: KindRole, Facet: true},
				{Name: FieldHotline, Label: "Hotline", Rule: register, Type: record.TypeText, Searchable: true},
			},
		}, trait.Titled),
		trait.Compose(record.Kind{
			Name: KindEvent, Label: "Continuity event", Prefix: "EVT", Shared: true, Title: trait.FieldTitle, Like: "ticket",
			Fields: trait.ConditionFields([]record.Definition{
				ofPlan,
				{Name: FieldOccasion, Label: "Event type", Rule: register, Type: record.TypeChoice, Facet: true, Choices: []record.Choice{
					{Key: Exercise, Label: "Exercise"}, {Key: Real, Label: "Real emergency"},
				}},
				{Name: trait.FieldStart, Label: "Start", Rule: register, Type: record.TypeInstant},
				{Name: FieldLastBackup, Label: "Last restorable backup", Rule: register, Type: record.TypeInstant},
				bia.RTOField(), acknowledgeMinutes,
				{Name: FieldStepSnapshot, Label: "Planned steps", Rule: list, Type: record.TypeEntry},
				{Name: FieldObjectives, Label: "Recovery objectives", Rule: list, Type: record.TypeEntry},
				{Name: FieldTimeline, Label: "Timeline", Rule: list, Type: record.TypeEntry, Searchable: true},
				{Name: FieldDrill, Label: "Drill log", Rule: list, Type: record.TypeEntry},
				{Name: trait.FieldAlertLog, Label: "Alert log", Rule: list, Type: record.TypeEntry},
				{
					Name: FieldResult, Label: "Outcome and lessons learnt", Rule: record.RuleText, Type: record.TypeMarkdown,
					Searchable: true,
				},
			}),
		}, trait.Numbered, trait.Titled, trait.HasWorkflow, trait.HasComments, trait.Linked, trait.Finishable),
	}
}

// Workflows returns the workflows of plans and events.
func Workflows() []workflow.Definition {
	return []workflow.Definition{{
		Kind: KindPlan,
		States: []workflow.State{
			{Key: Draft, Label: "Draft", Phase: workflow.Open, Initial: true, Required: []string{trait.FieldTitle}},
			{Key: InForce, Label: "In effect", Phase: workflow.Open, Required: []string{trait.FieldOwner}},
			{Key: Retired, Label: "Retired", Phase: workflow.Closed},
		},
		Transitions: []workflow.Transition{
			{From: Draft, To: InForce, Label: "Put into effect"},
			{From: Draft, To: Retired, Label: "Retire"},
			{From: InForce, To: Draft, Label: "Return to draft"},
			{From: InForce, To: Retired, Label: "Retire"},
			{From: Retired, To: Draft, Label: "Return to draft"},
		},
	}, {
		Kind: KindEvent,
		States: []workflow.State{
			{Key: Active, Label: "Active", Phase: workflow.Open, Initial: true, Required: []string{trait.FieldTitle}},
			{Key: Validated, Label: "Recovery validated", Phase: workflow.Resolved},
			{Key: Closed, Label: "Closed", Phase: workflow.Closed, Required: []string{FieldResult}},
			{Key: Cancelled, Label: "Cancelled", Phase: workflow.Closed},
		},
		Transitions: []workflow.Transition{
			{From: Active, To: Validated, Label: "Mark as restored"},
			{From: Active, To: Cancelled, Label: "Cancel event"},
			{From: Validated, To: Closed, Label: "Close"},
			{From: Validated, To: Active, Label: "Reopen"},
			{From: Cancelled, To: Active, Label: "Reopen"},
		},
	}}
}

// Records gives access to the records on this device.
type Records interface {
	// Get returns a record, even an archived one, or nil if it is not on this device.
	Get(id record.ID) *record.State
	// Referring returns the unarchived records of a kind whose field refers to id, oldest first.
	Referring(kind, field string, id record.ID) []*record.State
}

func titleOf(state *record.State) string { return state.Shown(trait.FieldTitle).AsText() }
