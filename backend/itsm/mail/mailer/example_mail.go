package mailer

import (
	"context"
	"errors"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/mail/mailmodel"
	mailservice "holdfast/backend/itsm/mail/service"
	"holdfast/backend/remote"
	"holdfast/backend/scheduler"
)

const exampleMailTimeout = time.Minute

// sendExampleMails sends the test emails that administrators have requested for a template or a branding, and records each outcome. It
// makes one attempt, because somebody is waiting for the answer.
func (c *Mailer) sendExampleMails(ctx context.Context, _ *scheduler.Poller) error {
	records := c.Desk.CommittedRecords()
	for _, mailbox := range records.Find(connection.KindMailbox, nil) {
		j := &job{c, c.NewWorker(mailbox, mailmodel.ExampleResultJob)}
		requested, answered := records.Get(connection.ProgressID(mailbox.ID, mailmodel.ExampleRequestJob)), j.Progress()
		if requested == nil {
			continue
		}
		// Only the ID is decoded at first, because this runs every second and the request may hold a logo.
		result := mailmodel.ExampleResult{Request: connection.DecodePosition[struct{ ID string }](requested).ID}
		if result.Request == connection.DecodePosition[mailmodel.ExampleResult](answered).Request {
			continue
		}
		err := j.sendExample(ctx, records, connection.DecodePosition[mailmodel.ExampleRequest](requested))
		if err != nil && ctx.Err() != nil {
			return ctx.Err() // the next leader sends it
		}
		if err != nil {
			reason, response := fault.MessageOf(err), errors.Unwrap(err)
			if rejection, is := errors.AsType[*remote.Rejection](err); is {
				reason, response = i18n.T("connector.exampleRefused", "The mail server refused the test email."), rejection
			}
			result.Message, result.English, result.Response = reason.Encode(), reason.String(), j.SanitiseResponse(response).AsText()
		}
		if err := j.UpdateProgress(ctx, map[string]record.Value{connection.FieldPosition: connection.EncodePosition(result)}); err != nil {
			return err
		}
	}
	return records.Err()
}

// sendExample sends the mail of a request from the job's mailbox.
func (j *job) sendExample(ctx context.Context, records *desk.RecordCache, request mailmodel.ExampleRequest) error {
	ctx, cancel := context.WithTimeout(ctx, exampleMailTimeout)
	defer cancel()
	zone, err := time.LoadLocation(request.Zone)
	if err != nil {
		zone = time.UTC
	}
	message := mailservice.ComposeExample(
		j.Config.Published().Configuration(), records, j.Connection, &request.ExampleMail, j.Now().In(zone),
	)
	subject := i18n.T("connector.exampleSubject", "Test: {{.subject}}", "subject", message.Subject)
	message.Subject = i18n.For(request.Language, "en").Text(subject)
	message.ID, message.To = mail.MessageID("", uuid.New(), message.From.Email), []mail.Address{{Email: request.To}}
	return j.sendDirectly(ctx, j.Connection, message.Outgoing)
}
