package importtests_test

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/core/limit"
	"holdfast/backend/core/testtier"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/imports"
	connectionservice "holdfast/backend/itsm/connection/service"
	"holdfast/backend/site"
)

const ticketsToUndo = "Number,Short description,Caller,Assignment group,Category\n" +
	"INC001,Printer jams,Bo Chen <bo@example.org>,Printing,Paper\nINC002,VPN drops,Eva Roth,Tunnels,Cables\nINC003,No sound,Ida Berg,,\n"

func importSettled(t *testing.T, p *apptest.App, kind, file string) imports.Import {
	t.Helper()
	done := p.ImportTable(t, kind, file, imports.ImportCorrections{})
	if done.Plan.Failed > 0 {
		t.Fatalf("the import rejects %v", done.Plan.Errors)
	}
	p.Settle(t)
	return done
}

// expectUndo previews and undoes an import. want has the archived kinds, the number of reverted records and what is kept.
func expectUndo(t *testing.T, p *apptest.App, id, want string) {
	t.Helper()
	for _, method := range []string{http.MethodGet, http.MethodPost} {
		undo := apptest.Call[imports.ImportUndo](t, p, method, "/imports/"+id+"/undo", nil)
		var kept []string
		for _, k := range undo.Kept {
			kept = append(kept, site.JoinNonEmpty("/", k.Record.Title, k.Field))
		}
		slices.Sort(kept)
		if got := fmt.Sprint(undo.Archived, undo.Reverted, kept); got != want {
			t.Fatalf("%s gives %s, want %s: %v", method, got, want, undo.Kept)
		}
	}
}

// activeTitled returns the one record with a title that is not archived.
func activeTitled(t *testing.T, p *apptest.App, title string) *record.State {
	t.Helper()
	var found []*record.State
	err := p.Store().EachView(t.Context(), func(state *record.State) error {
		if kind, known := p.Desk().Kinds().Kind(state.Kind); known && !state.Archived && state.Text(kind.Title) == title {
			found = append(found, p.Record(t, state.ID.String()))
		}
		return nil
	})
	if err != nil || len(found) != 1 {
		t.Fatalf("%d records are called %s: %v", len(found), title, err)
	}
	return found[0]
}

func expectNoConflicts(t *testing.T, p *apptest.App) {
	t.Helper()
	p.Settle(t)
	if parked, _, err := p.Store().Parked(t.Context(), ""); err != nil || len(parked) > 0 {
		t.Fatalf("parked: %+v, %v", parked, err)
	}
	if ids, err := p.Store().Conflicted(t.Context()); err != nil || len(ids) > 0 {
		t.Fatalf("in conflict: %v, %v", ids, err)
	}
}

func TestUndoKeepsWhatColleaguesEditedOrUsed(t *testing.T) {
	ana, ben, _ := apptest.NewOffice(t)
	id := importSettled(t, ana, "incident", ticketsToUndo).ID
	ben.CatchUpWith(t, ana)
	ben.Comment(t, activeTitled(t, ben, "Printer jams").ID.String(), "notes", "Ordered a roller.")
	ben.CreateIncident(t, apptest.Fields{"caller": activeTitled(t, ben, "Ida Berg").ID.String()})
	ben.Settle(t)
	ana.CatchUpWith(t, ben)
	vpn := activeTitled(t, ana, "VPN drops").ID.String()
	ana.InBrowser(ben.Actor().Person.String()).AssertRefused(t, "/imports/"+id+"/undo", nil, "no such import")

	const kept = " 0 [Bo Chen Ida Berg Paper Printer jams Printing]"
	expectUndo(t, ana, id, "map[category:1 incident:2 person:1 team:1]"+kept)
	expectNoConflicts(t, ana)
	ben.CatchUpWith(t, ana)
	state := ben.Record(t, vpn)
	if edit, err := ana.Store().Edit(state.Origin("archived").Edit); err != nil || !state.Archived || !connectionservice.IsSilent(edit) {
		t.Errorf("the ticket was not archived silently: %+v, %v", edit, err)
	}
	expectUndo(t, ana, id, "map[]"+kept)
}

func TestUndoLosesNoOfflineWork(t *testing.T) {
	ana, ben, _ := apptest.NewOffice(t)
	importSettled(t, ana, "asset", "Name,Asset Tag,Model\nnb-1,A-1,T14\n")
	id := importSettled(t, ana, "asset", "Name,Asset Tag,Model\nnb-1,A-1,Wrong\nnb-2,A-2,X1\n").ID
	ben.CatchUpWith(t, ana)
	ben.GoOffline(t)
	for _, name := range []string{"nb-1", "nb-2"} {
		state := activeTitled(t, ben, name)
		ben.Mutate(t, state.ID, state.SetMutation("model", record.Text("Checked")))
	}
	ana.Clock.AdvanceDays(1)
	expectUndo(t, ana, id, "map[asset:1] 1 []")
	ana.Settle(t)
	ben.GoOnline(t)
	ben.Settle(t)
	ana.CatchUpWith(t, ben)
	for _, name := range []string{"nb-1", "nb-2"} {
		state := activeTitled(t, ana, name)
		isBens := func(held record.Held) bool { return held.Value.AsText() == "Checked" }
		if !slices.ContainsFunc(state.Fields["model"].Values, isBens) || state.Text("asset_tag") == "" {
			t.Errorf("%s is %+v", name, state)
		}
		if page := ana.Body(t, "/records/"+state.ID.String()); strings.Contains(page, `"1970-01-01`) {
			t.Errorf("a value of %s has no time: %s", name, page)
		}
	}
}

func TestAnOfflineEditWinsOverAnUndo(t *testing.T) {
	for _, late := range []string{"edit", "undo"} {
		t.Run(late, func(t *testing.T) {
			ana, ben, _ := apptest.NewOffice(t)
			importer, colleague := ana, ben
			if late == "undo" {
				importer, colleague = ben, ana
				ana.CommitEdit(t, ben.Actor().Person.String(), apptest.Fields{"op": "add", "field": "roles", "value": "administrator"})
				ben.CatchUpWith(t, ana)
			}
			const headings = "Number,Title,Description,Location\n"
			importSettled(t, importer, "incident", headings+"T1,One,Old,Lyon\nT2,Two,Old,Lyon\n")
			id := importSettled(t, importer, "incident", headings+"T1,Uno,Wrong,Oslo\nT2,Due,Old,Lyon\n").ID
			colleague.CatchUpWith(t, importer)
			one, two := activeTitled(t, colleague, "Uno"), activeTitled(t, colleague, "Due")

			ben.GoOffline(t)
			description := one.SetMutation("description", record.Text("Checked"))
			description.Op, description.Base = record.OpText, one.Shown("description")
			colleague.Mutate(t, one.ID, one.SetMutation("title", record.Text("Mine")), description)
			colleague.Rename(t, two.ID, "Also mine")
			importer.Clock.Advance(time.Minute)
			undo := apptest.Post[imports.ImportUndo](t, importer, "/imports/"+id+"/undo", nil)
			if undo.Reverted != 2 || undo.KeptCount > 0 {
				t.Fatalf("the undo did %+v", undo)
			}
			ana.Settle(t)
			ben.GoOnline(t)
			ben.Settle(t)
			ben.CatchUpWith(t, ana)

			for _, p := range []*apptest.App{ana, ben} {
				expectNoConflicts(t, p)
				s := p.Record(t, one.ID.String())
				got := []string{s.Text("title"), s.Text("description"), s.Text("location"), p.Record(t, two.ID.String()).Text("title")}
				if want := []string{"Mine", "Checked", "Lyon", "Also mine"}; !slices.Equal(got, want) {
					t.Errorf("the tickets have %q, want %q", got, want)
				}
			}
		})
	}
}

func TestUndoRevertsUpdatesThatCanBeImportedAgain(t *testing.T) {
	p := apptest.New(t)
	const headings = "Number,Title,Status,Description,Tags,Created,Updated\n"
	first := importSettled(t, p, "incident", headings+"T1,One,New,Old,a,2024-01-01 10:00,2024-01-02 10:00\nT2,Two,New,Old,,,\n").ID
	update := headings + "T1,Uno,Closed,Wrong,b,2024-01-01 10:00,2024-01-03 10:00\nT2,Due,New,Wrong,,,\n"
	second := importSettled(t, p, "incident", update).ID
	one := activeTitled(t, p, "Uno").ID.String()
	expect := func(want string) {
		t.Helper()
		expectNoConflicts(t, p)
		s := p.Record(t, one)
		phases := s.Fields["phases"].Items
		phase := phases[len(phases)-1].Value.AsNamed()["text"].AsText()
		if got := fmt.Sprint([]string{s.Text("title"), s.Text("status"), s.Text("description"), phase}, s.Texts("tags")); got != want {
			t.Fatalf("the ticket has %s, want %s", got, want)
		}
	}
	p.Rename(t, activeTitled(t, p, "Due").ID, "Mine")
	expectUndo(t, p, second, "map[] 2 [Mine/Title]")
	expect("[One new Old open] [a]")
	third := importSettled(t, p, "incident", update).ID
	expect("[Uno closed Wrong closed] [a b]")
	expectUndo(t, p, second, "map[] 0 [Mine/Title]")
	expectUndo(t, p, third, "map[] 2 []")
	expectUndo(t, p, first, "map[incident:1] 0 [Mine]")
}

func TestAnUndoneCorrectionDoesNotKeepTheRecordsOfTheFirstImport(t *testing.T) {
	p := apptest.New(t)
	const file = "Number,Title,Status,Requester,Created\nX1,%s jams,Open,Ana Lima,2024-01-01 10:00\n"
	first := importSettled(t, p, "incident", fmt.Sprintf(file, "Printer")).ID
	second := importSettled(t, p, "incident", fmt.Sprintf(file, "Scanner")).ID
	expectUndo(t, p, second, "map[] 1 []")
	expectUndo(t, p, first, "map[incident:1 person:1] 0 []")
}

func TestTheMoveToASuccessorDoesNotKeepAnImportedRecord(t *testing.T) {
	p := apptest.New(t)
	id := importSettled(t, p, "incident", "Title,Category\nPrinter jams,Hardware\n").ID
	state := activeTitled(t, p, "Printer jams")
	move := desk.Intent{
		Record: state.ID, Action: desk.ActionReplaceRemoved,
		Mutations: []record.Mutation{state.SetMutation("category", record.Text("software"))},
	}
	if _, err := p.Desk().Edit(t.Context(), p.Actor(), move); err != nil {
		t.Fatal(err)
	}
	p.Settle(t)
	expectUndo(t, p, id, "map[incident:1] 0 []")
}

func TestUndoneFilesCanBeImportedAgain(t *testing.T) {
	for kind, file := range map[string]string{
		"incident": ticketsToUndo,
		"person":   "Name,Email,Login,Team\nBo Chen,bo@example.org,bo,HR\nEva Roth,eva@example.org,eva,Tunnels\n",
		"asset":    "Name,Asset Tag,Serial,User,Location,Supplier\nnb-1,A-1,SN12345,Bo Chen,Depot,Acme\n",
		"location": "Name\nDepot\n",
		"export":   "",
		"agent":    `{"deviceid": "nb-2026-03-01-09-00-00", "content": {"hardware": {"name": "nb-1"}, "bios": {"ssn": "SZ100"}}}`,
	} {
		t.Run(kind, func(t *testing.T) {
			p := apptest.New(t, apptest.Frozen())
			joinTeamHR(t, p)
			if kind == "export" {
				from := apptest.New(t)
				importSettled(t, from, "incident", ticketsToUndo)
				file = from.Request(t, http.MethodPost, "/exports", nil).Body.String()
			}
			if strings.HasPrefix(file, "{") {
				kind = ""
			}
			done := importSettled(t, p, kind, file)
			created := done.Result.Create
			for range 2 {
				p.RunJobs(t)
				expectUndo(t, p, done.ID, fmt.Sprint(created, done.Result.Change, " []"))
				expectNoConflicts(t, p)
				if done = importSettled(t, p, kind, file); !maps.Equal(done.Plan.Create, created) {
					t.Fatalf("the next import plans %+v, want %v", done.Plan, created)
				}
				expectNoConflicts(t, p)
			}
			if plan := importSettled(t, p, kind, file).Plan; len(plan.Create)+plan.Change > 0 {
				t.Errorf("a repetition plans %+v", plan)
			}
			if created["incident"] > 0 && activeTitled(t, p, "Printer jams").Ref("caller") != activeTitled(t, p, "Bo Chen").ID {
				t.Error("the ticket refers to an archived requester")
			}
		})
	}
}

func TestUndoLiftsNoRestriction(t *testing.T) {
	p := apptest.New(t)
	team := joinTeamHR(t, p)
	const headings = "Number,Title,Restricted to\n"
	importSettled(t, p, "incident", headings+"T1,Dismissal,\n")
	id := importSettled(t, p, "incident", headings+"T1,Dismissal,HR\nT2,Lawsuit,HR\n").ID
	p.RunJobs(t)
	p.Settle(t)
	expectUndo(t, p, id, "map[incident:1] 0 [Dismissal/Restricted to]")
	expectNoConflicts(t, p)
	if got := activeTitled(t, p, "Dismissal").RestrictedTo(); got.String() != team {
		t.Errorf("the ticket is restricted to %s", got)
	}
}

func TestUndoFindsTheLastBatchAfterACrash(t *testing.T) {
	p := apptest.New(t)
	id := importSettled(t, p, "incident", ticketsToUndo).ID
	p.Stop(t)
	path := filepath.Join(p.Folder, "imports.jsonl")
	raw, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	checkpoint := regexp.MustCompile(`"count":\d+`).ReplaceAllString(strings.Replace(string(raw), `"ended":true,`, "", 1), `"count":1`)
	if err := os.WriteFile(path, []byte(checkpoint+"\n{\"id\":"), 0o600); err != nil {
		t.Fatal(err)
	}
	expectUndo(t, p.OpenFolder(t, p.Folder), id, "map[category:2 incident:3 person:3 team:2] 0 []")
}

func TestACorrectedListUpdatesPeopleWithoutAnUndo(t *testing.T) {
	p := apptest.New(t)
	importSettled(t, p, "person", "Name,Email,Phone\nBo,bo@example.org,111\nEva Roth,eva@example.org,222\nIda Berg,ida@example.org,\n")
	p.Set(t, activeTitled(t, p, "Eva Roth").ID.String(), "phone", "999")
	for range 2 {
		id := importSettled(
			t, p, "person", "Name,Email,Phone\nBo Chen,bo@example.org,333\nEva Roth,eva@example.org,444\nIda Berg,ida@example.org,555\n",
		).ID
		for name, want := range map[string]string{"Bo Chen": "333", "Eva Roth": "999", "Ida Berg": "555"} {
			if got := activeTitled(t, p, name).Text("phone"); got != want {
				t.Errorf("%s has the number %q, want %s", name, got, want)
			}
		}
		expectUndo(t, p, id, "map[] 2 []")
		expectNoConflicts(t, p)
	}
}

func TestACorrectedListOfSeatsUpdatesItsLicences(t *testing.T) {
	p := apptest.New(t)
	importSeats := func(users ...string) imports.Import {
		file := "Software,User,Email,Cost\n"
		for _, name := range users {
			file += fmt.Sprintf("Rider,%s Holt,%s.holt@example.org,10\n", name, strings.ToLower(name))
		}
		defer p.Settle(t)
		return p.ImportTable(t, "licence", file, imports.ImportCorrections{Answers: map[string]string{"seats": "together"}})
	}
	expectSeats := func(want string) {
		t.Helper()
		state, users := activeTitled(t, p, "Rider"), []string{}
		for _, id := range state.Refs("users") {
			users = append(users, p.Record(t, id.String()).Text("email"))
		}
		slices.Sort(users)
		got := fmt.Sprint(state.Shown("seats").AsInteger(), state.Shown("price").AsInteger(), users)
		if got = strings.ReplaceAll(got, ".holt@example.org", ""); got != want {
			t.Fatalf("the licence has %s, want %s", got, want)
		}
	}
	importSeats("Ana", "Ben")
	expectSeats("2 2000 [ana ben]")
	corrected := importSeats("Ana", "Eva", "Ida")
	expectSeats("3 3000 [ana eva ida]")
	expectUndo(t, p, corrected.ID, "map[person:2] 1 []")
	expectSeats("2 2000 [ana ben]")

	rider, ben := activeTitled(t, p, "Rider").ID.String(), activeTitled(t, p, "Ben Holt").ID.String()
	p.CommitEdit(t, rider, apptest.Fields{"op": "remove", "field": "users", "value": ben})
	p.Set(t, rider, "seats", 10)
	if plan := importSeats("Ana", "Ben", "Uma").Plan; len(plan.Kept) != 2 {
		t.Errorf("the removed user and the seats are not both reported: %+v", plan.Kept)
	}
	expectSeats("10 3000 [ana uma]")
}

func TestALicenceMayHaveMoreUsersThanOneEditHolds(t *testing.T) {
	testtier.Slow(t)
	p := apptest.New(t)
	var file strings.Builder
	file.WriteString("Software,User\n")
	for n := range limit.MutationsMax + 1 {
		fmt.Fprintf(&file, "Rider,user%d@example.org\n", n)
	}
	p.ImportTable(t, "licence", file.String(), imports.ImportCorrections{Answers: map[string]string{"seats": "together"}})
	if got := len(activeTitled(t, p, "Rider").Refs("users")); got != limit.MutationsMax+1 {
		t.Errorf("the licence has %d users", got)
	}
}

func TestUndoRevertsAStockOnce(t *testing.T) {
	p := apptest.New(t)
	const file = "Name,Category,Total,Remaining\nToner,Parts,20,"
	importSettled(t, p, "", file+"7\n")
	for range 2 {
		id := importSettled(t, p, "", file+"12\n").ID
		expectUndo(t, p, id, "map[] 1 [Toner/Notes]")
		p.Settle(t)
		apptest.Post[imports.ImportUndo](t, p, "/imports/"+id+"/undo", nil)
		if got := activeTitled(t, p, "Toner").Fields["quantity"].Sum; got != 7 {
			t.Fatalf("the stock is %d", got)
		}
	}
}

func TestUndoCountsRecordsThatHaveBecomeRestricted(t *testing.T) {
	ana, ben, _ := apptest.NewOffice(t)
	ana.CommitEdit(t, ben.Actor().Person.String(), apptest.Fields{"op": "add", "field": "roles", "value": "administrator"})
	team := joinTeamHR(t, ana)
	ben.CatchUpWith(t, ana)
	id := importSettled(t, ben, "incident", "Number,Title,Caller\nT1,Dismissal,Bo Chen\nT2,No sound,Eva Roth\n").ID
	ana.CatchUpWith(t, ben)
	ana.Set(t, activeTitled(t, ana, "Dismissal").ID.String(), "restricted_to", team)
	ana.RunJobs(t)
	ana.Settle(t)
	ben.CatchUpWith(t, ana)
	undo := apptest.Post[imports.ImportUndo](t, ben, "/imports/"+id+"/undo", nil)
	isTicket := func(kept imports.ImportUndoKept) bool { return kept.Record.Kind != "person" }
	if undo.Restricted != 1 || undo.KeptCount != len(undo.Kept)+1 || slices.ContainsFunc(undo.Kept, isTicket) {
		t.Errorf("the undo reports %+v", undo)
	}
	ben.Settle(t)
	ana.RunJobs(t)
	activeTitled(t, ana, "Bo Chen")
}

func TestCorrectedRowsWithoutNumbersUpdateTheirRecords(t *testing.T) {
	p := apptest.New(t)
	const unchanged = "Title,Requester,Description,Location\nNo sound,Ida Berg,Since Monday,Lyon\n"
	importSettled(t, p, "incident", unchanged+"Printer jams,Bo Chen,Tray 2,Lyno\nVPN drops,Eva Roth,At hmoe,Lyon\n")
	p.Rename(t, activeTitled(t, p, "Printer jams").ID, "Mine")
	corrected := unchanged + "VPN drops,Eva Roth,At home,Lyon\nPrinter jams,Bo Chen,Tray 2,Lyon\nNo sound,Bo Chen,Since Monday,Lyon\n"
	planned := planChanged(t, p, "incident", corrected, "update")
	if got := p.RunImport(t, planned.ID).Result; got.Create["incident"] != 1 || got.Change != 2 {
		t.Errorf("the corrected file did %+v", got)
	}
	if activeTitled(t, p, "VPN drops").Text("description") != "At home" || activeTitled(t, p, "Mine").Text("location") != "Lyon" {
		t.Error("the description or the location was not corrected")
	}
	if got := importSettled(t, p, "incident", corrected).Plan; len(got.Create)+got.Change > 0 {
		t.Errorf("a repetition did %+v", got)
	}
	expectNoConflicts(t, p)
}

// interruptedOnceBegun is a context that is cancelled as soon as an undo reports progress.
type interruptedOnceBegun struct {
	context.Context
	hasBegun func() bool
}

func (c interruptedOnceBegun) Err() error {
	if c.hasBegun() {
		return context.Canceled
	}
	return nil
}

func TestAnInterruptedUndoIsListedAndContinued(t *testing.T) {
	p := apptest.New(t)
	id := importSettled(t, p, "incident", ticketsToUndo).ID
	listed := func() imports.PastImport { return apptest.Get[imports.PastImports](t, p, "/imports").Imports[0] }
	ctx := interruptedOnceBegun{context.Background(), func() bool { return listed().Undoing != nil }}
	if _, err := p.Imports().Undo(ctx, p.Services().NewReadContext(), id, false); err == nil {
		t.Fatal("the undo reported no progress")
	}
	p.Stop(t)
	if p = p.OpenFolder(t, p.Folder); !listed().PartlyUndone || listed().UndoneAt != nil {
		t.Fatalf("the import is listed as %+v", listed())
	}
	expectUndo(t, p, id, "map[category:2 incident:3 person:3 team:2] 0 []")
	if got := listed(); got.PartlyUndone || got.Undoing != nil || got.UndoneAt == nil {
		t.Errorf("the import is listed as %+v", got)
	}
}

func TestUndoRemovesAnImportedPriceFromTheWholeTimeline(t *testing.T) {
	p := apptest.New(t)
	const headings = "ID,Name,Seats,Price\n"
	importSettled(t, p, "licence", headings+"L-1,Editor,5,100\n")
	id := importSettled(t, p, "licence", headings+"L-1,Editor,5,900\n").ID
	if len(activeTitled(t, p, "Editor").Shown("price_from")) == 0 {
		t.Fatal("the new price has no date")
	}
	p.Clock.AdvanceDays(70)
	expectUndo(t, p, id, "map[] 1 []")
	expectNoConflicts(t, p)
	if state := activeTitled(t, p, "Editor"); len(state.Shown("price_from")) > 0 || state.Shown("price").AsInteger() != 100_00 {
		t.Errorf("the price is %v from %v", state.Shown("price"), state.Shown("price_from"))
	}
}

func TestAnUndoOfSharedRecordsIsNotEmpty(t *testing.T) {
	ana, ben, _ := apptest.NewOffice(t)
	const table = "Number,Short description\nINC001,Printer jams\n"
	makeAdministrator(t, ana, ben)
	id := ben.PlanImport(t, table).ID
	ben.GoOffline(t)
	runOffline(t, ben, id)
	importSettled(t, ana, "incident", table)
	ben.GoOnline(t)
	ben.Settle(t)
	ben.CatchUpWith(t, ana)
	if undo := apptest.Call[imports.ImportUndo](t, ben, http.MethodGet, "/imports/"+id+"/undo", nil); undo.Withdrawn != 1 {
		t.Errorf("the preview is %+v", undo)
	}
}
