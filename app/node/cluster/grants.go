package cluster

import (
	"context"
	"encoding/base64"
	"slices"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/wakeup"
	"holdfast/backend/desk"
	"holdfast/backend/desk/membership"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/scheduler"
	"holdfast/sync/enrol"
)

// SetMayAdmit authorises a laptop to admit spare laptops without a node, or withdraws that. An authorisation takes effect when the leader
// has signed the laptop's grant. It fails without the permission to manage the cluster, for an unknown device, and for authorising anything
// but an enrolled desktop whose person may invite devices and manage the cluster.
func (s *Service) SetMayAdmit(ctx context.Context, id string, allowed bool) error {
	const op = "program.SetMayAdmit"
	state, err := s.deviceToManage(ctx, op, id)
	if err != nil {
		return err
	}
	r := s.replica
	switch {
	case state.Shown(identity.FieldMayAdmit).AsFlag() == allowed:
		return nil
	case allowed && (!isActiveDesktop(state) || r.isProvisional(state)):
		return fault.New(fault.Invalid, op, i18n.T(
			"cluster.admitterNotDesktop",
			"Only a desktop that is neither revoked nor provisional can be authorised to admit spare laptops.",
		))
	case allowed && !membership.MayAdmit(r.Desk, r.Desk.Views(), state.Ref(identity.FieldPerson)):
		return fault.New(fault.Invalid, op, i18n.T(
			"cluster.admitterLacksRole",
			"The user of this device may not invite devices and manage the cluster. Choose an administrator's laptop.",
		))
	}
	set := state.SetMutation(identity.FieldMayAdmit, record.Flag(allowed))
	_, err = r.Desk.Edit(ctx, r.operator(ctx), desk.Intent{Record: state.ID, Action: "set_may_admit", Mutations: []record.Mutation{set}})
	return err
}

// isActiveDesktop reports whether a device's record is that of a desktop that is not revoked.
func isActiveDesktop(device *record.State) bool {
	return device.Text(identity.FieldRole) == identity.RoleDesktop && device.Text(identity.FieldRevoked) == ""
}

// grantCheckInterval is how often the leader looks for grants to renew if no device changes.
const grantCheckInterval = time.Hour

// grantJob returns the job by which the leader signs and renews the grants with which authorised laptops admit spare ones: hourly and,
// until ctx ends, whenever a device or the leadership changes.
func (s *Service) grantJob(ctx context.Context) scheduler.Job {
	wake := make(chan struct{}, 1)
	if s.node != nil {
		changes := s.config.Changes.Subscribe(ctx)
		leadership, done := s.node.LeadershipChanges()
		s.running.Go(func() {
			defer done()
			for awaitDeviceCheck(ctx, changes, leadership, nil) {
				wakeup.Signal(wake)
			}
		})
	}
	return scheduler.Job{
		Name: "laptop-grants", Label: i18n.T("jobs.laptopGrants", "Renewing the permission to admit spare laptops"),
		On: scheduler.OnNodes, Applies: func() bool { return s.issuer != nil && s.node.Leader().Self },
		AtStart: true, Interval: grantCheckInterval, Wake: wake, Run: scheduler.WithoutEnv(s.renewGrants),
	}
}

// renewGrants signs a new grant (the permission to admit spare laptops) and saves it in the device record of each authorised laptop that
// has none for its current person and sites, or whose grant has used up a third of its lifetime.
func (s *Service) renewGrants(ctx context.Context) error {
	r := s.replica
	devices, err := r.deviceStates()
	if err != nil {
		return err
	}
	for _, view := range devices {
		if !view.Shown(identity.FieldMayAdmit).AsFlag() {
			continue
		}
		device, err := r.Store.Committed(view.ID)
		if err != nil {
			return err
		}
		if device == nil || !isActiveDesktop(device) || !membership.IsAuthorisedToAdmit(r.Desk, r.Store, device.ID) {
			continue
		}
		wanted := enrol.Grant{
			Key: r.Roster.KeyOf(record.DeviceID(device.ID)), Person: device.Ref(identity.FieldPerson), Sites: identity.SitesOf(device),
			Method: enrol.AuthorisedDevice, Expires: s.wall().Add(enrol.GrantValidity).Unix(),
		}
		held, _ := r.grantOf(view) // the view, so that a grant that is not committed yet is not signed again
		if wanted.Key == nil || held != nil && held.IsFor(wanted.Device(), wanted.Person) && slices.Equal(held.Sites, wanted.Sites) &&
			held.ExpiresAt().Sub(s.wall()) > enrol.GrantValidity*2/3 {
			continue
		}
		signed, err := s.issuer.Authority.SignGrant(wanted)
		if err != nil {
			return err
		}
		set := view.SetMutation(identity.FieldAdmissionGrant, record.Text(base64.StdEncoding.EncodeToString(signed)))
		if _, err := r.Store.Append(ctx, desk.SystemDraft(view.Space, "grant_admission", []record.Mutation{set})); err != nil {
			return err
		}
	}
	return nil
}

// grantOf returns the grant to admit spare laptops that a device's record holds, decoded and as signed bytes. It returns nil if there is
// none or its signature is invalid. The grant may have expired.
func (r *Replica) grantOf(device *record.State) (*enrol.Grant, []byte) {
	signed, err := base64.StdEncoding.DecodeString(device.Text(identity.FieldAdmissionGrant))
	if err != nil || len(signed) == 0 {
		return nil, nil
	}
	grant, err := r.Trust.VerifyGrant(signed)
	if err != nil {
		return nil, nil
	}
	return &grant, signed
}

// usableGrant returns the grant with which a device can admit spare laptops now, and its signed form. It returns nil if the device is not
// authorised, or its grant is missing or has expired.
func (r *Replica) usableGrant(device record.DeviceID) (*enrol.Grant, []byte) {
	state, err := r.Store.Committed(identity.DeviceRecord(device))
	if err != nil || state == nil || !isActiveDesktop(state) || !membership.IsAuthorisedToAdmit(r.Desk, r.Store, state.ID) {
		return nil, nil
	}
	grant, signed := r.grantOf(state)
	if grant == nil || !r.wall().Before(grant.ExpiresAt()) {
		return nil, nil
	}
	return grant, signed
}

// grantFromRecoveryKey opens the cluster's authority with the recovery key, and signs a grant with which this laptop can admit one person's
// devices for enrol.OfflineInviteValidity. Neither the key nor the authority is kept. Errors: fault.NotFound if the cluster has no recovery
// key, enrol.NotARecoveryKey, enrol.RecoveryKeyWrong.
func (r *Replica) grantFromRecoveryKey(text string, invitee record.ID) ([]byte, error) {
	key, err := enrol.ParseRecoveryKey(text)
	if err != nil {
		return nil, err
	}
	sealed, err := membership.SealedAuthority(r.Store)
	if err != nil {
		return nil, err
	}
	if len(sealed) == 0 {
		return nil, fault.New(fault.NotFound, "program.Invite", i18n.T(
			"cluster.admissionNoRecoveryKey",
			"This device knows of no recovery key for the cluster. Create the invitation on a node or on an authorised laptop.",
		))
	}
	authority, err := key.OpenAuthority(sealed, r.random)
	if err != nil {
		return nil, err
	}
	own := r.Trust.Identity()
	return authority.SignGrant(enrol.Grant{
		Key: r.device.PublicKey(), Person: own.Person, Sites: own.Sites, Method: enrol.WithRecoveryKey, Invitee: invitee,
		Expires: r.wall().Add(enrol.OfflineInviteValidity).Unix(),
	})
}
