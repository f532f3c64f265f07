package httpapi

import (
	"context"
	"net/http"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/integration/connection"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// MailboxTestRequest starts the test of a mailbox.
type MailboxTestRequest struct {
	To string `json:"to,omitempty" maxLength:"254" doc:"the recipient of a test email; without one, none is sent"`
}

// registerMailboxTest adds the routes that start a mailbox's test and return its result.
func (s routes) registerMailboxTest(router *web.Router) {
	web.Handle(
		router, http.MethodPost, "/connections/{id}/test", "test-mailbox", "Have the leader test a mailbox step by step",
		web.WithRecordAndBody(s.Server, connection.KindMailbox, requestMailboxTest),
	)
	web.Handle(
		router, http.MethodGet, "/connections/{id}/test", "mailbox-test", "Get the result of a mailbox's latest test",
		web.WithID(s.Server, integrationservice.GetMailboxTest),
	)
}

// requestMailboxTest saves a request for the leader, whose network, proxy and certificates are the ones that real mail depends on.
func requestMailboxTest(
	ctx context.Context, r *site.ReadContext, mailbox *record.State, in *MailboxTestRequest,
) (integrationservice.MailboxTest, error) {
	const op = "api.testMailbox"
	request := connection.TestRequest{ID: uuid.NewString(), To: strings.TrimSpace(in.To), Language: site.RequestLocale(ctx).Tag()}
	if request.To != "" && !mail.IsAddress(request.To) {
		return integrationservice.MailboxTest{}, fault.New(fault.Invalid, op, i18n.T(
			"integration.invalidTestRecipient", "Enter one email address as the recipient of the test email, or leave it empty.",
		))
	}
	if len(connection.Jobs(mailbox)) == 0 {
		return integrationservice.MailboxTest{}, fault.New(fault.Invalid, op, i18n.T(
			"integration.nothingToTest", "The mailbox has no server. Enter an IMAP server, an SMTP server or both.",
		))
	}
	drafts, err := integrationservice.BookkeepingDrafts(
		r, mailbox, connection.KindProgress, connection.ProgressID(mailbox.ID, connection.TestRequestJob),
		connection.FieldPosition, connection.EncodePosition(request),
	)
	if err != nil {
		return integrationservice.MailboxTest{}, err
	}
	return integrationservice.MailboxTestView(
		connection.Jobs(mailbox), request, connection.TestResult{},
	), integrationservice.SaveAsOneEdit(ctx, r, drafts)
}
