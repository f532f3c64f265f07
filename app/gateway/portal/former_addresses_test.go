package portal_test

import (
	"testing"

	"holdfast/app/apptest"
	"holdfast/app/gateway/portal/portaltest"
	"holdfast/backend/itsm/connection/connectiontest"
	"holdfast/backend/itsm/mail/mailtest"
)

func TestFormerAddressMatchesEmailButDoesNotSignIn(t *testing.T) {
	const former = "mara.berg@k.example"
	o := mailtest.NewMailSite(t)
	ticket := o.Receive(t, mailtest.Message(former, "Subject: VPN drops", "Every hour"))[0]
	id, mara := ticket.ID.String(), ticket.Ref("caller").String()
	o.Set(t, mara, "email", "mara.lind@k.example")
	o.Resolve(t, id, o.CreateLiveService(t, "Remote work"))
	o.Settle(t)
	people := len(o.Desk().Having("person", nil))

	o.Receive(t, mailtest.Message(former, "Subject: Re: ["+o.Record(t, id).Text("number")+"] VPN drops", "It drops again"))
	o.WaitForStatus(t, id, "in_progress")
	if now := len(o.Desk().Having("person", nil)); now != people {
		t.Errorf("the answer created %d people", now-people)
	}

	connectiontest.Connect(t, o.App, "portal", apptest.Fields{})
	portaltest.Serve(t, o.App)().Open("sign-in/mail", "email="+former, "If your address is registered")
	for _, m := range o.SMTP.Take(t) {
		apptest.AssertOmits(t, m.Text, "sign-in/link")
	}

	heir := o.Create(t, "person", apptest.Fields{"title": "Another Mara", "email": former})
	o.Settle(t)
	o.Receive(t, mailtest.Message(former, "Subject: Printer", "It jams"))
	if found := o.Desk().Having("incident", map[string][]string{"caller": {heir}}); len(found) != 1 {
		t.Errorf("the present holder of the address has %d tickets", len(found))
	}
}
