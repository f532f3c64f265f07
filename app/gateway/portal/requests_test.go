package portal_test

import (
	"strings"
	"testing"

	"holdfast/app/api"
	"holdfast/app/apptest"
	"holdfast/app/gateway/portal/portaltest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/itsm/mail/mailtest"
)

func TestARequestIsRejectedResubmittedApprovedAndWithdrawnInThePortal(t *testing.T) {
	o, signIn := portaltest.NewSite(t)
	eva, carl := signIn("eva@k.example"), signIn("carl@k.example")
	o.Settle(t)
	person := func(address string) string { return o.Desk().Records().EverNamed("person", address)[0].String() }
	service := o.CreateLiveService(t, "Licences")
	o.Set(t, service, "request_approval", "manager")
	o.Set(t, person("eva@k.example"), "superior", person("carl@k.example"))
	fields := apptest.Fields{"title": "A licence", "caller": person("eva@k.example"), "channel": "phone", "team": o.CreateTeam(t, "Desk")}
	begun := "records/" + o.Create(t, "request", fields, "in_fulfilment")
	o.Settle(t)
	apptest.AssertOmits(t, eva.Open(begun+"/withdraw", "go", "can no longer be withdrawn", "In fulfilment"), "Withdraw request")

	fields["service"] = service
	id := o.Create(t, "request", fields)
	page := "records/" + id
	vote := func(form, status string) {
		o.Settle(t)
		carl.Open(page+"/vote", form+"&round="+portaltest.HiddenValue(t, carl.Open(page, ""), "round"))
		o.WaitForStatus(t, id, status)
	}
	vote("vote=no&reason=No+budget", "rejected")
	apptest.AssertOmits(t, eva.Open(page, "", "No budget", "Resubmit request"), "Submit rating", "Withdraw request")
	eva.Open(page+"/withdraw", "go", "can no longer be withdrawn")
	apptest.AssertContains(t, o.ReportText(t, "cancelled"), "|1|")
	carl.Open(page+"/resubmit", "text=Mine", "page does not exist")
	eva.Open(page+"/resubmit", "text=The+customer+pays", "Awaiting approval", "The customer pays")
	o.Settle(t)
	carl.Open(page, "", "Resubmitted after a rejection", "The customer pays")
	waittest.True(t, "the explanation in the approver's mail", func() bool {
		return strings.Contains(mailtest.MailsTo(o.Sent(t, 1), "carl@k.example"), "The customer pays")
	})
	vote("vote=no&reason=Still+none", "rejected")
	next := apptest.Get[api.RecordDetail](t, o.App, "/"+page).Next[0]
	if next.Label != "Resubmit" || next.To != "awaiting_approval" {
		t.Fatalf("an agent is offered %+v, want a resubmission to the approvers", next)
	}
	o.Transition(t, id, next.To)
	o.Settle(t)
	apptest.AssertOmits(t, carl.Open(page, "", "Resubmitted after a rejection"), "The customer pays", "Rejected by")
	vote("vote=yes", "approved")
	waittest.True(t, "the mail about the approval", func() bool {
		return strings.Contains(mailtest.MailsTo(o.Sent(t, 1), "eva@k.example"), "has been approved")
	})
	carl.Open(page+"/withdraw", "go", "page does not exist")
	for range 2 {
		eva.Open(page+"/withdraw", "reason=Found+one", "has been withdrawn", "Cancelled")
	}
	o.WaitForField(t, id, "cancel_reason", "Found one")
	apptest.AssertContains(t, o.ReportText(t, "reopened"), "|0|")
	apptest.AssertContains(t, o.ReportText(t, "cancelled"), "|1|")

	page = "records/" + o.Create(t, "request", fields)
	o.Settle(t)
	asked := carl.Open(page, "")
	apptest.AssertOmits(t, asked, "Resubmitted")
	apptest.AssertOmits(t, eva.Open(page+"/withdraw", "go", "has been withdrawn"), "Report again")
	carl.Open(page+"/vote", "vote=yes&round="+portaltest.HiddenValue(t, asked, "round"), "withdrawn or cancelled", "no longer needed")
	o.WaitForText(t, "/"+page, `"cancelled":true`)
}
