package moneytest

import (
	"fmt"
	"html"
	"maps"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/app/gateway/portal"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/mail/mailtest"
)

// portalPage loads a page, or posts a form to it if that is not empty.
type portalPage func(page, form string) string

// signIn opens the portal with a mailed link.
func signIn(t *testing.T, s *mailtest.MailSite, email string) portalPage {
	const address = "http://localhost/portal/"
	handler, cookies := portal.New(portal.Config{Node: s.GatewayNode, Secret: []byte("test"), Address: address}), map[string]*http.Cookie{}
	open := func(page, form string) string {
		request, response := httptest.NewRequest(http.MethodGet, address+page, strings.NewReader(form)), httptest.NewRecorder()
		if form != "" {
			request.Method = http.MethodPost
			request.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		}
		for _, cookie := range cookies {
			request.AddCookie(cookie)
		}
		handler.ServeHTTP(response, request)
		for _, cookie := range response.Result().Cookies() {
			cookies[cookie.Name] = cookie
		}
		return html.UnescapeString(response.Body.String())
	}
	open("sign-in/mail", "email="+email)
	open(regexp.MustCompile(`sign-in/link/\w+`).FindString(s.SMTP.Take(t)[0].Text), "go")
	return open
}

func (e *entry) assertShownIn(t *testing.T, way, text string) {
	t.Helper()
	if want := e.written() + " " + e.code; !strings.Contains(strings.Join(strings.Fields(text), " "), want) {
		t.Errorf("%s lacks %s:\n%s", way, want, text)
	}
}

func TestThePortalThePhoneAndEmailShowAmountsAsTheyWentIn(t *testing.T) {
	s, random := mailtest.NewMailSite(t), rand.New(rand.NewPCG(5, 71))
	w := &world{App: s.App, base: euro, targets: map[string]string{}}
	approver := w.Create(t, "person", apptest.Fields{"title": "Bea", "email": "bea@k.example", "roles": []string{"finance"}})
	w.Create(t, "person", apptest.Fields{"title": "Eva", "email": "eva@k.example", "roles": []string{"requester"}})
	w.Create(t, "portal", apptest.Fields{"title": "Help"})
	service, supplier := w.CreateLiveService(t, "Tools"), w.Create(t, "supplier", apptest.Fields{"title": "Telco"})
	w.PublishFile(t, "approvals/contract.yaml", "groups: [{label: Board, people: [Bea]}]\n")
	w.Settle(t)
	eva, bea := signIn(t, s, "eva@k.example"), signIn(t, s, "bea@k.example")
	for i, c := range currencies {
		e := &entry{hundredths: drawAmount(random, c), currency: c}
		w.PublishFile(t, fmt.Sprintf("forms/tool%d.yaml", i), fmt.Sprintf(
			"label: Tool\ntitle: Tool\nservices: [Tools]\ncurrency: %s\nquestions: [{key: case, label: Case, type: flag, price: %q}]\n"+
				"approval: {groups: [{label: Board, people: [Bea]}]}\n", c.code, e.plain(),
		))
		w.Settle(t)
		page, answers := fmt.Sprintf("order/%s/tool%d", service, i), fmt.Sprintf("once=%d&answer-case=yes", i)
		form := eva(page, answers)
		e.assertShownIn(t, "the order form", form)
		price := regexp.MustCompile(`name="price" value="([^"]*)"`).FindStringSubmatch(form)[1]
		eva(page, answers+"&send=&price="+url.QueryEscape(price))
		w.Settle(t)
		e.id = w.Services().RecordByNumber(fmt.Sprintf("REQ-LYO-%05d", i+1)).ID.String()
		e.assertShownIn(t, "the requester's page", eva("records/"+e.id, ""))
		mails := s.Sent(t, 2*(i+1))
		if len(mails) != 2 {
			t.Fatalf("%d mails were sent, want a receipt and a request for approval", len(mails))
		}
		for _, mail := range mails {
			e.assertShownIn(t, mail.Subject, mail.Text)
		}
		w.entries = append(w.entries, e)
	}
	w.eachField(func(kind *record.Kind, field string) {
		definition, _ := kind.Field(field)
		if _, hasApprovers := kind.Field(trait.FieldApprovals); !hasApprovers || !definition.Judged { // approvers see no other field
			return
		}
		for _, c := range currencies {
			e := &entry{field: field, hundredths: drawAmount(random, c), currency: c}
			fields := w.amountFields(e)
			maps.Copy(fields, apptest.Fields{
				"title": c.code, "supplier": supplier, "owner": w.Actor().Person, "start": "2026-06-01T00:00:00Z", "price_period": "year",
			})
			e.id, w.entries = w.Create(t, kind.Name, fields, "under_review"), append(w.entries, e)
		}
	})
	w.PublishFile(t, "finance/books.yaml", "currency: USD\n")
	w.Settle(t)
	onPhone := fmt.Sprint(apptest.PhoneData[any](t, w.OnPhone(approver), "approvals"))
	for _, e := range w.entries {
		e.assertShownIn(t, "the approver's page", bea("records/"+e.id, ""))
		e.assertShownIn(t, "the phone", onPhone)
	}
}
