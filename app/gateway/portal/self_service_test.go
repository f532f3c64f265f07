package portal_test

import (
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/app/gateway/portal/portaltest"
	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection/connectiontest"
	"holdfast/backend/itsm/directory/directorytest"
	governanceservice "holdfast/backend/itsm/governance/service"
	"holdfast/backend/itsm/mail/mailtest"
	"holdfast/backend/remote/remotetest"
)

const pngSignature = "\x89PNG\r\n\x1a\n"

func TestThePortalServesAnSVGFileAsAPictureOnlyToAnImgElement(t *testing.T) {
	o, signIn := portaltest.NewSite(t)
	eva := signIn("eva@k.example")
	eva.Open("report", "title=Scanner&text=It+jams", `class="message own"`)
	o.WaitCommitted(t)
	page := "records/" + o.Services().RecordByNumber("INC-LYO-00001").ID.String()
	eva.Upload(page, "plan.svg", "image/svg+xml", "<svg/>")
	file := attachment.Of(o.Services().RecordByNumber("INC-LYO-00001"))[0]
	address := eva.Address + page + "/attachments/" + file.ID.String() + "/content"
	for accept, want := range map[string]string{"image/*": attachment.SVG, "text/html,image/*": attachment.OctetStream} {
		request, _ := http.NewRequestWithContext(t.Context(), http.MethodGet, address, nil)
		request.Header.Set("Accept", accept)
		answer, err := eva.Do(request)
		if err != nil {
			t.Fatal(err)
		}
		_ = answer.Body.Close()
		if head := answer.Header; head.Get("Content-Type") != want || head.Get("X-Content-Type-Options") != "nosniff" ||
			head.Get("Content-Security-Policy") != attachment.ContentSecurityPolicy {
			t.Errorf("for %s the head is %v", accept, head)
		}
	}
}

func TestARequesterReopensAndThenClosesTheirTicket(t *testing.T) {
	o, signIn := portaltest.NewSite(t)
	service := o.Create(t, "service", apptest.Fields{"title": "Scanning"})
	eva, carl := signIn("eva@k.example"), signIn("carl@k.example")
	eva.Open("report", "title=Scanner&text=It+jams", `class="message own"`)
	o.WaitCommitted(t)
	id := o.Services().RecordByNumber("INC-LYO-00001").ID.String()
	page := "records/" + id
	o.Comment(t, id, "replies", "Which tray?")
	eva.Open("tickets/inc-lyo-00001", "", "It jams", `class="message desk"`)
	if forbidden := carl.Open("tickets/INC-LYO-00001", "", "page does not exist"); forbidden != carl.Open("tickets/INC-LYO-00099", "") {
		t.Errorf("a forbidden number differs from an unknown one: %s", forbidden)
	}
	files := `="/portal/` + page + "/attachments/"
	for range 2 {
		seen := eva.Upload(page, "tray [2].png", "image/png", pngSignature)
		apptest.AssertContains(t, seen, `<a class="picture" href`+files, "<img src"+files, `alt="tray (2).png"`)
	}
	for name, media := range map[string]string{"drawing.svg": "image/svg+xml", "fake.jpg": "image/jpeg"} {
		if seen := eva.Upload(page, name, media, "<svg/>"); strings.Count(seen, "<img") != 1 || !strings.Contains(seen, name+"</a>") {
			t.Errorf("%s is not offered as a download: %s", name, seen)
		}
	}
	apptest.AssertContains(t, eva.Upload("report", "a.png", "image/png", pngSignature), "attach these files again: a.png")
	eva.Open(page+"/solved", "go", "could not close")

	o.Resolve(t, id, service)
	apptest.AssertOmits(t, eva.Open(page, "", "Yes, solved", "No, not solved"), "Submit rating")
	carl.Open(page+"/solved", "go", "page does not exist")
	eva.Open(page, "solved=no&text=", "Please tell us what is still not working", "Reopen ticket")
	resolution := o.Desk().Records().Get(uuid.MustParse(id)).Text("resolution_text")
	reopened := eva.Open(page, "solved=no&text=Still+jams", "In progress")
	if !regexp.MustCompile(`(?s)Which tray.*Earlier resolution.*` + resolution + `.*Still jams.*We have reopened`).MatchString(reopened) {
		t.Errorf("the resolution, the reply and the confirmation are not in order: %s", reopened)
	}

	o.Edit(t, id, apptest.Fields{"op": "transition", "to": "resolved", "with": apptest.Fields{
		"resolution_code": "solved", "resolution_text": "New roller",
	}})
	for range 2 {
		eva.Open(page+"/solved", "go", "We have closed your ticket", "Closed", "New roller", "Submit rating")
	}
	// The second ticket's receipt shows that the mails for the closure have been queued.
	eva.Open("report", "title=Another")
	var subjects string
	for !strings.Contains(subjects, "Another") {
		for _, sent := range o.Sent(t, o.CountDeliveries("sent")+o.CountDeliveries("dropped")+1) {
			subjects += sent.Subject + "\n"
		}
	}
	apptest.AssertOmits(t, subjects, "Please rate")
	eva.Open("tickets/INC-LYO-00001?rating=4", "", `value="4" required checked`)
	apptest.AssertOmits(t, eva.Open(page+"/survey", "mark=5", "Thank you for your rating", "5 out of 5: Very satisfied"), "Submit rating")
}

func TestATicketLinkSurvivesSigningInWithAnotherBrowser(t *testing.T) {
	o, signIn := portaltest.NewSite(t)
	signIn("eva@k.example").Open("report", "title=Scanner&text=It+jams")
	o.Sent(t, 1)
	browser := portaltest.Serve(t, o.App)
	first := browser()
	first.Open("tickets/INC-LYO-00001", "", "Send sign-in link")
	first.Open("sign-in/mail", "email=eva@k.example")
	browser().Open(regexp.MustCompile(`sign-in/link/\w+`).FindString(o.SMTP.Take(t)[0].Text), "go", "It jams")
}

func TestThePortalFindsOnlyWhatTheVisitorMayRead(t *testing.T) {
	o, signIn := portaltest.NewSite(t)
	o.Create(t, "person", apptest.Fields{"title": "Guest", "email": "guest@elsewhere.example"})
	for title, shown := range map[string]bool{"Laptop does not start": true, "Laptop firmware SECRET": false} {
		o.Transition(t, o.Create(t, "article", apptest.Fields{"title": title, "body": "Hold the button.", "in_portal": shown}), "published")
	}
	o.Create(t, "article", apptest.Fields{"title": "Laptop draft SECRET", "body": "x", "in_portal": true})
	team := o.Create(t, "team", apptest.Fields{"title": "Desk"})
	for title, icon := range map[string]string{"Computers": "", "Catering": "building"} {
		o.Transition(t, o.Create(t, "service", apptest.Fields{
			"title": title, "icon": icon, "owner": o.Actor().Person, "team": team, "sla": "standard", "continuity_class": "important",
			"category": map[string]string{"Computers": "Workplace"}[title],
		}), "live")
	}
	o.WaitCommitted(t)
	eva, guest := signIn("eva@k.example"), signIn("guest@elsewhere.example")
	apptest.AssertOmits(t, eva.Open("search?q=laptop", "", "Laptop does not start", "Request a laptop", "2 results"), "SECRET", "Catering")
	apptest.AssertOmits(t, eva.Open("suggestions", "title=my+laptop+is+dead", "Laptop does not start", "1 suggested article"), "SECRET")
	eva.Open("order", "", "Workplace", "icons.svg#laptop", "Other services", "icons.svg#building")
	apptest.AssertOmits(t, eva.Open("order?category=Workplace", "", "Computers"), "Catering")
	for _, outsider := range []*portaltest.Visitor{guest, portaltest.Serve(t, o.App)()} {
		apptest.AssertOmits(t, outsider.Open("suggestions", "title=laptop")+outsider.Open("search?q=start", "")+
			outsider.Open("report?title=laptop", ""), "does not start")
	}
}

func TestAnApproverSeesTheWindowRiskAndPlansOfAChange(t *testing.T) {
	o, signIn := portaltest.NewSite(t)
	o.Create(t, "person", apptest.Fields{"title": "Eva", "email": "eva@k.example", "roles": []string{"service-manager"}})
	start := time.Date(2040, 1, 12, 18, 0, 0, 0, o.Services().Zone())
	id := o.Create(t, "change", apptest.Fields{
		"title": "New firmware", "type": "normal", "risk": "high", "owner": o.Actor().Person, "implementer": o.Actor().Person,
		"services": []string{o.Create(t, "service", apptest.Fields{"title": "Telephony"})}, "start": start, "end": start.Add(time.Hour),
		"outage": true, "reason": "Dropped calls", "plan": "Load it", "test_plan": "Call", "backout_plan": "Load the old one",
	})
	o.Comment(t, id, "notes", "SECRET")
	eva, page := signIn("eva@k.example"), "records/"+id
	eva.Open(page, "", "page does not exist")
	o.Transition(t, id, "assess", "authorize")
	o.Settle(t)
	eva.Open("", "", "Awaiting your approval", "New firmware")
	seen := eva.Open(page, "", "12 Jan 2040 18:00", "12 Jan 2040 19:00", ">High<", "Telephony", "Load the old one")
	apptest.AssertOmits(t, seen, "SECRET")
	vote := "round=" + portaltest.HiddenValue(t, seen, "round") + "&vote="
	if seen := eva.Open(page+"/vote", vote+"no"); strings.Index(seen, "Enter a reason") < strings.Index(seen, `name="reason"`) {
		t.Errorf("the error is not below its field: %s", seen)
	}
	eva.Open(page+"/vote", "", "Your decision", "Waiting for")
	eva.Open(page+"/vote", vote+"yes&reason=Well+planned", "We have recorded your approval", "<b>Approved</b> · ", "Well planned")
	eva.Open(page+"/vote", vote+"yes", "no longer awaits your decision")
}

func TestStaffAreAskedToAcknowledgeAPolicyInThePortal(t *testing.T) {
	o, signIn := portaltest.NewSite(t)
	team := o.Create(t, "team", apptest.Fields{"title": "Billing"})
	o.Create(t, "person", apptest.Fields{"title": "Eva", "email": "eva@k.example", "team": team})
	carlID := o.Create(t, "person", apptest.Fields{"title": "Carl", "email": "carl@k.example"})
	id := o.Create(t, "policy", apptest.Fields{"title": "Passwords", "must_read_teams": []string{team}})
	o.WaitCommitted(t)
	eva, carl, page := signIn("eva@k.example"), signIn("carl@k.example"), "policies/"+id
	publish := func(text string) {
		o.Edit(t, id, apptest.Fields{"op": "text", "field": "policy_text", "value": text})
		apptest.Post[any](t, o.App, "/policies/"+id+"/versions", nil)
	}
	eva.Open(page, "", "page does not exist")
	publish("Twelve letters")
	apptest.AssertContains(t, mailtest.MailsTo(o.Sent(t, 1), "eva@k.example"), "Passwords", "https://help.example/portal/"+page)
	eva.Open("", "", "Policies to acknowledge", "Passwords")
	carl.Open(page, "", "page does not exist")
	first := portaltest.HiddenValue(t, eva.Open(page, "", "Twelve letters"), "version")

	publish("Sixteen letters")
	o.Edit(t, id, apptest.Fields{"op": "text", "field": "policy_text", "value": "SECRET draft"})
	o.Sent(t, 2)
	again := eva.Open(page, "version="+first, "A new version", "Sixteen letters")
	apptest.AssertOmits(t, again, "SECRET")
	eva.Open(page, "version="+portaltest.HiddenValue(t, again, "version"), "We have recorded your acknowledgement")
	apptest.AssertOmits(t, eva.Open("", ""), "Policies to acknowledge")
	o.WaitCommitted(t)
	readers := apptest.Get[governanceservice.PolicyView](t, o.App, "/policies/"+id).Readers
	if len(readers) != 1 || readers[0].Name != "Eva" || readers[0].At.IsZero() {
		t.Errorf("the readers are %+v", readers)
	}

	o.Set(t, carlID, "team", team)
	if mails := o.Sent(t, 3); len(mails) != 1 || !strings.Contains(mailtest.MailsTo(mails, "carl@k.example"), page) {
		t.Errorf("a new member of the team caused %d mails", len(mails))
	}
}

func TestThePortalClosesTicketsAndRecordsAcknowledgementsWithoutQuorum(t *testing.T) {
	first, second := apptest.NewNodePair(t)
	connectiontest.Connect(t, first, "portal", apptest.Fields{"portal_directory": directorytest.ConnectDirectory(t, first, 2)})
	browser := portaltest.Serve(t, first)()
	browser.Open("sign-in/directory", "login=user1&password="+remotetest.Password, "User 1")
	browser.Open("report", "title=Scanner")
	first.WaitCommitted(t)
	incident := first.Services().RecordByNumber("INC-LYO-00001")
	first.Resolve(t, incident.ID.String(), first.Create(t, "service", apptest.Fields{"title": "Scanning"}))
	policy := first.Create(t, "policy", apptest.Fields{
		"title": "Passwords", "policy_text": "Twelve letters", "must_read": []uuid.UUID{incident.Ref("caller")},
	})
	apptest.Post[any](t, first, "/policies/"+policy+"/versions", nil)
	first.WaitCommitted(t)
	second.CatchUpWith(t, first)
	first.Stop(t)
	second.AwaitLists(t.Context())

	browser = portaltest.Serve(t, second)()
	browser.Open("sign-in/directory", "login=user1&password="+remotetest.Password, "Policies to acknowledge")
	browser.Open("records/"+incident.ID.String()+"/solved", "go", "We have closed your ticket", "Submit rating")
	browser.Open("policies/"+policy, "version="+portaltest.HiddenValue(t, browser.Open("policies/"+policy, ""), "version"), "Acknowledged")
}

func TestThePortalShowsAReplyThatIsAlsoTheResolutionOnce(t *testing.T) {
	o, signIn := portaltest.NewSite(t)
	eva := signIn("eva@k.example")
	eva.Open("report", "title=Scanner&text=It+jams")
	o.WaitCommitted(t)
	id := o.Services().RecordByNumber("INC-LYO-00001").ID.String()
	o.Comment(t, id, "replies", "New roller")
	o.Edit(t, id, apptest.Fields{"op": "transition", "to": "resolved", "with": apptest.Fields{
		"resolution_code": "solved", "resolution_text": "New roller", "service": o.CreateLiveService(t, "Scanning"),
	}})
	o.WaitCommitted(t)
	resolved := eva.Open("records/"+id, "", "Yes, solved")
	reopened := eva.Open("records/"+id, "solved=no&text=Still+jams", "Earlier resolution")
	for _, page := range []string{resolved, reopened} {
		if strings.Count(page, "New roller") != 1 {
			t.Errorf("want the answer once in %s", page)
		}
	}
}

func TestThePortalTranslatesStarterForms(t *testing.T) {
	o, signIn := portaltest.NewSite(t)
	service := o.CreateLiveService(t, "Computers")
	o.WaitCommitted(t)
	eva := signIn("eva@k.example")
	eva.Open("order?language=de", "", "Laptop anfordern")
	eva.Open("order/"+service+"/laptop?language=de", "", "Laptop anfordern", "Grund der Anfrage", "Ersatzgerät")
}

func TestABackdatedSiteDoesNotBecomeTheDefaultSite(t *testing.T) {
	o, signIn := portaltest.NewSite(t)
	draft, id, err := o.Desk().CreationDraft(o.Actor(), desk.Creation{
		Kind: "site", Fields: map[string]record.Value{"title": record.Text("Berlin"), "code": record.Text("BER")},
	})
	if err != nil {
		t.Fatal(err)
	}
	for i := range draft.Mutations {
		draft.Mutations[i].On = clock.At(o.Services().Now().AddDate(-1, 0, 0))
	}
	if _, err := o.Desk().Store().Append(t.Context(), draft); err != nil {
		t.Fatal(err)
	}
	o.Settle(t)
	if o.Desk().Records().Find("site", nil)[0].ID != id {
		t.Fatal("the new site is not backdated")
	}
	signIn("eva@k.example").Open("report", "title=Scanner", "INC-LYO-")
}
