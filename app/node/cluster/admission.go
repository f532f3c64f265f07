package cluster

import (
	"cmp"
	"context"
	"encoding/base64"
	"encoding/hex"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/desk"
	"holdfast/backend/desk/membership"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
	"holdfast/backend/site/storewatch"
	"holdfast/sync/enrol"
)

// admissionTimeout limits how long a joining device waits for its admission to be committed.
const admissionTimeout = 15 * time.Second

// admitDevice records a new device and waits for the commit, so that the whole cluster knows it before it gets its certificate. If the
// cluster has no people yet, the device's person becomes an administrator. It fails if the invited person is inactive or another device
// used the invite, and does nothing for a certificate renewal.
func (r *Replica) admitDevice(ctx context.Context, ledger enrol.Ledger, a enrol.Admission) error {
	if a.Renewal {
		return nil
	}
	invite, err := ledger.Find(ctx, a.Invite)
	if err != nil {
		return err
	}
	device := membership.DeviceInfo{
		Key: a.PublicKey, Name: a.Name, Role: string(a.Role), Site: a.Site(), Person: a.Person, Invite: identity.InviteRecord(a.Invite),
		Inviter: invite.IssuedBy,
	}
	if len(a.Addresses) > 0 {
		device.Address = a.Addresses[0]
	}
	if a.Role == enrol.Node && a.PersonName == "" {
		device.Person = record.ID{}
	}
	if r.Desk.IsInactive(device.Person) {
		return errInactiveInvitee("program.admitted")
	}
	// The first person becomes an administrator, so the list of people must not be empty merely because it lags behind the store.
	r.CatchUp(ctx)
	if err := ctx.Err(); err != nil {
		return err
	}
	edit, err := membership.Admit(ctx, r.Desk, device, a.PersonName, r.Tables.For(identity.Person).Len() == 0)
	if fault.Is(err, fault.Conflict) {
		return fault.Wrap(err, enrol.InviteUsed, "program.admitted", fault.MessageOf(err))
	}
	if err != nil {
		return err
	}
	if !edit.IsZero() {
		if err := membership.NoteIssued(context.WithoutCancel(ctx), r.Desk, record.Origin{Edit: edit}, invite.IssuedWith); err != nil {
			return err
		}
	}
	ctx, cancel := context.WithTimeout(ctx, admissionTimeout)
	defer cancel()
	if err := r.AwaitCommit(ctx, edit); err != nil {
		return err
	}
	return r.AwaitInviteUse(ctx, device.Invite, a.Device)
}

// errInactiveInvitee returns the error for an attempt to enrol a device for a deactivated person.
func errInactiveInvitee(op string) error {
	return fault.New(
		desk.PersonInactive, op,
		i18n.T("cluster.inactiveInvitee", "No device can be enrolled for an inactive person. Reactivate the person first."),
	)
}

// AwaitInviteUse waits until it is committed which device an invite admitted. It fails if that is another device, which happens when a
// second node had a copy of the invite ledger. An earlier attempt of the same device may still be undecided.
func (r *Replica) AwaitInviteUse(ctx context.Context, invite record.ID, device record.DeviceID) error {
	const op = "program.admitted"
	err := storewatch.Until(ctx, r.Store, func() (bool, error) {
		used, err := r.Store.Committed(invite)
		if err == nil && used != nil && used.Shown(identity.FieldDevice).AsText() != device.String() {
			err = fault.New(
				enrol.InviteUsed, op,
				i18n.T(
					"cluster.inviteUsed",
					"This invitation was used by another device. Each invitation is valid for one device; ask for a new one.",
				),
			)
		}
		return used != nil, err
	})
	if err != nil && err == ctx.Err() {
		return fault.Wrap(
			err,
			fault.Unavailable,
			op,
			i18n.T(
				"cluster.admissionTimeout",
				"No sync node confirmed this device in time. Try again with the same invitation when the nodes are available.",
			),
		)
	}
	return err
}

// mayClaimPerson reports whether a device may enrol under a person id: the id is unused, or it is that device's person already.
func (r *Replica) mayClaimPerson(_ context.Context, person record.ID, device record.DeviceID) bool {
	state, err := r.Store.View(person)
	if err != nil {
		return false
	}
	if state == nil {
		return true
	}
	known, err := r.Store.View(identity.DeviceRecord(device))
	return err == nil && known != nil && known.Shown(identity.FieldPerson).AsRef() == person
}

// similarNames returns the names of people that resemble name, leaving out the person with the id except.
func (r *Replica) similarNames(name string, except record.ID) []string {
	var names []string
	for offset, total := 0, 1; offset < total; {
		page, err := r.Tables.For(identity.Person).List(query.Request{Order: query.OrderTitle, Offset: offset, Limit: limit.PageRowsMax})
		if err != nil || len(page.Rows) == 0 {
			return names
		}
		for i := range page.Rows {
			if row := &page.Rows[i]; row.ID != except && identity.SimilarNames(row.Title, name) {
				names = append(names, row.Title)
			}
		}
		offset, total = offset+len(page.Rows), page.Total
	}
	return names
}

// Invite creates an invite for one device, with its text and QR code; the site defaults to the operator's. A device that is not a
// sync node needs a grant or the recovery key; see inviteOffline. It fails if the operator may not invite, the person is inactive or
// the site is closed.
func (s *Service) Invite(ctx context.Context, request operations.InviteRequest) (operations.Invite, error) {
	const op = "program.Invite"
	actor := s.replica.operator(ctx)
	principal, _ := site.PrincipalFrom(ctx)
	requested := enrol.InviteRequest{
		Site: cmp.Or(
			request.Site,
			actor.Site,
		), Role: enrol.Role(request.Role), Addresses: s.inviteAddresses(enrol.Role(request.Role)), IssuedBy: actor.Person,
		ValidFor: time.Duration(request.Hours) * time.Hour, IssuedWith: principal.Credential,
	}
	if err := s.replica.Desk.Records().RequireOpenSite(op, requested.Site); err != nil {
		return operations.Invite{}, err
	}
	if request.Person != "" {
		id, err := site.ParseID(strings.TrimSpace(request.Person))
		if err != nil {
			return operations.Invite{}, err
		}
		if s.replica.Desk.IsInactive(id) {
			return operations.Invite{}, errInactiveInvitee(op)
		}
		requested.Person = id
	}
	invite, err := s.issueInvite(ctx, requested, strings.TrimSpace(request.RecoveryKey))
	if err != nil {
		return operations.Invite{}, err
	}
	text, err := invite.Text()
	if err != nil {
		return operations.Invite{}, err
	}
	picture, err := invite.QR()
	if err != nil {
		return operations.Invite{}, err
	}
	id := invite.ID()
	return operations.Invite{
		ID: hex.EncodeToString(id[:]), Text: text,
		QRPNG: base64.StdEncoding.EncodeToString(picture), Role: string(invite.Role), Expires: invite.Expires, Addresses: invite.Addresses,
	}, nil
}

// issueInvite creates an invite and records it in the ledger: on a node if its user may invite, and on a laptop through inviteOffline.
// recoveryKey is "" unless the user entered one, which a node refuses.
func (s *Service) issueInvite(ctx context.Context, request enrol.InviteRequest, recoveryKey string) (enrol.Invite, error) {
	const op = "program.Invite"
	if s.issuer == nil {
		// A laptop's grant was given for its owner, not for whoever shares it.
		if recoveryKey == "" && request.IssuedBy != s.replica.Actor().Person {
			if err := s.checkMayInvite(ctx, op); err != nil {
				return enrol.Invite{}, err
			}
		}
		if err := s.checkInvitee(request); err != nil && recoveryKey == "" && s.checkMayInvite(ctx, op) == nil {
			return enrol.Invite{}, err
		}
		return s.inviteOffline(ctx, request, recoveryKey)
	}
	if err := s.checkMayInvite(ctx, op); err != nil {
		return enrol.Invite{}, err
	}
	if recoveryKey != "" {
		return enrol.Invite{}, fault.New(fault.Invalid, op, i18n.T(
			"cluster.recoveryKeyOnNode",
			"A node creates invitations without the recovery key. If the cluster has no leader, create the invitation on a laptop.",
		))
	}
	if err := s.checkInvitee(request); err != nil {
		return enrol.Invite{}, err
	}
	return s.issuer.Invite(ctx, request)
}

// checkInvitee fails with fault.Forbidden if the issuer of an invite could not create its device's record by hand.
func (s *Service) checkInvitee(request enrol.InviteRequest) error {
	d := s.replica.Desk
	id, err := d.NewID()
	if err != nil {
		return err
	}
	return d.CheckProtectedFacts(d.Views(), record.Draft{Author: request.IssuedBy, Mutations: []record.Mutation{
		{Op: record.OpCreate, Record: id, Kind: identity.Device},
		{Op: record.OpSet, Record: id, Field: identity.FieldRole, Value: record.Text(cmp.Or(string(request.Role), identity.RoleDesktop))},
		{Op: record.OpSet, Record: id, Field: identity.FieldPerson, Value: record.Ref(request.Person)},
	}})
}

// checkMayInvite fails with fault.Forbidden unless the operator may invite devices. A node that belongs to no person always may.
func (s *Service) checkMayInvite(ctx context.Context, op string) error {
	return s.checkMay(ctx, op, policy.DeviceInvite, i18n.T(
		"cluster.inviteForbidden", "Your roles do not allow you to invite devices. Contact an administrator of your site.",
	))
}

// WithdrawInvite withdraws an unused invite that this device created.
func (s *Service) WithdrawInvite(ctx context.Context, id string) error {
	const op = "program.WithdrawInvite"
	raw, err := hex.DecodeString(id)
	if err != nil || len(raw) != len(enrol.InviteID{}) || s.ledger == nil {
		return fault.New(
			enrol.InviteUnknown, op,
			i18n.T("cluster.foreignInvite", "This invitation was not created on this device. Withdraw it on the device that created it."),
		)
	}
	if s.issuer != nil { // a laptop's user may have invited with the recovery key instead of a role
		if err := s.checkMayInvite(ctx, op); err != nil {
			return err
		}
	}
	return s.ledger.Withdraw(ctx, enrol.InviteID(raw))
}

// Invites returns the invites that this device created, without withdrawn and lapsed ones, newest first.
func (s *Service) Invites(ctx context.Context) ([]operations.Invite, error) {
	if s.ledger == nil {
		return []operations.Invite{}, nil
	}
	issued, err := s.ledger.List(ctx)
	if err != nil {
		return nil, err
	}
	invites := make([]operations.Invite, 0, len(issued))
	for _, i := range issued {
		if i.Withdrawn || s.replica.hasLapsed(i) {
			continue
		}
		view := operations.Invite{
			ID: hex.EncodeToString(i.ID[:]), Person: s.replica.PersonRef(i.Person), Role: string(i.Role), Expires: i.Expires,
			Addresses: []string{},
		}
		if !i.UsedAt.IsZero() {
			view.Used = &i.UsedAt
		}
		invites = append(invites, view)
	}
	return invites, nil
}
