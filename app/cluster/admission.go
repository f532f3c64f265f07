package cluster

import (
	"cmp"
	"context"
	"encoding/base64"
	"encoding/hex"
	"time"

	"holdfast/app/api"
	"holdfast/app/storewatch"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/limit"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
)

// admissionTime bounds how long a joining device waits for the cluster to agree that it belongs to it.
const admissionTime = 15 * time.Second

// admitted makes a new device known to the whole cluster before it gets its certificate.
func (s *Replica) admitted(ctx context.Context, a enrol.Admission) error {
	if a.Renewal {
		return nil
	}
	facts := desk.DeviceFacts{Key: a.PublicKey, Name: a.Name, Role: string(a.Role), Site: a.Site(), Person: a.Person, Invite: identity.InviteRecord(a.Invite)}
	if len(a.Addresses) > 0 {
		facts.Address = a.Addresses[0]
	}
	if a.Role == enrol.Node && a.PersonName == "" {
		facts.Person = record.ID{}
	}
	if s.Desk.IsInactive(facts.Person) {
		return inactiveInvitee("program.admitted")
	}
	edit, err := s.Desk.Cluster().Admit(ctx, facts, a.PersonName, s.Tables.For(identity.Person).Len() == 0)
	if fault.Is(err, fault.Conflict) {
		return fault.Wrap(err, enrol.InviteUsed, "program.admitted", fault.SentenceOf(err))
	}
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, admissionTime)
	defer cancel()
	if err := s.AwaitCommit(ctx, edit); err != nil {
		return err
	}
	return s.AwaitInviteUse(ctx, facts.Invite, a.Device)
}

func inactiveInvitee(op string) error {
	return fault.New(desk.PersonInactive, op, "No device can be enrolled for an inactive person. Reactivate the person first.")
}

// AwaitInviteUse waits until the cluster has agreed which device an invite admitted, and fails when that is another one than this: at another node, which had a copy
// of the list of invites. What a device tried before may be undecided still.
func (s *Replica) AwaitInviteUse(ctx context.Context, invite record.ID, device record.DeviceID) error {
	const op = "program.admitted"
	err := storewatch.Until(ctx, s.Store, func() (bool, error) {
		used, err := s.Store.Committed(invite)
		if err == nil && used != nil && used.Shown(identity.FieldDevice).AsText() != device.String() {
			err = fault.New(enrol.InviteUsed, op, "This invite was used by another device. Each invite admits one device; ask for a new one.")
		}
		return used != nil, err
	})
	if err != nil && err == ctx.Err() {
		return fault.Wrap(
			err,
			fault.Unavailable,
			op,
			"No sync node could agree to this device in time. Try again with the same invite when the nodes are back.",
		)
	}
	return err
}

// claimPerson lets a device be a person's whose id nobody has yet.
func (s *Replica) claimPerson(_ context.Context, person record.ID, device record.DeviceID) bool {
	state, err := s.Store.View(person)
	if err != nil {
		return false
	}
	if state == nil {
		return true
	}
	known, err := s.Store.View(identity.DeviceRecord(device))
	return err == nil && known != nil && known.Shown(identity.FieldPerson).AsRef() == person
}

// alike names the people here who have a name like this, but for one of them.
func (s *Replica) alike(name string, but record.ID) []string {
	var names []string
	for offset, total := 0, 1; offset < total; {
		page, err := s.Tables.For(identity.Person).List(query.Request{Order: query.OrderTitle, Offset: offset, Limit: limit.PageRowsMax})
		if err != nil || len(page.Rows) == 0 {
			return names
		}
		for i := range page.Rows {
			if row := &page.Rows[i]; row.ID != but && identity.Alike(row.Title, name) {
				names = append(names, row.Title)
			}
		}
		offset, total = offset+len(page.Rows), page.Total
	}
	return names
}

// Invite makes an invite for one device.
func (sh Admin) Invite(ctx context.Context, wish api.InviteWish) (api.Invite, error) {
	const op = "program.Invite"
	if sh.issuer == nil {
		return api.Invite{}, fault.New(fault.Forbidden, op, "This device cannot invite others: only a sync node can. Make the invite there.")
	}
	if err := sh.mayInvite(op); err != nil {
		return api.Invite{}, err
	}
	actor := sh.replica.operator()
	asked := enrol.InviteWish{
		Site: cmp.Or(
			wish.Site,
			actor.Site,
		), Role: enrol.Role(wish.Role), Addresses: sh.Addresses(), IssuedBy: actor.Person, ValidFor: time.Duration(wish.Hours) * time.Hour,
	}
	if wish.Person != "" {
		id, err := parseID(wish.Person)
		if err != nil {
			return api.Invite{}, err
		}
		if sh.replica.Desk.IsInactive(id) {
			return api.Invite{}, inactiveInvitee(op)
		}
		asked.Person = id
	}
	invite, err := sh.issuer.Invite(ctx, asked)
	if err != nil {
		return api.Invite{}, err
	}
	text, err := invite.Text()
	if err != nil {
		return api.Invite{}, err
	}
	picture, err := invite.QR()
	if err != nil {
		return api.Invite{}, err
	}
	id := invite.ID()
	return api.Invite{
		ID: hex.EncodeToString(id[:]), Text: text,
		QRPNG: base64.StdEncoding.EncodeToString(picture), Role: string(invite.Role), Expires: invite.Expires, Addresses: invite.Addresses,
	}, nil
}

func (sh Admin) mayInvite(op string) error {
	person := sh.replica.operator().Person
	if person == (record.ID{}) {
		return nil
	}
	if may, err := sh.replica.Desk.May(person, []string{policy.DeviceInvite}); err != nil || !may[policy.DeviceInvite] {
		return fault.New(fault.Forbidden, op, "Your roles do not allow you to invite devices. Ask an administrator of your site.")
	}
	return nil
}

// WithdrawInvite takes back an invite that this device made and nobody has used.
func (sh Admin) WithdrawInvite(ctx context.Context, id string) error {
	const op = "program.WithdrawInvite"
	raw, err := hex.DecodeString(id)
	if err != nil || len(raw) != len(enrol.InviteID{}) || sh.ledger == nil {
		return fault.New(enrol.InviteUnknown, op, "This device made no such invite. Take it back where it was made.")
	}
	if err := sh.mayInvite(op); err != nil {
		return err
	}
	return sh.ledger.Withdraw(ctx, enrol.InviteID(raw))
}

// Invites gives the invites that this device made and did not take back, newest first.
func (sh Admin) Invites(ctx context.Context) ([]api.Invite, error) {
	if sh.ledger == nil {
		return []api.Invite{}, nil
	}
	issued, err := sh.ledger.List(ctx)
	if err != nil {
		return nil, err
	}
	invites := make([]api.Invite, 0, len(issued))
	for _, i := range issued {
		if i.Withdrawn {
			continue
		}
		view := api.Invite{ID: hex.EncodeToString(i.ID[:]), Person: sh.replica.PersonRef(i.Person), Role: string(i.Role), Expires: i.Expires, Addresses: []string{}}
		if !i.UsedAt.IsZero() {
			view.Used = &i.UsedAt
		}
		invites = append(invites, view)
	}
	return invites, nil
}
