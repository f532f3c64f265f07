package portal_test

import (
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/app/gateway/portal/portaltest"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
)

func TestAReplyToAClosedTicketCreatesOneFollowUp(t *testing.T) {
	o, signIn := portaltest.NewSite(t)
	eva := signIn("eva@k.example")
	eva.Open("report", "title=Scanner")
	o.WaitCommitted(t)
	closed := o.Services().RecordByNumber("INC-LYO-00001").ID
	page := "records/" + closed.String()
	o.Resolve(t, closed.String(), o.Create(t, "service", apptest.Fields{"title": "Scanning"}))
	eva.Open(page, "", "data-for-draft hidden")
	eva.Open(page+"/solved", "go", "Report again", "will create a new ticket")
	eva.Open(page, "text=", "Please enter a reply", `<details class="card again" open>`)
	for range 2 {
		eva.Open(page, "once=1&solved=no&text=Jams+again", "this follow-up ticket", "INC-LYO-00002", "Scanner", "Jams again")
	}
	apptest.AssertOmits(t, eva.Open(page, "", "Closed"), "Jams again")
	links := o.Services().RecordByNumber("INC-LYO-00002").Fields[record.FieldLinks].Elements
	if want := (record.Link{As: link.FollowsUp, To: closed}).Value(); len(links) != 1 || string(links[0].Value) != string(want) {
		t.Errorf("the follow-up's links are %v", links)
	}
	apptest.AssertOmits(t, eva.Open("tickets", "", "INC-LYO-00002"), "INC-LYO-00003", "your team")
}

func TestSendingAfterTheSessionHasEndedSaysSo(t *testing.T) {
	o, signIn := portaltest.NewSite(t)
	eva := signIn("eva@k.example")
	o.Clock.Advance(9 * time.Hour)
	apptest.AssertOmits(t, eva.Open("report", "", "Send sign-in link"), "session has ended")
	apptest.AssertOmits(t, eva.Open("report", "title=Scanner", "session has ended", "has not been sent"), "has been kept")
	eva.Open("sign-in?ended=1&kept=1", "", "Your text has been kept")

	request, _ := http.NewRequest("POST", eva.Address+"report", strings.NewReader(strings.Repeat("x", 5<<20)))
	request.Header.Set("Portal-Script", "yes")
	answer, err := eva.Do(request)
	if err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()
	if next := answer.Header.Get("Location"); answer.StatusCode != http.StatusNoContent || next != "/portal/sign-in?ended=1" {
		t.Errorf("the script gets %s and %q", answer.Status, next)
	}

	eva.Open("sign-in/mail", "email=who@else.example", "If your address is registered", "link to who@else.example")
	eva.Open("sign-in/mail", "email=eva@k.example&again=1", "We have sent a sign-in link to eva@k.example", "requested a new link",
		"spam folder", "Send again", "Use another address")
	eva.Open(regexp.MustCompile(`sign-in/link/\w+`).FindString(o.SMTP.Take(t)[0].Text), "go", "Summary of the issue")
}

func TestThePortalSearchCorrectsWordsAndFindsOwnTickets(t *testing.T) {
	o, signIn := portaltest.NewSite(t)
	for _, title := range []string{"The printer jams", "Passwort vergessen"} {
		o.Transition(t, o.Create(t, "article", apptest.Fields{"title": title, "body": "Call us.", "in_portal": true}), "published")
	}
	o.Transition(t, o.Create(t, "service", apptest.Fields{
		"title": "Computers", "owner": o.Actor().Person, "team": o.Create(t, "team", apptest.Fields{"title": "Desk"}), "sla": "standard",
		"continuity_class": "important",
	}), "live")
	eva, carl := signIn("eva@k.example"), signIn("carl@k.example")
	eva.Open("report", "title=Scanner+is+dead&text=Second+floor")
	o.WaitCommitted(t)
	o.Comment(t, o.Services().RecordByNumber("INC-LYO-00001").ID.String(), "notes", "Sabotage")
	o.Settle(t)
	eva.Open("search?q=pritner", "", "The printer jams")
	eva.Open("search?q=Passw%C3%B6rter", "", "Passwort vergessen")
	eva.Open("search?q=laptpo", "", "Request a laptop")
	eva.Open("suggestions", "title=my+pritner+is+dead", "The printer jams")
	apptest.AssertOmits(t, eva.Open("suggestions", "title=tall"), "<section")
	for _, page := range []string{"search?q=", "tickets?q="} {
		for _, text := range []string{"inc-lyo-00001", "00001", "scanner", "scnaner", "floor"} {
			eva.Open(page+text, "", "Scanner is dead")
			apptest.AssertOmits(t, carl.Open(page+text, ""), "Scanner is dead")
		}
		apptest.AssertOmits(t, eva.Open(page+"sabotage", ""), "Scanner is dead")
	}
	eva.Open("tickets?q=nothing", "", "No tickets match")
}

func TestThePortalShowsAnOutageBeforeItIsReportedAgain(t *testing.T) {
	o, signIn := portaltest.NewSite(t)
	o.Create(t, "person", apptest.Fields{"title": "Guest", "email": "guest@elsewhere.example"})
	o.WaitCommitted(t)
	eva, guest := signIn("eva@k.example"), signIn("guest@elsewhere.example")
	eva.Open("status", "", `class="extent operational"`)
	o.Create(t, "outage", apptest.Fields{
		"title": "No mail", "services": []string{o.Create(t, "service", apptest.Fields{"title": "Mail"})}, "public_message": "Looking",
	})
	o.Settle(t)
	eva.Open("report", "", "Known issue", "No mail")
	eva.Open("status", "mail=on", `class="extent down"`, "Your subscription has been saved")
	apptest.AssertOmits(t, guest.Open("report", ""), "No mail")
}

func TestAnOrderShowsPricesAndWhoMustApproveIt(t *testing.T) {
	o, signIn := portaltest.NewSite(t)
	owner := o.Create(t, "person", apptest.Fields{"title": "Olga", "email": "olga@k.example", "roles": []string{"finance"}})
	o.Create(t, "person", apptest.Fields{"title": "Finn", "email": "finn@k.example", "roles": []string{"finance"}})
	team := o.Create(t, "team", apptest.Fields{"title": "Desk"})
	var service string
	for title, category := range map[string]string{"Computers": "Workplace", "Catering": "Äußeres", "Phones": "mobile"} {
		id := o.Create(t, "service", apptest.Fields{
			"title": title, "category": category, "owner": owner, "team": team, "sla": "standard", "continuity_class": "important",
		})
		if o.Transition(t, id, "live"); title == "Computers" {
			service = id
		}
	}
	o.WaitCommitted(t)
	eva, olga, form := signIn("eva@k.example"), signIn("olga@k.example"), "order/"+service+"/laptop"
	if seen := eva.Open("order", "", "(Computers)"); !regexp.MustCompile(`(?s)<h2>Äußeres.*<h2>mobile.*<h2>Workplace`).MatchString(seen) {
		t.Errorf("the categories are not in alphabetical order: %s", seen)
	}
	answers := "once=1&answer-reason=new&answer-model=light"
	price := portaltest.HiddenValue(t, eva.Open(form, answers, `type="radio" name="answer-model"`, "Price per unit: 180.00"), "price")
	eva.Open(form, answers+"&send=&price="+strings.ReplaceAll(price, " ", "+"), "We have received your request")
	o.Settle(t)
	page := "records/" + o.Services().RecordByNumber("REQ-LYO-00001").ID.String()
	eva.Open(page, "", "Waiting for Olga", "Waiting for 1 approval from any of", "Each group must approve.")
	olga.Open(page+"/vote", "vote=yes&reason=PRIVATE&round="+portaltest.HiddenValue(t, olga.Open(page, ""), "round"))
	if seen := eva.Open(page, "", "Waiting for Finn"); strings.Count(seen, "Approved by Olga") != 1 || strings.Contains(seen, "PRIVATE") {
		t.Errorf("the requester sees %s", seen)
	}
}
