package program

import (
	"bytes"
	"crypto/rand"
	"encoding/base64"
	"encoding/hex"
	"io/fs"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/desk/membership"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
	"holdfast/sync/enrol"
)

// spareSite is a site with one node, the authorised laptop of its administrator Ana, and the laptop of the technician Ben.
type spareSite struct {
	*testing.T
	node, ana, ben *Program
	recoveryKey    string
	log            *os.File // of all devices
}

func newSpareSite(t *testing.T) *spareSite {
	t.Parallel()
	log, err := os.Create(filepath.Join(t.TempDir(), "log"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = log.Close() })
	s := &spareSite{T: t, log: log}
	s.node = s.open(t.TempDir(), Node)
	if _, err := s.node.CreateSite(t.Context(), site.SiteOptions{Name: "Lyon office", Code: "LYO", Person: "Ana"}); err != nil {
		t.Fatal(err)
	}
	if s.recoveryKey, err = s.node.Parts().Cluster.RecoveryKey(t.Context(), false); err != nil {
		t.Fatal(err)
	}
	s.ana = s.join(s.invite(s.node, s.node, ""), "Ana's laptop")
	s.ben = s.join(inviteFor(t, s.node, "desktop"), "Ben's laptop")
	s.setMayAdmit(s.node, s.ana, true)
	waittest.Equal(t, "how Ana's laptop invites", "authorised_device", s.ana.Parts().Cluster.InviteMethod)
	waitCommitted(t, s.node)
	waitCaughtUp(t, s.ana, s.node)
	waitCaughtUp(t, s.ben, s.node)
	return s
}

func (s *spareSite) open(folder string, role Role) *Program {
	s.Helper()
	logger := slog.New(slog.NewTextHandler(s.log, &slog.HandlerOptions{Level: slog.LevelDebug}))
	p, err := openWith(s.T, Config{Data: folder, Version: "test", Listen: "127.0.0.1:0", Role: role, Log: logger})
	if err != nil {
		s.Fatal(err)
	}
	s.Cleanup(func() { _ = p.Close() }) // a second close does nothing
	return p
}

// invite creates an invite on a device for the person of another.
func (s *spareSite) invite(on, forUserOf *Program, recoveryKey string) string {
	s.Helper()
	request := operations.InviteRequest{Role: "desktop", Person: forUserOf.site.actor().Person.String(), RecoveryKey: recoveryKey}
	return callAPIAndDecode[operations.Invite](s.T, on, http.MethodPost, "/sync/invites", request).Text
}

func (s *spareSite) join(invite, name string) *Program {
	s.Helper()
	p := s.open(s.TempDir(), Desktop)
	if _, err := p.Join(s.Context(), api.JoinOptions{Invite: invite, Person: "Ben", Device: name}); err != nil {
		s.Fatal(err)
	}
	return p
}

func (s *spareSite) setMayAdmit(on, device *Program, allowed bool) {
	s.Helper()
	callAPIAndDecode[api.Devices](s.T, on, http.MethodPost, devicePath(device, "may-admit"), api.MayAdmitRequest{Allowed: allowed})
}

func devicePath(device *Program, action string) string {
	return "/sync/devices/" + device.folder.Device.ID().String() + "/" + action
}

// restartNode starts the closed node again, and lets the running devices dial it at once.
func (s *spareSite) restartNode(running ...*Program) {
	s.node = s.open(s.node.config.Data, Node)
	for _, p := range running {
		p.site.cluster.Syncer().Retry()
	}
}

// listed returns a device as another one lists it, or the zero value.
func (s *spareSite) listed(on, device *Program) operations.Device {
	for _, d := range callAPIAndDecode[api.Devices](s.T, on, http.MethodGet, "/sync/devices", nil).Devices {
		if d.ID == device.folder.Device.ID().String() {
			return d
		}
	}
	return operations.Device{}
}

// expectRefusal checks that a POST request fails with a code and a part of its message.
func (s *spareSite) expectRefusal(on *Program, path string, request any, code fault.Code, message string) {
	s.Helper()
	answer := callAPI(s.T, on, http.MethodPost, path, request)
	if body := answer.Body.String(); !strings.Contains(body, `"`+string(code)+`"`) || !strings.Contains(body, message) {
		s.Errorf("got %d %s, want %s and %q", answer.Code, body, code, message)
	}
}

func (s *spareSite) awaitRefusedByAll(spare *Program) {
	s.Helper()
	waittest.True(s.T, "every peer to refuse the spare laptop", func() bool {
		spare.site.cluster.Syncer().Retry()
		peers := spare.Services().Sync.Status().Peers
		return !slices.ContainsFunc(peers, func(p site.Peer) bool { return p.Connected }) &&
			slices.ContainsFunc(peers, func(p site.Peer) bool { return p.Error != nil && p.Error.Code == string(enrol.DeviceRevoked) })
	})
}

func (s *spareSite) awaitOutcome(edit record.EditID) (outcome *record.Outcome) {
	s.Helper()
	waittest.True(s.T, "the leader's decision", func() (decided bool) {
		outcome, decided = s.node.Store().Outcome(edit)
		return decided
	})
	return outcome
}

func (s *spareSite) creationOf(on *Program, id record.ID) record.Origin {
	s.Helper()
	state, err := on.Store().View(id)
	if err != nil || state == nil {
		s.Fatalf("record %s is missing: %v", id, err)
	}
	return state.Created
}

// awaitExchange waits until a spare laptop has an ordinary certificate. It asks again itself, instead of waiting for the next retry.
func (s *spareSite) awaitExchange(spare *Program) {
	s.Helper()
	waittest.For(s.T, "an ordinary certificate", func() (any, bool) {
		err := spare.site.cluster.RenewCertificate(s.Context())
		return err, err == nil && !spare.site.replica.Trust.Identity().IsProvisional()
	})
}

func TestSpareLaptopsJoinWithoutANode(t *testing.T) {
	s := newSpareSite(t)
	ana, ben := s.ana.site.actor().Person, s.ben.site.actor().Person
	before := createTentativeTicket(t, s.node)
	waitCommitted(t, s.node)
	waitCaughtUp(t, s.ana, s.node)
	closeProgram(t, s.node)

	first := s.join(s.invite(s.ana, s.ben, ""), "Spare 1")
	second := s.join(s.invite(s.ben, s.ben, s.recoveryKey), "Spare 2")
	closeProgram(t, first)
	first = s.open(first.config.Data, Desktop)
	tickets := map[*Program]record.ID{}
	for _, spare := range []*Program{first, second} {
		waitForRecord(t, spare, before)
		tickets[spare] = createTentativeTicket(t, spare)
		waitForRecord(t, s.ana, tickets[spare])
		waittest.True(t, "the spare laptop to be listed as provisional", func() bool { return s.listed(s.ana, spare).Provisional })
	}
	if devices, err := s.ana.site.replica.ProvisionalDevices(); err != nil || len(devices) != 2 {
		t.Errorf("the provisional devices are %v: %v", devices, err)
	}
	chained := operations.InviteRequest{Role: "desktop", Person: ben.String(), RecoveryKey: s.recoveryKey}
	s.expectRefusal(first, "/sync/invites", chained, fault.Forbidden, "is provisional")
	s.expectRefusal(s.ana, devicePath(first, "may-admit"), api.MayAdmitRequest{Allowed: true}, fault.Invalid, "nor provisional")
	waitForRecord(t, second, identity.DeviceRecord(second.folder.Device.ID()))
	closeProgram(t, s.ben) // the spare laptop relays its own admission
	s.checkKeepsNoSecret(s.ben)

	s.restartNode(s.ana, first, second)
	for spare, want := range map[*Program]struct {
		by     record.ID
		on     *Program
		method string
	}{first: {ana, s.ana, "authorised_device"}, second: {ben, s.ben, "recovery_key"}} {
		if outcome := s.awaitOutcome(s.creationOf(spare, tickets[spare]).Edit); outcome.Result != record.Applied {
			t.Fatalf("the spare laptop's ticket is %+v", outcome)
		}
		if author := s.creationOf(s.node, tickets[spare]).Author; author != ben {
			t.Errorf("the ticket was committed for %s, want Ben", author)
		}
		got := s.listed(s.node, spare)
		if got.Provisional || !got.Revoked.IsZero() || got.AdmittedBy.ID != want.by.String() || got.AdmittedWith != want.method ||
			got.AdmittedOn != want.on.folder.Device.ID().String() || got.Person.ID != ben.String() {
			t.Errorf("the node lists %+v", got)
		}
		if author := s.creationOf(s.node, identity.DeviceRecord(spare.folder.Device.ID())).Author; author != want.by {
			t.Errorf("the history attributes the admission to %s, want %s", author, want.by)
		}
		waittest.True(t, "the certificate exchange", func() bool { return !spare.site.replica.Trust.Identity().IsProvisional() })
	}
	closeProgram(t, first)
	if own := s.open(first.config.Data, Desktop).site.replica.Trust.Identity(); own.IsProvisional() || own.Person != ben {
		t.Errorf("after a restart the certificate says %+v", own)
	}
}

// checkKeepsNoSecret checks that neither the recovery key nor the authority is in a closed laptop's folder, and no key in the logs.
func (s *spareSite) checkKeepsNoSecret(laptop *Program) {
	s.Helper()
	_, err := enrol.LoadAuthority(laptop.folder.Path("device", "authority"), laptop.folder.Device, rand.Reader)
	if !fault.Is(err, fault.NotFound) {
		s.Errorf("loading the authority on the laptop: %v", err)
	}
	for _, root := range []string{laptop.config.Data, s.log.Name()} {
		if err := filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
			if err != nil || !entry.Type().IsRegular() {
				return err
			}
			content, err := os.ReadFile(path)
			if bytes.Contains(content, []byte(s.recoveryKey)) {
				s.Errorf("%s contains the recovery key", path)
			}
			return err
		}); err != nil {
			s.Fatal(err)
		}
	}
}

func TestASpareLaptopIsRevokedDuringTheOutage(t *testing.T) {
	s := newSpareSite(t)
	closeProgram(t, s.node)
	spare := s.join(s.invite(s.ana, s.ben, ""), "Spare")
	id := identity.DeviceRecord(spare.folder.Device.ID())
	waitForRecord(t, s.ben, id)

	// A technician's revocation does not count, even if it claims to be the administrator's.
	for _, author := range []record.ID{s.ben.site.actor().Person, s.ana.site.actor().Person} {
		if _, err := s.ben.Store().Append(t.Context(), record.Draft{
			Space: record.Organisation, Author: author, Action: "revoke",
			Mutations: []record.Mutation{{Op: record.OpSet, Record: id, Field: identity.FieldRevoked, Value: record.Text("Mine")}},
		}); err != nil {
			t.Fatal(err)
		}
	}
	if status := s.ben.site.replica.Trust.StatusOfPeer(spare.site.replica.Trust.Identity()); status != enrol.Active {
		t.Fatalf("after a technician's revocation the status is %v", status)
	}

	revocation := operations.RevokeDeviceRequest{As: identity.Compromised, Why: "Left on the train"}
	callAPIAndDecode[api.Devices](t, s.ana, http.MethodPost, devicePath(spare, "shut-out"), revocation)
	s.awaitRefusedByAll(spare)

	s.restartNode(s.ana, s.ben)
	waittest.True(t, "the revocation to be committed", func() bool { return s.node.site.replica.Trust.Revoked(record.DeviceID(id)) })
	if err := spare.site.cluster.RenewCertificate(t.Context()); !fault.Is(err, enrol.DeviceRevoked) {
		t.Errorf("exchanging the certificate: %v", err)
	}
}

func TestALostLaptopsSpareLaptopsAreRevokedExceptTheOneThatRevokesIt(t *testing.T) {
	s := newSpareSite(t)
	unknown, own := s.join(s.invite(s.ana, s.ben, ""), "Unknown"), s.join(s.invite(s.ana, s.ana, ""), "Ana's spare")
	s.awaitExchange(unknown)
	s.awaitExchange(own)
	waitCaughtUp(t, own, s.node)
	request := operations.RevokeDeviceRequest{As: identity.Compromised, Why: "Stolen"}
	callAPIAndDecode[api.Devices](t, own, http.MethodPost, devicePath(s.ana, "shut-out"), request)
	waittest.Equal(t, "how the spare laptop is revoked", identity.Compromised, func() string { return s.listed(s.node, unknown).RevokedAs })
	waitCommitted(t, s.node)
	if got := s.listed(s.node, own); got.RevokedAs != "" {
		t.Errorf("the revoking laptop is listed as %+v", got)
	}
}

func TestTheLeaderRecordsARefusedSpareLaptopAsRevoked(t *testing.T) {
	for name, c := range map[string]struct {
		act          func(*spareSite)
		as, why, got string
	}{
		"authorisation withdrawn": {
			func(s *spareSite) { s.setMayAdmit(s.node, s.ana, false) }, identity.Left, "no longer authorised", desk.DeviceRevoked,
		},
		"admitting laptop stolen": {
			func(s *spareSite) {
				request := operations.RevokeDeviceRequest{As: identity.Compromised, Why: "Stolen"}
				callAPIAndDecode[api.Devices](s.T, s.node, http.MethodPost, devicePath(s.ana, "shut-out"), request)
			},
			identity.Compromised, "admitting laptop is revoked", desk.DeviceCompromised,
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSpareSite(t)
			callAPIAndDecode[site.SyncStatus](t, s.node, http.MethodPost, "/sync/pause", nil)
			spare := s.join(s.invite(s.ana, s.ben, ""), "Spare")
			ticket := createTentativeTicket(t, spare)
			waitForRecord(t, s.ben, ticket)
			waitForRecord(t, s.ben, identity.DeviceRecord(spare.folder.Device.ID()))
			edit := s.creationOf(spare, ticket).Edit
			c.act(s)
			waitCommitted(t, s.node)
			callAPIAndDecode[site.SyncStatus](t, s.node, http.MethodPost, "/sync/resume", nil)
			s.ben.site.cluster.Syncer().Retry()

			if outcome := s.awaitOutcome(edit); outcome.Result != record.Parked || outcome.Reason.Code != c.got {
				t.Fatalf("the spare laptop's ticket is %+v", outcome)
			}
			if got := s.listed(s.node, spare); got.RevokedAs != c.as || !strings.Contains(got.Revoked.String(), c.why) {
				t.Errorf("the node lists %+v", got)
			}
			if err := spare.site.cluster.RenewCertificate(t.Context()); !fault.Is(err, enrol.DeviceRevoked) {
				t.Errorf("exchanging the certificate: %v", err)
			}
			callAPIAndDecode[api.Devices](t, s.node, http.MethodPost, devicePath(spare, "let-in"), nil)
			s.awaitExchange(spare)
		})
	}
}

// unrecordedSpare returns a device with a provisional certificate from Ana's laptop that no edit records, as after losing that laptop.
func (s *spareSite) unrecordedSpare(grant []byte, person record.ID, at time.Time) (*enrol.Device, *enrol.Membership) {
	s.Helper()
	device, err := enrol.NewDevice(rand.Reader)
	if err != nil {
		s.Fatal(err)
	}
	membership := *s.ana.site.replica.Trust.Membership()
	spare := enrol.Identity{Cluster: membership.Cluster, Role: enrol.Desktop, Name: "Spare", Person: person, Sites: []string{"LYO"}}
	membership.Certificate, err = enrol.IssueProvisional(s.ana.folder.Device, grant, spare, device.PublicKey(), at, rand.Reader)
	if err != nil {
		s.Fatal(err)
	}
	return device, &membership
}

func (s *spareSite) anasGrant() []byte {
	s.Helper()
	state, err := s.ana.Store().Committed(identity.DeviceRecord(s.ana.folder.Device.ID()))
	if err != nil {
		s.Fatal(err)
	}
	grant, err := base64.StdEncoding.DecodeString(state.Text(identity.FieldAdmissionGrant))
	if err != nil {
		s.Fatal(err)
	}
	return grant
}

func TestAdmissionWithoutANodeIsRefused(t *testing.T) {
	s := newSpareSite(t)
	ben, grant := s.ben.site.actor().Person, s.anasGrant()
	otherKey, err := enrol.NewRecoveryKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	nobody := record.ID{15: 1}
	for _, c := range []struct {
		on      *Program
		request operations.InviteRequest
		code    fault.Code
		message string
	}{
		{s.ben, operations.InviteRequest{Role: "desktop", Person: ben.String()}, fault.Forbidden, "not authorised"},
		{s.ben, operations.InviteRequest{Role: "desktop", Person: ben.String(), RecoveryKey: otherKey.Text()}, enrol.RecoveryKeyWrong, ""},
		{s.ben, operations.InviteRequest{Role: "desktop", Person: ben.String(), RecoveryKey: "HK1-typo"}, enrol.NotARecoveryKey, ""},
		{s.node, operations.InviteRequest{Role: "desktop", RecoveryKey: s.recoveryKey}, fault.Invalid, "on a laptop"},
		{s.ana, operations.InviteRequest{Role: "node", Person: ben.String()}, fault.Invalid, "only a desktop"},
		{s.ana, operations.InviteRequest{Role: "desktop"}, fault.Invalid, "existing person"},
		{s.ana, operations.InviteRequest{Role: "desktop", Person: nobody.String()}, fault.Forbidden, "has a role"},
		{s.ana, operations.InviteRequest{Role: "desktop", Person: ben.String(), Site: "BER"}, fault.Forbidden, "own sites"},
	} {
		s.expectRefusal(c.on, "/sync/invites", c.request, c.code, c.message)
	}
	allow := api.MayAdmitRequest{Allowed: true}
	s.expectRefusal(s.ben, devicePath(s.ben, "may-admit"), allow, fault.Forbidden, "Your roles")
	s.expectRefusal(s.ana, devicePath(s.ben, "may-admit"), allow, fault.Invalid, "laptop")
	s.expectRefusal(s.ana, devicePath(s.node, "may-admit"), allow, fault.Invalid, "Only a desktop")

	// exchange presents a certificate that no edit records to the node, which must record the admission itself.
	exchange := func(person record.ID, issued time.Time) (*record.State, error) {
		device, membership := s.unrecordedSpare(grant, person, issued)
		applicant := enrol.Applicant{Device: device, Wall: time.Now, Random: rand.Reader}
		_, refusal := applicant.Renew(t.Context(), membership, s.node.site.cluster.Addresses())
		state, err := s.node.Store().Committed(identity.DeviceRecord(device.ID()))
		if err != nil {
			t.Fatal(err)
		}
		return state, refusal
	}
	expectRevoked := func(why string, person record.ID, issued time.Time) {
		t.Helper()
		state, err := exchange(person, issued)
		if !fault.Is(err, enrol.DeviceRevoked) || state == nil || !strings.Contains(state.Text(identity.FieldRevoked), why) {
			t.Errorf("want a device that is revoked as %q, got %+v: %v", why, state, err)
		}
	}
	if state, err := exchange(ben, time.Now()); err != nil || state == nil || state.Ref(identity.FieldPerson) != ben {
		t.Errorf("a lost admission is recorded as %+v: %v", state, err)
	}
	expectRevoked("expired", ben, time.Now().Add(-enrol.ProvisionalValidity-time.Minute))
	expectRevoked("has a role", nobody, time.Now())

	// Once the authorisation is withdrawn, an open invite admits nobody, and peers refuse what the old grant signs.
	open := s.invite(s.ana, s.ben, "")
	s.setMayAdmit(s.ana, s.ana, false)
	if _, err := s.open(t.TempDir(), Desktop).Join(t.Context(), api.JoinOptions{Invite: open}); !fault.Is(err, fault.Forbidden) {
		t.Errorf("joining after the withdrawal: %v", err)
	}
	waitCommitted(t, s.ana)
	_, membership := s.unrecordedSpare(grant, ben, time.Now())
	trust := s.node.site.replica.Trust
	if spare, err := trust.Verify(membership.Certificate); err != nil || trust.StatusOfPeer(spare) != enrol.Revoked {
		t.Errorf("the node accepts a peer under a withdrawn grant: %v", err)
	}
	for range 30 {
		expectRevoked("no longer authorised", ben, time.Now())
	}
	if state, err := exchange(ben, time.Now()); !fault.Is(err, enrol.DeviceRevoked) || state != nil {
		t.Errorf("the 33rd refused device is recorded as %+v: %v", state, err)
	}
}

func TestTheLeaderParksAnAdmissionThatDiffersFromItsCertificate(t *testing.T) {
	s := newSpareSite(t)
	ana, ben := s.ana.site.actor().Person, s.ben.site.actor().Person
	device, spare := s.unrecordedSpare(s.anasGrant(), ben, time.Now())
	id := identity.DeviceRecord(device.ID())
	genuine := func() record.Draft {
		draft := record.Draft{Space: record.Organisation, Author: ana, Action: membership.ActionAdmitOffline}
		draft.Mutations = []record.Mutation{{Op: record.OpCreate, Record: id, Kind: identity.Device}}
		for _, field := range []record.Pair{
			{Field: identity.FieldPerson, Value: record.Ref(ben)},
			{Field: identity.FieldRole, Value: record.Text(identity.RoleDesktop)},
			{Field: identity.FieldAdmissionCertificate, Value: record.Text(base64.StdEncoding.EncodeToString(spare.Certificate))},
			{Field: identity.FieldTitle, Value: record.Text("Spare")},
			{Field: identity.FieldSite, Value: record.Text("LYO")},
			{Field: identity.FieldKey, Value: record.Text(hex.EncodeToString(device.PublicKey()))},
			{Field: identity.FieldAdmittedBy, Value: record.Ref(ana)},
			{Field: identity.FieldAdmittedOn, Value: record.Text(s.ana.folder.Device.ID().String())},
			{Field: identity.FieldAdmittedWith, Value: record.Text("authorised_device")},
		} {
			draft.Mutations = append(draft.Mutations, record.Mutation{Op: record.OpSet, Record: id, Field: field.Field, Value: field.Value})
		}
		return draft
	}
	submit := func(on *Program, draft record.Draft) *record.Outcome {
		ids, err := on.Store().Append(t.Context(), draft)
		if err != nil {
			t.Fatal(err)
		}
		return s.awaitOutcome(ids[0])
	}
	ordinary := record.Text(base64.StdEncoding.EncodeToString(s.ben.site.replica.Trust.Membership().Certificate))
	for name, c := range map[string]struct {
		on     *Program
		change func(*record.Draft)
	}{
		"another person":          {s.ana, func(d *record.Draft) { d.Mutations[1].Value = record.Ref(ana) }},
		"a node":                  {s.ana, func(d *record.Draft) { d.Mutations[2].Value = record.Text(identity.RoleNode) }},
		"no certificate":          {s.ana, func(d *record.Draft) { d.Mutations[3].Value = record.Text("none") }},
		"an ordinary certificate": {s.ana, func(d *record.Draft) { d.Mutations[3].Value = ordinary }},
		"another author":          {s.ana, func(d *record.Draft) { d.Author = ben }},
		"the system as author":    {s.ana, func(d *record.Draft) { d.Author = record.ID{} }},
		"an imported author":      {s.ana, func(d *record.Draft) { d.Mutations[1].By = ben }},
		"another laptop":          {s.ben, func(*record.Draft) {}},
		"an ordinary creation":    {s.ana, func(d *record.Draft) { d.Action = "create" }},
		"a further field": {s.ana, func(d *record.Draft) {
			d.Mutations = append(d.Mutations, record.Mutation{
				Op: record.OpSet, Record: id, Field: identity.FieldMayAdmit, Value: record.Flag(true),
			})
		}},
		"a further record": {s.ana, func(d *record.Draft) {
			d.Mutations = append(d.Mutations, record.Mutation{
				Op: record.OpAdd, Record: ben, Field: identity.FieldRoles, Value: record.Text(membership.RoleAdministrator),
			})
		}},
	} {
		draft := genuine()
		c.change(&draft)
		if outcome := submit(c.on, draft); outcome.Result != record.Parked || outcome.Reason.Code != string(desk.ReasonInvalidAdmission) {
			t.Errorf("%s: the outcome is %+v", name, outcome)
		}
	}
	if outcome := submit(s.ana, genuine()); outcome.Result != record.Applied || len(outcome.Writes) == 0 {
		t.Errorf("the genuine admission is %+v", outcome)
	}
	if outcome := submit(s.ana, genuine()); outcome.Result != record.Applied || len(outcome.Writes) > 0 {
		t.Errorf("its duplicate is %+v", outcome)
	}
}

func TestAGrantIsRenewedAndExpires(t *testing.T) {
	s := newSpareSite(t)
	until := *s.listed(s.node, s.ana).MayAdmitUntil
	reopen := func(p *Program, ahead time.Duration) *Program {
		closeProgram(t, p)
		config := Config{Data: p.config.Data, Version: "test", Listen: "127.0.0.1:0", Role: p.config.Role, Log: p.config.Log}
		config.Wall = func() time.Time { return time.Now().Add(ahead) }
		reopened, err := openWith(t, config)
		if err != nil {
			t.Fatal(err)
		}
		return reopened
	}
	if method := reopen(s.ana, enrol.GrantValidity+time.Minute).Parts().Cluster.InviteMethod(); method != "recovery_key" {
		t.Errorf("with an expired grant the laptop invites by %q", method)
	}
	node := reopen(s.node, enrol.GrantValidity/2)
	later := until.Add(enrol.GrantValidity / 3)
	waittest.True(t, "a renewed grant", func() bool { return s.listed(node, s.ana).MayAdmitUntil.After(later) })
}
