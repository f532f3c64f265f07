package service

import (
	"cmp"
	"context"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/clusterrecovery"
	"holdfast/backend/engine/identity"
	"holdfast/backend/itsm/access"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/itsm/monitoring/alert"
	"holdfast/backend/scheduler"
)

// Jobs returns the leader's jobs that take away what people and devices may no longer have.
func Jobs(p *scheduler.Poller, fromTemplate TemplateSource) []scheduler.Job {
	leavers := &offboarding{fromTemplate: fromTemplate}
	return []scheduler.Job{
		p.Task("offboarding", i18n.T("jobs.offboarding", "Creating offboarding checklists"), leavers.createChecklists),
		p.Task("approval-routing", i18n.T("jobs.approvalRouting", "Reassigning approvals"),
			scheduler.WhenChanged(rerouteApprovals, identity.Person, identity.Team, catalog.Service, asset.Asset, governance.KindRight)),
		p.Task("lapsed-credentials", i18n.T("jobs.lapsedCredentials", "Revoking the credentials of inactive people"),
			scheduler.WhenChanged(revokeLapsedCredentials, identity.Person)),
		p.Task("lost-device-credentials", i18n.T("jobs.lostDeviceCredentials", "Revoking the credentials of lost devices"),
			scheduler.WhenChanged(
				revokeCredentialsOfLostDevices,
				identity.Device, access.KindSignInMethod, access.KindToken, alert.KindSource, clusterrecovery.Cluster,
			)),
		p.Task("former-members", i18n.T("jobs.formerMembers", "Unassigning former team members"),
			scheduler.WhenChanged(unassignOutsiders, identity.Person, identity.Team)),
	}
}

// revokeLapsedCredentials commits the removal of the unused tokens and links of people who have become inactive.
func revokeLapsedCredentials(ctx context.Context, p *scheduler.Poller) error {
	records := p.Desk.CommittedRecords()
	return cmp.Or(p.Commit(ctx, LapsedRevocations(records)...), records.Err())
}

// revokeCredentialsOfLostDevices commits the removal of what stems from lost devices.
func revokeCredentialsOfLostDevices(ctx context.Context, p *scheduler.Poller) error {
	records := p.Desk.CommittedRecords()
	drafts := LostDeviceRevocations(records)
	if err := records.Err(); err != nil {
		return err
	}
	return p.CommitInBatches(ctx, drafts)
}
