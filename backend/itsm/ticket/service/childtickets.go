package service

import (
	"cmp"
	"context"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/site"
)

// ChildrenOf returns the unarchived child tickets of a record, such as a major incident, in the order in which they were linked.
func ChildrenOf(d *desk.Desk, parent *record.State) ([]*record.State, error) {
	return d.LinkedWhere(parent, link.HasPart, func(state *record.State) bool { return ticket.IsTicket(state.Kind) })
}

// ChildReply is a reply to all open child tickets of a ticket, which may also resolve them.
type ChildReply struct {
	Text          string
	Resolve       string // the resolution code, or "" to leave them open
	IncludeParent bool   // the parent ticket gets it too
}

// ReplyToChildren replies in one batch on all open or paused child tickets of a ticket, and resolves them if the reply says so. With
// answer.IncludeParent, the ticket itself is treated as one of them. It fails if the reply is empty or no such ticket exists. With dry,
// nothing is saved. A restricted ticket's reply goes only to children with the same restriction.
func ReplyToChildren(
	ctx context.Context, d *desk.Desk, actor desk.Actor, id record.ID, answer ChildReply, dry bool,
) (*desk.BulkResult, error) {
	const op = "desk.AnswerParts"
	parent, err := d.Find(op, id)
	if err != nil {
		return nil, err
	}
	if answer.Text = strings.TrimSpace(answer.Text); answer.Text == "" {
		return nil, fault.New(workflow.FieldMissing, op, i18n.T("ticket.childReplyMissing", "Enter a reply to the requesters."))
	}
	children, err := ChildrenOf(d, parent)
	if err != nil {
		return nil, err
	}
	children = d.CascadeTargets(actor.Person, parent, children)
	if answer.IncludeParent {
		children = append(children, parent)
	}
	var intents []desk.Intent
	for _, child := range children {
		if !d.IsActive(child) {
			continue
		}
		intent := desk.Intent{Record: child.ID, Action: "reply"}
		if step, resolves := ResolveChild(d, parent, child, answer); resolves {
			intent.Action, intent.Mutations = "resolve", []record.Mutation{step}
		}
		entry, err := d.NewEntry(child, trait.FieldReplies, answer.Text)
		if err != nil {
			return nil, err
		}
		intent.Mutations = append(intent.Mutations, entry)
		intents = append(intents, intent)
	}
	if len(intents) == 0 {
		return nil, fault.New(fault.Invalid, op, i18n.T("ticket.noOpenChildren", "This ticket has no open child tickets."))
	}
	return d.BulkEdit(ctx, actor, intents, dry)
}

// ResolveChild returns the transition that resolves a child ticket with a reply's code and text. A child without a service gets its
// parent's. It saves nothing, and returns false if the reply has no resolution code or the child's workflow has no resolved state.
func ResolveChild(d *desk.Desk, parent, child *record.State, answer ChildReply) (record.Mutation, bool) {
	machine, ok := d.WorkflowOf(child)
	if !ok || answer.Resolve == "" {
		return record.Mutation{}, false
	}
	with := []record.Pair{
		{Field: trait.FieldResolutionCode, Value: record.Text(answer.Resolve)},
		{Field: trait.FieldResolutionText, Value: record.Text(answer.Text)},
	}
	if service := parent.Shown(trait.FieldService); len(child.Shown(trait.FieldService)) == 0 && len(service) > 0 {
		with = append(with, record.Pair{Field: trait.FieldService, Value: service})
	}
	for _, state := range machine.States() {
		if state.Phase == workflow.Resolved {
			return record.Mutation{Op: record.OpTransition, Field: trait.FieldStatus, Value: record.Text(state.Key), With: with}, true
		}
	}
	return record.Mutation{}, false
}

// ChildTicket is a ticket that is part of another, such as one report of a major incident.
type ChildTicket struct {
	site.RecordSummary
	Caller string `json:"caller,omitempty"`
	Place  string `json:"place,omitempty" doc:"the ticket's location, or else its site"`
}

// ChildTickets lists the children of a ticket.
type ChildTickets struct {
	Parts []ChildTicket `json:"parts"`
}

// ListChildTickets returns a ticket's children with their requesters and locations.
func ListChildTickets(_ context.Context, r *site.ReadContext, state *record.State) (ChildTickets, error) {
	children, err := ChildrenOf(r.Desk, state)
	if err != nil {
		return ChildTickets{}, err
	}
	list := ChildTickets{Parts: []ChildTicket{}}
	for _, child := range children {
		view := ChildTicket{
			RecordSummary: r.RecordSummary(child.ID), Caller: site.RequesterName(r.Services, child),
			Place: cmp.Or(child.Shown(ticket.FieldLocation).AsText(), child.Space.Site()),
		}
		list.Parts = append(list.Parts, view)
	}
	return list, nil
}
