package workspace_test

import (
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fxamacker/cbor/v2"

	"holdfast/app/api"
	"holdfast/app/apptest"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/waittest"
	"holdfast/backend/itsm/access"
	accessservice "holdfast/backend/itsm/access/service"
	"holdfast/backend/itsm/connection/overview"
	"holdfast/backend/itsm/desktest"
	"holdfast/backend/itsm/monitoring/alert"
	monitoringservice "holdfast/backend/itsm/monitoring/service"
	"holdfast/backend/site/operations"
	"holdfast/sync/enrol"
)

// laptopSite is a site with passkeys and phones, and a laptop of the administrator who also works at the node.
type laptopSite struct {
	phoneSite
	laptop *apptest.App
	admin  string
}

func newLaptopSite(t *testing.T) laptopSite {
	served := serveSite(t, apptest.New(t, apptest.Joinable(), apptest.Frozen()))
	served.origin = strings.Replace(served.origin, "127.0.0.1", "localhost", 1) // Passkeys need a host name.
	s := laptopSite{phoneSite: allowPhones(served), admin: served.Actor().Person.String()}
	s.laptop = s.AddDesktopOf(t, s.Actor().Person)
	s.share(s.laptop)
	return s
}

// share waits until a device and the node have each other's edits.
func (s laptopSite) share(device *apptest.App) {
	device.WaitCommitted(s.t)
	s.sync()
	device.CatchUpWith(s.t, s.App)
	device.AwaitLists(s.t.Context())
}

func pathOf(device *apptest.App) string { return "/sync/devices/" + device.Services().Device.String() }

// revokeLaptop revokes the laptop a minute later, in the default way if as is "", and returns the response.
func (s laptopSite) revokeLaptop(as string) string {
	s.Clock.Advance(time.Minute)
	request := apptest.Fields{"why": "Gone"}
	if as != "" {
		request["as"] = as
	}
	defer s.sync()
	return string(apptest.Post[json.RawMessage](s.t, s.App, pathOf(s.laptop)+"/shut-out", request))
}

func (s laptopSite) reinstate(device *apptest.App) {
	s.Clock.Advance(time.Minute)
	apptest.Post[struct{}](s.t, s.App, pathOf(device)+"/let-in", nil)
	s.sync()
	s.Clock.Advance(time.Minute)
}

// setupPath returns the path of a new setup link.
func (s laptopSite) setupPath(issuer *apptest.App, person string) string {
	return strings.TrimPrefix(apptest.Post[accessservice.SetupLink](s.t, issuer, "/people/"+person+"/setup-link", nil).URL, s.origin)
}

// pairingLink returns the token of a new pairing link for the technician.
func (s laptopSite) pairingLink(issuer *apptest.App) string {
	link := apptest.Post[accessservice.PairingLink](s.t, issuer, "/people/"+s.agent+"/pairing-link", nil)
	return strings.TrimPrefix(link.URL, s.origin+"/phone/#/pair/")
}

// phoneFrom returns a phone of the technician that was paired by an issuer's link.
func (s laptopSite) phoneFrom(issuer *apptest.App) *browser {
	phone, token := s.browser(), s.pairingLink(issuer)
	s.share(issuer)
	phone.pair(token)
	return phone
}

// tokenFrom returns the secret of an API token that an issuer generated.
func (s laptopSite) tokenFrom(issuer *apptest.App, title string) string {
	id := issuer.Create(s.t, "script_token", apptest.Fields{
		"title": title, "acts_as": s.agent, "token_rights": "read", "token_until": s.Clock.Now().AddDate(0, 1, 0).Format(time.RFC3339),
	})
	defer s.share(issuer)
	return apptest.Post[overview.ConnectionSecret](s.t, issuer, "/connections/"+id+"/secret", apptest.Fields{"secret": ""}).Secret
}

// passkeyFrom returns a browser in which the administrator has signed in by creating a passkey with an issuer's setup link.
func (s laptopSite) passkeyFrom(issuer *apptest.App, name string) *browser {
	b, path := s.browser(), s.setupPath(issuer, s.admin)
	s.share(issuer)
	var options struct{ PublicKey struct{ Challenge string } }
	desktest.Must(s.t, json.NewDecoder(b.send(http.MethodPost, path+"/passkey/options", "").Body).Decode(&options))
	id, host := sha256.Sum256([]byte(name)), sha256.Sum256([]byte("localhost"))
	key, err := cbor.Marshal(map[int]any{1: 1, 3: -8, -1: 6, -2: []byte(ed25519.NewKeyFromSeed(id[:])[ed25519.SeedSize:])})
	desktest.Must(s.t, err)
	const userVerifiedWithCredential = 0x45
	data := slices.Concat(host[:], []byte{userVerifiedWithCredential}, make([]byte, 4+16), []byte{0, byte(len(id))}, id[:], key)
	attestation, err := cbor.Marshal(map[string]any{"fmt": "none", "attStmt": map[string]any{}, "authData": data})
	desktest.Must(s.t, err)
	encode := base64.RawURLEncoding.EncodeToString
	client := fmt.Appendf(nil, `{"type":"webauthn.create","challenge":%q,"origin":%q}`, options.PublicKey.Challenge, s.origin)
	b.post(path+"/passkey?name="+name, fmt.Sprintf(
		`{"id":%[1]q,"rawId":%[1]q,"type":"public-key","response":{"clientDataJSON":%q,"attestationObject":%q}}`,
		encode(id[:]), encode(client), encode(attestation),
	), http.StatusOK, "next")
	s.sync()
	return b
}

// api returns the node as the browser's session reaches it.
func (b *browser) api() *apptest.App {
	return b.site.Through(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var body json.RawMessage
		_ = json.NewDecoder(r.Body).Decode(&body) // Some requests and responses have no body.
		response := b.send(r.Method, r.URL.RequestURI(), string(body))
		body = nil
		_ = json.NewDecoder(response.Body).Decode(&body)
		w.WriteHeader(response.StatusCode)
		_, _ = w.Write(body)
	}))
}

// issueEverything lets an issuer create each kind of credential, and returns a function that checks whether they all work.
func (s laptopSite) issueEverything(issuer *apptest.App, name string) (expect func(works bool)) {
	source := s.add(alert.KindSource, apptest.Fields{"title": name})
	s.share(issuer)
	intake := apptest.Post[monitoringservice.SourceToken](s.t, issuer, "/alert-sources/"+source+"/token", nil).Token
	setup, pairing := s.setupPath(issuer, s.agent), s.pairingLink(issuer)
	phone, token, session := s.phoneFrom(issuer), s.tokenFrom(issuer, name), s.passkeyFrom(issuer, name)
	return func(works bool) {
		s.t.Helper()
		status := func(refusal int) int { return map[bool]int{true: http.StatusOK, false: refusal}[works] }
		phone.get(phoneSession, status(http.StatusGone), "")
		session.get("/api/v1/me", status(http.StatusUnauthorized), "")
		s.browser().get(setup, status(http.StatusUnprocessableEntity), "")
		s.browser().post(pairingStart, pairingBody(pairing), status(http.StatusUnprocessableEntity), "")
		s.expectToken(token, works)
		if _, err := s.AuthenticateAlertSource(source, intake); (err == nil) != works {
			s.t.Errorf("the alert source %s should work: %v, but the error is %v", name, works, err)
		}
	}
}

func TestALostLaptopTakesWhatItIssuedWithItForGood(t *testing.T) {
	s := newLaptopSite(t)
	expectDirect := s.issueEverything(s.laptop, "Direct")
	expectIndirect := s.issueEverything(s.passkeyFrom(s.laptop, "Stolen").api(), "Indirect")
	expectConsole := s.issueEverything(s.App, "Console")
	expectUnrelated := s.issueEverything(s.passkeyFrom(s.App, "Own").api(), "Unrelated")
	expectDirect(true)
	expectIndirect(true)

	response := s.revokeLaptop("compromised")
	expectDirect(false)
	expectIndirect(false)
	apptest.AssertContains(t, response, "revokedCredentials", "Phone: Pixel", "Unused setup link", "API token: Indirect", "method: Stolen")
	apptest.AssertOmits(t, response, "Console", "Unrelated")
	s.WaitForText(t, pathOf(s.laptop)+"/credentials", `"credentials":[]`)
	s.expectPhones(2, 2)

	s.reinstate(s.laptop)
	expectDirect(false)
	expectIndirect(false)
	expectConsole(true)
	expectUnrelated(true)
}

func TestAReplacedLaptopKeepsWhatItIssuedUntilItTurnsOutToBeLost(t *testing.T) {
	s := newLaptopSite(t)
	expect := s.issueEverything(s.laptop, "Kept")
	apptest.AssertContains(t, s.revokeLaptop("left"), "keptCredentials", "API token: Kept")
	expect(true)
	apptest.AssertContains(t, s.revokeLaptop(""), "revokedCredentials", "API token: Kept")
	expect(false)
	apptest.AssertContains(t, s.revokeLaptop("left"), `"shutOut":"compromised"`)
}

func TestWhatAThiefIssuedOfflineIsRevokedWhenTheLaptopIsReinstated(t *testing.T) {
	s := newLaptopSite(t)
	s.laptop.GoOffline(t)
	s.revokeLaptop("compromised")
	s.Clock.Advance(time.Minute)
	thiefs := s.setupPath(s.laptop, s.admin)
	s.reinstate(s.laptop)
	s.laptop.GoOnline(t)
	s.share(s.laptop)
	s.browser().get(thiefs, http.StatusUnprocessableEntity, "has expired")
	s.phoneFrom(s.laptop).get(phoneSession, http.StatusOK, "")
}

func TestWhatANodeIssuedWithoutNotingTheSignInIsRevokedWithAnyOfItsAuthorsMethods(t *testing.T) {
	s := newLaptopSite(t)
	// The unfiltered desk saves the edit alone, as earlier releases did.
	issue := func(title string) string {
		id, _ := s.issueToken(s.App, title)
		token := s.Record(t, id)
		secret := access.FormatToken(token.ID, title)
		s.CommitMutations(t, token.ID, token.SetMutation(alert.FieldToken, alert.HashToken(secret)))
		return secret
	}
	earlier := issue("Earlier")
	s.Clock.Advance(time.Minute)
	s.passkeyFrom(s.laptop, "Stolen")
	later := issue("Later")
	s.revokeLaptop("compromised")
	s.expectToken(earlier, true)
	s.expectToken(later, false)
}

func TestInvitationsAndDevicesFromALostLaptopsPasskeyAreRevoked(t *testing.T) {
	s := newLaptopSite(t)
	session := s.passkeyFrom(s.laptop, "Stolen").api()
	invite := func() string {
		return apptest.Post[operations.Invite](
			t, session, "/sync/invites", operations.InviteRequest{Role: "desktop", Person: s.admin, Hours: 1},
		).Text
	}
	invited, unused, colleague := s.OpenFolder(t, t.TempDir()), invite(), s.AddDesktop(t, "Ben")
	_, err := invited.Join(t.Context(), api.JoinOptions{Invite: invite(), Device: "Unknown laptop"})
	desktest.Must(t, err)
	s.share(invited)
	phone := s.phoneFrom(invited)
	isRevoked := func(device *apptest.App) bool {
		return slices.ContainsFunc(apptest.Get[api.Devices](t, s.App, "/sync/devices").Devices, func(d operations.Device) bool {
			return d.ID == device.Services().Device.String() && d.RevokedAs == "compromised"
		})
	}

	response := s.revokeLaptop("compromised")
	phone.get(phoneSession, http.StatusGone, "")
	if _, err = s.OpenFolder(t, t.TempDir()).Join(t.Context(), api.JoinOptions{Invite: unused}); !fault.Is(err, enrol.InviteUnknown) {
		t.Fatalf("joining: %v", err)
	}
	apptest.AssertContains(t, response, "Invited device: Unknown laptop")
	waittest.True(t, "the invited device to be revoked", func() bool { return isRevoked(invited) })

	s.reinstate(invited)
	if pending := accessservice.LostDeviceRevocations(s.Desk().CommittedRecords()); isRevoked(invited) || isRevoked(colleague) ||
		len(pending) > 0 {
		t.Errorf("the reinstated device or the colleague's is revoked, or will be by %+v", pending)
	}
}

func TestALostLaptopsSignInCodesAndTheirPINsAreRevoked(t *testing.T) {
	s := newLaptopSite(t)
	shared, other := s.AddDesktop(t, "Ben"), s.person("user2", "technician")
	s.share(s.laptop)
	choice := func(issuer *apptest.App, person, pin string) apptest.Fields {
		code := apptest.Post[api.IssuedSignInCode](t, issuer, pathOf(shared)+"/people/"+person+"/code", nil).Code
		s.share(issuer)
		s.share(shared)
		return apptest.Fields{"person": person, "pin": pin, "code": code}
	}
	unused := choice(s.laptop, other, "83920571")
	apptest.Post[struct{}](t, shared, "/sign-in/pin", choice(s.laptop, s.agent, "83920571"))
	phone := s.phoneFrom(shared)

	s.revokeLaptop("compromised")
	shared.CatchUpWith(t, s.App)
	if user := apptest.Get[api.LocalSignIn](t, shared, "/sign-in").User; user != "" {
		t.Fatalf("%s is still signed in", user)
	}
	shared.AssertRefused(t, "/sign-in", apptest.Fields{"person": s.agent, "pin": "83920571"}, "no PIN")
	shared.AssertRefused(t, "/sign-in/pin", apptest.Fields{"person": s.agent, "pin": "17502938", "current": "83920571"}, "code is wrong")
	shared.AssertRefused(t, "/sign-in/pin", unused, "code is wrong")
	phone.get(phoneSession, http.StatusGone, "")

	s.Clock.Advance(time.Minute)
	apptest.Post[struct{}](t, shared, "/sign-in/pin", choice(s.App, s.agent, "17502938"))
	s.phoneFrom(shared).get(phoneSession, http.StatusOK, "")
}
