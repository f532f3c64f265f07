package service

import (
	"context"
	"encoding/base64"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/connection"
	connectionservice "holdfast/backend/itsm/connection/service"
	"holdfast/backend/itsm/mail/mailcontent"
	"holdfast/backend/itsm/mail/mailmodel"
	"holdfast/backend/itsm/people/notification"
	"holdfast/backend/site"
)

// TestMail is the state of the latest test email.
type TestMail struct {
	ID       string    `json:"id"`
	State    string    `json:"state" enum:"none,waiting,sent,failed" doc:"waiting means that no leader has answered yet"`
	To       string    `json:"to"`
	Reason   i18n.Text `json:"reason,omitzero"`
	Response string    `json:"response,omitempty" doc:"the server's response"`
}

// ReaderZone returns the time zone of the user's site.
func ReaderZone(r *site.ReadContext) *time.Location {
	if me := r.Cache.Get(r.Actor.Person); me != nil {
		return r.ZoneOfSite(r.Cache.SiteOf(me, r.Actor.Site))
	}
	return r.ZoneOfSite(r.Actor.Site)
}

// ComposeCheckedExample checks the name of the template and composes its example, from the mailbox that would send the test.
func ComposeCheckedExample(r *site.ReadContext, example *mailmodel.ExampleMail) (*Example, error) {
	if !slices.Contains(notification.CustomizableTemplates(), example.Template) {
		return nil, fault.New(fault.Invalid, "api.previewMail", i18n.T(
			"integration.unknownTemplate", "There is no such email template. Use one of these: {{.templates}}.",
			"templates", strings.Join(notification.CustomizableTemplates(), ", "),
		))
	}
	return ComposeExample(
		r.Config.Published().Configuration(), r.Cache, connectionservice.SendingMailbox(r.Cache), example, r.Now().In(ReaderZone(r)),
	), nil
}

// GetTestMail returns the state of the test email that was requested last.
func GetTestMail(_ context.Context, r *site.ReadContext) (TestMail, error) {
	mailbox := connectionservice.SendingMailbox(r.Cache)
	if mailbox == nil {
		return TestMail{State: "none"}, nil
	}
	progress := func(job string) *record.State { return r.Cache.Get(connection.ProgressID(mailbox.ID, job)) }
	request := connection.DecodePosition[mailmodel.ExampleRequest](progress(mailmodel.ExampleRequestJob))
	result := connection.DecodePosition[mailmodel.ExampleResult](progress(mailmodel.ExampleResultJob))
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
	mailmodel.ExampleMail
	To string `json:"to" maxLength:"254"`
}

// PreviewMail renders an example email. It stores nothing, and works offline.
func PreviewMail(_ context.Context, r *site.ReadContext, in *mailmodel.ExampleMail) (MailPreview, error) {
	message, err := ComposeCheckedExample(r, in)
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

// RequestTestMail saves a request for the leader, because only nodes can decrypt the mailbox's secret.
func RequestTestMail(ctx context.Context, r *site.ReadContext, in *TestMailRequest) (TestMail, error) {
	const op = "api.sendTestMail"
	request := mailmodel.ExampleRequest{
		ExampleMail: in.ExampleMail, ID: uuid.NewString(), To: strings.TrimSpace(in.To),
		Zone: ReaderZone(r).String(),
	}
	mailbox := connectionservice.SendingMailbox(r.Cache)
	switch example, err := ComposeCheckedExample(r, &request.ExampleMail); {
	case err != nil:
		return TestMail{}, err
	case !example.Problem.IsZero():
		return TestMail{}, fault.New(fault.Invalid, op, example.Problem)
	case !mail.IsAddress(request.To):
		return TestMail{}, fault.New(
			fault.Invalid, op, i18n.T("integration.exampleRecipient", "Enter one email address as the recipient."),
		)
	case mailbox == nil:
		return TestMail{}, fault.New(fault.Invalid, op, i18n.T(
			"integration.exampleNeedsMailbox", "No mailbox can send email. Connect one under Integrations, or resume a paused one.",
		))
	}
	drafts, err := connectionservice.BookkeepingDrafts(
		r, mailbox, connection.KindProgress, connection.ProgressID(mailbox.ID, mailmodel.ExampleRequestJob),
		connection.FieldPosition, connection.EncodePosition(request),
	)
	if err != nil {
		return TestMail{}, err
	}
	return TestMail{ID: request.ID, State: "waiting", To: request.To}, connectionservice.SaveAsOneEdit(ctx, r, drafts)
}
