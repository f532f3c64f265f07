package httpapi

import (
	"mime"

	"github.com/danielgtaylor/huma/v2"

	reportingservice "holdfast/backend/itsm/reporting/service"
)

// withWarnings adds warnings to the headers of a download, so that they do not alter the file.
func withWarnings(file *huma.StreamResponse, warnings []string) *huma.StreamResponse {
	return &huma.StreamResponse{Body: func(ctx huma.Context) {
		for _, warning := range warnings {
			ctx.AppendHeader(reportingservice.WarningHeader, mime.QEncoding.Encode("utf-8", warning))
		}
		file.Body(ctx)
	}}
}
