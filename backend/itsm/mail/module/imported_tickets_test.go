package module_test

import (
	"slices"
	"testing"

	"holdfast/app/apptest"
	"holdfast/app/gateway/portal/portaltest"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/mail/mailtest"
	"holdfast/backend/itsm/migration"
	"holdfast/backend/remote/ticketapi/ticketapitest"
)

func TestImportedTicketsByMailAndInThePortal(t *testing.T) {
	o := mailtest.NewMailSite(t)
	tool := ticketapitest.Start(ticketapitest.ServiceNow, 4)
	defer tool.Close()
	source := o.Create(t, migration.Kind, apptest.Fields{
		"title": "Old desk", "source_tool": "servicenow", "url": tool.URL, "account": "import", "import_mode": "copy",
	})
	apptest.Post[any](t, o.App, "/connections/"+source+"/secret", apptest.Fields{"secret": ticketapitest.Secret})
	request := func(action string) {
		apptest.Post[any](t, o.App, "/api-imports/"+source+"/requests", apptest.Fields{"action": action, "readers": "agents"})
		o.WaitForText(t, "/api-imports/"+source, `"state":"done"`)
		o.Settle(t)
	}
	request("run")
	tool.Edit(2, func(ticket *ticketapitest.Ticket) {
		ticket.Status, ticket.Comments[0].Text = "closed", "It is repaired."
	})
	request("run")
	tickets := o.Receive(t)
	first := tickets[slices.IndexFunc(tickets, func(s *record.State) bool { return s.Text("source_number") == tool.Number(1) })]
	id, requester := first.ID.String(), requesterOf(o, first)
	o.WaitForText(t, "/search?complete=true&q="+tool.Number(1), id)
	write := func(from, subject string) []*record.State {
		o.Receive(t, mailtest.Message(from, "Subject: Re: "+subject, "Any news?"))
		o.Settle(t)
		return o.Receive(t)
	}

	followUp := write(requester, tool.Number(1))[3]
	if !slices.Contains(followUp.Texts("tags"), migration.FollowUpTag) ||
		!slices.Contains(record.LinksOf(followUp), record.Link{As: "follows_up", To: first.ID}) {
		t.Errorf("the mail opened a ticket with %v and %v", followUp.Texts("tags"), record.LinksOf(followUp))
	}
	if out := o.Sent(t, 1); len(out) != 1 || o.Tables().For("delivery").Len() != 1 {
		t.Errorf("%d mails went out, want only the receipt of the follow-up", len(out))
	}
	if all := write(requester, first.Text("number")); len(all) != 4 || len(entriesOf(all[3], "replies")) != 1 {
		t.Error("a second mail did not continue the follow-up")
	}
	guest := portaltest.Login(t, o)(requester)
	apptest.AssertOmits(t, guest.Open("records/"+id, "", "handled in another system"), "<textarea", "supplier", "internal.txt")
	guest.Open("records/"+id, "text=Hello", "handled in another system")
	if replies := entriesOf(o.CommittedRecord(t, id), "replies"); len(replies) != 1 {
		t.Errorf("the copy has the replies %q", replies)
	}

	request("cut_over")
	o.Set(t, source, "import_mode", "all")
	request("run")
	o.RunJobs(t)
	write("stranger@k.example", tool.Number(1))
	if out := o.Sent(t, 2); len(out) != 1 || out[0].Others[0].Email != "stranger@k.example" {
		t.Errorf("%d mails went out after the migration, want only the stranger's receipt", len(out))
	}
	write(requester, tool.Number(1))
	if replies := entriesOf(o.CommittedRecord(t, id), "replies"); len(replies) != 2 {
		t.Errorf("the migrated ticket has the replies %q, want the requester's but not the stranger's", replies)
	}
}
