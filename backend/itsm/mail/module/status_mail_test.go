package module_test

import (
	"encoding/xml"
	"path"
	"regexp"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/app/gateway/portal/portaltest"
	"holdfast/backend/itsm/connection/connectiontest"
	"holdfast/backend/itsm/mail/mailtest"
	"holdfast/backend/remote/remotetest"
)

func TestUpdatesWrittenOfflineAreMailedWithTheirOwnTimes(t *testing.T) {
	o := &mailtest.MailSite{SMTP: remotetest.StartSMTP(t)}
	o.App = apptest.New(t, apptest.Joinable(), apptest.FrozenAt(apptest.OfficeStart), apptest.WithSite(apptest.Office))
	p, laptop := o.App, o.AddDesktop(t, "Ben")
	p.Set(t, p.Desk().Records().Find("site", nil)[0].ID.String(), "zone", "Europe/Berlin")
	connectiontest.Connect(t, p, "mailbox", apptest.Fields{"email": "help@northlake.example", "smtp_server": o.SMTP.Address})
	mailService, printing := p.CreateLiveService(t, "Mail"), p.CreateLiveService(t, "Printing")
	subscribe := func(name string, services ...string) string {
		return p.Create(t, "person", apptest.Fields{
			"title": name, "email": name + "@northlake.example", "status_mail": true, "status_services": append([]string{}, services...),
		})
	}
	subscribe("all")
	subscribe("printing", printing)
	p.Set(t, subscribe("german", mailService), "language", "de")
	leaver := subscribe("leaver")
	requester := p.Create(t, "person", apptest.Fields{"title": "Eva", "email": "eva@k.example"})
	incident := p.CreateIncident(t, apptest.Fields{"caller": requester})
	o.Sent(t, 1) // the receipt; it is 14:01 afterwards
	laptop.CatchUpWith(t, p)

	laptop.GoOffline(t)
	outage := laptop.Create(t, "outage", apptest.Fields{"title": "No mail", "services": []string{mailService}, "public_message": "Looking"})
	laptop.Comment(t, incident, "replies", "Back in ten minutes")
	o.Clock.Advance(20 * time.Minute)
	laptop.Edit(t, outage, apptest.Fields{"op": "set", "field": "public_message", "value": "Found it"})
	o.Clock.Advance(20 * time.Minute)
	laptop.Edit(t, outage, apptest.Fields{"op": "set", "field": "end", "value": o.Clock.Now()})
	o.Clock.Advance(time.Hour)
	p.Set(t, leaver, "active", false)
	p.WaitCommitted(t)
	laptop.GoOnline(t)
	laptop.WaitCommitted(t)

	texts, subjects := map[string]string{}, map[string]string{}
	for _, sent := range o.Sent(t, 1+1+2*3) {
		name, _, _ := strings.Cut(sent.Others[0].Email, "@")
		texts[name], subjects[name] = texts[name]+sent.Text, sent.Subject
	}
	inOrder := regexp.MustCompile(
		`(?s)^Update from 23 Oct 2026 14:01 \(Europe/Berlin\).*Unavailable: Mail\..*Looking.*14:21.*Found it.*14:41.*Resolved: Mail`,
	)
	if len(texts) != 3 || !inOrder.MatchString(texts["all"]) || strings.Count(texts["all"], "Update from") != 3 ||
		subjects["all"] != "Resolved: No mail" {
		t.Errorf("subjects %q, texts %q", subjects, texts)
	}
	apptest.AssertContains(t, texts["german"], "Meldung vom 23.10.2026 14:21", "Behoben: Mail")
	apptest.AssertContains(t, texts["eva"], "Update from 23 Oct 2026 14:01", "Back in ten minutes")
}

func TestSubscribingInThePortal(t *testing.T) {
	o := mailtest.NewMailSite(t)
	p := o.App
	mailService, printing := p.CreateLiveService(t, "Mail"), p.CreateLiveService(t, "Printing")
	person := p.Create(t, "person", apptest.Fields{"title": "Eva", "email": "eva@northlake.example", "roles": []string{"technician"}})
	browser := portaltest.Serve(t, p)
	eva, anonymous := browser(), browser()
	connectiontest.Connect(t, p, "portal", apptest.Fields{"url": eva.Address})
	eva = portaltest.SignedInByMail(t, o, browser, "eva@northlake.example")
	eva.Open("status", "mail=on&service="+person, "no longer available")
	eva.Open("status", "mail=on&service="+printing, "has been saved")
	eva.Open("status", "mail=on&service="+mailService, `name="mail" checked`, mailService+`" checked`, printing+`">`)
	p.WaitCommitted(t) // the outages are in another space, whose edits can overtake the subscription
	newFeed := func() string {
		return regexp.MustCompile(`status/feed/[^"]+`).FindString(eva.Open("status/feed", "go", "Reset feed address"))
	}
	report := func(title, service string) string {
		return p.Create(t, "outage", apptest.Fields{
			"title": title, "services": []string{service}, "public_message": "<script>x</script>\n\nOn it",
		})
	}
	report("No printing", printing)
	outage := report("<b>No mail & more", mailService)
	o.WaitForDeliveries(t, "waiting", 1)
	o.Clock.Advance(time.Minute)
	o.WaitForDeliveries(t, "sent", 1)
	raw := o.SMTP.TakeRaw(t)[0]
	header := regexp.MustCompile(`List-Unsubscribe:\s+<\S+(status/unsubscribe/\S+)>`).FindStringSubmatch(raw)
	if header == nil {
		t.Fatalf("the mail has no header for unsubscribing: %s", raw)
	}

	address := newFeed()
	var feed struct {
		Entries []struct {
			Title   string `xml:"title"`
			Content string `xml:"content"`
		} `xml:"entry"`
	}
	if err := xml.Unmarshal([]byte(anonymous.Open(address, "")), &feed); err != nil || len(feed.Entries) != 1 ||
		feed.Entries[0].Title != "Unavailable: <b>No mail & more" || strings.Contains(feed.Entries[0].Content, "<script") {
		t.Errorf("feed %+v, error %v", feed, err)
	}
	token, _, _ := strings.Cut(path.Base(address), "?")
	people, _ := p.ExportTable(t, "kind=person")
	apptest.AssertOmits(t, people+p.PDFText(t, "/records/"+person+"/paper", "subscriber"), token)
	renewed := newFeed()
	anonymous.Open(address, "", "page does not exist")
	anonymous.Open(renewed, "", "On it")

	// Opening the link changes nothing, and unsubscribing also stops a mail that is already waiting.
	anonymous.Open(header[1], "", "Unsubscribe</button>")
	anonymous.Open("status/unsubscribe/"+person, "go", "page does not exist")
	p.Set(t, outage, "public_message", "Still on it")
	o.WaitForDeliveries(t, "waiting", 1)
	anonymous.Open(header[1], "List-Unsubscribe=One-Click", "no longer receive")
	o.WaitForDeliveries(t, "dropped", 1)

	p.Set(t, person, "active", false)
	anonymous.Open(renewed, "", "page does not exist")
}
