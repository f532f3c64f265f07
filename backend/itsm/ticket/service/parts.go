package service

import (
	"context"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/ticket"
)

// Parts gives the tickets that are part of one, such as those of a major incident, in the order in which they were linked.
func Parts(d *desk.Desk, of *record.State) ([]*record.State, error) {
	links, err := d.Links(of)
	if err != nil {
		return nil, err
	}
	var parts []*record.State
	for _, l := range links {
		if l.As != link.HasPart {
			continue
		}
		state, err := d.Store().View(l.To)
		if err != nil {
			return nil, err
		}
		if state != nil && !state.Archived && ticket.Is(state.Kind) {
			parts = append(parts, state)
		}
	}
	return parts, nil
}

// PartsAnswer is what all open parts of a ticket are told, and whether that resolves them.
type PartsAnswer struct {
	Text    string
	Resolve string // the resolution code; "": they stay open
	Itself  bool   // the ticket too whose parts they are
}

// AnswerParts writes to the callers of all open parts of a ticket in one step, and resolves these where the answer says so. With dry nothing is written.
func AnswerParts(ctx context.Context, d *desk.Desk, actor desk.Actor, id record.ID, answer PartsAnswer, dry bool) (*desk.Together, error) {
	const op = "desk.AnswerParts"
	parent, err := d.Find(op, id)
	if err != nil {
		return nil, err
	}
	if answer.Text = strings.TrimSpace(answer.Text); answer.Text == "" {
		return nil, fault.New(workflow.FieldMissing, op, "Write down what the callers are to hear.")
	}
	parts, err := Parts(d, parent)
	if err != nil {
		return nil, err
	}
	if answer.Itself {
		parts = append(parts, parent)
	}
	var intents []desk.Intent
	for _, part := range parts {
		if !d.IsActive(part) {
			continue
		}
		intent := desk.Intent{Record: part.ID, Action: "reply"}
		if step, resolves := ResolveAsAnswered(d, parent, part, answer); resolves {
			intent.Action, intent.Mutations = "resolve", []record.Mutation{step}
		}
		said, err := d.NewEntry(part, trait.FieldReplies, answer.Text)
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

// ResolveAsAnswered gives the step that resolves a part as an answer says. One without a service has that of the ticket that it is part of.
func ResolveAsAnswered(d *desk.Desk, parent, part *record.State, answer PartsAnswer) (record.Mutation, bool) {
	machine, ok := d.MachineOf(part)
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
