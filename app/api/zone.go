package api

import (
	"time"

	"github.com/danielgtaylor/huma/v2"
)

// withZoneHeader names the time zone of a downloaded table in a response header. A line in the table itself would break scripts that
// read it.
func withZoneHeader(zone *time.Location, file *huma.StreamResponse) *huma.StreamResponse {
	return &huma.StreamResponse{Body: func(ctx huma.Context) {
		ctx.SetHeader("Holdfast-Time-Zone", zone.String())
		file.Body(ctx)
	}}
}
