package api

import "context"

// RenderMarkdown converts Markdown to sanitised HTML and links record numbers.
func (se *Services) RenderMarkdown(text string) string {
	return se.linkRecordNumbers(se.Markdown.HTML(text))
}

type previewInput struct {
	Body struct {
		Text string `json:"text"`
	}
}

// RenderedMarkdown is Markdown converted to HTML.
type RenderedMarkdown struct {
	HTML string `json:"html" doc:"sanitised"`
}

// previewMarkdown responds with a text rendered as it would be on a record. Nothing is saved.
func (s *Server) previewMarkdown(ctx context.Context, in *previewInput) (*Body[RenderedMarkdown], error) {
	v, err := s.Services(ctx, "api.preview")
	if err != nil {
		return nil, err
	}
	return Respond(RenderedMarkdown{v.RenderMarkdown(in.Body.Text)}, nil)
}
