package api

import "context"

// RenderMarkdown converts Markdown to sanitised HTML and links record numbers.
func (v *Services) RenderMarkdown(text string) string {
	return v.linkRecordNumbers(v.Markdown.HTML(text))
}

type previewInput struct {
	Body struct {
		Text string `json:"text"`
	}
}

// RenderedMarkdown is Markdown converted to HTML.
type Rendered struct {
	HTML string `json:"html" doc:"sanitised"`
}

func (s *Server) previewMarkdown(_ context.Context, in *previewInput) (*Body[Rendered], error) {
	v, err := s.Services("api.preview")
	if err != nil {
		return nil, err
	}
	return Respond(Rendered{v.RenderMarkdown(in.Body.Text)}, nil)
}
