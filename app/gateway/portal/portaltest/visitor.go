// Package portaltest serves the self-service portal of a test site, and visits it like a browser.
package portaltest

import (
	"bytes"
	"io"
	"mime/multipart"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"net/textproto"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/app/gateway/portal"
	"holdfast/backend/itsm/access"
	"holdfast/backend/itsm/connection/connectiontest"
	"holdfast/backend/itsm/mail/mailtest"
)

// Visitor is a browser with cookies and without scripts.
type Visitor struct {
	http.Client
	t       *testing.T
	Address string
}

// Serve serves the portal of a site on loopback, and returns a function that starts a new visitor.
func Serve(t *testing.T, p *apptest.App) func() *Visitor {
	p.AwaitLists(t.Context()) // the portal finds its settings and mailbox through the lists
	server := httptest.NewUnstartedServer(nil)
	address := "http://" + server.Listener.Addr().String() + access.PortalPath
	server.Config.Handler = portal.New(portal.Config{Node: p.GatewayNode, Secret: []byte("test"), Address: address})
	server.Start()
	t.Cleanup(server.Close)
	return func() *Visitor {
		jar, _ := cookiejar.New(nil)
		return &Visitor{http.Client{Jar: jar}, t, address}
	}
}

// Open loads a page, or posts form to it if that is not empty. It checks that the response contains the wanted strings and returns it.
func (v *Visitor) Open(page, form string, wanted ...string) string {
	v.t.Helper()
	request, _ := http.NewRequest(map[bool]string{true: "GET", false: "POST"}[form == ""], v.Address+page, strings.NewReader(form))
	request.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	answer, err := v.Do(request)
	if err != nil {
		v.t.Fatal(err)
	}
	defer answer.Body.Close()
	html, _ := io.ReadAll(answer.Body)
	apptest.AssertContains(v.t, string(html), wanted...)
	return string(html)
}

// NewSite returns a site with a portal for the domain k.example, and a function that signs a visitor in by mail.
func NewSite(t *testing.T) (*mailtest.MailSite, func(address string) *Visitor) {
	o := mailtest.NewMailSite(t)
	o.Create(t, "portal", apptest.Fields{"title": "Help", "url": "https://help.example", "house_domains": []string{"k.example"}})
	o.WaitCommitted(t)
	browser := Serve(t, o.App)
	return o, func(address string) *Visitor { return SignedInByMail(t, o, browser, address) }
}

// HiddenValue returns the value of a hidden field in a page.
func HiddenValue(t *testing.T, page, name string) string {
	t.Helper()
	found := regexp.MustCompile(`name="` + name + `" value="([^"]+)"`).FindStringSubmatch(page)
	if found == nil {
		t.Fatalf("there is no field %s in %s", name, page)
	}
	return found[1]
}

// Upload posts one file to a page and returns the response.
func (v *Visitor) Upload(page, name, media, content string) string {
	v.t.Helper()
	return v.UploadWith(page, nil, name, media, content)
}

// UploadWith is Upload for a form with further fields.
func (v *Visitor) UploadWith(page string, fields url.Values, name, media, content string) string {
	v.t.Helper()
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	for field := range fields {
		_ = form.WriteField(field, fields.Get(field))
	}
	part, _ := form.CreatePart(textproto.MIMEHeader{
		"Content-Disposition": {multipart.FileContentDisposition("files", name)}, "Content-Type": {media},
	})
	_, _ = io.WriteString(part, content)
	_ = form.WriteField("once", name)
	_ = form.Close()
	answer, err := v.Post(v.Address+page, form.FormDataContentType(), &body)
	if err != nil {
		v.t.Fatal(err)
	}
	defer answer.Body.Close()
	html, _ := io.ReadAll(answer.Body)
	return string(html)
}

// Login serves the portal and returns a function that signs a person in by a mailed link.
func Login(t *testing.T, o *mailtest.MailSite) func(address string) *Visitor {
	connectiontest.Connect(t, o.App, "portal", apptest.Fields{})
	browser := Serve(t, o.App)
	return func(address string) *Visitor {
		guest := browser()
		guest.Open("sign-in/mail", "email="+address, "If your address is registered")
		var link string
		for _, m := range o.SMTP.Take(t) {
			link += regexp.MustCompile(`sign-in/link/\w+`).FindString(m.Text)
		}
		guest.Open(link, "go", "How can we help?")
		return guest
	}
}

// SignedInByMail returns a visitor of the portal who followed the link that was mailed to them.
func SignedInByMail(t *testing.T, o *mailtest.MailSite, browser func() *Visitor, address string) *Visitor {
	t.Helper()
	guest := browser()
	guest.Open("sign-in/mail", "email="+address)
	guest.Open(regexp.MustCompile(`sign-in/link/\w+`).FindString(o.SMTP.Take(t)[0].Text), "go")
	return guest
}
