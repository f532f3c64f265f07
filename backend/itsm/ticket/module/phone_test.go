package module_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/itsm/asset"
	assetservice "holdfast/backend/itsm/asset/service"
	mailservice "holdfast/backend/itsm/mail/service"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/itsm/ticket/visit"
	"holdfast/backend/site"
	"holdfast/backend/site/phone"
	"holdfast/backend/web"
)

// technician is a site with its user's phone and one incident that is assigned to them.
type technician struct {
	t       *testing.T
	desktop *apptest.App
	phone   *apptest.Phone
	me, job string
}

func newTechnician(t *testing.T) *technician {
	p := apptest.New(t)
	me := p.Actor().Person.String()
	return &technician{t, p, p.OnPhone(me), me, p.CreateIncident(t, apptest.Fields{"assignee": me, "location": "Gate 2"})}
}

// sendTwice sends an action with its file, if any, and repeats it as after a lost response. It must be committed both times.
func (c *technician) sendTwice(name, id string, input apptest.Fields, file ...byte) {
	c.t.Helper()
	if file != nil {
		input["file"] = apptest.PhoneFile(name+".png", "image/png", file)
	}
	action := c.phone.NewAction(name, id, input)
	c.phone.Upload(c.t, action, file)
	for range 2 {
		if result := c.phone.Send(c.t, action); result.State != phone.Committed {
			c.t.Fatalf("%s is %s: %v", name, result.State, result.Detail)
		}
	}
}

func (c *technician) assertRefused(name, id string, input apptest.Fields, want string) {
	c.t.Helper()
	action := c.phone.NewAction(name, id, input)
	c.phone.AssertRefused(c.t, action.Path(), action, want)
}

func (c *technician) jobs() ticketservice.PhoneJobs {
	return apptest.PhoneData[ticketservice.PhoneJobs](c.t, c.phone, "jobs")
}

func (c *technician) onPhone(id string) ticketservice.PhoneJob {
	c.t.Helper()
	jobs := c.jobs().Jobs
	at := slices.IndexFunc(jobs, func(job ticketservice.PhoneJob) bool { return job.ID == id })
	if at < 0 {
		c.t.Fatal("the job is not on the phone")
	}
	return jobs[at]
}

func (c *technician) visitsOf(id string) ticketservice.JobVisits {
	c.desktop.Settle(c.t)
	return apptest.Get[ticketservice.JobVisits](c.t, c.desktop, "/records/"+id+"/visits")
}

var phoneArrival = time.Date(2026, 3, 10, 9, 0, 7, 0, time.UTC)

func (c *technician) arrive(job string) (visitID string) {
	visitID = uuid.NewString()
	c.sendTwice("start-visit", visitID, apptest.Fields{"job": job, "step": "arrived_at", "time": phoneArrival})
	return visitID
}

func (c *technician) set(id, field string, value, saw any) {
	c.t.Helper()
	c.sendTwice("set", id, apptest.Fields{"field": field, "value": value, "saw": phone.SeenValue{Value: saw, Seen: []string{}}})
}

func TestPhoneVisitArrivesOnceWithAValidSignature(t *testing.T) {
	c := newTechnician(t)
	toner := c.desktop.Create(t, "supply", apptest.Fields{"title": "Toner", "quantity": 10})
	id, left := c.arrive(c.job), phoneArrival.Add(time.Hour)
	c.set(id, "left_at", left.Add(time.Hour), nil)
	c.set(id, "left_at", left, left.Add(time.Hour))
	c.set(id, "work_done", "Cleaned", nil)
	c.set(id, "work_done", "Cleaned the drum", "Cleaned")
	c.sendTwice("book-part", id, apptest.Fields{"supply": toner, "used": 3})
	c.sendTwice("book-part", id, apptest.Fields{"supply": toner, "used": -1})
	c.assertRefused("book-part", id, apptest.Fields{"supply": toner, "used": -3}, "no longer lists")
	c.desktop.AssertRefused(t, "/supplies/"+toner+"/book", apptest.Fields{"amount": 3, "for": id}, "no longer lists")
	c.sendTwice("edit-parts", id, apptest.Fields{"remove": []string{}, "add": []string{"1 × Cable"}})
	c.sendTwice("edit-parts", id, apptest.Fields{"remove": []string{"1 × Cable"}, "add": []string{"1.5 × Cable"}})
	c.sendTwice("photo", c.job, apptest.Fields{}, apptest.PNG(t)...)
	shown := visit.StatementLine{
		Visit: id, Arrived: phoneArrival, Left: left, Parts: []string{"2 × Toner", "1.5 × Cable"}, Done: "Cleaned the drum",
	}
	sign := func() {
		c.sendTwice("signature", c.job, apptest.Fields{"signer": "Eva", "visits": []visit.StatementLine{shown}}, apptest.PNG(t)...)
	}
	sign()
	shown.Parts = shown.Parts[:1] // as on a phone that has not seen the cable
	sign()

	got := c.visitsOf(c.job)
	if len(got.Visits) != 1 || got.Work != 60 || !slices.Equal(got.Parts, []string{"1.5 × Cable", "2 × Toner"}) {
		t.Errorf("the visits are %+v", got.Visits)
	}
	if len(got.Signatures) != 2 || !got.Signatures[0].Valid || got.Signatures[1].Valid {
		t.Errorf("only the first of two signatures should be valid: %+v", got.Signatures)
	}
	if stock := apptest.PhoneData[assetservice.PhoneParts](t, c.phone, "parts").Supplies; stock[0].Quantity != 8 {
		t.Errorf("the stock is %+v", stock)
	}
	job := c.onPhone(c.job)
	if len(job.Files) != 1 || job.Files[0].Picture == "" || len(job.Signatures) != 2 {
		t.Errorf("the phone has the files %+v and the signatures %+v", job.Files, job.Signatures)
	}
	if slices.ContainsFunc(job.Visits[0].Fields, func(field site.FieldView) bool { return len(field.Conflicts) > 0 }) {
		t.Errorf("the phone's corrections conflict with its own values: %+v", job.Visits[0].Fields)
	}
}

func TestPhoneLogsAndDeletesTime(t *testing.T) {
	c := newTechnician(t)
	entry := func(minutes int) apptest.Fields {
		return apptest.Fields{"job": c.job, "minutes": minutes, "day": "2026-03-10", "note": "Called the supplier"}
	}
	mistake := uuid.NewString()
	c.sendTwice("log-time", mistake, entry(150))
	c.sendTwice("delete-time-entry", mistake, apptest.Fields{})
	c.sendTwice("log-time", uuid.NewString(), entry(15))
	c.assertRefused("log-time", uuid.NewString(), entry(1441), "24 hours")
	c.assertRefused("delete-time-entry", c.arrive(c.job), apptest.Fields{}, "own time entries")
	if got := c.onPhone(c.job).Entries; len(got) != 1 || got[0].Minutes != 15 || got[0].Day != "2026-03-10" {
		t.Errorf("the entries are %+v", got)
	}
}

func TestPhoneLinksAScannedAsset(t *testing.T) {
	c := newTechnician(t)
	c.assertRefused("link-asset", c.job, apptest.Fields{"code": "pr-17"}, "No asset has the code “pr-17”")
	printer := c.desktop.Create(t, "asset", apptest.Fields{"name": "Printer", "class": "printer", asset.FieldTag: "PR-17"})
	earlier := c.desktop.CreateIncident(t, apptest.Fields{"resolution_text": "New **roller**"})
	c.sendTwice("link-asset", earlier, apptest.Fields{"code": "an old tag", "asset": printer})
	c.sendTwice("link-asset", c.job, apptest.Fields{"code": "pr-17"})
	c.sendTwice("link-asset", c.job, apptest.Fields{"code": "PR-17"})
	got := c.onPhone(c.job).Devices
	if len(got) != 1 || got[0].Device.ID != printer {
		t.Fatalf("the assets are %+v", got)
	}
	apptest.AssertContainsVerbatim(t, got[0].ResolutionHTML, "<strong>roller</strong>")
	c.assertRefused("note", printer, apptest.Fields{"text": "Dusty"}, "ticket or a task")
}

func TestPhoneReplyGoesToAllAndStartsWork(t *testing.T) {
	c := newTechnician(t)
	p := c.desktop
	c.sendTwice("reply", c.job, apptest.Fields{"text": "No mailbox is needed."})
	p.Create(t, "mailbox", apptest.Fields{"title": "Help", "email": "help@example.org", "smtp_server": "127.0.0.1:0"})
	eva := p.Create(t, "person", apptest.Fields{"title": "Eva", "email": "eva@example.org", "active": true})
	id := p.CreateIncident(t, apptest.Fields{"caller": eva, "assignee": c.me})
	p.Settle(t)
	apptest.Post[ticketservice.TicketView](t, p, "/tickets/"+id+
		"/emails", mailservice.EmailRequest{Text: "Received", Recipients: site.Recipients{
		To: []site.Recipient{{Address: "eva@example.org"}}, Cc: []site.Recipient{{Address: "gate@example.org"}},
	}})
	c.sendTwice("note", id, apptest.Fields{"text": "Bring a ladder"})
	if job := c.onPhone(id); job.StatusAfterReply != "in_progress" || !slices.Equal(job.ReplyTo, []string{"Eva", "gate@example.org"}) {
		t.Errorf("the phone expects the status %q and the recipients %v", job.StatusAfterReply, job.ReplyTo)
	}
	c.sendTwice("reply", id, apptest.Fields{"text": "On my way"})
	got := apptest.Get[ticketservice.TicketView](t, p, "/tickets/"+id)
	if got.Status.Key != "in_progress" || len(got.Conversation) != 3 {
		t.Fatalf("the ticket is %s with %+v", got.Status.Key, got.Conversation)
	}
	if mail := got.Conversation[2].Mail; mail == nil || !mail.Outgoing || len(mail.To) != 1 || len(mail.Cc) != 1 {
		t.Errorf("the reply is mailed as %+v", mail)
	}
}

func TestPhoneTakesSeveralTransitionsWithOneDownload(t *testing.T) {
	c := newTechnician(t)
	c.desktop.CreateLiveService(t, "Printing")
	answer := func(name string) any {
		if choices := c.jobs().FormFields["incident"][name].Choices; len(choices) > 0 {
			return choices[0].Key
		}
		return "Typed text"
	}
	answers := apptest.Fields{}
	for _, name := range []string{"hold_reason", "service", "resolution_code", "resolution_text"} {
		answers[name] = answer(name)
	}
	c.desktop.CommitEdit(t, c.job, apptest.Fields{
		"op": "transition", "to": "on_hold", "with": apptest.Fields{"hold_reason": answers["hold_reason"]},
	})
	job := c.onPhone(c.job)
	var seen []string
	for _, field := range job.Fields {
		seen = append(seen, field.Seen...)
	}
	from := job.Status
	for _, to := range []string{"in_progress", "on_hold", "resolved", "in_progress", "resolved"} {
		offered := job.Statuses[slices.IndexFunc(job.Statuses, func(s ticketservice.PhoneJobStatus) bool { return s.Key == from })].Next
		with := apptest.Fields{}
		for _, name := range offered[slices.IndexFunc(offered, func(n ticketservice.PhoneJobTransition) bool {
			return n.To == to
		})].Required {
			with[name] = answers[name]
		}
		c.sendTwice("transition", c.job, apptest.Fields{"from": from, "to": to, "with": with, "seen": seen})
		after := c.onPhone(c.job)
		if after.Status != to || slices.ContainsFunc(after.Fields, func(field site.FieldView) bool { return len(field.Conflicts) > 0 }) {
			t.Fatalf("after the transition to %s, the job is %s with %+v", to, after.Status, after.Fields)
		}
		from = to
	}
}

func TestPhoneWorkOnAJobThatChangedMeanwhile(t *testing.T) {
	c := newTechnician(t)
	p := c.desktop
	p.Create(t, "site", apptest.Fields{"title": "Berlin", "code": "BER"})
	assigned := func() string { return p.CreateIncident(t, apptest.Fields{"assignee": c.me}) }
	reassigned, closed, merged, moved := assigned(), assigned(), assigned(), assigned()
	p.CommitMutations(t, uuid.MustParse(reassigned), p.Record(t, reassigned).SetMutation("assignee", nil))
	p.Resolve(t, closed, p.CreateLiveService(t, "Printing"))
	p.Transition(t, closed, "closed")
	p.Merge(t, uuid.MustParse(merged), c.job)
	apptest.Post[ticketservice.TicketView](t, p, "/tickets/"+moved+"/move", apptest.Fields{"site": "BER"})
	p.Settle(t)

	for _, id := range []string{reassigned, closed, merged, moved} {
		visitID := c.arrive(id)
		c.sendTwice("note", id, apptest.Fields{"text": "Fuse replaced"})
		c.sendTwice("reply", id, apptest.Fields{"text": "It works again"})
		c.sendTwice("photo", id, apptest.Fields{}, apptest.PNG(t)...)
		if job := c.onPhone(id); len(job.Visits) != 1 || len(job.Files) != 1 || job.Assigned == (id == reassigned) {
			t.Errorf("during the visit, the job is %+v", job)
		}
		c.set(visitID, "left_at", phoneArrival.Add(time.Hour), nil)
	}
	if target := c.onPhone(c.job); len(target.Visits) != 1 || len(target.Files) != 1 || len(target.Conversation) != 2 {
		t.Errorf("the merge target is %+v", target)
	}
	var arrived *site.Ref
	waittest.True(t, "the ticket to arrive", func() bool {
		p.RunJobs(t)
		arrived = apptest.Get[ticketservice.TicketView](t, p, "/tickets/"+moved).MovedTo.Ticket
		return arrived != nil
	})
	p.WaitForText(t, "/tickets/"+arrived.ID, "Fuse replaced")
	p.WaitForText(t, "/tickets/"+arrived.ID, "work time: 60 min")
	start := apptest.Fields{"from": "new", "to": "in_progress"}
	parked := c.phone.Send(t, c.phone.NewAction("transition", moved, start))
	apptest.AssertContains(t, fmt.Sprint(parked.State, parked.Detail), "parked", "moved to BER")
	c.sendTwice("transition", merged, start)
	p.RequireStatus(t, c.job, "new") // as from a laptop, the merge target keeps its status
	decided := p.Record(t, closed).Text("status")
	if result := c.phone.Send(t, c.phone.NewAction("transition", closed, start)); result.State != phone.Committed {
		t.Errorf("starting work on the closed ticket is %s", result.State)
	}
	p.RequireStatus(t, closed, decided) // a decision stands against a start, without a conflict
	apptest.AssertOmits(t, c.phone.Body(t, "/phone/data/jobs"), reassigned)
}

func TestPhoneHasRestrictedJobsOnlyByPolicy(t *testing.T) {
	c := newTechnician(t)
	p, limited := c.desktop, c.phone
	team := p.CreateTeam(t, "HR", p)
	secret := p.CreateIncident(t, apptest.Fields{"title": "Zebracorn", "assignee": c.me, "restricted_to": team})
	p.Create(t, "task", apptest.Fields{"title": "Zebracorn task", "task_for": secret, "assignee": c.me})
	laptop := p.Create(t, "asset", apptest.Fields{"name": "Laptop", "class": "laptop"})
	c.phone = p.OnPhoneAs(site.Principal{Person: p.Actor().Person, Phone: uuid.New(), Scope: &site.Scope{Restricted: true}})
	for _, id := range []string{secret, c.job} {
		c.sendTwice("link-asset", id, apptest.Fields{"code": laptop})
	}
	if p.Record(t, c.arrive(secret)).RestrictedTo().String() != team || len(c.jobs().Jobs) != 3 {
		t.Error("with the policy, the phone should hold three jobs and create a restricted visit")
	}
	c.phone = limited
	apptest.AssertOmits(t, c.phone.Body(t, "/phone/data/jobs"), "Zebracorn", secret)
	c.assertRefused("note", secret, apptest.Fields{"text": "Hello"}, "restricted and is not available on this phone")
	c.assertRefused(
		"start-visit", uuid.NewString(), apptest.Fields{"job": secret, "step": "arrived_at", "time": phoneArrival}, "restricted",
	)
}

func TestPhoneJobsAreBoundedAndStable(t *testing.T) {
	c := newTechnician(t)
	for i := range 107 {
		id := c.desktop.Create(t, "task", apptest.Fields{"title": fmt.Sprint("Task ", i), "assignee": c.me})
		if i < 7 {
			c.sendTwice("transition", id, apptest.Fields{"from": "open", "to": "done"})
		}
	}
	planned := c.desktop.Create(t, "task", apptest.Fields{"title": "Planned", "assignee": c.me, "start": time.Now().AddDate(0, 0, 3)})
	c.desktop.Settle(t)
	first := apptest.Get[web.PhoneData[ticketservice.PhoneJobs]](t, c.phone.App, "/phone/data/jobs")
	if got := first.Data; len(got.Jobs) != 105 || got.Omitted != 2 || got.Jobs[0].ID != planned {
		t.Errorf("the phone has %d jobs, beginning with %q, and lacks %d", len(got.Jobs), got.Jobs[0].Title, got.Omitted)
	}
	apptest.AssertOmits(t, c.phone.Body(t, "/phone/data/jobs?known="+first.Version), "Planned")
}

func TestPhoneVisitStartsWorkOnlyOnANewTicket(t *testing.T) {
	c := newTechnician(t)
	visitAndExpect := func(startWork bool, want string) {
		t.Helper()
		input := apptest.Fields{"job": c.job, "step": "set_off_at", "time": phoneArrival, "startWork": startWork}
		c.sendTwice("start-visit", uuid.NewString(), input)
		if got := c.onPhone(c.job).Status; got != want {
			t.Errorf("the status is %s, want %s", got, want)
		}
	}
	visitAndExpect(false, "new")
	visitAndExpect(true, "in_progress")
	c.sendTwice(
		"transition", c.job, apptest.Fields{"from": "in_progress", "to": "on_hold", "with": apptest.Fields{"hold_reason": "No part"}},
	)
	visitAndExpect(true, "on_hold")
}

func TestAConflictSaysWhichValueCameFromAPhone(t *testing.T) {
	c := newTechnician(t)
	saw := phone.SeenValue{Value: "Gate 2", Seen: []string{c.desktop.Record(t, c.job).Created.Edit.String()}}
	c.sendTwice("set", c.job, apptest.Fields{"field": "location", "value": "Gate 3", "saw": saw})
	c.desktop.CommitEdit(t, c.job, apptest.Fields{"op": "set", "field": "location", "value": "Reception", "seen": saw.Seen})
	fields := c.onPhone(c.job).Fields
	location := fields[slices.IndexFunc(fields, func(field site.FieldView) bool { return field.Name == "location" })]
	if len(location.Conflicts) != 1 || location.Conflicts[0].Display != "Gate 3" || !location.Conflicts[0].FromPhone {
		t.Errorf("the conflicts are %+v", location.Conflicts)
	}
}

func TestPhoneTextsLinkArticlesAndHideRestrictedTitles(t *testing.T) {
	c := newTechnician(t)
	p := c.desktop
	article := p.Create(t, "article", apptest.Fields{"title": "Cleaning the drum"})
	secret := p.CreateIncident(t, apptest.Fields{"title": "Stolen badge", "restricted_to": p.CreateTeam(t, "Security", p)})
	p.Settle(t)
	text := "See " + p.Record(t, article).Text("number") + " and " + p.Record(t, secret).Text("number")
	id := p.CreateIncident(t, apptest.Fields{"assignee": c.me, "description": text})
	c.sendTwice("note", id, apptest.Fields{"text": text})
	job := c.onPhone(id)
	for _, html := range []string{job.Description, job.Conversation[0].HTML} {
		apptest.AssertContainsVerbatim(t, html, `data-record="`+article+`"`)
		apptest.AssertOmits(t, html, "Stolen badge")
	}
}
