package service

import (
	"context"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/site"
)

// GoLiveGate says whether a service can go live, and which fields are missing.
type GoLiveGate struct {
	Ready   bool           `json:"ready"`
	Missing []site.NamedID `json:"missing" doc:"the missing fields with their labels"`
}

// ServiceView is a service with what it still needs to go live.
type ServiceView struct {
	site.RecordView
	HTML map[string]string `json:"html" doc:"rendered fields, sanitised"`
	Gate GoLiveGate        `json:"gate"`
	Next []site.Transition `json:"next"`
}

// GetService returns a service with its rendered texts, the fields that it needs to go live, and the transitions open to the user.
func GetService(_ context.Context, r *site.ReadContext, state *record.State) (ServiceView, error) {
	view := ServiceView{RecordView: r.RecordView(state), Gate: GoLiveGate{Missing: []site.NamedID{}}, HTML: map[string]string{
		"description": r.RenderMarkdown(state.Shown(catalog.FieldDescription).AsText()),
		"features":    r.RenderMarkdown(state.Shown("features").AsText()),
	}}
	kind, _ := r.Kinds.Kind(catalog.Service)
	for _, name := range catalog.MissingForGoLive(func(field string) bool { return len(state.Shown(field)) > 0 }) {
		definition, _ := kind.Field(name)
		view.Gate.Missing = append(view.Gate.Missing, site.NamedID{ID: name, Name: definition.Label})
	}
	view.Gate.Ready = len(view.Gate.Missing) == 0
	steps, err := r.Desk.OfferedTransitions(state, catalog.FieldStage, r.Actor.Person)
	view.Next = r.TransitionViews(state.Kind, steps)
	return view, err
}
