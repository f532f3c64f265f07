package module_test

import (
	"slices"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/app/gateway/portal/portaltest"
	"holdfast/backend/itsm/mail/mailtest"
	"holdfast/backend/site"
)

func TestSeveralAnswersToAClosedTicketMakeOneFollowUp(t *testing.T) {
	o, signIn := portaltest.NewSite(t)
	eva := signIn("eva@k.example")
	closed := o.Receive(t, mailtest.Message("eva@k.example", "Subject: Scanner", "It jams"))[0].ID.String()
	team, service := o.CreateTeam(t, "Print"), o.CreateLiveService(t, "Scanning")
	o.Set(t, closed, "team", team)
	o.Resolve(t, closed, service)
	o.Transition(t, closed, "closed")
	o.Settle(t)
	answer := func(text string) string {
		return mailtest.Message("eva@k.example", "Subject: Re: [INC-LYO-00001] Scanner", text)
	}
	o.Receive(t, answer("Again"), answer("Still"), answer("Hello?"))
	eva.Open("records/"+closed, "text=Anybody", "INC-LYO-00002", "Again", "Still", "Hello?", "Anybody")
	followUp := o.Services().RecordByNumber("INC-LYO-00002")
	if count := len(o.Receive(t)); count != 2 || followUp.Ref("team").String() != team || followUp.Ref("service").String() != service {
		t.Errorf("there are %d tickets, and the follow-up is %+v", count, followUp)
	}
}

func TestAConvertedTicketKeepsItsThreadAndPortalAddress(t *testing.T) {
	o, signIn := portaltest.NewSite(t)
	eva := signIn("eva@k.example")
	old := o.Receive(t, mailtest.Message("eva@k.example", "Subject: Screen", "A second one please"))[0].ID.String()
	receipt := o.Sent(t, 1)[0]
	request := apptest.Post[site.RecordSummary](t, o.App, "/tickets/"+old+"/convert", apptest.Fields{"kind": "request"}).ID
	apptest.Post[any](t, o.App, "/tickets/"+request+"/split", apptest.Fields{"kind": "incident", "item": request, "title": "Cable"})
	o.Settle(t)
	o.Receive(t,
		mailtest.Message("eva@k.example", "Subject: Re: Screen\r\nIn-Reply-To: <"+receipt.ID+">", "By thread"),
		mailtest.Message("eva@k.example", "Subject: [INC-LYO-00001]", "By number"))
	apptest.Post[any](t, o.App, "/tickets/"+request+"/reply", apptest.Fields{"text": "Ordered"})
	if sent := o.Sent(t, 2); len(sent) != 1 || !slices.Contains(sent[0].References, receipt.References[0]) {
		t.Fatalf("want only the reply, in the old thread: %+v", sent)
	}
	page := eva.Open("records/"+old, "", "REQ-LYO-00001", "By thread", "By number", "Ordered")
	if count := strings.Count(page, "A second one please"); count != 1 {
		t.Errorf("the description is shown %d times", count)
	}
	apptest.AssertOmits(t, eva.Open("tickets", "", "REQ-LYO-00001"), "INC-LYO-00001")
	o.Set(t, request, "caller", o.Actor().Person.String())
	o.Settle(t)
	apptest.AssertOmits(t, eva.Open("records/"+request, ""), "Ordered")
}

func TestAConvertedTicketIsNoSimilarIncident(t *testing.T) {
	p := apptest.New(t)
	fields := apptest.Fields{"title": "VPN drops", "service": p.CreateLiveService(t, "VPN")}
	p.CreateIncident(t, fields)
	id := p.CreateIncident(t, fields)
	p.WaitForText(t, "/problems/candidates", id)
	apptest.Post[any](t, p, "/tickets/"+id+"/convert", apptest.Fields{"kind": "request"})
	p.WaitForText(t, "/problems/candidates", `"candidates":[]`)
}
