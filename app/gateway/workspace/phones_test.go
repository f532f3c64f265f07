package workspace_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/app/apptest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/access"
	accessservice "holdfast/backend/itsm/access/service"
	"holdfast/backend/site"
)

const (
	phoneSession  = "/api/v1/phone/session"
	pairingStart  = "/api/v1/phone/pairing/start"
	pairingFinish = "/api/v1/phone/pairing/finish"
	unpair        = "/api/v1/phone/unpair"
	wiped         = "/api/v1/phone/wiped"
)

// phoneSite is a site that allows phones, with a technician.
type phoneSite struct {
	*testSite
	access, agent string
}

func newPhoneSite(t *testing.T) phoneSite {
	apptest.Parallel(t)
	return allowPhones(serveSite(t, apptest.New(t, apptest.Frozen())))
}

func allowPhones(s *testSite) phoneSite {
	access := s.add("browser_access", apptest.Fields{"title": "Holdfast", "url": s.origin, "allow_phones": true})
	return phoneSite{s, access, s.person("user1", "technician")}
}

// pairingToken creates a pairing link for a person and returns its token.
func (s phoneSite) pairingToken(person string) string {
	link := apptest.Post[accessservice.PairingLink](s.t, s.InBrowser(person), "/people/"+person+"/pairing-link", nil)
	return strings.TrimPrefix(link.URL, s.origin+"/phone/#/pair/")
}

func pairingBody(token string) string { return fmt.Sprintf(`{"token":%q,"name":" Pixel "}`, token) }

// pair uses a pairing link and returns the phone's cookie.
func (b *browser) pair(token string) *http.Cookie {
	b.site.t.Helper()
	b.post(pairingStart, pairingBody(token), http.StatusOK, `"paired":false,"person":"Person user`)
	response := b.send(http.MethodPost, pairingFinish, pairingBody(token))
	b.expect(response, http.StatusOK, `"paired":true`)
	return response.Cookies()[0]
}

// pairedPhone returns a new phone of the technician, and its record's id.
func (s phoneSite) pairedPhone() (*browser, string) {
	s.t.Helper()
	b := s.browser()
	return b, access.TokenRecord(b.pair(s.pairingToken(s.agent)).Value).String()
}

// expectPhones checks how many phones are listed, and how many of the technician's are active.
func (s phoneSite) expectPhones(listed, active int) {
	s.t.Helper()
	s.sync()
	all := apptest.Get[accessservice.PairedPhones](s.t, s.App, "/phones").Phones
	own := accessservice.ActivePhones(s.Desk().Records(), uuid.MustParse(s.agent), s.Clock.Now())
	if len(all) != listed || len(own) != active {
		s.t.Errorf("%d phones are listed and %d are active, want %d and %d", len(all), len(own), listed, active)
	}
}

func TestPhonesAreOffUntilAnAdministratorAllowsThem(t *testing.T) {
	apptest.Parallel(t)
	s := serveSite(t, apptest.New(t, apptest.Frozen()))
	b, manager, requester := s.browser(), s.person("user2", "service-manager"), s.person("user3", "requester")
	b.get("/phone/", http.StatusNotFound, "")
	b.get(phoneSession, http.StatusServiceUnavailable, "unavailable")
	apptest.AssertContains(t, s.Body(t, "/phones"), `"missing":"browserAccess"`)

	access := s.add("browser_access", apptest.Fields{"title": "Holdfast", "url": s.origin})
	b.get("/phone/", http.StatusServiceUnavailable, "turned off")
	b.post(pairingStart, "{}", http.StatusServiceUnavailable, "phones_off")
	apptest.AssertContains(t, s.Body(t, "/phones"), `"missing":"phones"`)
	s.AssertRefused(t, "/people/"+manager+"/pairing-link", nil, "allow phones")
	settings := apptest.Fields{"allow_phones": true, "phone_restricted": true, "phone_push": true, "phone_session_days": 90}
	for field, value := range settings {
		s.As(manager).AssertRefused(t, "/records/"+access+"/changes", set(field, value), "Administrator")
	}
	for _, days := range []int{0, 366} {
		s.AssertRefused(t, "/records/"+access+"/changes", set("phone_session_days", days), "between 1 and 365")
	}

	s.edit(access, "set", "allow_phones", true)
	b.get(phoneSession, http.StatusUnauthorized, "not paired")
	s.AssertRefused(t, "/people/"+requester+"/pairing-link", nil, "agent or approver role")
	s.As(manager).AssertRefused(t, "/people/"+s.Actor().Person.String()+"/pairing-link", nil, "Only an administrator")
}

func TestPhoneCookieOpensOnlyThePhoneAPI(t *testing.T) {
	s := newPhoneSite(t)
	b, token := s.browser(), s.pairingToken(s.agent)
	cookie, id := b.pair(token), access.TokenRecord(token)
	if cookie.Name != "__Host-holdfast_phone" || !cookie.HttpOnly || !cookie.Secure || cookie.MaxAge <= 365*24*3600 {
		t.Errorf("the cookie is %s", cookie)
	}
	stored := s.Record(t, id.String()).Text(access.FieldCredential)
	apptest.AssertOmits(t, stored+s.Body(t, "/records/"+id.String()), cookie.Value, token)
	b.get(phoneSession, http.StatusOK, s.agent, api.UserHeader, s.agent)
	b.get("/api/v1/phone/data/pairing", http.StatusOK, `"name":"Pixel","expires":"`)
	b.get(phoneSession, http.StatusUnauthorized, "", api.UserHeader, s.Actor().Person.String())
	b.get(phoneSession, http.StatusForbidden, "wrong_origin", "Sec-Fetch-Site", "cross-site")
	b.post(unpair, "", http.StatusForbidden, "wrong_origin", "Origin", "https://elsewhere.example")
	b.get(me, http.StatusUnauthorized, "")
	b.get("/api/v1/phones", http.StatusUnauthorized, "")
	b.get("/tickets", http.StatusSeeOther, "/sign-in/")
	for _, path := range []string{"/api/v1/phone/../me", "/api/v1/phone/%2e%2e/me"} {
		if b.send(http.MethodGet, path, "").StatusCode == http.StatusOK {
			t.Errorf("a phone could read %s", path)
		}
	}
	s.browser().get(me, http.StatusUnauthorized, "", "Cookie", "__Host-holdfast_session="+cookie.Value)
	for _, wrong := range []string{token, access.FormatToken(id, stored), access.FormatToken(uuid.New(), "not synced yet")} {
		s.browser().get(phoneSession, http.StatusUnauthorized, "", "Cookie", cookie.Name+"="+wrong)
	}
}

func TestPhoneRequestsCarryThePolicyAndAreCompressedButNotCached(t *testing.T) {
	s := newPhoneSite(t)
	s.workspace.Operations = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		principal, _ := site.PrincipalFrom(r.Context())
		w.Header().Set("Content-Type", "application/json")
		_, _ = fmt.Fprintf(w, "%v %v %2000s", principal.Phone, principal.Scope.Restricted, "")
	})
	b, id := s.pairedPhone()
	b.get(phoneSession, http.StatusOK, id+" false")
	s.edit(s.access, "set", "phone_restricted", true)
	b.get(phoneSession, http.StatusOK, id+" true")

	const immutable = "public, max-age=31536000, immutable"
	for path, want := range map[string]string{
		phoneSession:                  "application/json no-store",
		"/phone/":                     "text/html; charset=utf-8 no-cache",
		"/phone/index.html":           "text/html; charset=utf-8 no-cache",
		"/phone/sw.js":                "text/javascript; charset=utf-8 no-cache",
		"/phone/manifest.webmanifest": "application/manifest+json no-cache",
		"/phone/assets/reader.wasm":   "application/wasm " + immutable,
	} {
		response := b.send(http.MethodGet, path, "")
		if got := response.Header.Get("Content-Type") + " " + response.Header.Get("Cache-Control"); got != want || !response.Uncompressed {
			t.Errorf("%s is served as %q, want %q; compressed: %v", path, got, want, response.Uncompressed)
		}
	}
	b.get("/phone", http.StatusSeeOther, "/phone/")
	b.get("/phone/assets/gone.js", http.StatusNotFound, "")
	b.get("/phone/../index.html", http.StatusNotFound, "")
}

func TestPairingLinkWorksOnceBrieflyAndOnlyForPhones(t *testing.T) {
	s := newPhoneSite(t)
	b, slower, token := s.browser(), s.browser(), s.pairingToken(s.agent)
	setup := apptest.Post[accessservice.SetupLink](t, s.App, "/people/"+s.agent+"/setup-link", nil)
	for _, wrong := range []string{"{", pairingBody(token + "X"), pairingBody(strings.TrimPrefix(setup.URL, s.origin+"/sign-in/setup/"))} {
		b.post(pairingStart, wrong, http.StatusUnprocessableEntity, "has expired")
	}
	b.post("/sign-in/setup/"+token+"/passkey/options", "", http.StatusUnprocessableEntity, "has expired")
	b.post(pairingFinish, pairingBody(token), http.StatusUnprocessableEntity, "Allow cookies")
	slower.post(pairingStart, pairingBody(token), http.StatusOK, "Person user1")
	slower.post(pairingFinish, `{"token":"`+token+`"}`, http.StatusUnprocessableEntity, "Enter a name")
	slower.get(phoneSession, http.StatusUnauthorized, "")
	b.pair(token)
	slower.post(pairingFinish, pairingBody(token), http.StatusUnprocessableEntity, "has been used")
	slower.get(phoneSession, http.StatusUnauthorized, "")

	token = s.pairingToken(s.agent)
	s.sync()
	methods := s.Body(t, "/people/"+s.agent+"/sign-in-methods")
	apptest.AssertContains(t, methods, `"type":"link"`, `"type":"pairingLink"`)
	apptest.AssertOmits(t, methods, "Pixel")
	s.Clock.Advance(access.PairingLinkLifetime)
	slower.post(pairingStart, pairingBody(token), http.StatusUnprocessableEntity, "has expired")
}

func TestPairingAgainReplacesThePhoneEvenIfTheResponseIsLost(t *testing.T) {
	s := newPhoneSite(t)
	b := s.browser()
	earlier := b.pair(s.pairingToken(s.agent))
	s.Clock.Advance(30*24*time.Hour - time.Minute)
	b.get(phoneSession, http.StatusOK, "")
	s.Clock.Advance(2 * time.Minute)
	b.get(phoneSession, http.StatusUnauthorized, "session_expired")
	s.expectPhones(1, 0)

	others := s.pairingToken(s.person("user2", "technician"))
	for _, step := range []string{pairingStart, pairingFinish} {
		b.post(step, pairingBody(others), http.StatusUnprocessableEntity, "different person", api.UserHeader, s.agent)
	}
	s.browser().pair(others)

	body := pairingBody(s.pairingToken(s.agent))
	b.post(pairingStart, body, http.StatusOK, "")
	cookies := b.send(http.MethodGet, phoneSession, "").Request.Header.Get("Cookie")
	s.browser().post(pairingFinish, body, http.StatusOK, `"paired":true`, "Cookie", cookies) // b never gets this response
	b.get(phoneSession, http.StatusOK, s.agent)
	b.post(pairingStart, pairingBody(s.pairingToken(s.agent)), http.StatusOK, `"paired":false`) // abandoned
	b.get(phoneSession, http.StatusOK, s.agent)
	b.post(pairingFinish, body, http.StatusOK, `"paired":true`)
	s.expectPhones(2, 1)
	s.browser().get(phoneSession, http.StatusUnauthorized, "", "Cookie", earlier.Name+"="+earlier.Value)
}

func TestRevokedPhoneIsToldToWipeWhateverElseIsWrong(t *testing.T) {
	s := newPhoneSite(t)
	lost, id := s.pairedPhone()
	kept, _ := s.pairedPhone()
	before, archive := s.Record(t, id), apptest.Fields{"op": "archive"}
	manager := s.As(s.person("user2", "service-manager"))
	manager.AssertRefused(t, "/records/"+id+"/changes", apptest.EditBody(archive), "Only an administrator")
	s.As(s.agent).CommitEdit(t, id, archive)
	lost.get(phoneSession, http.StatusGone, "phone_revoked")
	s.expectPhones(1, 1)

	// Not even a node can undo a revocation.
	restore := record.Mutation{Op: record.OpRestore, Record: before.ID, Seen: s.Record(t, id).SeenAll()}
	node, _ := s.GatewayNode()
	if _, err := node.Write(t.Context(), desk.SystemDraft(before.Space, desk.ActionUpsert, []record.Mutation{restore})); err != nil {
		t.Fatal(err)
	}
	s.expectPhones(1, 1)
	if s.Record(t, id).Archived {
		t.Fatal("the record was not restored")
	}

	expect := func(status int, code string) {
		t.Helper()
		kept.get(phoneSession, status, code)
		lost.get(phoneSession, http.StatusGone, "phone_revoked")
		s.expectPhones(1, 0)
	}
	s.edit(s.agent, "remove", "roles", "technician")
	expect(http.StatusServiceUnavailable, "no_role")
	s.edit(s.access, "set", "phone_session_days", 1)
	s.Clock.AdvanceDays(2)
	expect(http.StatusUnauthorized, "session_expired")
	s.edit(s.access, "set", "paused", true)
	expect(http.StatusServiceUnavailable, "phones_off")

	for _, active := range []bool{false, true} {
		s.edit(s.agent, "set", "active", active)
		kept.get(phoneSession, http.StatusGone, "phone_revoked")
	}
}

func TestAWipeDeletesOnlyTheRevokedCookie(t *testing.T) {
	s := newPhoneSite(t)
	b := s.browser()
	cookie := b.pair(s.pairingToken(s.agent))
	b.post(wiped, "", http.StatusNoContent, "")
	b.get(phoneSession, http.StatusOK, "")
	s.browser().post(unpair, "", http.StatusNoContent, "", "Cookie", cookie.Name+"="+cookie.Value)

	next := pairingBody(s.pairingToken(s.agent))
	b.post(pairingStart, next, http.StatusOK, `"paired":false`)
	for range 2 {
		b.get(phoneSession, http.StatusGone, "")
	}
	b.post(wiped, "", http.StatusNoContent, "")
	b.get(phoneSession, http.StatusUnauthorized, "")
	b.post(pairingFinish, next, http.StatusOK, `"paired":true`)
}

func TestUnpairingRevokesThePhoneAndDeletesItsCookie(t *testing.T) {
	s := newPhoneSite(t)
	b := s.browser()
	cookie := b.pair(s.pairingToken(s.agent))
	for range 2 {
		b.post(unpair, "", http.StatusNoContent, "")
	}
	b.get(phoneSession, http.StatusUnauthorized, "")
	s.browser().get(phoneSession, http.StatusGone, "", "Cookie", cookie.Name+"="+cookie.Value)
	s.expectPhones(0, 0)
}

func TestPhoneWorksOnAnotherNodeWithoutALeader(t *testing.T) {
	first, second := apptest.NewNodePair(t)
	administrator := first.AddDesktop(t, "Ada")
	administrator.CatchUpWith(t, first)
	s := allowPhones(serveSite(t, first.As(administrator.Actor().Person.String())))
	b, _ := s.pairedPhone()
	second.CatchUpWith(t, first)
	second.AwaitLists(t.Context())
	first.Stop(t)
	b.site = serveSite(t, second)
	b.get(phoneSession, http.StatusOK, s.agent)
}
