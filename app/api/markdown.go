package api

import (
	"context"

	"holdfast/backend/web"
)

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
func (s *routes) previewMarkdown(ctx context.Context, in *previewInput) (*web.Body[RenderedMarkdown], error) {
	v, err := s.Services(ctx, "api.preview")
	if err != nil {
		return nil, err
	}
	return web.Respond(RenderedMarkdown{v.RenderMarkdown(in.Body.Text)}, nil)
}
