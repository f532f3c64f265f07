package service

import (
	"cmp"
	"context"
	"fmt"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/metrics"
	"holdfast/backend/service/task"
)

// mayRate allows the first rating, a correction by whoever entered it, and a new rating by the requester. Somebody who became the
// requester after the rating was given does not count.
func mayRate(state *record.State, author record.ID) bool {
	rating, given := ticket.RatingOn(state)
	if rating == nil || given.Author == author {
		return true
	}
	return state.Ref(trait.FieldCaller) == author && state.Origin(trait.FieldCaller).At <= given.At
}

// IsRateable reports whether a ticket was resolved, so that its caller can say how it went.
func IsRateable(d *desk.Desk, state *record.State) bool {
	return state != nil && ticket.Is(state.Kind) && desk.IsFinalPhaseName(d.PhaseOf(state)) && outcomeOfStatus(d, state.Kind, state.Text(trait.FieldStatus)) == metrics.Resolved
}

// RatingEdit gives the system's edit for a caller's answer. A mark that turns bad makes a task for the team's lead, or else for the service's owner.
func RatingEdit(d *desk.Desk, state *record.State, rating *ticket.Rating, m *Message) (record.Draft, error) {
	if !rating.Valid() || !IsRateable(d, state) {
		return record.Draft{}, fault.New(fault.Invalid, "desk.Rating", "A ticket that is resolved takes a mark from 1 to 5.")
	}
	entry := record.Mutation{Op: record.OpAppend, Record: state.ID, Field: ticket.FieldRatings, Item: m.ID, Value: rating.Value()}
	draft := m.Sign(record.Draft{Space: state.Space, Action: m.Action, Mutations: []record.Mutation{entry}}, state.ID)
	if before, _ := ticket.RatingOn(state); !rating.Bad() || before.Bad() {
		return draft, nil
	}
	shelf := d.Shelf()
	team, service := cmp.Or(shelf.One(state.Ref(trait.FieldTeam)), &record.State{}), cmp.Or(shelf.One(state.Ref(trait.FieldService)), &record.State{})
	leads := []record.ID{team.Ref(identity.FieldLead), service.Ref(trait.FieldOwner), state.Ref(trait.FieldAssignee)}
	lead := cmp.Or(desk.WithoutInactive(d.Views(), leads)...)
	title := fmt.Sprintf(desk.InLanguage(shelf.One(lead), "Follow up on a mark of %d of 5", "Bewertung %d von 5 nachgehen"), rating.Mark)
	followUp, _, err := d.DraftOf(desk.Actor{}, desk.Creation{ID: uuid.NewSHA1(m.ID, nil), Kind: task.Task, Site: state.Space.Site(), Fields: map[string]record.Value{
		trait.FieldTitle: record.Text(title), trait.FieldDescription: record.Text(markdown.Escape(rating.Text)), task.FieldFor: record.Ref(state.ID),
		trait.FieldTeam: record.Ref(team.ID), trait.FieldAssignee: record.Ref(lead),
	}})
	draft.Mutations = append(draft.Mutations, followUp.Mutations...)
	return draft, cmp.Or(err, shelf.Err())
}

// Rate notes an answer that the caller gives on an agent's screen. The history names the agent.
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
	if err := d.PermitLocally("desk.Rate", draft); err != nil {
		return err
	}
	_, err = d.Store().Append(ctx, draft)
	return err
}

// guardRating refuses to overwrite a ticket's rating unless mayRate allows it.
func guardRating(c *desk.GuardContext) (*record.Reason, error) {
	if c.Mutation.Field == ticket.FieldRatings && !mayRate(c.Shelf.One(c.Mutation.Record), c.Author) {
		return desk.Forbidden("This ticket already has a rating. Only the requester can change it."), nil
	}
	return nil, nil
}
