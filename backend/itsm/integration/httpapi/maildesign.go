package httpapi

import (
	"context"
	"encoding/base64"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/branding"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/integration/connection"
	"holdfast/backend/itsm/integration/integrationconfig"
	"holdfast/backend/itsm/integration/mailcontent"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/itsm/people/notification"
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

// TestMail is the state of the latest test email.
type TestMail struct {
	ID       string    `json:"id"`
	State    string    `json:"state" enum:"none,waiting,sent,failed" doc:"waiting means that no leader has answered yet"`
	To       string    `json:"to"`
	Reason   i18n.Text `json:"reason,omitzero"`
	Response string    `json:"response,omitempty" doc:"the server's response"`
}

// LogoPicture is the content of a picture file.
type LogoPicture struct {
	Content string `json:"content" doc:"in Base64"`
}

// registerMailDesign adds the routes of the pages for the branding and the email templates.
func (s routes) registerMailDesign(router *api.Router) {
	api.Handle(
		router, http.MethodPost, "/mail/preview", "preview-mail", "Render an example email with a template and a branding",
		api.WithReadContext(s.Server, previewMail),
	)
	api.Handle(
		router, http.MethodPost, "/mail/test", "send-test-mail", "Have the leader send an example email",
		api.WithReadContext(s.Server, requestTestMail),
	)
	api.Handle(
		router, http.MethodGet, "/mail/test", "test-mail", "Get the outcome of the latest example email",
		api.WithReadContext(s.Server, getTestMail),
	)
	api.Handle(
		router, http.MethodPost, "/mail/logo", "convert-logo", "Convert a PNG, JPEG, GIF or WebP picture to a logo for the branding",
		api.WithReadContext(s.Server, convertLogo),
	)
}

// readerZone returns the time zone of the user's site.
func readerZone(r *api.ReadContext) *time.Location {
	if me := r.Cache.Get(r.Actor.Person); me != nil {
		return r.ZoneOfSite(r.Cache.SiteOf(me, r.Actor.Site))
	}
	return r.ZoneOfSite(r.Actor.Site)
}

// composeExample checks the name of the template and composes its example, from the mailbox that would send the test.
func composeExample(r *api.ReadContext, example *connection.ExampleMail) (*integrationservice.Example, error) {
	if !slices.Contains(notification.CustomizableTemplates(), example.Template) {
		return nil, fault.New(fault.Invalid, "api.previewMail", i18n.T(
			"integration.unknownTemplate", "There is no such email template. Use one of these: {{.templates}}.",
			"templates", strings.Join(notification.CustomizableTemplates(), ", "),
		))
	}
	return integrationservice.ComposeExample(
		r.Config.Published().Configuration(), r.Cache, integrationservice.SendingMailbox(r.Cache), example, r.Now().In(readerZone(r)),
	), nil
}

// previewMail renders an example email. It stores nothing, and works offline.
func previewMail(_ context.Context, r *api.ReadContext, in *api.Body[connection.ExampleMail]) (MailPreview, error) {
	message, err := composeExample(r, &in.Body)
	if err != nil {
		return MailPreview{}, err
	}
	preview := MailPreview{
		Template: in.Body.Template, Language: in.Body.Language, Colour: message.Brand.Colour.Hex(),
		From: message.From.Name + " <" + message.From.Email + ">", Subject: message.Subject, HTML: message.HTML, Text: message.Text,
		Problem:      message.Problem,
		StartingText: mailcontent.StartingText(i18n.For(in.Body.Language, "en"), in.Body.Template, message.From.Name),
	}
	if logo := message.Logo; logo != nil {
		address := "data:" + logo.Media + ";base64," + base64.StdEncoding.EncodeToString(logo.Content)
		preview.HTML = strings.Replace(preview.HTML, `src="cid:`+mail.LogoID, `src="`+address, 1)
	}
	return preview, nil
}

// requestTestMail saves a request for the leader, because only nodes can decrypt the mailbox's secret.
func requestTestMail(ctx context.Context, r *api.ReadContext, in *api.Body[TestMailRequest]) (TestMail, error) {
	const op = "api.sendTestMail"
	request := connection.ExampleRequest{
		ExampleMail: in.Body.ExampleMail, ID: uuid.NewString(), To: strings.TrimSpace(in.Body.To), Zone: readerZone(r).String(),
	}
	mailbox := integrationservice.SendingMailbox(r.Cache)
	switch example, err := composeExample(r, &request.ExampleMail); {
	case err != nil:
		return TestMail{}, err
	case !example.Problem.IsZero():
		return TestMail{}, fault.New(fault.Invalid, op, example.Problem)
	case !mail.IsAddress(request.To):
		return TestMail{}, fault.New(fault.Invalid, op, i18n.T("integration.exampleRecipient", "Enter one email address as the recipient."))
	case mailbox == nil:
		return TestMail{}, fault.New(fault.Invalid, op, i18n.T(
			"integration.exampleNeedsMailbox", "No mailbox can send email. Connect one under Integrations, or resume a paused one.",
		))
	}
	drafts, err := bookkeepingDrafts(
		r, mailbox, connection.KindProgress, connection.ProgressID(mailbox.ID, connection.ExampleRequestJob),
		connection.FieldPosition, connection.EncodePosition(request),
	)
	if err != nil {
		return TestMail{}, err
	}
	return TestMail{ID: request.ID, State: "waiting", To: request.To}, saveAsOneEdit(ctx, r, drafts)
}

// getTestMail returns the state of the test email that was requested last.
func getTestMail(_ context.Context, r *api.ReadContext, _ *api.None) (TestMail, error) {
	mailbox := integrationservice.SendingMailbox(r.Cache)
	if mailbox == nil {
		return TestMail{State: "none"}, nil
	}
	progress := func(job string) *record.State { return r.Cache.Get(connection.ProgressID(mailbox.ID, job)) }
	request := connection.DecodePosition[connection.ExampleRequest](progress(connection.ExampleRequestJob))
	result := connection.DecodePosition[connection.ExampleResult](progress(connection.ExampleResultJob))
	test := TestMail{ID: request.ID, State: "sent", To: request.To}
	switch {
	case request.ID == "":
		test.State = "none"
	case result.Request != request.ID:
		test.State = "waiting"
	case result.English != "":
		test.State, test.Reason, test.Response = "failed", i18n.Decode(result.Message, result.English), result.Response
	}
	return test, nil
}

// convertLogo returns an uploaded picture in the form in which the branding stores it.
func convertLogo(_ context.Context, _ *api.ReadContext, in *api.Body[LogoPicture]) (LogoPicture, error) {
	upload, _ := base64.StdEncoding.DecodeString(in.Body.Content) // what is malformed is reported as an unreadable picture
	stored, err := branding.ShrinkLogo(upload)
	return LogoPicture{integrationconfig.EncodeLogo(stored)}, err
}
