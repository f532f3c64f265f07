package service

import (
	"cmp"
	"context"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/continuity/plan"
)

// refuseCycles refuses an edit that would create a dependency cycle in a plan, or that gives a step a duration out of range. It runs only
// on the author's device; a cycle that two people create while disconnected is shown to both afterwards.
func refuseCycles(c *desk.GuardContext) (*record.Reason, error) {
	d, mutations := c.Desk, c.Mutations
	for i := range mutations {
		m := &mutations[i]
		if m.Op == record.OpRemove || !plan.IsValidatedStepField(m.Field) {
			continue
		}
		records := d.Records()
		var of record.ID
		if m.Field == plan.FieldIncludes {
			of = desk.ValuesSetBy(mutations)[m.Record][plan.FieldPlan].AsRef()
		}
		if step := records.Get(m.Record); step != nil {
			of = cmp.Or(of, step.Shown(plan.FieldPlan).AsRef())
		}
		if why := plan.StepFieldRefusal(records, of, m.Record, m.Field, m.Value); !why.IsZero() {
			return desk.Invalid(why), nil
		}
		if records.Err() != nil {
			return nil, records.Err()
		}
	}
	return nil, nil
}

// activationObjection returns the first finding that keeps a plan from being put into force, or the zero Text.
func activationObjection(d *desk.Desk, state *record.State) i18n.Text {
	records := d.Records()
	_, findings := plan.Validate(records, state)
	if records.Err() != nil {
		return fault.MessageOf(records.Err())
	}
	for _, finding := range findings {
		if finding.Blocking {
			return finding.Sentence
		}
	}
	return i18n.Text{}
}

// defaultStepMinutes is the duration of a step taken from a runbook, until somebody estimates it.
const defaultStepMinutes = 10

// planFromRunbook creates a draft plan with the steps of a Markdown runbook, in sequence, in one edit. It fails with fault.Invalid if
// there are no steps or more than plan.MaxSteps, and with fault.Forbidden. source is the value of plan.FieldSourceRunbook, or nil.
func planFromRunbook(
	ctx context.Context, d *desk.Desk, actor desk.Actor, title, markdown string, source record.Value,
) (*record.State, error) {
	const op = "desk.PlanFromRunbook"
	overview, steps := plan.ParseRunbook(title, markdown)
	if len(steps) == 0 || len(steps) > plan.MaxSteps {
		return nil, fault.New(
			fault.Invalid, op,
			i18n.T(
				"continuity.runbookStepCount",
				"A plan must have 1 to {{.max}} steps, but this runbook has {{.found}}. Choose another runbook.", "max", plan.MaxSteps,
				"found", len(steps),
			),
		)
	}
	draft, id, err := d.CreationDraft(actor, desk.Creation{Kind: plan.KindPlan, Fields: map[string]record.Value{
		trait.FieldTitle: record.Text(overview.Title), trait.FieldDescription: record.Text(overview.Text),
		trait.FieldOwner: record.Ref(actor.Person),
	}})
	if err != nil {
		return nil, err
	}
	if source != nil {
		draft.Mutations = append(draft.Mutations, record.Mutation{
			Op: record.OpSet, Record: id, Field: plan.FieldSourceRunbook, Value: source,
		})
	}
	var before []record.Value
	for _, step := range steps {
		part, stepID, err := d.CreationDraft(actor, desk.Creation{
			Kind: plan.KindStep, Elements: map[string][]record.Value{plan.FieldAfter: before},
			Fields: map[string]record.Value{
				trait.FieldTitle: record.Text(step.StepTitle()), trait.FieldDescription: record.Text(step.Text),
				plan.FieldPlan: record.Ref(id), plan.FieldMinutes: record.Integer(defaultStepMinutes),
			},
		})
		if err != nil {
			return nil, err
		}
		draft.Mutations = append(draft.Mutations, part.Mutations...)
		before = []record.Value{record.Ref(stepID)}
	}
	if err := d.CheckLocally(op, draft); err != nil {
		return nil, err
	}
	if _, err := d.Store().Append(ctx, draft); err != nil {
		return nil, err
	}
	return d.Store().View(id)
}

// planObjection returns why a plan cannot be put into force, which is a blocking finding. why is zero if there is none or if the target
// state to is another one. required is always nil.
func planObjection(d *desk.Desk, state *record.State, to string, _ desk.FieldValues) (required []string, why i18n.Text) {
	if to != plan.InForce {
		return nil, i18n.Text{}
	}
	return nil, activationObjection(d, state)
}

// eventObjection refuses to validate an exercise that has proved nothing. A real emergency may end before anybody has taken a step.
func eventObjection(d *desk.Desk, state *record.State, to string, value desk.FieldValues) (required []string, why i18n.Text) {
	if to != plan.Validated || canBeValidated(d.Records(), state, value) {
		return nil, i18n.Text{}
	}
	return nil, i18n.T(
		"continuity.nothingExercised", "No step of this exercise is done, so it validates no recovery. Complete a step, or cancel the event.",
	)
}
