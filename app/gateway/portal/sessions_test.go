package module_test

import (
	"net/url"
	"regexp"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/itsm/integration/integrationtest"
)

func TestPortalSignOutEndsCopiedCookiesAndCorrectSignInsAreNotLimited(t *testing.T) {
	o := integrationtest.NewMailSite(t)
	o.Create(t, "person", apptest.Fields{"title": "Eva", "email": "eva@k.example"})
	integrationtest.Connect(t, o.App, "portal", apptest.Fields{})
	o.WaitCommitted(t)
	o.AwaitLists(t.Context())
	browser := servePortal(t, o.App)
	var guest, elsewhere *visitor
	for range 7 {
		guest, elsewhere = browser(), guest
		guest.open("sign-in/mail", "email=eva@k.example", "If your address is registered")
		for _, sent := range o.SMTP.Take(t) {
			guest.open(regexp.MustCompile(`sign-in/link/\w+`).FindString(sent.Text), "go", "Eva")
		}
	}
	copied := servePortal(t, o.App)() // this portal shares only the store with the first
	address, _ := url.Parse(guest.address)
	copied.Jar.SetCookies(address, guest.Jar.Cookies(address))
	copied.open("tickets", "", "No tickets yet")
	guest.open("sign-out", "go", "Send sign-in link")
	copied.open("tickets", "", "Send sign-in link")
	elsewhere.open("tickets", "", "No tickets yet")
}
