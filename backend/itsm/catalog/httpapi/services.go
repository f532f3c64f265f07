package httpapi

import (
	"context"
	"net/http"

	"holdfast/backend/itsm/catalog"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// ServiceView is a service with what it still needs to go live.
type ServiceView struct {
	site.RecordView
	HTML map[string]string `json:"html" doc:"rendered fields, sanitised"`
	Gate GoLiveGate        `json:"gate"`
	Next []site.Transition `json:"next"`
}

// GoLiveGate says whether a service can go live, and which fields are missing.
type GoLiveGate struct {
	Ready   bool           `json:"ready"`
	Missing []site.NamedID `json:"missing" doc:"the missing fields with their labels"`
}

// registerServices adds the routes that list the catalogue's services, and return one with the fields that it needs to go live.
func (s routes) registerServices(router *web.Router) {
	s.HandleList(router, "services", "Services", catalog.Service)
	web.Handle(
		router, http.MethodGet, "/services/{id}", "get-service", "Get a service with the fields that it needs to go live", s.getService,
	)
}

// getService returns a service with its rendered texts, the fields that it needs to go live, and the transitions open to the user.
func (s routes) getService(ctx context.Context, in *web.ByID) (*web.Body[ServiceView], error) {
	v, state, err := s.LoadRecord(ctx, "api.getService", in.ID)
	if err != nil {
		return nil, err
	}
	view := ServiceView{RecordView: v.RecordView(state), Gate: GoLiveGate{Missing: []site.NamedID{}}, HTML: map[string]string{
		"description": v.RenderMarkdown(state.Shown(catalog.FieldDescription).AsText()),
		"features":    v.RenderMarkdown(state.Shown("features").AsText()),
	}}
	kind, _ := v.Kinds.Kind(catalog.Service)
	for _, name := range catalog.MissingForGoLive(func(field string) bool { return len(state.Shown(field)) > 0 }) {
		definition, _ := kind.Field(name)
		view.Gate.Missing = append(view.Gate.Missing, site.NamedID{ID: name, Name: definition.Label})
	}
	view.Gate.Ready = len(view.Gate.Missing) == 0
	steps, err := v.Desk.OfferedTransitions(state, catalog.FieldStage, v.Actor.Person)
	view.Next = v.TransitionViews(state.Kind, steps)
	return web.Respond(view, err)
}
