package service

import (
	"cmp"
	"context"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/metrics"
	"holdfast/backend/service/task"
)

// mayRate reports whether author may rate a ticket: anybody may enter the first rating, and only its author or the requester may
// replace it. Somebody who became the requester after the rating was given does not count.
func mayRate(state *record.State, author record.ID) bool {
	rating, origin := ticket.LatestRating(state)
	if rating == nil || origin.Author == author {
		return true
	}
	return state.Ref(trait.FieldCaller) == author && state.Origin(trait.FieldCaller).At <= origin.At
}

// IsRateable reports whether a ticket was resolved, not cancelled, so that its requester can rate it.
func IsRateable(d *desk.Desk, state *record.State) bool {
	return state != nil && ticket.IsTicket(state.Kind) && d.IsFinished(state) &&
		outcomeOfStatus(d, state.Kind, state.Text(trait.FieldStatus)) == metrics.Resolved
}

// RatingEdit returns the system edit that records a rating, or fault.Invalid unless it is valid and the ticket is resolved. m supplies the
// entry's id, action, author and files, but not its text. A rating that turns poor also creates a follow-up task for the team's lead, or
// else the service's owner or the assignee.
func RatingEdit(d *desk.Desk, state *record.State, rating *ticket.Rating, m *Message) (record.Draft, error) {
	if !rating.Valid() || !IsRateable(d, state) {
		return record.Draft{}, fault.New(
			fault.Invalid, "desk.Rating",
			i18n.T("ticket.invalidRating", "Only resolved tickets can be rated, and the rating must be from 1 to 5."),
		)
	}
	entry := record.Mutation{Op: record.OpAppend, Record: state.ID, Field: ticket.FieldRatings, Item: m.ID, Value: rating.Value()}
	draft := m.ApplyTo(record.Draft{Space: state.Space, Action: m.Action, Mutations: []record.Mutation{entry}}, state.ID)
	if before, _ := ticket.LatestRating(state); !rating.IsPoor() || before.IsPoor() {
		return draft, nil
	}
	records := d.Records()
	team, service := cmp.Or(records.Get(state.Ref(trait.FieldTeam)), &record.State{}),
		cmp.Or(records.Get(state.Ref(trait.FieldService)), &record.State{})
	leads := []record.ID{team.Ref(identity.FieldLead), service.Ref(trait.FieldOwner), state.Ref(trait.FieldAssignee)}
	lead := cmp.Or(desk.WithoutInactive(d.Views(), leads)...)
	title := d.LocaleFor(records.Get(lead)).Text(i18n.T(
		"ticket.ratingFollowUp", "Follow up on a rating of {{.rating}} out of 5", "rating", rating.Mark,
	))
	followUp, _, err := d.CreationDraft(desk.Actor{}, desk.Creation{
		ID: uuid.NewSHA1(m.ID, nil), Kind: task.Task, Site: state.Space.Site(),
		Fields: map[string]record.Value{
			trait.FieldTitle: record.Text(title), trait.FieldDescription: record.Text(markdown.Escape(rating.Text)),
			task.FieldFor: record.Ref(state.ID), trait.FieldTeam: record.Ref(team.ID), trait.FieldAssignee: record.Ref(lead),
		},
	})
	draft.Mutations = append(draft.Mutations, followUp.Mutations...)
	return draft, cmp.Or(err, records.Err())
}

// Rate saves a rating that the requester gives on an agent's screen; the history names the agent. A rating that turns poor also creates a
// follow-up task. It fails with fault.Invalid unless the ticket is resolved and the rating is valid.
func Rate(ctx context.Context, d *desk.Desk, actor desk.Actor, state *record.State, rating *ticket.Rating) error {
	item, err := d.NewID()
	if err != nil {
		return err
	}
	draft, err := RatingEdit(d, state, rating, &Message{ID: item, Action: "survey"})
	if err != nil {
		return err
	}
	draft.Author = actor.Person
	if err := d.CheckLocally("desk.Rate", draft); err != nil {
		return err
	}
	_, err = d.Store().Append(ctx, draft)
	return err
}

// guardRating refuses to overwrite a ticket's rating, unless the author entered that rating, or is the requester and already was when it
// was given. The error is always nil.
func guardRating(c *desk.GuardContext) (*record.Reason, error) {
	if c.Mutation.Field == ticket.FieldRatings && !mayRate(c.Records.Get(c.Mutation.Record), c.Author) {
		return desk.Forbidden(i18n.T("ticket.alreadyRated", "This ticket already has a rating. Only the requester can change it.")), nil
	}
	return nil, nil
}
