package successiontest

import (
	"slices"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/people/rota"
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/site"
)

func (o office) agent(name string) string {
	return o.Create(o.t, "person", fields{"title": name, "active": true, "roles": []string{"technician"}})
}

// await waits, without running any job, until a field of a record refers to want, or is empty for "".
func (o office) await(id, field, want string) {
	o.t.Helper()
	waittest.Equal(o.t, field, want, func() string { return site.IDOrEmpty(o.CommittedRecord(o.t, id).Ref(field)) })
}

func TestALeaversTicketReopensForTheTeam(t *testing.T) {
	o := office{apptest.New(t), t}
	leo, mia := o.agent("Leo"), o.agent("Mia")
	team := o.Create(t, "team", fields{"title": "Network", "members": []string{mia}})
	o.Set(t, leo, "team", team)
	id := o.CreateIncident(t, fields{"assignee": leo})
	o.Resolve(t, id, o.Create(t, "service", fields{"title": "Wi-Fi"}))
	o.Set(t, id, "assignee", leo)
	o.Set(t, leo, "active", false)
	o.finish()
	o.await(id, "assignee", leo)
	o.CommitEdit(t, id,
		fields{"op": "transition", "to": "in_progress"}, fields{"op": "append", "field": "replies", "value": fields{"text": "Again"}})
	o.await(id, "assignee", "")
	o.await(id, "team", team)
	if news := apptest.Get[peopleservice.Notifications](t, o.As(mia), "/notifications").News; len(news) != 1 || news[0].Record.ID != id {
		t.Errorf("the team is told %+v", news)
	}
	apptest.AssertContains(t, o.Body(t, "/sync/care"), "successor_needed")
	o.Set(t, id, "assignee", mia)
	apptest.AssertOmits(t, o.Body(t, "/sync/care"), "successor_needed")
}

func TestAReassignmentContinuesAfterARestart(t *testing.T) {
	const tickets = 300
	o := office{apptest.New(t), t}
	p := o.newPairs([]string{"team"})["team"]
	drafts := make([]record.Draft, tickets)
	for i := range drafts {
		_, drafts[i] = o.creation("incident", "Down", false, record.Mutation{Op: record.OpSet, Field: "team", Value: record.Ref(p.old)})
	}
	o.save(drafts...)
	o.retire(p.old.String(), p.successor.String(), "archive")
	first := drafts[0].Mutations[0].Record
	o.Rename(t, first, "Still down") // an edited record goes ahead of the others
	o.await(first.String(), "team", p.successor.String())
	o.Stop(t)
	o.App = o.OpenFolder(t, o.Folder)
	waittest.Equal(t, "the tickets of the successor", tickets, func() int { return len(o.Tables().ReferringTo("team", p.successor)) })
	if progress := o.uses(p.old.String()).Reassignment; progress.Total != tickets || progress.Remaining != 0 || progress.Running {
		t.Errorf("the progress is %+v", progress)
	}
}

func TestOfflineWorkMeetsARetirement(t *testing.T) {
	leader := apptest.New(t, apptest.Joinable())
	ana, ben := office{leader, t}, office{leader.AddDesktop(t, "Ben"), t}
	leader.Promote(t, ben.App)
	leo, mia, ned, kim := ana.agent("Leo"), ana.agent("Mia"), ana.agent("Ned"), ana.agent("Kim")
	late, taken := ana.CreateIncident(t, fields{}), ana.CreateIncident(t, fields{"assignee": kim})
	ben.CatchUpWith(t, leader)
	ben.GoOffline(t)
	ben.Edit(t, late, fields{"op": "set", "field": "assignee", "value": leo})
	ben.Edit(t, taken, fields{"op": "set", "field": "assignee", "value": ned})
	ben.retire(leo, ned, "deactivate")
	ben.retire(mia, kim, "deactivate")
	ana.retire(leo, mia, "deactivate")
	ana.Set(t, kim, "active", false)
	ana.await(taken, "assignee", "")
	ben.GoOnline(t)
	ben.WaitCommitted(t)
	ana.await(late, "assignee", "") // from Leo to Mia to Kim, who has left too
	ana.await(taken, "assignee", ned)
	ben.WaitForText(t, "/conflicts", "has chosen “Mia” as the successor")
}

func TestOnlyAnAdministratorsChoiceReachesConnectionsAndTheConfiguration(t *testing.T) {
	o := office{apptest.New(t), t}
	owner := office{o.As(o.Create(t, "person", fields{"title": "Sam", "roles": []string{"service-owner"}})), t}
	p := o.newPairs([]string{"service"})["service"]
	old, successor := p.old.String(), p.successor.String()
	rule, draft := o.creation("alert_rule", "Disks", false, record.Mutation{Op: record.OpSet, Field: "service", Value: record.Ref(p.old)})
	o.save(draft)
	o.PublishFile(t, "macros/pass.yaml", "label: Pass\nthen: {fields: {service: Old service}}\n")
	forged := fields{"op": "set", "field": "succession", "value": fields{"successor": successor, "administrator": true}}
	owner.AssertRefused(t, "/records/"+old+"/changes", apptest.EditBody(forged), "Only an administrator")
	owner.retire(old, successor, "archive")
	o.finish()
	if uses := o.uses(old); uses.Reassignment.Remaining != 1 || uses.Reassignment.Running || !uses.Files[0].Vacant || !o.isReported(old) {
		t.Errorf("the uses are %+v", uses)
	}
	o.retire(old, successor, "")
	o.await(rule.String(), "service", successor)
	if o.isReported(old) {
		t.Error("a successor is still needed")
	}
}

func TestRestrictedWorkIsNeitherCountedForNorGivenToOutsiders(t *testing.T) {
	o := office{apptest.New(t), t}
	leo, hanna, outsider := o.agent("Leo"), o.agent("Hanna"), o.agent("Olga")
	team := o.Create(t, "team", fields{"title": "HR", "members": []string{leo, hanna}})
	o.Settle(t)
	member := office{o.As(hanna), t}
	id := member.CreateIncident(t, fields{"assignee": leo, "restricted_to": team})
	isTickets := func(g site.UseGroup) bool { return g.Kind == "incident" }
	if slices.ContainsFunc(o.uses(leo).Groups, isTickets) || !slices.ContainsFunc(member.uses(leo).Groups, isTickets) {
		t.Error("the ticket must count for members only")
	}
	groups := member.uses(leo).Groups
	work := groups[slices.IndexFunc(groups, isTickets)].Restricted
	if len(work) != 1 || work[0].Open != 1 || !slices.Contains(work[0].Members, hanna) || slices.Contains(work[0].Members, outsider) {
		t.Errorf("the preview of the restricted work is %+v", work)
	}
	o.retire(leo, outsider, "deactivate")
	o.await(id, "assignee", "")
	if progress := o.uses(leo).Reassignment; progress.Total != 0 || o.isReported(leo) {
		t.Errorf("an outsider learns of the ticket: %+v", progress)
	}
}

func TestASuccessorTakesTheTurnOnCallAndIsForgottenOnReturn(t *testing.T) {
	o := office{apptest.New(t), t}
	leo, mia, zoe := o.agent("Leo"), o.agent("Mia"), o.agent("Zoe")
	id := o.Create(t, "rota", fields{"title": "Nights", "members": []string{leo, mia}, "first_hand_over": o.Clock.Day(0), "zone": "UTC"})
	for _, unfit := range []string{leo, id} {
		o.AssertRefused(t, "/records/"+leo+"/retire", site.Retirement{Successor: unfit, By: "archive"}, "another active record")
	}
	o.AssertRefused(t, "/records/"+leo+"/retire", site.Retirement{Successor: zoe}, "set “by” to “archive”")
	o.retire(leo, zoe, "deactivate")
	o.finish()
	if order := rota.DecodeOrder(o.Record(t, id).Shown(rota.FieldOrder)); len(order) != 2 || order[0] != uuid.MustParse(zoe) {
		t.Errorf("the order is %v", order)
	}
	o.Set(t, leo, "active", true)
	o.Set(t, leo, "active", false)
	if progress := o.uses(leo).Reassignment; progress != nil {
		t.Errorf("the earlier choice is in force: %+v", progress)
	}
}

func TestALeaversTicketGoesToTheirOnlyTeam(t *testing.T) {
	o := office{apptest.New(t), t}
	leo, mia := o.agent("Leo"), o.agent("Mia")
	his, hers := o.CreateIncident(t, fields{"assignee": leo}), o.CreateIncident(t, fields{"assignee": mia})
	team := o.Create(t, "team", fields{"title": "Network", "members": []string{leo, mia}})
	o.Create(t, "team", fields{"title": "Servers", "members": []string{mia}})
	o.Settle(t)
	o.await(leo, "team", "")
	o.Set(t, leo, "active", false)
	o.Set(t, mia, "active", false)
	o.finish()
	o.await(his, "team", team)
	o.await(hers, "assignee", "")
	o.await(hers, "team", "")
}

func TestAHandOverNeitherCausesNorSettlesAConflict(t *testing.T) {
	o := office{apptest.New(t, apptest.Joinable()), t}
	ben := o.AddDesktop(t, "Ben")
	leo, nina, kim, bea, ned := o.agent("Leo"), o.agent("Nina"), o.agent("Kim"), o.agent("Bea"), o.agent("Ned")
	taken, disputed := o.CreateIncident(t, fields{"assignee": leo}), o.CreateIncident(t, fields{"assignee": kim})
	o.Settle(t)
	ben.CatchUpWith(t, o.App)
	ben.GoOffline(t)
	ben.Edit(t, taken, fields{"op": "set", "field": "assignee", "value": bea})
	ben.Edit(t, disputed, fields{"op": "set", "field": "assignee", "value": ned})
	o.Set(t, disputed, "assignee", nina)
	o.retire(leo, nina, "deactivate")
	o.await(taken, "assignee", nina)
	ben.GoOnline(t)
	ben.WaitCommitted(t)
	o.await(taken, "assignee", bea)
	o.retire(nina, kim, "deactivate")
	o.retire(ned, kim, "deactivate")
	o.finish()
	apptest.AssertOmits(t, o.Body(t, "/conflicts"), taken)
	apptest.AssertContains(t, o.Body(t, "/conflicts"), disputed)
	shown := o.Record(t, disputed)
	o.save(record.Draft{Space: shown.Space, Author: o.Actor().Person, Action: "settle", Mutations: []record.Mutation{
		{Op: record.OpSettle, Record: shown.ID, Field: "assignee", Seen: shown.SeenIn("assignee")},
	}})
	o.await(disputed, "assignee", kim)
}

func TestSuppliesPassToTheSuccessorsOfTheirStoreroomAndSupplier(t *testing.T) {
	o := office{apptest.New(t), t}
	pairs := o.newPairs([]string{"location", "supplier"})
	toner := o.Create(t, "supply", fields{"title": "Toner", "location": "Old location", "supplier": "Old supplier"})
	o.Settle(t)
	for _, p := range pairs {
		o.retire(p.old.String(), p.successor.String(), "archive")
	}
	o.WaitForField(t, toner, "supplier", "New supplier")
	o.WaitForField(t, toner, "location", "New location")
}

func TestAWebhookDoesNotGainTheRestrictedRecordsOfASuccessor(t *testing.T) {
	o := office{apptest.New(t), t}
	p := o.newPairs([]string{"team"})["team"]
	hook, draft := o.creation("webhook", "Feed", false, record.Mutation{Op: record.OpAdd, Field: "hook_teams", Value: record.Ref(p.old)})
	o.save(draft)
	o.retire(p.old.String(), p.successor.String(), "archive")
	o.finish()
	if teams := o.Record(t, hook.String()).Refs("hook_teams"); !slices.Equal(teams, []record.ID{p.old}) {
		t.Errorf("the webhook includes the restricted records of %v", teams)
	}
}
