package remote

import (
	"context"
	"crypto/tls"
	"errors"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/mail/mailmodel"
	"holdfast/backend/remote/graph"
	"holdfast/backend/remote/refusal"
)

// TestInbox opens the folder as the mail reader does, and counts its unread messages without fetching or changing any. It returns the
// steps that were completed. An error belongs to the next one.
func (a *Account) TestInbox(ctx context.Context) ([]mailmodel.TestStep, error) {
	ctx, progress := withTrace(ctx)
	err := a.testGraphSignIn(ctx, progress)
	var unread []MessageKey
	if err == nil {
		unread, err = a.listUnread(ctx)
	}
	steps := progress.completedSteps(err)
	if err != nil {
		return steps, a.withMissingName(err)
	}
	if len(unread) == 0 {
		none := i18n.T("remote.testNoUnread", "The folder has no unread emails.")
		return append(steps, mailmodel.NewTestStep(mailmodel.StepFolder, mailmodel.StepPassed, none)), nil
	}
	return append(steps, mailmodel.NewTestStep(mailmodel.StepFolder, mailmodel.StepWarning, i18n.N(
		"remote.testUnread", len(unread),
		"{{.count}} unread email would become a ticket. If it should not, mark it as read or move it first.",
		"{{.count}} unread emails would become tickets. If they should not, mark them as read or move them first.",
	))), nil
}

func (a *Account) listUnread(ctx context.Context) ([]MessageKey, error) {
	inbox, err := a.OpenInbox(ctx)
	if err != nil {
		return nil, err
	}
	defer inbox.Close()
	return inbox.Unread()
}

// TestSender signs in as the mail sender does, and sends the message unless it is nil. It returns the steps that were completed. An error
// belongs to the next one.
func (a *Account) TestSender(ctx context.Context, message *mail.Outgoing) ([]mailmodel.TestStep, error) {
	ctx, progress := withTrace(ctx)
	err := a.testGraphSignIn(ctx, progress)
	var sender Sender
	if err == nil {
		sender, err = a.OpenSender(ctx)
	}
	if err != nil {
		progress.signedIn = false // Graph has issued a token, but refuses it for this mailbox
		return progress.completedSteps(err), a.withMissingName(err)
	}
	defer sender.Close()
	steps := progress.completedSteps(nil)
	if message == nil {
		unsent := i18n.T("remote.testNoRecipient", "Enter a recipient to test whether the mailbox may send.")
		return append(steps, mailmodel.NewTestStep(mailmodel.StepSend, mailmodel.StepSkipped, unsent)), nil
	}
	if err := sender.Send(message); err != nil {
		return steps, rejectionFault(err)
	}
	return append(steps, mailmodel.NewTestStep(mailmodel.StepSend, mailmodel.StepPassed, i18n.T(
		"remote.testSent", "The server accepted an email to {{.address}}. Check that it arrives.", "address", message.To[0].Email,
	))), nil
}

// testGraphSignIn connects to Microsoft Graph and requests a token. It does nothing for IMAP and SMTP, which record their own progress.
func (a *Account) testGraphSignIn(ctx context.Context, progress *trace) error {
	if a.Graph == "" {
		return nil
	}
	if err := progress.probeHTTP(ctx, a.Trust, a.Graph); err != nil {
		return err
	}
	_, err := a.fetchBearer(ctx)
	progress.signedIn = err == nil
	return err
}

// withMissingName names the mailbox or folder that was not found. Only a test can, because a job's stored errors have no arguments.
func (a *Account) withMissingName(err error) error {
	var named i18n.Text
	switch id := fault.MessageOf(err).ID(); {
	case id == graphMailboxMissing.ID(), graph.HasCode(err, "ErrorInvalidUser"):
		named = i18n.T(
			"remote.testMailboxMissing",
			"The mailbox {{.address}} was not found. Check the spelling, and that it is a user mailbox or a shared mailbox, not a group.",
			"address", a.User,
		)
	case id == graphFolderMissing.ID():
		named = i18n.T(
			"remote.testFolderMissing",
			"The folder “{{.folder}}” was not found. Check the spelling, and enter a subfolder with its path, such as Inbox/Tickets.",
			"folder", a.Folder,
		)
	case id == folderUnavailable.ID():
		named = i18n.T(
			"remote.testFolderUnavailable",
			"The folder “{{.folder}}” cannot be opened. Check the spelling, and the account's permissions on the mailbox.",
			"folder", a.Folder,
		)
	default:
		return err
	}
	if cause := errors.Unwrap(err); cause != nil {
		return fault.Wrap(cause, fault.NotFound, op, named)
	}
	return fault.New(fault.NotFound, op, named)
}

// rejectionFault explains a server's refusal of the test mail. Other errors are returned unchanged.
func rejectionFault(err error) error {
	rejection, is := errors.AsType[*Rejection](err)
	if !is {
		return err
	}
	explanation, known := refusal.OfProvider(rejection.Response)
	if !known {
		explanation = i18n.T(
			"remote.testRejected", "The server rejected the test email. Check the recipient, and that this mailbox may send to it.",
		)
	}
	return fault.Wrap(rejection, fault.Forbidden, op, explanation)
}

// completedSteps returns the steps up to the sign-in that a connection completed before it ended with err, which may be nil.
func (t *trace) completedSteps(err error) (steps []mailmodel.TestStep) {
	add := func(name, status string, detail i18n.Text) {
		steps = append(steps, mailmodel.NewTestStep(name, status, detail))
	}
	switch {
	case !t.connected.Load():
		return nil
	case t.proxy != "":
		add(mailmodel.StepConnect, mailmodel.StepPassed, i18n.T(
			"remote.testViaProxy", "{{.server}} through the proxy {{.proxy}}", "server", t.server, "proxy", t.proxy,
		))
	default:
		add(mailmodel.StepConnect, mailmodel.StepPassed, i18n.Verbatim(t.server))
	}
	switch version := uint16(t.tlsVersion.Load()); {
	case version != 0:
		add(mailmodel.StepTLS, mailmodel.StepPassed, i18n.T(
			"remote.testEncrypted", "{{.version}} with a trusted certificate", "version", tls.VersionName(version),
		))
	case err == nil || t.mayBePlain && t.signingIn:
		add(mailmodel.StepTLS, mailmodel.StepWarning, i18n.T("remote.testUnencrypted", "The connection is not encrypted."))
	default:
		return steps
	}
	if t.signedIn {
		add(mailmodel.StepSignIn, mailmodel.StepPassed, i18n.Text{})
	} else if err == nil {
		add(mailmodel.StepSignIn, mailmodel.StepSkipped, i18n.T("remote.testNoSignIn", "Holdfast uses this server without signing in."))
	}
	return steps
}
