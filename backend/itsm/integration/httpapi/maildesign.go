package httpapi

import (
	"context"
	"encoding/base64"
	"net/http"

	"holdfast/backend/format/branding"
	"holdfast/backend/itsm/integration/integrationconfig"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// LogoPicture is the content of a picture file.
type LogoPicture struct {
	Content string `json:"content" doc:"in Base64"`
}

// registerMailDesign adds the routes of the pages for the branding and the email templates.
func (s routes) registerMailDesign(router *web.Router) {
	web.Handle(
		router, http.MethodPost, "/mail/preview", "preview-mail", "Render an example email with a template and a branding",
		web.WithBody(s.Server, integrationservice.PreviewMail),
	)
	web.Handle(
		router, http.MethodPost, "/mail/test", "send-test-mail", "Have the leader send an example email",
		web.WithBody(s.Server, integrationservice.RequestTestMail),
	)
	web.Handle(
		router, http.MethodGet, "/mail/test", "test-mail", "Get the outcome of the latest example email",
		web.WithoutInput(s.Server, integrationservice.GetTestMail),
	)
	web.Handle(
		router, http.MethodPost, "/mail/logo", "convert-logo", "Convert a PNG, JPEG, GIF or WebP picture to a logo for the branding",
		web.WithBody(s.Server, convertLogo),
	)
}

// convertLogo returns an uploaded picture in the form in which the branding stores it.
func convertLogo(_ context.Context, _ *site.ReadContext, in *LogoPicture) (LogoPicture, error) {
	upload, _ := base64.StdEncoding.DecodeString(in.Content) // what is malformed is reported as an unreadable picture
	stored, err := branding.ShrinkLogo(upload)
	return LogoPicture{integrationconfig.EncodeLogo(stored)}, err
}
