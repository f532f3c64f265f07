//holdfast:serial

package module_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/core/testtier"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk/leader"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/itsm/migration"
	migrationservice "holdfast/backend/itsm/migration/service"
	"holdfast/backend/itsm/people/notification"
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/remote/ticketapi/ticketapitest"
	"holdfast/backend/site/configedit"
)

type (
	status       = migrationservice.APIImportStatus
	remoteTicket = ticketapitest.Ticket
)

// importSite is a single desktop with an import from a stand-in.
type importSite struct {
	*apptest.App
	t    *testing.T
	tool *ticketapitest.Server
	id   string
}

func newSite(t *testing.T, product, mode string, tickets int) *importSite {
	apptest.Parallel(t)
	s := &importSite{t: t, tool: ticketapitest.Start(product, tickets)}
	t.Cleanup(s.tool.Close)
	s.App = apptest.New(t)
	tool, _, _ := strings.Cut(product, "-")
	s.id = s.Create(t, migration.Kind, apptest.Fields{
		"title": "Old desk", "source_tool": tool, "url": s.tool.URL, "account": "import", "import_mode": mode,
	})
	apptest.Post[any](t, s.App, "/connections/"+s.id+"/secret", apptest.Fields{"secret": ticketapitest.Secret})
	return s
}

func (s *importSite) status() status { return apptest.Get[status](s.t, s.App, "/api-imports/"+s.id) }

func (s *importSite) await(isOver func(status) bool) status {
	s.t.Helper()
	defer s.Settle(s.t)
	return waittest.For(s.t, "the import", func() (status, bool) {
		now := s.status()
		return now, isOver(now)
	})
}

func (s *importSite) request(action string) status {
	s.t.Helper()
	body := apptest.Fields{"action": action}
	if s.status().NeedsReaders {
		body["readers"] = "agents"
	}
	apptest.Post[any](s.t, s.App, "/api-imports/"+s.id+"/requests", body)
	return s.await(func(now status) bool {
		return now.Preview.State != "waiting" && slices.Contains([]string{"none", "done", "failed", "stopped"}, now.State)
	})
}

// run runs the import and requires exactly the differences that contain the given texts.
func (s *importSite) run(differences ...string) status {
	s.t.Helper()
	got := s.request("run")
	listed := s.Body(s.t, "/api-imports/"+s.id+"/differences")
	if r := got.Reconciliation; got.State != "done" || r.Differences != len(differences) ||
		(r.Source == r.Stored) != (r.Differences == 0) ||
		slices.ContainsFunc(differences, func(text string) bool { return !strings.Contains(listed, text) }) {
		s.t.Fatalf("the import is %s (%s) with %+v: %s", got.State, got.Error, r, listed)
	}
	if s.Services().Sync.Status().Decisions > 0 {
		s.t.Fatalf("the import left conflicts: %s", s.Body(s.t, "/conflicts"))
	}
	return got
}

// awaitSchedule lets the update interval pass.
func (s *importSite) awaitSchedule() status {
	s.t.Helper()
	before := s.status().NextRun
	s.Clock.Advance(16 * time.Minute)
	return s.await(func(now status) bool { return now.NextRun.After(before) })
}

// ticket returns the only record with the old number of a ticket.
func (s *importSite) ticket(id int) *record.State {
	s.t.Helper()
	var found []*record.State
	err := s.Store().EachView(s.t.Context(), func(state *record.State) error {
		if state.Text("source_number") == s.tool.Number(id) {
			found = append(found, state)
		}
		return nil
	})
	if err != nil || len(found) != 1 {
		s.t.Fatalf("%d records have the number %s (%v)", len(found), s.tool.Number(id), err)
	}
	return found[0]
}

// conversation returns the kinds of a ticket's entries that are not retracted.
func (s *importSite) conversation(id int) (kinds string) {
	for _, entry := range s.Services().Conversation(s.ticket(id)) {
		if !entry.TakenBack {
			kinds += entry.Kind + " "
		}
	}
	return strings.TrimSpace(kinds)
}

func TestMigrationAfterAnUndoneFileImport(t *testing.T) {
	s := newSite(t, ticketapitest.ServiceNow, migration.ModeAll, 1)
	from := s.tool.Ticket(1)
	name, address := ticketapitest.User(from.Requester)
	row := fmt.Sprintf("%s,%s,%s,%s <%s>\n", s.tool.Number(1), from.Title, from.Created.Format(time.RFC3339), name, address)
	trial := s.ImportTable(t, "incident", "Number,Title,Created,Requester\n"+row, imports.ImportCorrections{})
	s.Request(t, "POST", "/imports/"+trial.ID+"/undo", nil)
	s.Settle(t)
	if got := s.run().Progress; got.Created != 1 || got.Failed > 0 {
		t.Fatalf("got %+v", got)
	}
	if ids, err := s.Store().Conflicted(t.Context()); err != nil || len(ids) > 0 {
		t.Errorf("in conflict: %v, %v", ids, err)
	}
}

func TestMigration(t *testing.T) {
	testtier.Slow(t)
	for _, product := range []string{ticketapitest.ServiceNow, ticketapitest.Jira, ticketapitest.JiraDataCenter, ticketapitest.Zammad} {
		t.Run(product, func(t *testing.T) {
			s := newSite(t, product, migration.ModeAll, 6)
			importFile := func(id int) {
				from := s.tool.Ticket(id)
				name, _ := ticketapitest.User(from.Requester)
				row := fmt.Sprintf("%s,%s,%s,%s\n", s.tool.Number(id), from.Title, from.Created.Format(time.RFC3339), name)
				s.ImportTable(t, "incident", "Number,Title,Created,Requester\n"+row, imports.ImportCorrections{})
			}
			importFile(3)
			preview := s.request("preview").Preview
			if p := preview.Sample; p == nil || p.Total != 6 || p.Existing != 1 || p.NewPeople != 8 ||
				s.Tables().For("incident").Len() != 1 {
				t.Fatalf("the preview is %+v (%s)", p, preview.Error)
			}
			got := s.run()
			if c := got.Reconciliation.Stored; got.Progress.Created != 5 || c.Tickets != 6 ||
				c.Replies != 6 || c.Notes != 6 || c.Attachments != 2 {
				t.Errorf("got %+v and %+v", got.Progress, c)
			}
			for id, want := range map[int]string{1: "in_progress 3", 2: "new 4", 3: "on_hold 2", 4: "closed 3"} {
				if got := s.ticket(id).Text("status") + " " + s.ticket(id).Text("priority"); got != want {
					t.Errorf("ticket %d is %s, want %s", id, got, want)
				}
			}
			first, from := s.ticket(1), s.tool.Ticket(1)
			note := s.Services().Conversation(first)[1]
			if author, _ := ticketapitest.User(from.Comments[1].Author); note.Kind != "note" || !strings.HasPrefix(note.Text, "Internal") ||
				note.By.Title != author || !note.At.Equal(from.Comments[1].Created) || !first.Created.When().Time().Equal(from.Created) {
				t.Errorf("the internal comment became %+v", note)
			}
			files := entryfile.Of(first)
			for _, file := range append(files.Files(first.ID), files.Files(first.Fields["replies"].Items[0].ID)...) {
				if file.Name != "steps.txt" {
					t.Errorf("the requester can get %s", file.Name)
				}
			}
			s.WaitForText(
				t, "/records/"+first.ID.String()+"/attachments/"+attachment.Of(first)[1].ID.String()+"/content", from.Comments[1].Content,
			)
			s.WaitForText(t, "/search?complete=true&q="+s.tool.Number(1), first.ID.String())
			if again := s.run().Progress; again.Created+again.Updated > 0 {
				t.Errorf("a second run did %+v", again)
			}
			importFile(2)
			s.ticket(2)
		})
	}
}

func TestTheReconciliationListsEachDifference(t *testing.T) {
	s := newSite(t, ticketapitest.Jira, migration.ModeAll, 6)
	s.tool.Edit(1, func(ticket *remoteTicket) { ticket.Comments[0].IsFileLost = true })
	s.tool.Edit(2, func(ticket *remoteTicket) { ticket.IsProtected = true })
	s.run("attachment 10001 is missing", "security level")

	s.Rename(t, s.ticket(3).ID, "Renamed here")
	s.tool.Delete(4, 4)
	s.tool.Change(func() { s.tool.Ticket(1).Comments[0].IsFileLost = false })
	team := s.CreateTeam(t, "HR", s.App)
	s.Set(t, s.id, "restrict_tickets_to", team)
	s.run("“Title” was edited in Holdfast", "deleted in the source")
	if s.ticket(3).Text("title") != "Renamed here" || s.ticket(4).Archived || !s.ticket(2).Space.IsRestricted() {
		t.Error("a local edit or a migrated ticket was lost, or a confidential ticket is not restricted")
	}
}

func TestALongTicketTakesSeveralEdits(t *testing.T) {
	testtier.Slow(t)
	s := newSite(t, ticketapitest.ServiceNow, migration.ModeAll, 2)
	s.tool.Edit(2, func(ticket *remoteTicket) {
		ticket.Comments[0].Text = strings.Repeat("-", 150<<10)
		ticket.Comments = slices.Repeat(ticket.Comments, 8)
		ticket.Description = strings.Repeat("-", 300<<10)
	})
	if got := s.run("too long").Reconciliation.Stored; got.Replies != 9 {
		t.Errorf("stored %+v", got)
	}
}

func TestOfflineCopy(t *testing.T) {
	testtier.Slow(t)
	for _, product := range []string{ticketapitest.ServiceNow, ticketapitest.Jira, ticketapitest.Zammad} {
		t.Run(product, func(t *testing.T) {
			s := newSite(t, product, migration.ModeCopy, 6)
			if got := s.run().Progress; got.Created != 5 {
				t.Fatalf("got %+v, want the five open tickets", got)
			}
			id := s.ticket(1).ID.String()
			inputs := apptest.Get[migrationservice.TicketCopy](t, s.App, "/records/"+s.ticket(3).ID.String()+"/copy").FollowUp
			if got, _ := s.Desk().Rulebook().Priorities.Priority(inputs["impact"], inputs["urgency"]); got != "2" {
				t.Errorf("the follow-up of a ticket with priority 2 gets %q", got)
			}
			s.AssertRefused(
				t, "/records/"+id+"/changes", apptest.EditBody(apptest.Fields{"op": "set", "field": "title", "value": "x"}), "is down",
			)
			s.tool.Edit(1, func(ticket *remoteTicket) {
				ticket.Description, ticket.Assignee, ticket.Comments[0].IsInternal = "Edited", 0, true
			})
			s.tool.Edit(2, func(ticket *remoteTicket) { ticket.Status, ticket.Comments[1].IsDeleted = "closed", true })
			s.tool.Edit(4, func(ticket *remoteTicket) { ticket.Status = "open" })
			last := s.tool.Ticket(6)
			s.tool.Delete(6, 6)
			got := s.awaitSchedule()
			if s.conversation(1) != "note note" || s.conversation(2) != "reply" || s.ticket(1).Text("description") != "Edited" ||
				s.ticket(2).Text("status") != "closed" || !migration.IsCopy(s.ticket(4)) || !s.ticket(6).Archived {
				t.Fatalf("the copy did not follow: %+v, %q, %q", got, s.conversation(1), s.conversation(2))
			}
			s.tool.Change(func() { s.tool.Tickets = append(s.tool.Tickets, last) })
			s.tool.Edit(2, func(ticket *remoteTicket) { ticket.Status = "open" })
			if got = s.run(); s.ticket(6).Archived {
				t.Error("a ticket that is visible again stays archived")
			}
			action := "cut_over"
			if product == ticketapitest.Zammad {
				s.tool.Change(func() { s.tool.IsDown, action = true, "cut_over_now" })
				failed := s.awaitSchedule()
				age := apptest.Get[migrationservice.TicketCopy](t, s.App, "/records/"+id+"/copy")
				if !strings.Contains(failed.Error.String(), "Zammad is down") || !age.Outdated || !age.CurrentAsOf.Equal(got.CurrentAsOf) {
					t.Errorf("during an outage: %s, %+v", failed.Error, age)
				}
			}
			if got = s.request(action); got.State != "done" || got.HasCopies || !got.NextRun.IsZero() {
				t.Fatalf("after the cut-over: %+v", got)
			}
			if state := s.ticket(1); slices.Contains(state.Texts("tags"), migration.CopyTag(product)) ||
				len(state.Fields["breaches"].Items) == 0 {
				t.Error("the cut-over did not remove the tag and record the earlier breaches")
			}
			s.Comment(t, id, "notes", "Ours now")
		})
	}
}

func TestAnImportResumesAfterThrottlingAndAnExpiredToken(t *testing.T) {
	s := newSite(t, ticketapitest.Jira, migration.ModeAll, 3)
	s.tool.Change(func() { s.tool.ThrottleEvery, s.tool.RetryAfter = 6, 600 })
	apptest.Post[any](t, s.App, "/api-imports/"+s.id+"/requests", apptest.Fields{"action": "run", "readers": "agents"})
	s.await(func(now status) bool { return !now.ThrottledUntil.IsZero() })
	if got := s.request("stop"); got.State != "stopped" {
		t.Fatalf("got %+v", got)
	}
	s.Clock.Advance(11 * time.Minute)
	s.tool.Change(func() { s.tool.ThrottleEvery, s.tool.Secret = 0, "renewed" })
	if got := s.request("run"); !strings.Contains(got.Error.String(), "Jira Service Management refused the sign-in") {
		t.Fatalf("got %+v", got)
	}
	apptest.Post[any](t, s.App, "/connections/"+s.id+"/secret", apptest.Fields{"secret": "renewed"})
	if got := s.await(func(now status) bool { return now.State == "done" }); got.Reconciliation.Stored.Tickets != 3 {
		t.Errorf("got %+v", got.Reconciliation)
	}
}

func TestCopiesSurviveLostPermissions(t *testing.T) {
	s := newSite(t, ticketapitest.Zammad, migration.ModeCopy, 15)
	s.run()
	s.tool.Delete(2, 15)
	if got := s.awaitSchedule(); got.State != "failed" || s.ticket(2).Archived {
		t.Fatalf("got %+v", got)
	}
	if got := s.run(); got.Progress.Archived != 11 {
		t.Errorf("after the confirmation: %+v", got.Progress)
	}
}

func TestImportedTicketsPageAndSurveyNobody(t *testing.T) {
	s := newSite(t, ticketapitest.ServiceNow, migration.ModeAll, 4)
	s.Create(t, "rota", apptest.Fields{
		"title": "Nights", "members": []string{s.Actor().Person.String()}, "first_hand_over": s.Clock.Now().Add(-time.Hour), "zone": "UTC",
	})
	s.Clock.Advance(time.Minute)
	s.tool.Edit(3, func(ticket *remoteTicket) {
		ticket.Status, ticket.Priority, ticket.Assignee, ticket.Created = "new", 1, 0, s.Clock.Now()
	})
	s.run()
	if pages, _ := peopleservice.OpenPages(s.Desk().Records(), s.Clock.Now()); len(pages) > 0 {
		t.Errorf("the import paged %v", pages)
	}
	for _, notice := range peopleservice.CurrentNotices(s.Desk().Records(), s.ticket(4), s.Clock.Now()) {
		if notice.Occasion == notification.Survey {
			t.Error("the requester is asked to rate work that was done in the other tool")
		}
	}
	s.Set(t, s.ticket(3).ID.String(), "team", s.CreateTeam(t, "Network"))
	if !peopleservice.IsPagedFor(s.Desk().Records(), s.ticket(3)) {
		t.Error("a ticket that was reassigned in Holdfast does not page")
	}
}

func TestWarningsAndInactivityCountFromTheImport(t *testing.T) {
	s := newSite(t, ticketapitest.Zammad, migration.ModeAll, 2)
	s.PublishFile(t, "levels/standard.yaml", "steps: [{clock: resolution, at: [50%, 2 hours after]}]\n")
	s.PublishFile(t, "automation/nudge.yaml", "label: Nudge\nwhen: [quiet]\nafter: 48 hours\nthen:\n  reply: Do you still need help?\n")
	s.tool.Edit(2, func(ticket *remoteTicket) { ticket.Created, ticket.Comments = s.Clock.Now(), nil })
	s.run()
	s.RunJobs(t)
	if old := s.ticket(1); old.Changed.Edit != old.Created.Edit {
		t.Errorf("the old ticket was edited at once: %q, %d warnings", s.conversation(1), len(old.Fields[trait.FieldReminders].Items))
	}
	s.Clock.AdvanceDays(30)
	s.RunJobs(t)
	waittest.Equal(t, "the conversation", "reply note reply", func() string { return s.conversation(1) })
	if len(s.ticket(2).Fields[trait.FieldReminders].Items) == 0 {
		t.Errorf("a later threshold gave no warning; the ticket is due at %v", s.NextDue(t, s.ticket(2).ID).Time())
	}
}

func TestSettingsAndSecretsAreGuarded(t *testing.T) {
	s := newSite(t, ticketapitest.Jira, migration.ModeAll, 1)
	for want, edit := range map[string]apptest.Fields{
		"https://":       {"op": "set", "field": "url", "value": "ftp://127.0.0.1"},
		"ORDER BY":       {"op": "set", "field": "source_filter", "value": "project = HELP order by rank"},
		"status mapping": {"op": "add", "field": "status_mapping", "value": "Open = Nonsense"},
	} {
		s.AssertRefused(t, "/records/"+s.id+"/changes", apptest.EditBody(edit), want)
	}
	s.Edit(t, s.id, apptest.Fields{"op": "add", "field": "status_mapping", "value": "in progress = On hold"})
	if s.run(); s.ticket(1).Text("status") != "on_hold" {
		t.Error("the status mapping was not applied")
	}
	agent := s.As(s.Create(t, "person", apptest.Fields{"title": "Ben", "roles": []string{"technician"}}))
	agent.AssertRefused(t, "/api-imports/"+s.id+"/requests", apptest.Fields{"action": "run"}, "Your roles")
	other := ticketapitest.Start(ticketapitest.Jira, 1)
	defer other.Close()
	s.Set(t, s.id, "url", other.URL)
	if got := s.request("preview").Preview; got.State != "failed" || other.Requests > 0 {
		t.Errorf("an edited address got %d requests: %+v", other.Requests, got)
	}
}

func TestAnOutsidersImportChangesARestrictedRequesterOnlyOnceConfirmed(t *testing.T) {
	s := newSite(t, ticketapitest.Zammad, migration.ModeAll, 1)
	s.Set(t, s.id, "restrict_tickets_to", s.CreateTeam(t, "HR", s.App))
	s.tool.Edit(1, func(ticket *remoteTicket) { ticket.Assignee = 0 }) // one outside the team would be unassigned
	s.run()
	requester := s.ticket(1).Ref(trait.FieldCaller)
	manager := s.As(s.Create(t, "person", apptest.Fields{"title": "Mia", "roles": []string{"service-manager"}}))
	apptest.Post[any](t, manager, "/connections/"+s.id+"/secret", apptest.Fields{"secret": ticketapitest.Secret})
	s.WaitCommitted(t)
	s.tool.Edit(1, func(ticket *remoteTicket) { ticket.Requester++ })
	s.request("run")
	s.WaitForText(t, "/api-imports/"+s.id+"/differences", "Automation review")
	if s.ticket(1).Ref(trait.FieldCaller) != requester {
		t.Fatal("the import changed the requester")
	}
	for _, item := range apptest.Get[configedit.AutomationReview](t, s.App, "/config/automation-review").Items {
		apptest.Post[any](t, s.App, "/config/automation-review", apptest.Fields{"key": item.Key})
	}
	waittest.True(t, "the new requester", func() bool { return s.ticket(1).Ref(trait.FieldCaller) != requester })
}

func TestAnAPIImportIsUndoneAndRunAgain(t *testing.T) {
	for _, mode := range []string{migration.ModeAll, migration.ModeCopy, "restricted"} {
		t.Run(mode, func(t *testing.T) {
			s := newSite(t, ticketapitest.ServiceNow, strings.Replace(mode, "restricted", migration.ModeAll, 1), 2)
			if mode == "restricted" {
				s.Set(t, s.id, "restrict_tickets_to", s.CreateTeam(t, "HR", s.App))
				s.tool.Change(func() { s.tool.Ticket(1).Assignee, s.tool.Ticket(2).Assignee = 0, 0 })
			}
			counts := func() (active []int) {
				for _, kind := range []string{"incident", "request", "person", "team", "category"} {
					active = append(active, len(s.Desk().Having(kind, nil)))
				}
				return active
			}
			listed := func() imports.PastImport { return apptest.Get[imports.PastImports](t, s.App, "/imports").Imports[0] }
			s.Settle(t)
			before := counts()
			for range 2 {
				if got := s.run().Progress; got.Created != 2 || listed().UndoneAt != nil {
					t.Fatalf("the run did %+v, and is listed as %+v", got, listed())
				}
				undo := apptest.Post[imports.ImportUndo](t, s.App, "/imports/"+listed().ID+"/undo", nil)
				s.Settle(t)
				if !slices.Equal(counts(), before) || undo.KeptCount > 0 || listed().UndoneAt == nil || s.status().State != "stopped" {
					t.Fatalf("the undo %+v leaves %v, want %v; it is listed as %+v", undo, counts(), before, listed())
				}
			}
		})
	}
}

func TestUndoingAnAPIImportKeepsEarlierAndLaterWork(t *testing.T) {
	s := newSite(t, ticketapitest.ServiceNow, migration.ModeAll, 2)
	s.ImportTable(t, "incident", "Number,Title\n"+s.tool.Number(1)+",From a file\n", imports.ImportCorrections{})
	s.run()
	s.Comment(t, s.ticket(2).ID.String(), "notes", "Ordered a roller.")
	undo := apptest.Post[imports.ImportUndo](t, s.App, "/imports/"+s.id+"/undo", nil)
	s.Settle(t)
	requester := s.Record(t, s.ticket(2).Ref("caller").String())
	if s.ticket(1).Text("title") != "From a file" || s.ticket(1).Archived || s.ticket(2).Archived || requester.Archived {
		t.Errorf("the undo did %+v", undo)
	}
	if s.request("run"); s.ticket(1).Text("title") != s.tool.Ticket(1).Title {
		t.Error("the next run does not update the reverted ticket")
	}
}

func TestOnlyAnAdministratorUndoesACopy(t *testing.T) {
	s := newSite(t, ticketapitest.Zammad, migration.ModeCopy, 1)
	s.run()
	manager := s.Record(t, s.Create(t, "person", apptest.Fields{"title": "Mia", "roles": []string{"service-manager"}}))
	state := s.ticket(1)
	undo := exchange.Item{Mutations: []record.Mutation{exchange.UndoCreation(state, 0)}}
	prediction, err := leader.Predict(s.Desk(), s.Services().Device, undo.Draft(state.Space, manager.ID), state.Changed.At)
	refusal := prediction.Refusal
	if err != nil || !strings.Contains(refusal.String(), "read-only copy") {
		t.Errorf("the refusal is %q (%v)", refusal, err)
	}
}
