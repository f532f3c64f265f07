package desk

import (
	"cmp"
	"context"
	"fmt"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/metrics"
	"holdfast/backend/service/task"
)

// Rateable reports whether a ticket was resolved, so that its caller can say how it went.
func (d *Desk) Rateable(state *record.State) bool {
	return state != nil && ticket.Is(state.Kind) && finished(d.PhaseOf(state)) && d.turnTo(state.Kind, state.Text(trait.FieldStatus)) == metrics.Resolved
}

// Rating gives the system's edit for a caller's answer. A mark that turns bad makes a task for the team's lead, or else for the service's owner.
func (d *Desk) Rating(state *record.State, rating *ticket.Rating, m *Message) (record.Draft, error) {
	if !rating.Valid() || !d.Rateable(state) {
		return record.Draft{}, fault.New(fault.Invalid, "desk.Rating", "A ticket that is resolved takes a mark from 1 to 5.")
	}
	entry := record.Mutation{Op: record.OpAppend, Record: state.ID, Field: ticket.FieldRatings, Item: m.ID, Value: rating.Value()}
	draft := m.signed(record.Draft{Space: state.Space, Action: m.Action, Mutations: []record.Mutation{entry}}, state.ID)
	if before, _ := ticket.RatingOn(state); !rating.Bad() || before.Bad() {
		return draft, nil
	}
	shelf := d.Shelf()
	team, service := cmp.Or(shelf.One(state.Ref(trait.FieldTeam)), &record.State{}), cmp.Or(shelf.One(state.Ref(trait.FieldService)), &record.State{})
	leads := []record.ID{team.Ref(identity.FieldLead), service.Ref(trait.FieldOwner), state.Ref(trait.FieldAssignee)}
	lead := cmp.Or(withoutInactive(views{d.store}, leads)...)
	title := fmt.Sprintf(inLanguage(shelf.One(lead), "Follow up on a mark of %d of 5", "Bewertung %d von 5 nachgehen"), rating.Mark)
	followUp, _, err := d.DraftOf(Actor{}, Creation{ID: uuid.NewSHA1(m.ID, nil), Kind: task.Task, Site: state.Space.Site(), Fields: map[string]record.Value{
		trait.FieldTitle: record.Text(title), trait.FieldDescription: record.Text(markdown.Escape(rating.Text)), task.FieldFor: record.Ref(state.ID),
		trait.FieldTeam: record.Ref(team.ID), trait.FieldAssignee: record.Ref(lead),
	}})
	draft.Mutations = append(draft.Mutations, followUp.Mutations...)
	return draft, cmp.Or(err, shelf.Err())
}

// Rate notes an answer that the caller gives on an agent's screen. The history names the agent.
func (d *Desk) Rate(ctx context.Context, actor Actor, state *record.State, rating *ticket.Rating) error {
	item, err := d.newID()
	if err != nil {
		return err
	}
	draft, err := d.Rating(state, rating, &Message{ID: item, Action: "survey"})
	if err != nil {
		return err
	}
	draft.Author = actor.Person
	if err := d.permitLocally("desk.Rate", draft); err != nil {
		return err
	}
	_, err = d.store.Append(ctx, draft)
	return err
}
