package service

import (
	"context"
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
	"holdfast/backend/itsm/mail/mailmodel"
	"holdfast/backend/site"
)

// MailboxTest is the latest test of a mailbox.
type MailboxTest struct {
	State string            `json:"state" enum:"none,waiting,running,passed,failed" doc:"waiting means that no leader has started it yet"`
	Node  string            `json:"node,omitempty" doc:"the name of the node that runs it"`
	At    time.Time         `json:"at,omitzero"`
	Steps []MailboxTestStep `json:"steps"`
}

// MailboxTestStep is one step of a mailbox's test.
type MailboxTestStep struct {
	Direction   string    `json:"direction" enum:"in,out"`
	Name        string    `json:"name" enum:"connect,tls,sign_in,folder,send"`
	Status      string    `json:"status" enum:"pending,passed,warning,failed,skipped"`
	Explanation i18n.Text `json:"explanation,omitzero" doc:"what the step found or, if it failed, what to do"`
	Response    string    `json:"response,omitempty" doc:"the server's response"`
}

// GetMailboxTest returns the state of the test that was requested last.
func GetMailboxTest(ctx context.Context, r *site.ReadContext, id string) (MailboxTest, error) {
	mailbox, err := r.Find(ctx, connection.KindMailbox, id)
	if err != nil {
		return MailboxTest{}, err
	}
	requested := r.Cache.Get(connection.ProgressID(mailbox.ID, mailmodel.TestRequestJob))
	if requested == nil {
		return MailboxTest{State: "none", Steps: []MailboxTestStep{}}, nil
	}
	view := MailboxTestView(
		connection.Jobs(mailbox), connection.DecodePosition[mailmodel.TestRequest](requested),
		connection.DecodePosition[mailmodel.TestResult](r.Cache.Get(connection.ProgressID(mailbox.ID, mailmodel.TestResultJob))),
	)
	view.At = requested.Changed.At.Time()
	return view, nil
}

// MailboxTestView combines a request with its result, and ignores the result of an earlier one. Steps that are still to come are pending.
func MailboxTestView(directions []string, request mailmodel.TestRequest, result mailmodel.TestResult) MailboxTest {
	state := "running"
	if result.Request != request.ID {
		state, result = "waiting", mailmodel.TestResult{}
	}
	view := MailboxTest{State: state, Node: result.Node, Steps: []MailboxTestStep{}}
	for _, direction := range []string{connection.Inbound, connection.Outbound} {
		for _, step := range result.Steps[direction] {
			view.Steps = append(view.Steps, MailboxTestStep{direction, step.Name, step.Status, step.Explanation(), step.Response})
		}
		if !result.Finished && result.Steps[direction] == nil && slices.Contains(directions, direction) {
			for _, name := range mailmodel.TestStepNames(direction) {
				view.Steps = append(view.Steps, MailboxTestStep{Direction: direction, Name: name, Status: mailmodel.StepPending})
			}
		}
	}
	if result.Finished {
		view.State = "passed"
		if slices.ContainsFunc(view.Steps, func(step MailboxTestStep) bool { return step.Status == mailmodel.StepFailed }) {
			view.State = "failed"
		}
	}
	return view
}

// MailboxTestRequest starts the test of a mailbox.
type MailboxTestRequest struct {
	To string `json:"to,omitempty" maxLength:"254" doc:"the recipient of a test email; without one, none is sent"`
}

// RequestMailboxTest saves a request for the leader, whose network, proxy and certificates are the ones that real mail depends on.
func RequestMailboxTest(
	ctx context.Context, r *site.ReadContext, mailbox *record.State, in *MailboxTestRequest,
) (MailboxTest, error) {
	const op = "api.testMailbox"
	request := mailmodel.TestRequest{ID: uuid.NewString(), To: strings.TrimSpace(in.To), Language: site.RequestLocale(ctx).Tag()}
	if request.To != "" && !mail.IsAddress(request.To) {
		return MailboxTest{}, fault.New(fault.Invalid, op, i18n.T(
			"integration.invalidTestRecipient", "Enter one email address as the recipient of the test email, or leave it empty.",
		))
	}
	if len(connection.Jobs(mailbox)) == 0 {
		return MailboxTest{}, fault.New(fault.Invalid, op, i18n.T(
			"integration.nothingToTest", "The mailbox has no server. Enter an IMAP server, an SMTP server or both.",
		))
	}
	drafts, err := connectionservice.BookkeepingDrafts(
		r, mailbox, connection.KindProgress, connection.ProgressID(mailbox.ID, mailmodel.TestRequestJob),
		connection.FieldPosition, connection.EncodePosition(request),
	)
	if err != nil {
		return MailboxTest{}, err
	}
	return MailboxTestView(
		connection.Jobs(mailbox), request, mailmodel.TestResult{},
	), connectionservice.SaveAsOneEdit(ctx, r, drafts)
}
