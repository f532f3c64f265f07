package api

import "context"

// RenderMarkdown gives Markdown as safe HTML.
func (v *Services) RenderMarkdown(text string) string { return v.linkNumbers(v.Markdown.HTML(text)) }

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
