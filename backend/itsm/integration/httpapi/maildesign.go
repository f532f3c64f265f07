package httpapi

import (
	"context"
	"encoding/base64"
	"net/http"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/format/branding"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/integration/connection"
	"holdfast/backend/itsm/integration/integrationconfig"
	"holdfast/backend/itsm/integration/mailcontent"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// MailPreview is an example email as it would be sent.
type MailPreview struct {
	Template     string    `json:"template"`
	Language     string    `json:"language"`
	From         string    `json:"from"`
	Subject      string    `json:"subject"`
	HTML         string    `json:"html" doc:"a whole document, with the logo as a data URL"`
	Text         string    `json:"text"`
	Problem      i18n.Text `json:"problem,omitzero" doc:"what keeps the template or the branding from being published"`
	StartingText string    `json:"startingText" doc:"the built-in template, written as a custom one"`
	Colour       string    `json:"colour" doc:"the colour in use, as #rrggbb"`
}

// TestMailRequest asks for an example email to be sent.
type TestMailRequest struct {
	connection.ExampleMail
	To string `json:"to" maxLength:"254"`
}

// LogoPicture is the content of a picture file.
type LogoPicture struct {
	Content string `json:"content" doc:"in Base64"`
}

// registerMailDesign adds the routes of the pages for the branding and the email templates.
func (s routes) registerMailDesign(router *web.Router) {
	web.Handle(
		router, http.MethodPost, "/mail/preview", "preview-mail", "Render an example email with a template and a branding",
		web.WithBody(s.Server, previewMail),
	)
	web.Handle(
		router, http.MethodPost, "/mail/test", "send-test-mail", "Have the leader send an example email",
		web.WithBody(s.Server, requestTestMail),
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

// previewMail renders an example email. It stores nothing, and works offline.
func previewMail(_ context.Context, r *site.ReadContext, in *connection.ExampleMail) (MailPreview, error) {
	message, err := integrationservice.ComposeCheckedExample(r, in)
	if err != nil {
		return MailPreview{}, err
	}
	preview := MailPreview{
		Template: in.Template, Language: in.Language, Colour: message.Brand.Colour.Hex(),
		From: message.From.Name + " <" + message.From.Email + ">", Subject: message.Subject, HTML: message.HTML, Text: message.Text,
		Problem:      message.Problem,
		StartingText: mailcontent.StartingText(i18n.For(in.Language, "en"), in.Template, message.From.Name),
	}
	if logo := message.Logo; logo != nil {
		address := "data:" + logo.Media + ";base64," + base64.StdEncoding.EncodeToString(logo.Content)
		preview.HTML = strings.Replace(preview.HTML, `src="cid:`+mail.LogoID, `src="`+address, 1)
	}
	return preview, nil
}

// requestTestMail saves a request for the leader, because only nodes can decrypt the mailbox's secret.
func requestTestMail(ctx context.Context, r *site.ReadContext, in *TestMailRequest) (integrationservice.TestMail, error) {
	const op = "api.sendTestMail"
	request := connection.ExampleRequest{
		ExampleMail: in.ExampleMail, ID: uuid.NewString(), To: strings.TrimSpace(in.To),
		Zone: integrationservice.ReaderZone(r).String(),
	}
	mailbox := integrationservice.SendingMailbox(r.Cache)
	switch example, err := integrationservice.ComposeCheckedExample(r, &request.ExampleMail); {
	case err != nil:
		return integrationservice.TestMail{}, err
	case !example.Problem.IsZero():
		return integrationservice.TestMail{}, fault.New(fault.Invalid, op, example.Problem)
	case !mail.IsAddress(request.To):
		return integrationservice.TestMail{}, fault.New(
			fault.Invalid, op, i18n.T("integration.exampleRecipient", "Enter one email address as the recipient."),
		)
	case mailbox == nil:
		return integrationservice.TestMail{}, fault.New(fault.Invalid, op, i18n.T(
			"integration.exampleNeedsMailbox", "No mailbox can send email. Connect one under Integrations, or resume a paused one.",
		))
	}
	drafts, err := integrationservice.BookkeepingDrafts(
		r, mailbox, connection.KindProgress, connection.ProgressID(mailbox.ID, connection.ExampleRequestJob),
		connection.FieldPosition, connection.EncodePosition(request),
	)
	if err != nil {
		return integrationservice.TestMail{}, err
	}
	return integrationservice.TestMail{ID: request.ID, State: "waiting", To: request.To}, integrationservice.SaveAsOneEdit(ctx, r, drafts)
}

// convertLogo returns an uploaded picture in the form in which the branding stores it.
func convertLogo(_ context.Context, _ *site.ReadContext, in *LogoPicture) (LogoPicture, error) {
	upload, _ := base64.StdEncoding.DecodeString(in.Content) // what is malformed is reported as an unreadable picture
	stored, err := branding.ShrinkLogo(upload)
	return LogoPicture{integrationconfig.EncodeLogo(stored)}, err
}
