package importtests_test

import (
	"fmt"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/itsm/knowledge"
	"holdfast/backend/site/conflict"
)

// finishFollowUps lets the leader work until its follow-up edits cause no further ones.
func finishFollowUps(t *testing.T, leader *apptest.App) {
	t.Helper()
	for range 4 {
		leader.RunJobs(t)
	}
	leader.RunJobs(t, "reassignments")
}

func reconnect(t *testing.T, desktop, leader *apptest.App) {
	t.Helper()
	finishFollowUps(t, leader)
	desktop.GoOnline(t)
	desktop.Settle(t)
	finishFollowUps(t, leader)
}

// runOffline runs a planned import without waiting for its commit.
func runOffline(t *testing.T, p *apptest.App, id string) {
	t.Helper()
	if err := p.Imports().Run(t.Context(), id); err != nil {
		t.Fatal(err)
	}
	p.WaitForText(t, "/imports/"+id, `"state":"done"`)
}

func makeAdministrator(t *testing.T, leader, desktop *apptest.App) {
	t.Helper()
	leader.CommitEdit(t, desktop.Actor().Person.String(), apptest.Fields{"op": "add", "field": "roles", "value": "administrator"})
	desktop.CatchUpWith(t, leader)
}

func TestLateWorkReachesTheCorrectedRecords(t *testing.T) {
	const wrong = "Number,Title,Status,Requester,Team,Created,Restricted to\n" +
		"Y-1,Lawsuit,New,Hal Six,Dpot,2024-01-01 10:00,?\nY-2,Complaint,New,Ida Seven,Dpot,2024-01-01 11:00,?\n" +
		"Y-3,Scanner dead,New,Jo Eight,Dpot,2024-01-01 12:00,\n,No sound,New,Jo Eight,Dpot,2024-01-01 13:00,\n" +
		"17,Slow start,New,Jo Eight,Dpot,2023-01-01 14:00,\n"
	corrected := strings.NewReplacer("Dpot", "Depot", "?", "HR", "2023", "2024").Replace(wrong)
	for _, late := range []string{"work", "undo", "correction"} {
		t.Run(late, func(t *testing.T) {
			ana, ben, cem := apptest.NewOffice(t)
			makeAdministrator(t, ana, ben)
			ana.Create(t, "service", apptest.Fields{"title": "Scanning"})
			team := ana.Create(t, "team", apptest.Fields{
				"title": "HR", "members": []string{ana.Actor().Person.String(), ben.Actor().Person.String()},
			})
			ben.CatchUpWith(t, ana)
			id := importSettled(t, ben, "incident", strings.ReplaceAll(wrong, "?", "")).ID
			cem.CatchUpWith(t, ben)
			cem.GoOffline(t)
			secrets := []record.ID{activeTitled(t, cem, "Lawsuit").ID, activeTitled(t, cem, "Complaint").ID}
			noted := []string{"Complaint", "No sound", "Slow start"}
			for _, title := range noted {
				cem.Comment(t, activeTitled(t, cem, title).ID.String(), "notes", "Called back.")
			}
			scanner := activeTitled(t, cem, "Scanner dead")
			cem.Mutate(t, scanner.ID, scanner.SetMutation("title", record.Text("Scanner jams")))
			cem.Mutate(t, scanner.ID, record.Mutation{
				Op: record.OpTransition, Field: "status", From: "new", Value: record.Text("resolved"),
				With: []record.Pair{
					{Field: "service", Value: record.Ref(activeTitled(t, cem, "Scanning").ID)},
					{Field: "resolution_code", Value: record.Text("solved")}, {Field: "resolution_text", Value: record.Text("Cleaned.")},
				},
			})
			task := cem.Create(t, "task", apptest.Fields{"title": "Measure it", "task_for": activeTitled(t, cem, "Slow start").ID.String()})
			own := cem.Create(t, "incident", apptest.Fields{"title": "Own", "caller": scanner.Ref("caller").String(), "channel": "phone"})

			if late == "undo" {
				ben.GoOffline(t)
			}
			apptest.Post[imports.ImportUndo](t, ben, "/imports/"+id+"/undo", nil)
			if late != "undo" {
				ben.Settle(t)
				ben.GoOffline(t)
			}
			runOffline(t, ben, ben.PlanImport(t, corrected).ID)
			first, second := cem, ben
			if late == "work" {
				first, second = ben, cem
			}
			reconnect(t, first, ana)
			reconnect(t, second, ana)

			for _, title := range noted {
				state := activeTitled(t, ana, title)
				notes := state.Fields["notes"].Items
				if len(notes) != 1 || notes[0].Author != cem.Actor().Person || state.Ref("team") != activeTitled(t, ana, "Depot").ID {
					t.Errorf("%s lacks the corrected team or the note: %+v", title, notes)
				}
			}
			scanner = activeTitled(t, ana, "Scanner jams")
			if scanner.Text("status") != "resolved" || len(scanner.Shown("resolved_at")) == 0 ||
				scanner.Ref("team") != activeTitled(t, ana, "Depot").ID {
				t.Errorf("the retitled ticket is %+v", scanner)
			}
			complaint := activeTitled(t, ana, "Complaint")
			if complaint.RestrictedTo().String() != team || complaint.Ref("caller") != activeTitled(t, ana, "Ida Seven").ID {
				t.Error("the complaint lacks its restriction or its requester")
			}
			if ana.Record(t, own).Ref("caller") != activeTitled(t, ana, "Jo Eight").ID {
				t.Error("a ticket still refers to the undone requester")
			}
			if ana.Record(t, task).Ref("task_for") != activeTitled(t, ana, "Slow start").ID {
				t.Error("the task still belongs to the undone ticket")
			}
			for _, secret := range secrets {
				if state := ana.Record(t, secret.String()); state.Space != complaint.Space {
					t.Errorf("outsiders can read the undone %s", state.Text("title"))
				}
			}
			expectNoConflicts(t, ana)
			if plan := importSettled(t, ana, "incident", corrected).Plan; len(plan.Create)+plan.Change > 0 {
				t.Errorf("a repetition plans %+v", plan)
			}
		})
	}
}

func TestLateEditsOfAReplacedAssetOverwriteNobody(t *testing.T) {
	ana, ben, cem := apptest.NewOffice(t)
	id := importSettled(t, ana, "asset", "Name,Asset Tag,Model\nnb-1,A-1,Wrong\n").ID
	for i, colleague := range []*apptest.App{ben, cem} {
		colleague.CatchUpWith(t, ana)
		colleague.GoOffline(t)
		state := activeTitled(t, colleague, "nb-1")
		colleague.Mutate(t, state.ID, state.SetMutation("model", record.Text(fmt.Sprint("X", i))))
	}
	for range 2 {
		expectUndo(t, ana, id, "map[asset:1] 0 []")
		id = importSettled(t, ana, "asset", "Name,Asset Tag,Model\nnb-1,A-1,T14\n").ID
	}
	for i, colleague := range []*apptest.App{ben, cem} {
		reconnect(t, colleague, ana)
		state := activeTitled(t, ana, "nb-1")
		if len(state.Fields["model"].Values) != i+1 || state.Text("model") == "T14" || state.Text("asset_tag") != "A-1" {
			t.Fatalf("the asset is %+v", state)
		}
	}
	open := apptest.Get[conflict.ConflictReview](t, ana, "/conflicts").Conflicts
	if len(open) != 1 || open[0].Record.ID != activeTitled(t, ana, "nb-1").ID.String() {
		t.Errorf("in conflict: %+v", open)
	}
}

func TestACorrectionIsNotDatedBeforeANote(t *testing.T) {
	p := apptest.New(t)
	importSettled(t, p, "incident", "Number,Title,Created\nX-1,Wrong,2024-01-01 10:00\n")
	p.Comment(t, activeTitled(t, p, "Wrong").ID.String(), "notes", "Called back.")
	importSettled(t, p, "incident", "Number,Title,Created\nX-1,Right,2024-01-01 10:00\n")
	if state := activeTitled(t, p, "Right"); state.LastChange() < state.Fields["notes"].Items[0].At {
		t.Errorf("the ticket was last changed on %s", state.LastChange().Time())
	}
}

func TestTwoPeopleImportOneDocumentWithoutAConflict(t *testing.T) {
	ana, ben, _ := apptest.NewOffice(t)
	makeAdministrator(t, ana, ben)
	ben.GoOffline(t)
	for _, p := range []*apptest.App{ana, ben} {
		runOffline(t, p, p.PlanDocuments(t, "", wikiFiles(t, "443")).ID)
		ana.Clock.AdvanceDays(5)
	}
	reconnect(t, ben, ana)
	expectNoConflicts(t, ana)
}

func TestAnEditedPageKeepsItsLinksAfterAnUndo(t *testing.T) {
	for _, edit := range []string{"before the undo", "after the undo", "after the correction"} {
		t.Run(edit, func(t *testing.T) {
			ana, ben, _ := apptest.NewOffice(t)
			id := expectPages(t, ana, ana.PlanDocuments(t, "", wikiFiles(t, "443")), "Token create, Tunnel create")
			ben.CatchUpWith(t, ana)
			ben.GoOffline(t)
			tunnel := activeTitled(t, ben, "Tunnel")
			ben.Mutate(t, tunnel.ID, knowledge.Write(tunnel, "body", record.Text(tunnel.Text("body")+"\n\nAsk Ben.")))
			if edit == "before the undo" {
				reconnect(t, ben, ana)
				expectUndo(t, ana, id, "map[] 0 [Token Tunnel]")
				return
			}
			expectUndo(t, ana, id, "map[article:2] 0 []")
			if edit == "after the correction" {
				expectPages(t, ana, ana.PlanDocuments(t, "", wikiFiles(t, "444")), "Token create, Tunnel create")
			}
			reconnect(t, ben, ana)
			expectContains(t, activeTitled(t, ana, "Tunnel").Text("body"), "Ask Ben.", activeTitled(t, ana, "Token").ID.String())
		})
	}
}

func TestLateWorkReachesARowWhoseTitleAndDateWereCorrected(t *testing.T) {
	const headings = "Ticket ID,Title,Description,Requester,Created\n"
	for row, isSame := range map[string]bool{
		"504,Laptop very slow,Takes ten minutes,Al Roy,2026-04-07 12:00":   true,
		"504,Laptop stolen,It was left in a train,Al Roy,2026-04-07 12:00": false,
	} {
		ana, ben, _ := apptest.NewOffice(t)
		id := importSettled(t, ana, "incident", headings+"504,Laptop slow,Takes ten minutes,Al Roy,2026-07-04 12:00\n").ID
		ben.CatchUpWith(t, ana)
		ben.GoOffline(t)
		ben.Rename(t, activeTitled(t, ben, "Laptop slow").ID, "Disk failing")
		expectUndo(t, ana, id, "map[incident:1 person:1] 0 []")
		ana.RunImport(t, planChanged(t, ana, "incident", headings+row, map[bool]string{true: "update", false: "add"}[isSame]).ID)
		reconnect(t, ben, ana)
		if list := ana.Body(t, "/records?kind=incident"); isSame != strings.Contains(list, `"total":1`) {
			t.Errorf("after %s the tickets are %s", row, list)
		}
		apptest.AssertContains(t, ana.Body(t, "/search?q=INC-BER-00001"), "Disk failing")
	}
}
