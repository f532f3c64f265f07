package service

import (
	"cmp"
	"context"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/continuity/plan"
)

// refuseCycles refuses what would close a circle in a plan. It is asked on the author's device alone: a circle that two people close apart is shown to both.
func refuseCycles(c *desk.GuardContext) (*record.Reason, error) {
	d, mutations := c.Desk, c.Mutations
	for i := range mutations {
		m := &mutations[i]
		if m.Op == record.OpRemove || !plan.Guarded(m.Field) {
			continue
		}
		shelf := d.Shelf()
		var of record.ID
		if m.Field == plan.FieldIncludes {
			of = desk.ValuesSetBy(mutations)[m.Record][plan.FieldPlan].AsRef()
		}
		if step := shelf.One(m.Record); step != nil {
			of = cmp.Or(of, step.Shown(plan.FieldPlan).AsRef())
		}
		if why := plan.Refusal(shelf, of, m.Record, m.Field, m.Value); why != "" {
			return desk.Invalid(why), nil
		}
		if shelf.Err() != nil {
			return nil, shelf.Err()
		}
	}
	return nil, nil
}

// activationObjection says why a plan cannot be put into force; "": it can.
func activationObjection(d *desk.Desk, state *record.State) string {
	shelf := d.Shelf()
	_, findings := plan.Check(shelf, state)
	if shelf.Err() != nil {
		return fault.SentenceOf(shelf.Err())
	}
	for _, finding := range findings {
		if finding.Blocks {
			return finding.Sentence
		}
	}
	return ""
}

// guessedMinutes stand in for the duration of a runbook's step until somebody knows better.
const guessedMinutes = 10

// PlanFromRunbook makes a draft whose steps are those of a runbook in Markdown, one after the other, in one edit. Faults: fault.Invalid (no steps, or more than
// plan.StepsMax), fault.Forbidden.
func PlanFromRunbook(ctx context.Context, d *desk.Desk, actor desk.Actor, title, markdown string) (*record.State, error) {
	const op = "desk.PlanFromRunbook"
	whole, steps := plan.Outline(title, markdown)
	if len(steps) == 0 || len(steps) > plan.StepsMax {
		return nil, fault.Newf(fault.Invalid, op, "A plan has 1 to %d steps, and this text has %d. Choose another one.", plan.StepsMax, len(steps))
	}
	draft, id, err := d.DraftOf(actor, desk.Creation{Kind: plan.KindPlan, Fields: map[string]record.Value{
		trait.FieldTitle: record.Text(whole.Title), trait.FieldDescription: record.Text(whole.Text), trait.FieldOwner: record.Ref(actor.Person),
	}})
	if err != nil {
		return nil, err
	}
	var before []record.Value
	for _, step := range steps {
		part, made, err := d.DraftOf(actor, desk.Creation{
			Kind: plan.KindStep, Elements: map[string][]record.Value{plan.FieldAfter: before},
			Fields: map[string]record.Value{
				trait.FieldTitle: record.Text(step.Title), trait.FieldDescription: record.Text(step.Text),
				plan.FieldPlan: record.Ref(id), plan.FieldMinutes: record.Integer(guessedMinutes),
			},
		})
		if err != nil {
			return nil, err
		}
		draft.Mutations = append(draft.Mutations, part.Mutations...)
		before = []record.Value{record.Ref(made)}
	}
	if err := d.PermitLocally(op, draft); err != nil {
		return nil, err
	}
	if _, err := d.Store().Append(ctx, draft); err != nil {
		return nil, err
	}
	return d.Store().View(id)
}

// planObjection refuses to put a plan into force while it has a blocking finding.
func planObjection(d *desk.Desk, state *record.State, to string, _ desk.FieldValues) (required []string, why string) {
	if to != plan.InForce {
		return nil, ""
	}
	return nil, activationObjection(d, state)
}
