package httpapi

import (
	"context"
	"encoding/base64"

	"holdfast/backend/format/branding"
	"holdfast/backend/itsm/mail/mailconfig"
	"holdfast/backend/site"
)

// LogoPicture is the content of a picture file.
type LogoPicture struct {
	Content string `json:"content" doc:"in Base64"`
}

// convertLogo returns an uploaded picture in the form in which the branding stores it.
func convertLogo(_ context.Context, _ *site.ReadContext, in *LogoPicture) (LogoPicture, error) {
	upload, _ := base64.StdEncoding.DecodeString(in.Content) // what is malformed is reported as an unreadable picture
	stored, err := branding.ShrinkLogo(upload)
	return LogoPicture{mailconfig.EncodeLogo(stored)}, err
}
