package api

import (
	"context"

	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/knowledge"
)

// render gives Markdown as safe HTML.
func (v *Services) render(text string) string { return v.linkNumbers(v.Markdown.HTML(text)) }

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

func (s *server) getService(ctx context.Context, in *ByID) (*body[ServiceView], error) {
	v, state, err := s.state(ctx, "api.getService", in.ID)
	if err != nil {
		return nil, err
	}
	view := ServiceView{RecordView: v.record(state), Gate: Gate{Missing: []NamedID{}}, HTML: map[string]string{
		"description": v.render(state.Shown(catalog.FieldDescription).AsText()), "features": v.render(state.Shown("features").AsText()),
	}}
	kind, _ := v.Kinds.Kind(catalog.Service)
	for _, name := range catalog.Missing(func(field string) bool { return len(state.Shown(field)) > 0 }) {
		definition, _ := kind.Field(name)
		view.Gate.Missing = append(view.Gate.Missing, NamedID{ID: name, Name: definition.Label})
	}
	view.Gate.Ready = len(view.Gate.Missing) == 0
	steps, err := v.Desk.Steps(state, catalog.FieldStage, v.Actor.Person)
	view.Next = v.steps(state.Kind, steps)
	return answer(view, err)
}

func (s *server) getArticle(ctx context.Context, in *ByID) (*body[ArticleView], error) {
	v, state, err := s.state(ctx, "api.getArticle", in.ID)
	if err != nil {
		return nil, err
	}
	steps, err := v.Desk.StepsAt(state, "status", v.Actor.Person, v.Now())
	if err != nil {
		return nil, err
	}
	helped, err := v.helped(state)
	return answer(ArticleView{
		RecordView: v.record(state), HTML: v.render(state.Shown("body").AsText()), Next: v.steps(state.Kind, steps),
		Helped: helped, ReviewDue: knowledge.ReviewDue(state, v.Now().In(v.Zone())), Remarks: v.remarks(state), Approval: v.approval(state),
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

func (s *server) preview(_ context.Context, in *previewInput) (*body[Rendered], error) {
	v, err := s.services("api.preview")
	if err != nil {
		return nil, err
	}
	return answer(Rendered{v.render(in.Body.Text)}, nil)
}
