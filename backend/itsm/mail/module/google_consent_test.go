package module_test

import (
	"net/http"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/waittest"
	mailservice "holdfast/backend/itsm/mail/service"
	"holdfast/backend/remote"
	"holdfast/backend/remote/remotetest"
)

// consentMailbox creates a mailbox that signs in at a local Google. It is paused, so that nothing connects to Gmail.
func consentMailbox(t *testing.T, p *apptest.App, google *remotetest.Google) (id string) {
	certificate, _ := remotetest.Certificate()
	return p.Create(t, "mailbox", apptest.Fields{
		"title": "IT", "email": "help@northlake.example", "sign_in": "google_consent", "client_id": remotetest.GoogleClientID,
		"sign_in_url": google.URL, "trusted_certificate": certificate, "paused": true,
	})
}

func startConsent(t *testing.T, p *apptest.App, id, clientSecret string) mailservice.GoogleConsentPage {
	t.Helper()
	return apptest.Post[mailservice.GoogleConsentPage](t, p, "/connections/"+id+"/google-consent", apptest.Fields{
		"clientSecret": clientSecret,
	})
}

func TestGoogleConsentSignsInUntilItIsRevoked(t *testing.T) {
	apptest.Parallel(t)
	google, inbox, outbox := remotetest.StartGoogle(t), remotetest.StartIMAP(t), remotetest.StartSMTP(t)
	p := apptest.New(t)
	id := consentMailbox(t, p, google)
	page := startConsent(t, p, id, remotetest.GoogleClientSecret)
	isGranted := func() bool {
		return apptest.Post[mailservice.GoogleConsentResult](
			t, p, "/connections/"+id+"/google-consent/finish", apptest.Fields{},
		).Granted
	}
	if !page.Listening || isGranted() {
		t.Fatalf("before the browser has returned: %+v", page)
	}
	redirect := google.Consent(t, page.URL, remotetest.GoogleChoice{Account: "Help@Northlake.example"})
	response, err := http.Get(redirect)
	if err != nil {
		t.Fatal(err)
	}
	response.Body.Close()
	if !isGranted() {
		t.Fatal("the redirect was not received")
	}
	p.WaitCommitted(t)
	waittest.Equal(t, "whether the sign-in is forgotten", true, func() bool {
		return p.Request(t, http.MethodPost, "/connections/"+id+"/google-consent/finish", apptest.Fields{}).Code >= http.StatusBadRequest
	})

	mailbox := p.Record(t, id)
	secret, err := p.Services().Unseal(mailbox)
	if err != nil {
		t.Fatal(err)
	}
	account, err := remote.NewAccount(mailbox, secret)
	if err != nil {
		t.Fatal(err)
	}
	account.IMAP, account.SMTP = inbox.Address, outbox.Address
	_, reading := account.TestInbox(t.Context())
	if _, sending := account.TestSender(t.Context(), nil); reading != nil || sending != nil {
		t.Errorf("XOAUTH2 with a refreshed token: %v, %v", reading, sending)
	}
	google.Revoke()
	_, err = account.TestInbox(t.Context())
	apptest.AssertContains(t, fault.SentenceOf(err), "expired or was revoked")
}

func TestGoogleConsentFromAnotherComputerIsPastedAndChecked(t *testing.T) {
	apptest.Parallel(t)
	google := remotetest.StartGoogle(t)
	p := apptest.New(t)
	id := consentMailbox(t, p, google)
	browser, finish := p.InBrowser(p.Actor().Person.String()), "/connections/"+id+"/google-consent/finish"
	consent := func(clientSecret string, choice remotetest.GoogleChoice) apptest.Fields {
		page := startConsent(t, browser, id, clientSecret)
		if page.Listening {
			t.Error("the node listens for a browser on another computer")
		}
		return apptest.Fields{"address": google.Consent(t, page.URL, choice)}
	}
	earlier := consent(remotetest.GoogleClientSecret, remotetest.GoogleChoice{})
	for want, choice := range map[string]remotetest.GoogleChoice{
		"You signed in as ada@northlake.example": {Account: "ada@northlake.example"},
		"select every permission":                {Scopes: "openid email"},
		"Access was not granted":                 {Error: "access_denied"},
		"mark the app":                           {Error: "admin_policy_enforced"},
	} {
		browser.AssertRefused(t, finish, consent(remotetest.GoogleClientSecret, choice), want)
	}
	browser.AssertRefused(t, finish, consent("wrong", remotetest.GoogleChoice{}), "does not accept the OAuth client")
	browser.AssertRefused(t, finish, earlier, "not from the current sign-in")
	browser.AssertRefused(t, finish, apptest.Fields{"address": "%%%"}, "not from the current sign-in")
	beforeEdit := consent(remotetest.GoogleClientSecret, remotetest.GoogleChoice{})
	p.Set(t, id, "email", "desk@northlake.example")
	browser.AssertRefused(t, finish, beforeEdit, "settings have changed")
	apptest.AssertContains(t, p.Body(t, "/connections"), `"hasSecret":false`)

	apptest.Post[mailservice.GoogleConsentResult](
		t, browser, finish, consent(remotetest.GoogleClientSecret, remotetest.GoogleChoice{}),
	)
	p.WaitForText(t, "/connections", `"hasSecret":true`)
}
