package httpapi

import (
	"context"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/site"
)

// PageAcknowledgement is the result of acknowledging a page.
type PageAcknowledgement struct {
	Assignee *site.Ref `json:"assignee,omitempty" doc:"who has the incident now; a colleague if they were faster"`
}

type pagePath struct {
	Incident string `path:"incident" doc:"the incident's id"`
}

// acknowledgePage acknowledges an incident's on-call page as the user, which stops the escalation and assigns the incident to them. It
// changes nothing if no page is open. It returns the incident's assignee, if it has one by now.
func acknowledgePage(ctx context.Context, r *site.ReadContext, in *pagePath) (PageAcknowledgement, error) {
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
