package connector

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
	"holdfast/backend/itsm/integration/connection"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/remote"
)

const exampleMailTimeout = time.Minute

// sendExampleMails sends the test emails that administrators have requested for a template or a branding, and records each outcome. It
// makes one attempt, because somebody is waiting for the answer.
func (c *Connector) sendExampleMails(ctx context.Context) error {
	records := c.desk.CommittedRecords()
	for _, mailbox := range records.Find(connection.KindMailbox, nil) {
		j := &job{Connector: c, id: connection.ProgressID(mailbox.ID, connection.ExampleResultJob), connection: mailbox}
		requested, answered := records.Get(connection.ProgressID(mailbox.ID, connection.ExampleRequestJob)), j.progress()
		if requested == nil {
			continue
		}
		// Only the ID is decoded at first, because this runs every second and the request may hold a logo.
		result := connection.ExampleResult{Request: connection.DecodePosition[struct{ ID string }](requested).ID}
		if result.Request == connection.DecodePosition[connection.ExampleResult](answered).Request {
			continue
		}
		err := j.sendExample(ctx, records, connection.DecodePosition[connection.ExampleRequest](requested))
		if err != nil && ctx.Err() != nil {
			return ctx.Err() // the next leader sends it
		}
		if err != nil {
			reason, response := fault.MessageOf(err), errors.Unwrap(err)
			if rejection, is := errors.AsType[*remote.Rejection](err); is {
				reason, response = i18n.T("connector.exampleRefused", "The mail server refused the test email."), rejection
			}
			result.Message, result.English, result.Response = reason.Encode(), reason.String(), j.sanitiseResponse(response).AsText()
		}
		if err := j.updateProgress(ctx, map[string]record.Value{connection.FieldPosition: connection.EncodePosition(result)}); err != nil {
			return err
		}
	}
	return records.Err()
}

// sendExample sends the mail of a request from the job's mailbox.
func (j *job) sendExample(ctx context.Context, records *desk.RecordCache, request connection.ExampleRequest) error {
	ctx, cancel := context.WithTimeout(ctx, exampleMailTimeout)
	defer cancel()
	zone, err := time.LoadLocation(request.Zone)
	if err != nil {
		zone = time.UTC
	}
	message := integrationservice.ComposeExample(
		j.Services.Config.Published().Configuration(), records, j.connection, &request.ExampleMail, j.Services.Now().In(zone),
	)
	subject := i18n.T("connector.exampleSubject", "Test: {{.subject}}", "subject", message.Subject)
	message.Subject = i18n.For(request.Language, "en").Text(subject)
	message.ID, message.To = mail.MessageID("", uuid.New(), message.From.Email), []mail.Address{{Email: request.To}}
	return j.sendDirectly(ctx, j.connection, message.Outgoing)
}
