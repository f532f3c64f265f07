package desk

import (
	"context"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/ticket"
)

// Parts gives the tickets that are part of one, such as those of a major incident, in the order in which they were linked.
func (d *Desk) Parts(of *record.State) ([]*record.State, error) {
	links, err := d.Links(of)
	if err != nil {
		return nil, err
	}
	var parts []*record.State
	for _, l := range links {
		if l.As != link.HasPart {
			continue
		}
		state, err := d.store.View(l.To)
		if err != nil {
			return nil, err
		}
		if state != nil && !state.Archived && ticket.Is(state.Kind) {
			parts = append(parts, state)
		}
	}
	return parts, nil
}

// Answer is what all open parts of a ticket are told, and whether that resolves them.
type Answer struct {
	Text    string
	Resolve string // the resolution code; "": they stay open
	Itself  bool   // the ticket too whose parts they are
}

// AnswerParts writes to the callers of all open parts of a ticket in one step, and resolves these where the answer says so. With dry nothing is written.
func (d *Desk) AnswerParts(ctx context.Context, actor Actor, id record.ID, answer Answer, dry bool) (*Together, error) {
	const op = "desk.AnswerParts"
	parent, err := d.find(op, id)
	if err != nil {
		return nil, err
	}
	if answer.Text = strings.TrimSpace(answer.Text); answer.Text == "" {
		return nil, fault.New(workflow.FieldMissing, op, "Write down what the callers are to hear.")
	}
	parts, err := d.Parts(parent)
	if err != nil {
		return nil, err
	}
	if answer.Itself {
		parts = append(parts, parent)
	}
	var intents []Intent
	for _, part := range parts {
		if !d.underWay(part) {
			continue
		}
		intent := Intent{Record: part.ID, Action: "reply"}
		if step, resolves := d.resolving(parent, part, answer); resolves {
			intent.Action, intent.Mutations = "resolve", []record.Mutation{step}
		}
		said, err := d.saying(part, trait.FieldReplies, answer.Text)
		if err != nil {
			return nil, err
		}
		intent.Mutations = append(intent.Mutations, said)
		intents = append(intents, intent)
	}
	if len(intents) == 0 {
		return nil, fault.New(fault.Invalid, op, "None of the tickets that are part of this one is open any more.")
	}
	return d.ChangeTogether(ctx, actor, intents, dry)
}

// underWay reports whether the work on a record is not over.
func (d *Desk) underWay(state *record.State) bool {
	phase := d.PhaseOf(state)
	return phase == string(workflow.Open) || phase == string(workflow.Paused)
}

// resolving gives the step that resolves a part as an answer says. One without a service has that of the ticket that it is part of.
func (d *Desk) resolving(parent, part *record.State, answer Answer) (record.Mutation, bool) {
	machine, ok := d.machineOf(part)
	if !ok || answer.Resolve == "" {
		return record.Mutation{}, false
	}
	with := []record.Pair{
		{Field: trait.FieldResolutionCode, Value: record.Text(answer.Resolve)}, {Field: trait.FieldResolutionText, Value: record.Text(answer.Text)},
	}
	if service := parent.Shown(trait.FieldService); len(part.Shown(trait.FieldService)) == 0 && len(service) > 0 {
		with = append(with, record.Pair{Field: trait.FieldService, Value: service})
	}
	for _, state := range machine.States() {
		if state.Phase == workflow.Resolved {
			return record.Mutation{Op: record.OpTransition, Field: trait.FieldStatus, Value: record.Text(state.Key), With: with}, true
		}
	}
	return record.Mutation{}, false
}
