//holdfast:serial

package workspace_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"holdfast/app/api"
	"holdfast/app/apptest"
	"holdfast/app/gateway/signin"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	accessservice "holdfast/backend/itsm/access/service"
	"holdfast/backend/itsm/connection/overview"
	"holdfast/backend/itsm/desktest"
	"holdfast/backend/itsm/monitoring/alert"
	monitoringservice "holdfast/backend/itsm/monitoring/service"
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/site/operations"
	"holdfast/sync/enrol"
)

// issueToken returns the id and the secret of a new API token that acts as the technician.
func (s phoneSite) issueToken(issuer *apptest.App, title string) (id, secret string) {
	id = s.add("script_token", apptest.Fields{
		"title": title, "acts_as": s.agent, "token_rights": "read", "token_until": s.Clock.Now().AddDate(0, 1, 0).Format(time.RFC3339),
	})
	secret = apptest.Post[overview.ConnectionSecret](s.t, issuer, "/connections/"+id+"/secret", apptest.Fields{"secret": ""}).Secret
	s.sync()
	return id, secret
}

func (s phoneSite) expectToken(secret string, works bool) {
	s.t.Helper()
	if _, err := s.AuthenticateScript(secret); (err == nil) != works {
		s.t.Errorf("the token should work: %v, but the error is %v", works, err)
	}
}

func (s phoneSite) leftBehind(about string, want int) []accessservice.LeaverCredential {
	s.t.Helper()
	s.sync()
	all := apptest.Get[accessservice.LeaverCredentials](s.t, s.App, "/leaver-credentials?about="+about).Credentials
	if len(all) != want {
		s.t.Fatalf("want %d credentials, got %+v", want, all)
	}
	return all
}

// settleAll decides each of a leaver's credentials, after a technician has failed to.
func (s phoneSite) settleAll(leaver, decision string, count int) {
	s.t.Helper()
	outsider, body := s.As(s.person("user3", "technician")), apptest.Fields{"decision": decision}
	for _, c := range s.leftBehind(leaver, count) {
		outsider.AssertRefused(s.t, "/leaver-credentials/"+c.ID, body, "forbidden")
		apptest.Post[struct{}](s.t, s.App, "/leaver-credentials/"+c.ID, body)
	}
	s.leftBehind("", 0)
}

func TestALeaversUnusedCredentialsEndAndTheOthersAreAdoptedOrRevoked(t *testing.T) {
	for field, decision := range map[string]string{"active": "adopt", "archived": "revoke"} {
		t.Run(field, func(t *testing.T) {
			s := newPhoneSite(t)
			leaver := s.person("user2", "administrator")
			issuer := s.InBrowser(leaver)
			_, used := s.issueToken(issuer, "Export")
			_, unused := s.issueToken(issuer, "Spare")
			s.expectToken(used, true)
			pairing := func() string {
				link := apptest.Post[accessservice.PairingLink](t, issuer, "/people/"+s.agent+"/pairing-link", nil)
				return strings.TrimPrefix(link.URL, s.origin+"/phone/#/pair/")
			}
			s.browser().pair(pairing())
			unpaired := pairing()
			setup := apptest.Post[accessservice.SetupLink](t, issuer, "/people/"+s.agent+"/setup-link", nil).URL
			source := s.add(alert.KindSource, apptest.Fields{"title": "Zabbix"})
			intake := apptest.Post[monitoringservice.SourceToken](t, issuer, "/alert-sources/"+source+"/token", nil).Token
			expectUnusedEnded := func() {
				s.expectToken(unused, false)
				s.browser().post(pairingStart, pairingBody(unpaired), http.StatusUnprocessableEntity, "has expired")
				s.browser().get(strings.TrimPrefix(setup, s.origin), http.StatusUnprocessableEntity, "has expired")
				if _, err := s.AuthenticateAlertSource(source, intake); !fault.Is(err, fault.Forbidden) {
					t.Errorf("the alert source's token: %v", err)
				}
			}
			s.sync()

			s.edit(leaver, "set", field, field == "archived")
			expectUnusedEnded()
			s.expectToken(used, true)
			request := peopleservice.LeaverChecklistID(s.Record(t, leaver))
			waittest.For(t, "the offboarding request", func() (record.ID, bool) { return request, s.Has(request) })
			apptest.AssertContains(t, s.Record(t, request.String()).Text("description"), "API token: Export", "Phone: Pixel")
			s.leftBehind(request.String(), 2)
			s.WaitForText(t, "/sync/care", "leaver_credentials")
			s.settleAll(leaver, decision, 2)
			s.expectToken(used, decision == "adopt")

			s.edit(leaver, "set", field, field != "archived")
			expectUnusedEnded()
			_, later := s.issueToken(issuer, "Later")
			s.expectToken(later, true)
		})
	}
}

func TestALeaversInvitationsAndSignInCodesStayRevoked(t *testing.T) {
	for _, decision := range []string{"adopt", "revoke"} {
		t.Run(decision, func(t *testing.T) {
			s := allowPhones(serveSite(t, apptest.New(t, apptest.Joinable())))
			shared := s.AddDesktop(t, "Ben")
			leaver := s.person("user2", "administrator")
			invite := func() string {
				return apptest.Post[operations.Invite](
					t, s.As(leaver), "/sync/invites", operations.InviteRequest{Role: "desktop", Hours: 1},
				).Text
			}
			laptop, unused := s.OpenFolder(t, t.TempDir()), invite()
			_, err := laptop.Join(t.Context(), api.JoinOptions{Invite: invite(), Person: "Cem"})
			desktest.Must(t, err)
			path := "/sync/devices/" + shared.Services().Device.String() + "/people/" + s.agent + "/code"
			code := apptest.Post[api.IssuedSignInCode](t, s.As(leaver), path, nil).Code
			for _, isActive := range []bool{false, true, false} {
				s.edit(leaver, "set", "active", isActive)
				_, err = s.OpenFolder(t, t.TempDir()).Join(t.Context(), api.JoinOptions{Invite: unused, Person: "Dora"})
				if !fault.Is(err, enrol.InviteUnknown) {
					t.Errorf("joining: %v", err)
				}
				shared.CatchUpWith(t, s.App)
				shared.AssertRefused(t, "/sign-in/pin", apptest.Fields{"person": s.agent, "pin": "83920571", "code": code}, "code is wrong")
			}
			s.settleAll(leaver, decision, 2)
		})
	}
}

func TestCorrectPairingCodesDoNotUseUpTheLimit(t *testing.T) {
	s := newPhoneSite(t)
	b, body := s.browser(), pairingBody(s.pairingToken(s.agent))
	s.sync()
	for range 301 {
		b.post(pairingStart, body, http.StatusOK, "")
	}
}

func TestOnlyDeclaredProxiesNameTheVisitor(t *testing.T) {
	s := newPhoneSite(t)
	s.edit(s.access, "add", "tls_proxies", "192.0.2.0/28")
	for _, c := range []struct{ peer, forwarded, want string }{
		{"192.0.2.99", "198.51.100.1", "192.0.2.99"},
		{"192.0.2.5", "198.51.100.2, 198.51.100.1:5000", "198.51.100.1"},
		{"192.0.2.5", "198.51.100.1, 192.0.2.6", "198.51.100.1"},
		{"192.0.2.5", "198.51.100.1, unknown", "192.0.2.5"},
	} {
		request := &http.Request{RemoteAddr: c.peer + ":4000", Header: http.Header{"X-Forwarded-For": {c.forwarded}}}
		if got := signin.VisitorAddress(request, s.Record(t, s.access)); got != c.want || signin.VisitorAddress(request, nil) != c.peer {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}
