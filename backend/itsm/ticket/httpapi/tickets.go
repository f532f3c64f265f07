package httpapi

import (
	"context"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/service/sla"
)

// Clock is one service-level clock with the words that explain its due time.
type Clock struct {
	Name    string     `json:"name"`
	Label   string     `json:"label"`
	Due     *time.Time `json:"due"`
	State   string     `json:"state" enum:"running,paused,met,breached,cancelled"`
	Explain string     `json:"explain"`
}

// TicketView is a ticket with everything its page shows.
type TicketView struct {
	api.RecordView
	Status       api.StatusView          `json:"status"`
	Next         []api.Step              `json:"next"`
	Priority     api.PriorityView        `json:"priority"`
	Conversation []api.ConversationEntry `json:"conversation"`
	Parked       []api.Parked            `json:"parked"`
	Clocks       []Clock                 `json:"clocks"`
	MovedTo      *Whereabouts            `json:"movedTo,omitempty" doc:"the site that the ticket was moved to: this is what stayed behind"`
	MovedFrom    *Whereabouts            `json:"movedFrom,omitempty" doc:"the site that the ticket came from"`
	MergedInto   *api.LinkedView         `json:"mergedInto,omitempty" doc:"the ticket that this one stands in, being the same matter"`
	Merged       []MergedTicket          `json:"merged,omitempty" doc:"the tickets that stand in this one"`
	// SinceDecided is what whoever approved or rejected the ticket has not seen.
	Approval     *api.ApprovalView    `json:"approval,omitempty" doc:"who has to agree, and how it stands"`
	SinceDecided []api.DifferenceView `json:"sinceDecided,omitempty" doc:"what was changed since somebody approved or rejected it"`
}

type takeInput struct {
	api.ByID
	Body struct {
		ExpectedAssignee *string `json:"expectedAssignee" doc:"the assignee that was shown, or null"`
	}
}

type sayInput struct {
	api.ByID
	Body struct {
		Text  string   `json:"text"`
		Item  string   `json:"item,omitempty" doc:"made by the caller, so that a retry says it once"`
		Files []string `json:"files,omitempty" doc:"the attached files that belong to it, by item; if left out, a reply takes your files that it names"`
	}
}

type formInput struct {
	Kind     string `query:"kind" default:"incident"`
	Template string `query:"template"`
}

// TicketForm is the form of a new ticket.
type TicketForm struct {
	Fields    []api.FormField    `json:"fields"`
	Templates []api.FormTemplate `json:"templates"`
}

func (s routes) registerTickets(router huma.API) {
	api.Handle(router, http.MethodGet, "/tickets", "list-tickets", "Incidents and requests with filters, sort and counts",
		func(ctx context.Context, in *api.ListInput) (*api.Body[api.Page], error) {
			return s.ListPage(ctx, in, ticket.Incident, ticket.Request)
		})
	api.Handle(router, http.MethodGet, "/tickets/form", "ticket-form", "The form of a new ticket, with templates", s.ticketForm)
	api.Handle(router, http.MethodGet, "/tickets/{id}", "get-ticket", "One ticket with conversation, steps and clocks", s.getTicket)
	api.Handle(router, http.MethodPost, "/tickets/{id}/take", "take-ticket", "Claim a ticket; the first claim that is agreed wins", s.takeTicket)
	api.Handle(router, http.MethodPost, "/tickets/{id}/reply", "reply-ticket", "Write to the caller",
		func(ctx context.Context, in *sayInput) (*api.Body[TicketView], error) {
			return s.say(ctx, trait.FieldReplies, in)
		})
	api.Handle(router, http.MethodPost, "/tickets/{id}/note", "note-ticket", "Write an internal note",
		func(ctx context.Context, in *sayInput) (*api.Body[TicketView], error) {
			return s.say(ctx, trait.FieldNotes, in)
		})
}

func (s routes) getTicket(ctx context.Context, in *api.ByID) (*api.Body[TicketView], error) {
	v, state, err := s.LoadRecord(ctx, "api.getTicket", in.ID)
	if err != nil {
		return nil, err
	}
	return api.Respond(BuildTicketView(ctx, v, state))
}

func (s routes) takeTicket(ctx context.Context, in *takeInput) (*api.Body[TicketView], error) {
	v, state, err := s.LoadRecord(ctx, "api.takeTicket", in.ID)
	if err != nil {
		return nil, err
	}
	var expected record.ID
	if in.Body.ExpectedAssignee != nil {
		if expected, err = api.ParseID(*in.Body.ExpectedAssignee); err != nil {
			return nil, err
		}
	}
	if state, err = v.Desk.Take(ctx, v.Actor, state.ID, expected); err != nil {
		return nil, err
	}
	return api.Respond(BuildTicketView(ctx, v, state))
}

func (s routes) say(ctx context.Context, field string, in *sayInput) (*api.Body[TicketView], error) {
	v, state, err := s.LoadRecord(ctx, "api.say", in.ID)
	if err != nil {
		return nil, err
	}
	var item record.ID
	if in.Body.Item != "" {
		if item, err = api.ParseID(in.Body.Item); err != nil {
			return nil, err
		}
	}
	files, err := api.ParseFileList(in.Body.Files)
	if err != nil {
		return nil, err
	}
	if state, err = v.Desk.Say(ctx, v.Actor, state.ID, field, in.Body.Text, item, files...); err != nil {
		return nil, err
	}
	return api.Respond(BuildTicketView(ctx, v, state))
}

func BuildTicketView(ctx context.Context, v *api.Services, state *record.State) (TicketView, error) {
	status := state.Shown(trait.FieldStatus).AsText()
	view := TicketView{
		RecordView: v.RecordView(state),
		Status:     api.StatusView{Key: status, Label: v.Label(state.Kind, trait.FieldStatus, status), Phase: v.Desk.PhaseOf(state)},
		Priority:   v.PriorityView(state),
		Clocks:     clocks(v, state),
	}
	steps, err := v.Desk.StepsAt(state, trait.FieldStatus, v.Actor.Person, v.Now())
	if err != nil {
		return view, err
	}
	view.Next = v.StepViews(state.Kind, steps)
	view.Approval = v.ApprovalView(state)
	view.Conversation = v.Conversation(state)
	if err := merging(v, state, &view); err != nil {
		return view, err
	}
	if view.MovedTo, err = movedTo(v, state); err != nil {
		return view, err
	}
	for i := range view.Fields {
		view.Fields[i].ReadOnly = view.Fields[i].ReadOnly || view.MovedTo != nil || view.MergedInto != nil
	}
	if view.MovedFrom, err = movedFrom(v, state); err != nil {
		return view, err
	}
	if view.SinceDecided, err = v.EditsSinceDecision(ctx, state.ID, state.Kind, nil); err != nil {
		return view, err
	}
	view.Parked, err = v.ParkedEdits(ctx, state.ID)
	return view, err
}

// formFields are the fields of a new ticket, in the order in which they are asked for.
var formFields = []string{
	trait.FieldTitle, trait.FieldCaller, trait.FieldDescription, ticket.FieldChannel, trait.FieldService, ticket.FieldCategory,
	trait.FieldImpact, trait.FieldUrgency, trait.FieldTeam, trait.FieldAssignee, ticket.FieldLocation, trait.FieldTags,
}

// usualChannel is how people who write a ticket down by hand mostly heard of it.
const usualChannel = "phone"

func (s routes) ticketForm(_ context.Context, in *formInput) (*api.Body[TicketForm], error) {
	v, err := s.Services("api.ticketForm")
	if err != nil {
		return nil, err
	}
	form := TicketForm{Fields: []api.FormField{}, Templates: []api.FormTemplate{}}
	kind, known := v.Kinds.Kind(in.Kind)
	if !known || !ticket.Is(in.Kind) {
		return api.Respond(form, nil)
	}
	var needed []string
	if machine, ok := v.Desk.Machine(in.Kind); ok {
		needed = machine.Required("", machine.Initial())
	}
	for _, name := range formFields {
		if definition, ok := kind.Field(name); ok {
			field := v.FormField(in.Kind, definition, definition.Required || slices.Contains(needed, name))
			if usual := v.Desk.Usual(name); usual != "" {
				field.Default, field.Required = usual, true
			}
			byPhone := func(choice api.Choice) bool { return choice.Key == usualChannel }
			if name == ticket.FieldChannel && slices.ContainsFunc(field.Choices, byPhone) {
				field.Default = usualChannel
			}
			form.Fields = append(form.Fields, field)
		}
	}
	for _, definition := range kind.Fields {
		if strings.HasPrefix(definition.Name, record.OwnPrefix) {
			form.Fields = append(form.Fields, v.FormField(in.Kind, definition, definition.Required || slices.Contains(needed, definition.Name)))
		}
	}
	form.Templates = v.Templates(in.Kind)
	return api.Respond(form, nil)
}

// clocks gives the service-level clocks of a ticket.
func clocks(v *api.Services, state *record.State) []Clock {
	clocks := []Clock{}
	for _, clock := range ticketservice.Clocks(v.Desk, state, v.Now()) {
		view := Clock{
			Name: string(clock.Metric), Label: ClockLabels[string(clock.Metric)], State: string(clock.Condition), Explain: clock.Deadline.Explanation.String(),
		}
		if due := clock.Deadline.Due; !due.IsZero() {
			view.Due = &due
		}
		if clock.Party != "" { // an agreement goes by the name of whom it is with
			view.Name, view.Label = view.Name+" "+clock.Party, clock.PartyName
		}
		if len(clock.Breaches) > 0 && clock.Condition != sla.Paused {
			view.State = "breached"
		}
		clocks = append(clocks, view)
	}
	return clocks
}

var ClockLabels = map[string]string{"first_response": "First response", "next_update": "Next update", "resolution": "Resolution", "approval": "Approval"}
