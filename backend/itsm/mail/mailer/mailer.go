package connector

import (
	"context"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/clusterrecovery"
	"holdfast/backend/engine/identity"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/itsm/integration/connection"
	"holdfast/backend/itsm/monitoring/alert"
	"holdfast/backend/scheduler"
)

// Jobs returns the integrations as jobs of the leader.
func (c *Connector) Jobs() []scheduler.Job {
	dispatch, leavers := &dispatcher{Connector: c}, &offboarding{Connector: c}
	deliveries := c.task(
		"deliveries", i18n.T("jobs.deliveries", "Preparing emails, webhook calls and chat messages"), dispatch.dispatchNewCommits,
	)
	deliveries.Stopped = func() { dispatch.next = nil } // the next leader moves the saved position
	is := func(wanted string) func(string) bool { return func(kind string) bool { return kind == wanted } }
	return []scheduler.Job{
		c.connectionJob("incoming-mail", i18n.T("jobs.incomingMail", "Receiving email"), is(connection.KindMailbox), connection.Inbound),
		c.connectionJob("outgoing-mail", i18n.T("jobs.outgoingMail", "Sending email"), is(connection.KindMailbox), connection.Outbound),
		c.connectionJob("directories", i18n.T("jobs.directories", "Directory sync"), connection.IsDirectory, connection.Inbound),
		c.connectionJob("webhooks", i18n.T("jobs.webhooks", "Calling webhooks"), is(connection.KindWebhook), connection.Outbound),
		c.connectionJob("chat", i18n.T("jobs.chat", "Posting chat messages"), is(connection.KindChannel), connection.Outbound),
		deliveries,
		c.task("spam-release", i18n.T("jobs.spamRelease", "Releasing email from spam"), c.releaseSpam),
		c.task("spam-expiry", i18n.T("jobs.spamExpiry", "Erasing expired spam"), (&spamExpiry{Connector: c}).run),
		c.task("mailbox-tests", i18n.T("jobs.mailboxTests", "Testing mailboxes"), c.testMailboxes),
		c.task("secrets", i18n.T("jobs.secrets", "Sharing credentials between nodes"), c.reencryptSecrets),
		c.task("offboarding", i18n.T("jobs.offboarding", "Creating offboarding checklists"), leavers.createChecklists),
		c.task("on-call-schedules", i18n.T("jobs.onCallSchedules", "Updating on-call schedules"), c.recordSchedules),
		c.task("escalation", i18n.T("jobs.escalation", "Escalating to people on call"), c.pageOnCall),
		c.task("scheduled-reports", i18n.T("jobs.scheduledReports", "Scheduled reports"), c.issueReports),
		c.task("test-emails", i18n.T("jobs.testEmails", "Sending test emails"), c.sendExampleMails),
		c.task("push-key", i18n.T("jobs.pushKey", "Setting up push notifications"), c.createPushKey),
		c.task("access-rules", i18n.T("jobs.accessRules", "Access grants and reviews"),
			c.whenChanged(c.applyAccessRules, governance.KindGrant, governance.KindCampaign, identity.Person)),
		c.task("approval-routing", i18n.T("jobs.approvalRouting", "Reassigning approvals"),
			c.whenChanged(c.rerouteApprovals, identity.Person, identity.Team, catalog.Service, asset.Asset, governance.KindRight)),
		c.task("lapsed-credentials", i18n.T("jobs.lapsedCredentials", "Revoking the credentials of inactive people"),
			c.whenChanged(c.revokeLapsedCredentials, identity.Person)),
		c.task("lost-device-credentials", i18n.T("jobs.lostDeviceCredentials", "Revoking the credentials of lost devices"), c.whenChanged(
			c.revokeCredentialsOfLostDevices,
			identity.Device, connection.KindSignInMethod, connection.KindToken, alert.KindSource, clusterrecovery.Cluster,
		)),
		c.task("former-members", i18n.T("jobs.formerMembers", "Unassigning former team members"),
			c.whenChanged(c.unassignOutsiders, identity.Person, identity.Team)),
		c.task("control-results", i18n.T("jobs.controlResults", "Recording control results"),
			c.whenChanged(c.recordControlResults, governance.KindControl, governance.KindEvidence)),
	}
}

// task returns a job that looks for work every poll interval, once the lists are current.
func (c *Connector) task(name string, label i18n.Text, run func(context.Context) error) scheduler.Job {
	return scheduler.Job{
		Name: name, Label: label, Pause: c.PollInterval, Retry: retryMax,
		Run: func(ctx context.Context, _ *scheduler.Env) error {
			c.CatchUp(ctx)
			return run(ctx)
		},
	}
}
