package cluster

import (
	"context"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/membership"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/site/operations"
	"holdfast/sync/enrol"
)

// startOfflineIssuer opens a laptop's list of invites and starts answering, in the background, the spare laptops that join with them. An
// unreadable list must not keep the laptop from starting, so that error is kept for whoever creates the next invite.
func (s *Service) startOfflineIssuer(serviceCtx context.Context) {
	if s.ledger, s.ledgerErr = enrol.OpenFileLedger(s.folder.Path("device", "invites")); s.ledgerErr != nil {
		return
	}
	s.offlineIssuer = enrol.NewIssuer(enrol.IssuerConfig{
		Credentials: s.replica.Trust, Ledger: lapsingLedger{s.ledger, s.replica}, Peers: s.knownPeers,
		Recovery: s.replica.latestRecoveryStatement,
		Revoked:  s.replica.Roster.isRevoked, OnAdmit: s.admitOffline, Wall: s.wall, Random: s.random, Log: s.log,
	})
	s.serveEnrolment(serviceCtx, s.offlineIssuer)
}

// InviteMethod returns how this device can invite others: as a node, as an authorised laptop, only with the recovery key, or not at all
// while it is provisional itself.
func (s *Service) InviteMethod() string {
	switch grant, _ := s.replica.usableGrant(s.device.ID()); {
	case s.issuer != nil:
		return api.InviteAsNode
	case s.replica.Trust.Identity().IsProvisional():
		return api.InviteUnavailable
	case grant != nil:
		return string(enrol.AuthorisedDevice)
	}
	return string(enrol.WithRecoveryKey)
}

// inviteOffline creates an invite with which a spare laptop joins through this laptop instead of a node. It is authorised by recoveryKey
// or, if that is "", by this laptop's own grant. It fails if this device is provisional or has neither, or if the cluster would refuse the
// admission.
func (s *Service) inviteOffline(ctx context.Context, request enrol.InviteRequest, recoveryKey string) (enrol.Invite, error) {
	const op = "program.Invite"
	r := s.replica
	if r.Trust.Identity().IsProvisional() {
		return enrol.Invite{}, fault.New(fault.Forbidden, op, i18n.T(
			"cluster.provisionalCannotInvite",
			"This device is provisional and cannot invite others. Create the invitation on another laptop.",
		))
	}
	if s.ledgerErr != nil {
		return enrol.Invite{}, s.ledgerErr
	}
	_, signed := r.usableGrant(s.device.ID())
	if recoveryKey != "" {
		var err error
		if signed, err = r.grantFromRecoveryKey(recoveryKey, request.Person); err != nil {
			return enrol.Invite{}, err
		}
	}
	if signed == nil {
		return enrol.Invite{}, fault.New(fault.Forbidden, op, i18n.T(
			"cluster.inviteNeedsNode",
			"This device is not authorised to invite devices. Create the invitation on a node or on an authorised laptop, or enter the recovery key.",
		))
	}
	grant, err := r.Trust.VerifyGrant(signed)
	if err != nil {
		return enrol.Invite{}, err
	}
	invite, err := s.offlineIssuer.InviteOffline(ctx, request, signed)
	if err != nil {
		return enrol.Invite{}, err
	}
	spare := enrol.Identity{Person: request.Person, Sites: []string{request.Site}, Expires: invite.Expires, Grant: &grant}
	if refusal := r.checkAdmission(spare); refusal != nil {
		s.warnOnError(ctx, "an invitation that was never issued could not be withdrawn", s.ledger.Withdraw(ctx, invite.ID()))
		return enrol.Invite{}, refusal
	}
	return invite, nil
}

// admitOffline saves, in the name of this laptop's user, the edit that creates the record of a spare laptop that is joining through it. A
// repeated attempt of the same device saves nothing. It fails if the cluster would refuse the admission by now, or if the device is
// enrolled in another way.
func (s *Service) admitOffline(ctx context.Context, a enrol.Admission) error {
	r := s.replica
	s.admissionMu.Lock()
	defer s.admissionMu.Unlock()
	if err := r.checkAdmission(a.Identity); err != nil {
		return err
	}
	known, err := r.Store.View(identity.DeviceRecord(a.Device))
	switch {
	case err != nil:
		return err
	case known != nil && isAdmissionOf(known, s.device.ID(), a.Person) && isActiveDesktop(known):
		return nil
	case known != nil:
		return fault.New(fault.Conflict, "program.admitOffline", i18n.T(
			"cluster.alreadyEnrolled",
			"This device is already known to the cluster. Join with an empty data folder (--data) and a new invitation.",
		))
	}
	admission, _, err := r.VerifyAdmission(r.Store, a.Certificate, s.wall())
	if err != nil {
		return err
	}
	_, err = membership.AdmitOffline(ctx, r.Desk, r.Actor(), admission)
	return err
}

// describeAdmission adds to a device's API form whether it may admit spare laptops and, if it joined without a node, who admitted it.
func (r *Replica) describeAdmission(device *operations.Device, state *record.State) {
	if device.MayAdmit = state.Shown(identity.FieldMayAdmit).AsFlag(); device.MayAdmit {
		if grant, _ := r.usableGrant(record.DeviceID(state.ID)); grant != nil {
			device.MayAdmitUntil = new(grant.ExpiresAt().UTC())
		}
	}
	device.AdmittedBy = r.PersonRef(state.Ref(identity.FieldAdmittedBy))
	device.AdmittedOn, device.AdmittedWith = state.Text(identity.FieldAdmittedOn), state.Text(identity.FieldAdmittedWith)
	device.Provisional = r.isProvisional(state)
}
