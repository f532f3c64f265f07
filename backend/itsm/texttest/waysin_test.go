package texttest

import (
	"html"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/app/gateway/portal"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/access"
	"holdfast/backend/itsm/connection/connectiontest"
	"holdfast/backend/itsm/mail/mailtest"
	maintenanceservice "holdfast/backend/itsm/maintenance/service"
)

const requester = "eva@k.example"

// world is a site with a mailbox, and a portal at which the requester is signed in.
type world struct {
	*mailtest.MailSite
	eva, service, portal string
	browser              http.Client
	mails                []string // as they were sent
}

func newWorld(t *testing.T) *world {
	t.Helper()
	w := &world{MailSite: mailtest.NewMailSite(t)}
	w.eva = w.Create(t, "person", apptest.Fields{"title": "Eva", "email": requester, "roles": []string{"requester"}})
	w.service = w.CreateLiveService(t, "Access")
	w.PublishFile(t, "forms/help.yaml", "label: Help\nservices: [Access]\ntitle: '{word}'\n"+
		"questions: [{key: word, label: Word, type: text}, {key: why, label: Why, type: long}]\n")
	w.PublishFile(t, "replies/quote.yaml", "label: Quote\ntext: '{title}'\n")
	connectiontest.Connect(t, w.App, "portal", apptest.Fields{})
	w.AwaitLists(t.Context())
	server := httptest.NewUnstartedServer(nil)
	w.portal = "http://" + server.Listener.Addr().String() + access.PortalPath
	server.Config.Handler = portal.New(portal.Config{Node: w.GatewayNode, Secret: []byte("test"), Address: w.portal})
	server.Start()
	t.Cleanup(server.Close)
	w.browser.Jar, _ = cookiejar.New(nil)
	w.open(t, "sign-in/mail", url.Values{"email": {requester}})
	w.open(t, regexp.MustCompile(`sign-in/link/\w+`).FindString(w.SMTP.Take(t)[0].Text), url.Values{"go": {""}})
	return w
}

// open returns a page of the portal, after posting form if there is one.
func (w *world) open(t *testing.T, page string, form url.Values) string {
	t.Helper()
	request, _ := http.NewRequest(http.MethodGet, w.portal+page, strings.NewReader(form.Encode()))
	if form != nil {
		request.Method = http.MethodPost
		request.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	}
	response, err := w.browser.Do(request)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	body, _ := io.ReadAll(response.Body)
	return string(body)
}

func (w *world) ticket(t *testing.T, title, description string) string {
	t.Helper()
	return w.CreateIncident(t, apptest.Fields{"title": title, "caller": w.eva, "description": description})
}

func (w *world) email(t *testing.T, e *entry, media, body string) {
	t.Helper()
	w.Receive(t, mailtest.Message(requester, "Subject: "+e.word+"\r\nContent-Type: "+media+"; charset=utf-8", body))
}

// waysIn put a text into a ticket that has the entry's word as its title. The plain inputs of the desktop and the phone send what
// markdown.Escape returns, which lib/literalText.test.ts checks.
var waysIn = map[string]func(*testing.T, *world, *entry){
	"plain input": func(t *testing.T, w *world, e *entry) { w.ticket(t, e.word, markdown.Escape(e.typed)) },
	"character references": func(t *testing.T, w *world, e *entry) {
		w.Comment(t, w.ticket(t, e.word, "Help"), "replies", asReferences(e.typed))
	},
	"phone": func(t *testing.T, w *world, e *entry) {
		w.OnPhone(w.Actor().Person.String()).Do(t, "reply", w.ticket(t, e.word, "Help"), apptest.Fields{"text": markdown.Escape(e.typed)})
	},
	"ticket from a phone": func(t *testing.T, w *world, e *entry) {
		fields := apptest.Fields{"title": e.word, "caller": w.eva, "channel": "phone", "description": markdown.Escape(e.typed)}
		w.OnPhone(w.Actor().Person.String()).Do(t, "log-ticket", uuid.NewString(), apptest.Fields{"kind": "incident", "fields": fields})
	},
	"note on a failed item": func(t *testing.T, w *world, e *entry) {
		kind, _ := w.Desk().Kinds().Kind("inspection")
		id := w.Create(t, kind.Name, w.RequiredFields(t, kind, "Check", map[string]string{}))
		answers := apptest.Fields{"check": apptest.Fields{"value": "fail", "note": e.typed}}
		apptest.Post[any](t, w.App, "/inspections/"+id+"/results", apptest.Fields{"id": uuid.NewString(), "answers": answers})
		w.WaitForText(t, "/inspections/"+id, `"incident":`)
		incident := apptest.Get[maintenanceservice.InspectionView](t, w.App, "/inspections/"+id).Reports[0].Results[0].Incident.ID
		w.Set(t, incident, "title", e.word)
		w.Set(t, incident, "caller", w.eva)
	},
	"portal report": func(t *testing.T, w *world, e *entry) {
		w.open(t, "report", url.Values{"once": {e.word}, "title": {e.word}, "text": {e.typed}})
	},
	"portal reply": func(t *testing.T, w *world, e *entry) {
		w.open(t, "records/"+w.ticket(t, e.word, "Help"), url.Values{"once": {e.word}, "text": {e.typed}})
	},
	"form answer": func(t *testing.T, w *world, e *entry) {
		w.open(t, "order/"+w.service+"/help", url.Values{"once": {e.word}, "answer-word": {e.word}, "answer-why": {e.typed}, "send": {""}})
	},
	"plain email": func(t *testing.T, w *world, e *entry) { w.email(t, e, "text/plain", e.typed) },
	"HTML email": func(t *testing.T, w *world, e *entry) {
		w.email(t, e, "text/html", strings.ReplaceAll(html.EscapeString(e.typed), "\n", "<br>"))
	},
	"placeholder": func(t *testing.T, w *world, e *entry) {
		source := w.CreateIncident(t, apptest.Fields{"title": strings.ReplaceAll(e.typed, "\n", " ")})
		for _, reply := range apptest.Get[struct{ Replies []struct{ Key, Text string } }](t, w.App, "/records/"+source+"/replies").Replies {
			if reply.Key == "quote" {
				w.Comment(t, w.ticket(t, e.word, "Help"), "replies", reply.Text)
			}
		}
	},
}
