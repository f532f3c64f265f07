package httpapi

import (
	"context"
	"net/http"
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/people/paging"
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/itsm/ticket"
)

// OpenPage is an on-call page of the user that nobody has acknowledged.
type OpenPage struct {
	ID     string    `json:"id" doc:"the same on every device, before and after the leader has recorded the page"`
	Record api.Ref   `json:"record"`
	At     time.Time `json:"at" doc:"when the user was last paged for the incident"`
}

// PageAcknowledgement is the result of acknowledging a page.
type PageAcknowledgement struct {
	Assignee *api.Ref `json:"assignee,omitempty" doc:"who has the incident now; a colleague if they were faster"`
}

// PageAnswers lists the open, unassigned incidents for which paging has stopped.
type PageAnswers struct {
	Answers []PageAnswer `json:"answers"`
}

// PageAnswer names the person who has stopped the paging for an incident, by acknowledging a page or by leading its major incident.
type PageAnswer struct {
	Incident string             `json:"incident" doc:"the incident's id"`
	Person   api.Ref            `json:"person"`
	Major    *api.RecordSummary `json:"major,omitempty" doc:"the major incident that the person leads; absent for an acknowledgement"`
	At       time.Time          `json:"at"`
}

type pagePath struct {
	Incident string `path:"incident" doc:"the incident's id"`
}

// registerPages adds the routes that acknowledge a page and list the answered ones.
func (s routes) registerPages(router *api.Router) {
	api.Handle(
		router, http.MethodGet, "/pages/answers", "page-answers",
		"List the unassigned incidents for which paging has stopped, and who stopped it", api.WithReadContext(s.Server, listPageAnswers),
	)
	api.Handle(
		router, http.MethodPost, "/pages/{incident}/acknowledge", "acknowledge-page",
		"Acknowledge an incident's page, which stops the escalation and assigns the incident to the user",
		api.WithReadContext(s.Server, acknowledgePage),
	)
}

// listPageAnswers returns who has stopped the paging for each incident that is still unassigned.
func listPageAnswers(_ context.Context, r *api.ReadContext, _ *api.None) (PageAnswers, error) {
	list := PageAnswers{Answers: []PageAnswer{}}
	for _, answer := range peopleservice.Answers(r.Cache, r.AsOf) {
		person := r.Ref(answer.Person)
		if person == nil {
			continue
		}
		view := PageAnswer{Incident: answer.Incident.String(), Person: *person, At: answer.At}
		if answer.Major != (record.ID{}) {
			view.Major = new(r.RecordSummary(answer.Major))
		}
		list.Answers = append(list.Answers, view)
	}
	return list, r.Cache.Err()
}

// acknowledgePage acknowledges an incident's on-call page as the user, which stops the escalation and assigns the incident to them. It
// changes nothing if no page is open. It returns the incident's assignee, if it has one by now.
func acknowledgePage(ctx context.Context, r *api.ReadContext, in *pagePath) (PageAcknowledgement, error) {
	incident, err := r.Find(ctx, ticket.Incident, in.Incident)
	if err == nil {
		err = peopleservice.Acknowledge(ctx, r.Desk, r.Actor, incident.ID)
	}
	if err == nil {
		incident, err = r.Desk.Find("api.acknowledgePage", incident.ID)
	}
	if err != nil || incident.Ref(trait.FieldAssignee) == (record.ID{}) {
		return PageAcknowledgement{}, err
	}
	return PageAcknowledgement{Assignee: r.Ref(incident.Ref(trait.FieldAssignee))}, nil
}

// actorsPages returns the user's open pages, oldest incident first, and has clients fetch again when the next page falls due.
func actorsPages(r *api.ReadContext) (own []paging.Page) {
	pages, next := peopleservice.OpenPages(r.Cache, r.AsOf)
	r.Refresh.Set(next)
	for _, page := range pages {
		if page.Person == r.Actor.Person {
			own = append(own, page)
		}
	}
	return own
}

// describeLogEntry returns the display text of an entry of a ticket's alert log, such as "Sent to Ana via SMS". It reports false for any
// other field or value.
func describeLogEntry(v *api.Services, field string, value record.Value) (i18n.Text, bool) {
	entry, ok := paging.ParseEntry(value)
	if field != paging.FieldLog || !ok {
		return i18n.Text{}, false
	}
	name, channel := v.Desk.NameOf(entry.Person), v.Desk.NameOf(entry.Channel)
	switch {
	case entry.Event == paging.Acknowledged:
		return i18n.T("people.pageAcknowledged", "Page acknowledged by {{.name}}", "name", name), true
	case entry.Event == paging.Sent && name == "":
		return i18n.T("people.alertPosted", "Sent via {{.channel}}", "channel", channel), true
	case entry.Event == paging.Sent:
		return i18n.T("people.alertSent", "Sent to {{.name}} via {{.channel}}", "name", name, "channel", channel), true
	case name == "":
		return i18n.T("people.alertNotPosted", "Could not be sent via {{.channel}}", "channel", channel), true
	}
	return i18n.T("people.alertNotSent", "Could not be sent to {{.name}} via {{.channel}}", "name", name, "channel", channel), true
}
