package api

import (
	"context"

	"holdfast/backend/site"
)

type PreviewInputBody struct {
	Text string `json:"text"`
}

// RenderedMarkdown is Markdown converted to HTML.
type RenderedMarkdown struct {
	HTML string `json:"html" doc:"sanitised"`
}

// previewMarkdown responds with a text rendered as it would be on a record. Nothing is saved.
func previewMarkdown(_ context.Context, r *site.ReadContext, in *PreviewInputBody) (RenderedMarkdown, error) {
	return RenderedMarkdown{r.RenderMarkdown(in.Text)}, nil
}
