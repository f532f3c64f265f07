package portal_test

import (
	"net/url"
	"regexp"
	"testing"

	"holdfast/app/apptest"
	"holdfast/app/gateway/portal/portaltest"
	"holdfast/backend/itsm/connection/connectiontest"
	"holdfast/backend/itsm/mail/mailtest"
)

func TestPortalSignOutEndsCopiedCookiesAndCorrectSignInsAreNotLimited(t *testing.T) {
	o := mailtest.NewMailSite(t)
	o.Create(t, "person", apptest.Fields{"title": "Eva", "email": "eva@k.example"})
	connectiontest.Connect(t, o.App, "portal", apptest.Fields{})
	o.WaitCommitted(t)
	o.AwaitLists(t.Context())
	browser := portaltest.Serve(t, o.App)
	var guest, elsewhere *portaltest.Visitor
	for range 7 {
		guest, elsewhere = browser(), guest
		guest.Open("sign-in/mail", "email=eva@k.example", "If your address is registered")
		for _, sent := range o.SMTP.Take(t) {
			guest.Open(regexp.MustCompile(`sign-in/link/\w+`).FindString(sent.Text), "go", "Eva")
		}
	}
	copied := portaltest.Serve(t, o.App)() // this portal shares only the store with the first
	address, _ := url.Parse(guest.Address)
	copied.Jar.SetCookies(address, guest.Jar.Cookies(address))
	copied.Open("tickets", "", "No tickets yet")
	guest.Open("sign-out", "go", "Send sign-in link")
	copied.Open("tickets", "", "Send sign-in link")
	elsewhere.Open("tickets", "", "No tickets yet")
}
