package mailer

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/mail/mailmodel"
	"holdfast/backend/scheduler"
)

// mailboxTestTimeout limits each direction of a test.
const mailboxTestTimeout = 2 * time.Minute

// testMailboxes runs the tests that administrators have requested, also for paused mailboxes. A new leader repeats an unfinished one.
func (c *Mailer) testMailboxes(ctx context.Context, _ *scheduler.Poller) error {
	records := c.Desk.CommittedRecords()
	var running sync.WaitGroup
	mailboxes := records.Find(connection.KindMailbox, nil)
	failures := make([]error, len(mailboxes))
	for i, mailbox := range mailboxes {
		id := connection.ProgressID(mailbox.ID, mailmodel.TestResultJob)
		requested := records.Get(connection.ProgressID(mailbox.ID, mailmodel.TestRequestJob))
		request := connection.DecodePosition[mailmodel.TestRequest](requested)
		result := connection.DecodePosition[mailmodel.TestResult](records.Get(id))
		if request.ID == "" || result.Request == request.ID && result.Finished {
			continue
		}
		test := &mailboxTest{job: &job{c, c.NewWorker(mailbox, mailmodel.TestResultJob)}, request: request}
		running.Go(func() { failures[i] = test.run(ctx) })
	}
	running.Wait()
	return errors.Join(append(failures, records.Err())...)
}

// mailboxTest is one run of a mailbox's test. Its job saves the result.
type mailboxTest struct {
	*job
	request mailmodel.TestRequest
}

// run tests each direction, and saves the result so far before and after it.
func (t *mailboxTest) run(ctx context.Context) error {
	records := t.Desk.CommittedRecords()
	// The settings are read after the request, so that they include what was saved together with it.
	t.Connection = cmp.Or(records.Get(t.Connection.ID), t.Connection)
	result := mailmodel.TestResult{Request: t.request.ID, Steps: map[string][]mailmodel.TestStep{}}
	if device := records.Get(identity.DeviceRecord(t.Device)); device != nil {
		result.Node = device.Text(trait.FieldTitle)
	}
	save := func() error {
		if ctx.Err() != nil { // the steps have failed because this node stops leading
			return ctx.Err()
		}
		return t.UpdateProgress(ctx, map[string]record.Value{connection.FieldPosition: connection.EncodePosition(result)})
	}
	for _, direction := range connection.Jobs(t.Connection) {
		if err := save(); err != nil {
			return err
		}
		result.Steps[direction] = t.testDirection(ctx, direction)
	}
	result.Finished = true
	return save()
}

// testDirection returns the outcome of every inbound or outbound step.
func (t *mailboxTest) testDirection(ctx context.Context, direction string) (steps []mailmodel.TestStep) {
	ctx, cancel := context.WithTimeout(ctx, mailboxTestTimeout)
	defer cancel()
	names := mailmodel.TestStepNames(direction)
	skipUntil := func(end int) {
		for _, name := range names[len(steps):end] {
			steps = append(steps, mailmodel.TestStep{Name: name, Status: mailmodel.StepSkipped})
		}
	}
	accountOf := t.account
	if direction == connection.Outbound {
		accountOf = t.sendingAccount
	}
	switch account, err := accountOf(t.Connection); {
	case fault.Is(err, fault.Invalid): // the trusted certificate or an address
		skipUntil(slices.Index(names, mailmodel.StepTLS))
		steps = t.withFailure(steps, names, err)
	case err != nil: // the secret
		skipUntil(slices.Index(names, mailmodel.StepSignIn))
		steps = t.withFailure(steps, names, err)
	case direction == connection.Inbound:
		steps, err = account.TestInbox(ctx)
		steps = t.withFailure(steps, names, err)
	default:
		steps, err = account.TestSender(ctx, t.message())
		steps = t.withFailure(steps, names, err)
	}
	skipUntil(len(names))
	return steps
}

// withFailure appends the next of the named steps as failed, unless err is nil.
func (t *mailboxTest) withFailure(steps []mailmodel.TestStep, names []string, err error) []mailmodel.TestStep {
	if err == nil {
		return steps
	}
	failed := mailmodel.NewTestStep(names[len(steps)], mailmodel.StepFailed, fault.MessageOf(err))
	if cause := rootCause(err); cause != err {
		failed.Response = t.SanitiseResponse(cause).AsText()
	}
	return append(steps, failed)
}

// message returns the test mail, or nil if none was asked for. It is marked as automatic, so that no help desk makes a ticket of it.
func (t *mailboxTest) message() *mail.Outgoing {
	if t.request.To == "" {
		return nil
	}
	locale := i18n.For(t.request.Language)
	from := mail.Address{Name: t.Connection.Text(trait.FieldTitle), Email: t.Connection.Text(identity.FieldEmail)}
	return &mail.Outgoing{
		ID: mail.MessageID("test", uuid.New(), from.Email), From: from, To: []mail.Address{{Email: t.request.To}},
		Date: t.Now(), Submitted: "auto-generated",
		Subject: locale.Text(i18n.T("connector.testMailSubject", "Test email from Holdfast")),
		Text: locale.Text(i18n.T(
			"connector.testMailText", "This email confirms that Holdfast can send from {{.address}}. You can delete it.", "address", from.Email,
		)),
	}
}
