package api

import (
	"context"

	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/knowledge"
)

// RenderMarkdown gives Markdown as safe HTML.
func (v *Services) RenderMarkdown(text string) string { return v.linkNumbers(v.Markdown.HTML(text)) }

// ServiceView is a service with what it still needs to go live.
type ServiceView struct {
	RecordView
	HTML map[string]string `json:"html" doc:"rendered fields, sanitised"`
	Gate Gate              `json:"gate"`
	Next []Step            `json:"next"`
}

// Gate says whether a service may go live.
type Gate struct {
	Ready   bool      `json:"ready"`
	Missing []NamedID `json:"missing" doc:"field and its label"`
}

// ArticleView is an article with its text rendered.
type ArticleView struct {
	RecordView
	HTML      string        `json:"html"`
	Next      []Step        `json:"next"`
	Helped    int           `json:"helped" doc:"tickets that were done with it"`
	ReviewDue bool          `json:"reviewDue" doc:"somebody has to see whether it is still right"`
	Remarks   []RemarkView  `json:"remarks" doc:"what readers said of it, the earliest first"`
	Approval  *ApprovalView `json:"approval,omitempty" doc:"who has to agree, and how it stands"`
}

func (s *Server) getService(ctx context.Context, in *ByID) (*Body[ServiceView], error) {
	v, state, err := s.LoadRecord(ctx, "api.getService", in.ID)
	if err != nil {
		return nil, err
	}
	view := ServiceView{RecordView: v.RecordView(state), Gate: Gate{Missing: []NamedID{}}, HTML: map[string]string{
		"description": v.RenderMarkdown(state.Shown(catalog.FieldDescription).AsText()), "features": v.RenderMarkdown(state.Shown("features").AsText()),
	}}
	kind, _ := v.Kinds.Kind(catalog.Service)
	for _, name := range catalog.Missing(func(field string) bool { return len(state.Shown(field)) > 0 }) {
		definition, _ := kind.Field(name)
		view.Gate.Missing = append(view.Gate.Missing, NamedID{ID: name, Name: definition.Label})
	}
	view.Gate.Ready = len(view.Gate.Missing) == 0
	steps, err := v.Desk.Steps(state, catalog.FieldStage, v.Actor.Person)
	view.Next = v.StepViews(state.Kind, steps)
	return Respond(view, err)
}

func (s *Server) getArticle(ctx context.Context, in *ByID) (*Body[ArticleView], error) {
	v, state, err := s.LoadRecord(ctx, "api.getArticle", in.ID)
	if err != nil {
		return nil, err
	}
	steps, err := v.Desk.StepsAt(state, "status", v.Actor.Person, v.Now())
	if err != nil {
		return nil, err
	}
	helped, err := v.helped(state)
	return Respond(ArticleView{
		RecordView: v.RecordView(state), HTML: v.RenderMarkdown(state.Shown("body").AsText()), Next: v.StepViews(state.Kind, steps),
		Helped: helped, ReviewDue: knowledge.ReviewDue(state, v.Now().In(v.Zone())), Remarks: v.remarks(state), Approval: v.ApprovalView(state),
	}, err)
}

type previewInput struct {
	Body struct {
		Text string `json:"text"`
	}
}

// Rendered is Markdown as HTML.
type Rendered struct {
	HTML string `json:"html" doc:"sanitised"`
}

func (s *Server) preview(_ context.Context, in *previewInput) (*Body[Rendered], error) {
	v, err := s.Services("api.preview")
	if err != nil {
		return nil, err
	}
	return Respond(Rendered{v.RenderMarkdown(in.Body.Text)}, nil)
}
