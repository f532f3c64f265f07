package api

import (
	"context"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/desk"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/sla"
)

// FormField is one field to fill in a form.
type FormField struct {
	Name     string   `json:"name"`
	Label    string   `json:"label"`
	Type     string   `json:"type" enum:"text,markdown,choice,ref,instant,integer,flag,money,entry,link"`
	Required bool     `json:"required"`
	Choices  []Choice `json:"choices,omitempty"`
	Default  any      `json:"default,omitempty" fieldValue:"true"`
	// ShownWhen: one of these must hold for the field to be asked for.
	ShownWhen []ShownWhen `json:"shownWhen,omitempty" doc:"it is asked for only when one of these holds"`
}

// Step is one way on from a ticket's state.
type Step struct {
	To       string      `json:"to"`
	Label    string      `json:"label"`
	Required []FormField `json:"required"`
	Offered  []FormField `json:"offered,omitempty" doc:"fields that may be filled with the step"`
	Allowed  bool        `json:"allowed"`
	Reason   string      `json:"reason,omitempty"`
	Phase    string      `json:"phase,omitempty" doc:"the phase of the state that it leads to"`
	Through  []string    `json:"through,omitempty" doc:"the states between, by their labels, where it takes more than one step"`
	Tasks    int         `json:"tasks,omitempty" doc:"of the record that are still to be done, where the step ends the work: ask before it is taken"`
	Frees    *Freed      `json:"frees,omitempty" doc:"what becomes of the open incidents of a problem that the step fixes"`
}

// Freed is what becomes of the open incidents of a problem once it is fixed.
type Freed struct {
	When   []ShownWhen      `json:"when" doc:"only when one of these holds for what the step is filled with"`
	Solved []WorkaroundGoes `json:"solved" doc:"on hold for it: they are resolved, and their callers read the resolution"`
	Open   []LinkedView     `json:"open" doc:"being worked on: they stay as they are"`
}

// ConversationEntry is one reply, note or event of a ticket.
type ConversationEntry struct {
	Item       string      `json:"item"`
	Kind       string      `json:"kind" enum:"reply,note,event"`
	Text       string      `json:"text"`
	HTML       string      `json:"html" doc:"sanitised"`
	By         *Ref        `json:"by"`
	At         time.Time   `json:"at"`
	Pending    bool        `json:"pending"`
	Device     string      `json:"device,omitempty"`
	Quoted     string      `json:"quoted,omitempty" doc:"the signature and the history below a mail"`
	QuotedHTML string      `json:"quotedHtml,omitempty" doc:"the same, rendered and sanitised"`
	TakenBack  bool        `json:"takenBack,omitempty" doc:"its author took it back; somebody may have read it"`
	On         *Ref        `json:"on,omitempty" doc:"the ticket that it was said on, where that was merged into this one"`
	Files      []EntryFile `json:"files,omitempty" doc:"the attached files that belong to it"`
}

// Clock is one service-level clock with the words that explain its due time.
type Clock struct {
	Name    string     `json:"name"`
	Label   string     `json:"label"`
	Due     *time.Time `json:"due"`
	State   string     `json:"state" enum:"running,paused,met,breached,cancelled"`
	Explain string     `json:"explain"`
}

// StatusView is a state with its words.
type StatusView struct {
	Key   string `json:"key"`
	Label string `json:"label"`
	Phase string `json:"phase"`
}

// PriorityView is a priority with the reason for it.
type PriorityView struct {
	Key        string `json:"key"`
	Label      string `json:"label"`
	Reason     string `json:"reason"`
	Overridden bool   `json:"overridden" doc:"somebody chose it and said why; otherwise it follows from impact and urgency"`
}

// TicketView is a ticket with everything its page shows.
type TicketView struct {
	RecordView
	Status       StatusView          `json:"status"`
	Next         []Step              `json:"next"`
	Priority     PriorityView        `json:"priority"`
	Conversation []ConversationEntry `json:"conversation"`
	Parked       []Parked            `json:"parked"`
	Clocks       []Clock             `json:"clocks"`
	MovedTo      *Whereabouts        `json:"movedTo,omitempty" doc:"the site that the ticket was moved to: this is what stayed behind"`
	MovedFrom    *Whereabouts        `json:"movedFrom,omitempty" doc:"the site that the ticket came from"`
	MergedInto   *LinkedView         `json:"mergedInto,omitempty" doc:"the ticket that this one stands in, being the same matter"`
	Merged       []MergedTicket      `json:"merged,omitempty" doc:"the tickets that stand in this one"`
	// SinceDecided is what whoever approved or rejected the ticket has not seen.
	Approval     *ApprovalView    `json:"approval,omitempty" doc:"who has to agree, and how it stands"`
	SinceDecided []DifferenceView `json:"sinceDecided,omitempty" doc:"what was changed since somebody approved or rejected it"`
}

type takeInput struct {
	ByID
	Body struct {
		ExpectedAssignee *string `json:"expectedAssignee" doc:"the assignee that was shown, or null"`
	}
}

type sayInput struct {
	ByID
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
	Fields    []FormField    `json:"fields"`
	Templates []FormTemplate `json:"templates"`
}

// FormTemplate fills a form in advance.
type FormTemplate struct {
	File   string         `json:"-"`
	Key    string         `json:"key"`
	Label  string         `json:"label"`
	Fields map[string]any `json:"fields" fieldValue:"true"`
	Tasks  []string       `json:"tasks,omitempty" doc:"what has to be done for a record that is made by it"`
}

func (s *Server) registerTickets(router huma.API) {
	Handle(router, http.MethodGet, "/tickets", "list-tickets", "Incidents and requests with filters, sort and counts",
		func(ctx context.Context, in *listInput) (*Body[Page], error) {
			return s.ListPage(ctx, ticket.Incident, in)
		})
	Handle(router, http.MethodGet, "/tickets/form", "ticket-form", "The form of a new ticket, with templates", s.ticketForm)
	Handle(router, http.MethodGet, "/tickets/{id}", "get-ticket", "One ticket with conversation, steps and clocks", s.getTicket)
	Handle(router, http.MethodPost, "/tickets/{id}/take", "take-ticket", "Claim a ticket; the first claim that is agreed wins", s.takeTicket)
	Handle(router, http.MethodPost, "/tickets/{id}/reply", "reply-ticket", "Write to the caller",
		func(ctx context.Context, in *sayInput) (*Body[TicketView], error) {
			return s.say(ctx, trait.FieldReplies, in)
		})
	Handle(router, http.MethodPost, "/tickets/{id}/note", "note-ticket", "Write an internal note",
		func(ctx context.Context, in *sayInput) (*Body[TicketView], error) {
			return s.say(ctx, trait.FieldNotes, in)
		})
}

func (s *Server) getTicket(ctx context.Context, in *ByID) (*Body[TicketView], error) {
	v, state, err := s.LoadRecord(ctx, "api.getTicket", in.ID)
	if err != nil {
		return nil, err
	}
	return Respond(v.buildTicketView(ctx, state))
}

func (s *Server) takeTicket(ctx context.Context, in *takeInput) (*Body[TicketView], error) {
	v, state, err := s.LoadRecord(ctx, "api.takeTicket", in.ID)
	if err != nil {
		return nil, err
	}
	var expected record.ID
	if in.Body.ExpectedAssignee != nil {
		if expected, err = parseID(*in.Body.ExpectedAssignee); err != nil {
			return nil, err
		}
	}
	if state, err = v.Desk.Take(ctx, v.Actor, state.ID, expected); err != nil {
		return nil, err
	}
	return Respond(v.buildTicketView(ctx, state))
}

func (s *Server) say(ctx context.Context, field string, in *sayInput) (*Body[TicketView], error) {
	v, state, err := s.LoadRecord(ctx, "api.say", in.ID)
	if err != nil {
		return nil, err
	}
	var item record.ID
	if in.Body.Item != "" {
		if item, err = parseID(in.Body.Item); err != nil {
			return nil, err
		}
	}
	files, err := parseFileList(in.Body.Files)
	if err != nil {
		return nil, err
	}
	if state, err = v.Desk.Say(ctx, v.Actor, state.ID, field, in.Body.Text, item, files...); err != nil {
		return nil, err
	}
	return Respond(v.buildTicketView(ctx, state))
}

func (v *Services) buildTicketView(ctx context.Context, state *record.State) (TicketView, error) {
	status := state.Shown(trait.FieldStatus).AsText()
	view := TicketView{
		RecordView: v.RecordView(state),
		Status:     StatusView{status, v.label(state.Kind, trait.FieldStatus, status), v.Desk.PhaseOf(state)},
		Priority:   v.PriorityView(state),
		Clocks:     v.clocks(state),
	}
	steps, err := v.Desk.StepsAt(state, trait.FieldStatus, v.Actor.Person, v.Now())
	if err != nil {
		return view, err
	}
	view.Next = v.StepViews(state.Kind, steps)
	view.Approval = v.ApprovalView(state)
	view.Conversation = v.conversation(state)
	if err := v.merging(state, &view); err != nil {
		return view, err
	}
	if view.MovedTo, err = v.movedTo(state); err != nil {
		return view, err
	}
	for i := range view.Fields {
		view.Fields[i].ReadOnly = view.Fields[i].ReadOnly || view.MovedTo != nil || view.MergedInto != nil
	}
	if view.MovedFrom, err = v.movedFrom(state); err != nil {
		return view, err
	}
	if view.SinceDecided, err = v.EditsSinceDecision(ctx, state.ID, state.Kind, nil); err != nil {
		return view, err
	}
	view.Parked, err = v.ParkedEdits(ctx, state.ID)
	return view, err
}

// EditsSinceDecision gives what a decision on a record did not see: the given one, or the last that was applied.
func (v *Services) EditsSinceDecision(ctx context.Context, id record.ID, kind string, decision *record.Edit) ([]DifferenceView, error) {
	if !v.Desk.Judged(kind) {
		return nil, nil
	}
	changes, err := v.Store.History(ctx, id)
	if err != nil {
		return nil, err
	}
	var views []DifferenceView
	for _, one := range v.Desk.Differences(kind, changes, decision) {
		views = append(
			views,
			DifferenceView{
				Field: one.Field.Name, Label: one.Field.Label, Day: one.Field.Day,
				Then: v.display(kind, one.Field, one.Then), Now: v.display(kind, one.Field, one.Now),
			},
		)
	}
	return views, nil
}

func (v *Services) StepViews(kind string, steps []desk.Step) []Step {
	views := make([]Step, 0, len(steps))
	for _, step := range steps {
		view := Step{
			To:       step.To,
			Label:    step.Label,
			Allowed:  step.Allowed,
			Reason:   step.Why,
			Required: []FormField{},
			Phase:    v.Desk.Phase(kind, step.To),
			Tasks:    step.Tasks,
		}
		if machine, ok := v.Desk.Machine(kind); ok {
			for _, between := range step.Through {
				view.Through = append(view.Through, machine.Label(between))
			}
		}
		for _, definition := range step.Required {
			field := v.formField(kind, definition, true)
			if usual := step.Usual[definition.Name]; len(usual) > 0 {
				field.Default = usual.AsText()
			}
			view.Required = append(view.Required, field)
		}
		view.Frees = v.freedView(step.Frees)
		for _, definition := range step.Offered {
			view.Offered = append(view.Offered, v.formField(kind, definition, false))
		}
		views = append(views, view)
	}
	return views
}

func (v *Services) formField(kind string, definition record.Definition, required bool) FormField {
	return FormField{
		Name: definition.Name, Label: definition.Label, Type: string(definition.Type), Required: required,
		Choices: v.choices(kind, definition.Name), ShownWhen: shownWhen(definition),
	}
}

// conversation puts replies and notes into one order of time.
func (v *Services) conversation(state *record.State) []ConversationEntry {
	entries, files := []ConversationEntry{}, entryfile.Of(state)
	tentative := map[record.EditID]bool{}
	for _, edit := range v.Store.PendingOf(state.ID) {
		tentative[edit.ID] = true
	}
	for _, list := range []struct{ field, kind string }{{trait.FieldReplies, "reply"}, {trait.FieldNotes, "note"}} {
		items := state.Fields[list.field].Items
		unsaid := trait.TakenBack(items)
		for _, item := range items {
			takenBack, doesNotCount := unsaid[item.ID]
			if doesNotCount && !takenBack {
				continue
			}
			text, quoted := trait.Said(item.Value)
			entries = append(entries, ConversationEntry{
				Files: entryFiles(files.Files(item.ID)),
				Item:  item.ID.String(), Kind: list.kind, Text: text, HTML: v.RenderMarkdown(text), By: v.ref(item.Author), At: OriginTime(item.Origin),
				Pending: tentative[item.Edit], Device: v.device(item.Edit.Device).Name, TakenBack: takenBack,
				Quoted: markdown.Unescape(quoted), QuotedHTML: v.RenderMarkdown(quoted),
			})
		}
	}
	slices.SortStableFunc(entries, CompareEntryTimes)
	return entries
}

func CompareEntryTimes(a, b ConversationEntry) int { return a.At.Compare(b.At) }

// formFields are the fields of a new ticket, in the order in which they are asked for.
var formFields = []string{
	trait.FieldTitle, trait.FieldCaller, trait.FieldDescription, ticket.FieldChannel, trait.FieldService, ticket.FieldCategory,
	trait.FieldImpact, trait.FieldUrgency, trait.FieldTeam, trait.FieldAssignee, ticket.FieldLocation, trait.FieldTags,
}

// usualChannel is how people who write a ticket down by hand mostly heard of it.
const usualChannel = "phone"

func (s *Server) ticketForm(_ context.Context, in *formInput) (*Body[TicketForm], error) {
	v, err := s.Services("api.ticketForm")
	if err != nil {
		return nil, err
	}
	form := TicketForm{Fields: []FormField{}, Templates: []FormTemplate{}}
	kind, known := v.Kinds.Kind(in.Kind)
	if !known || !ticket.Is(in.Kind) {
		return Respond(form, nil)
	}
	var needed []string
	if machine, ok := v.Desk.Machine(in.Kind); ok {
		needed = machine.Required("", machine.Initial())
	}
	for _, name := range formFields {
		if definition, ok := kind.Field(name); ok {
			field := v.formField(in.Kind, definition, definition.Required || slices.Contains(needed, name))
			if usual := v.Desk.Usual(name); usual != "" {
				field.Default, field.Required = usual, true
			}
			byPhone := func(choice Choice) bool { return choice.Key == usualChannel }
			if name == ticket.FieldChannel && slices.ContainsFunc(field.Choices, byPhone) {
				field.Default = usualChannel
			}
			form.Fields = append(form.Fields, field)
		}
	}
	for _, definition := range kind.Fields {
		if strings.HasPrefix(definition.Name, record.OwnPrefix) {
			form.Fields = append(form.Fields, v.formField(in.Kind, definition, definition.Required || slices.Contains(needed, definition.Name)))
		}
	}
	form.Templates = v.templates(in.Kind)
	return Respond(form, nil)
}

// PriorityView gives a ticket's priority with how it came about.
func (v *Services) PriorityView(state *record.State) PriorityView {
	key := state.Shown(trait.FieldPriority).AsText()
	view := PriorityView{Key: key, Label: v.label(state.Kind, trait.FieldPriority, key), Reason: state.Shown(trait.FieldPriorityReason).AsText()}
	if view.Overridden = view.Reason != ""; !view.Overridden {
		view.Reason = v.priorityReason(state)
	}
	return view
}

// priorityReason says what impact and urgency a priority follows from, or that another tool gave it.
func (v *Services) priorityReason(state *record.State) string {
	impact, urgency := state.Shown(trait.FieldImpact).AsText(), state.Shown(trait.FieldUrgency).AsText()
	if impact == "" || urgency == "" {
		if len(state.Shown(trait.FieldPriority)) > 0 && len(state.Shown(trait.FieldSource)) > 0 {
			return "It came with the import."
		}
		return "It follows from impact and urgency, and one of them is missing."
	}
	return "Impact " + v.label(state.Kind, trait.FieldImpact, impact) + ", urgency " + v.label(state.Kind, trait.FieldUrgency, urgency) + "."
}

// clocks gives the service-level clocks of a ticket.
func (v *Services) clocks(state *record.State) []Clock {
	clocks := []Clock{}
	for _, clock := range v.Desk.Clocks(state, v.Now()) {
		view := Clock{
			Name: string(clock.Metric), Label: clockLabels[string(clock.Metric)], State: string(clock.Condition), Explain: clock.Deadline.Explanation.String(),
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

var clockLabels = map[string]string{"first_response": "First response", "next_update": "Next update", "resolution": "Resolution", "approval": "Approval"}

// openedBy gives who opened a record. Whoever brought it in from another tool did not: that was its caller, if anybody is known.
func openedBy(state *record.State) record.ID {
	facts := state.Fields[trait.FieldSource].Values
	if len(facts) == 0 {
		return state.Created.Author
	}
	tellsSteps := facts[0].Value.AsNamed()["steps"] != nil // a log names who opened each ticket, as a rule
	if !tellsSteps || facts[0].Author == state.Created.Author {
		return state.Shown(trait.FieldCaller).AsRef()
	}
	return state.Created.Author
}
