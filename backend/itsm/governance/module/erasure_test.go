package module_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/testtier"
	"holdfast/backend/desk"
	"holdfast/backend/engine/clusterrecovery"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/succession"
	"holdfast/backend/engine/trait"
	governanceservice "holdfast/backend/itsm/governance/service"
	"holdfast/backend/site"
)

// erasureResponse is what a client reads of the response to an erasure.
type erasureResponse struct {
	Removed int
	Left    []struct{ Field, Why string }
}

func erasePlaces(t *testing.T, p *apptest.App, places []governanceservice.ErasureTarget) erasureResponse {
	t.Helper()
	return apptest.Post[erasureResponse](t, p, "/removals", apptest.Fields{"places": places, "why": "Asked for"})
}

// eraseEverything selects and erases all that a search offers, and checks that none of it is refused at once or by the leader.
func eraseEverything(t *testing.T, p *apptest.App, query string) []governanceservice.ErasureTarget {
	t.Helper()
	p.Settle(t)
	_, places := findPersonalData(t, p, query)
	if done := erasePlaces(t, p, places); done.Removed != len(places) || len(done.Left) > 0 {
		t.Errorf("of %d places, the result is %+v", len(places), done)
	}
	assertNothingParked(t, p)
	return places
}

func assertNothingParked(t *testing.T, p *apptest.App) {
	t.Helper()
	p.Settle(t)
	parked, _, err := p.Store().Parked(t.Context(), "")
	for _, one := range parked {
		t.Errorf("the edit of %s is parked: %+v", one.Edit.Mutations[0].Field, one.Outcome.Reason)
	}
	if err != nil {
		t.Error(err)
	}
}

func recordWithHistory(t *testing.T, p *apptest.App, id string) string {
	t.Helper()
	return p.Body(t, "/records/"+id) + p.Body(t, "/records/"+id+"/history")
}

func appendAsSystem(t *testing.T, p *apptest.App, space record.Space, mutations ...record.Mutation) {
	t.Helper()
	if _, err := p.Store().Append(t.Context(), desk.SystemDraft(space, desk.ActionImport, mutations)); err != nil {
		t.Fatal(err)
	}
}

func TestALeaverWithASuccessorAndADuplicateIsErasedWhole(t *testing.T) {
	for _, start := range []string{"kept", "duplicate", "name"} {
		t.Run(start, func(t *testing.T) {
			p := apptest.New(t, apptest.Frozen())
			eva := p.Create(t, "person", apptest.Fields{"title": "Eva Lund", "login": "elund", "phone": "555 0101", "job_title": "Cook"})
			duplicate := p.Create(t, "person", apptest.Fields{"title": "E. Lund-Berg", "login": "eberg", "email": "eb@n.example"})
			successor := uuid.MustParse(p.Create(t, "person", apptest.Fields{"title": "Finn Roth"}))
			ticket := p.Create(t, "problem", apptest.Fields{"title": "Ask E. Lund-Berg"})
			p.Settle(t)
			apptest.Post[any](t, p, "/records/"+duplicate+"/merge", site.MergeRequest{Into: eva})
			p.Set(t, eva, "job_title", nil)
			p.Settle(t)
			state, choice := p.Record(t, eva), succession.Choice{To: successor, Scope: succession.OpenWork}
			leaving := state.SetMutation("active", record.Flag(false))
			p.CommitMutations(t, state.ID, leaving, state.SetMutation(succession.Field, choice.Value()))
			p.CommitEdit(t, eva, apptest.Fields{"op": "archive"})
			officer := p.As(p.Create(t, "person", apptest.Fields{"title": "Pia", "roles": []string{"privacy-officer"}}))

			query := map[string]string{"kept": "person=" + eva, "duplicate": "person=" + duplicate, "name": "also=Eva+Lund"}[start]
			eraseEverything(t, officer, query)
			for _, id := range []string{eva, duplicate, ticket} {
				apptest.AssertOmits(t, recordWithHistory(t, p, id), "Lund", "elund", "eberg", "eb@n.example", "555 0101", "Cook")
			}
			kept, _ := succession.Of(p.Record(t, eva))
			if kept.To != successor || succession.MergedInto(p.Record(t, duplicate)) != state.ID {
				t.Errorf("the successor is %+v, and the duplicate %+v", kept, p.Record(t, duplicate))
			}
			if summary, places := findPersonalData(t, officer, "person="+eva); len(places) > 0 {
				t.Errorf("still offered: %s", summary)
			}
		})
	}
}

func TestErasingAFieldReachesADuplicateWithTheSameValue(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	kept := p.Create(t, "person", apptest.Fields{"title": "Eva Lund"})
	duplicate := p.Create(t, "person", apptest.Fields{"title": "Eva Berg", "phone": "555 0101", "login": "eberg"})
	p.Settle(t)
	apptest.Post[any](t, p, "/records/"+duplicate+"/merge", site.MergeRequest{Into: kept})
	p.Settle(t)
	for _, field := range []string{"title", "phone", "login"} {
		apptest.Post[any](t, p, "/records/"+kept+"/remove", apptest.Fields{"field": field, "why": "Private"})
	}
	assertNothingParked(t, p)
	apptest.AssertOmits(t, recordWithHistory(t, p, duplicate), "555 0101", "eberg")
	apptest.AssertContains(t, p.Record(t, duplicate).Text("title"), "Eva Berg")
}

func TestAnOfflineMergeBringsBackNothingThatWasErased(t *testing.T) {
	ana, ben, _ := apptest.NewOffice(t)
	ana.Promote(t, ben)
	kept := ana.Create(t, "person", apptest.Fields{"title": "Eva Lund"})
	duplicate := ana.Create(t, "person", apptest.Fields{"title": "Eva Berg", "phone": "555 0101", "job_title": "Cook"})
	ana.Settle(t)
	ben.CatchUpWith(t, ana)
	ben.GoOffline(t)
	apptest.Post[any](t, ana, "/records/"+duplicate+"/remove", apptest.Fields{"field": "phone", "why": "Private"})
	ana.Settle(t)
	apptest.Post[any](t, ben, "/records/"+duplicate+"/merge", site.MergeRequest{Into: kept})
	ben.GoOnline(t)
	ana.WaitForField(t, kept, "job_title", "Cook")
	ana.WaitForField(t, kept, "phone", record.Removed)
	assertNothingParked(t, ana)
	apptest.AssertOmits(t, recordWithHistory(t, ana, kept)+recordWithHistory(t, ana, duplicate), "555 0101")
}

// The test writes a name into every text and entry of every kind. Its records are archived, so that no job acts on that nonsense.
func TestWhateverASearchOffersCanBeErased(t *testing.T) {
	testtier.Slow(t)
	p := apptest.New(t, apptest.Frozen())
	officer := p.As(p.Create(t, "person", apptest.Fields{"title": "Pia", "roles": []string{"privacy-officer"}}))
	infrastructure := []string{desk.Repository, clusterrecovery.Cluster, identity.Device, identity.Invite, identity.Site}
	name, planted := record.Text("Zora Quendt"), 0
	for _, kind := range p.Desk().Kinds() {
		if record.Internal(kind.Name) || slices.Contains(infrastructure, kind.Name) {
			continue
		}
		id, space := uuid.NewSHA1(record.ID{}, []byte(kind.Name)), record.SiteSpace(p.Actor().Site)
		mutations := []record.Mutation{{Op: record.OpCreate, Record: id, Kind: kind.Name}}
		for _, field := range kind.Fields {
			m := record.Mutation{Op: record.OpSet, Record: id, Field: field.Name, Value: name}
			switch {
			case field.Type == record.TypeEntry:
				m.Value = record.Named(map[string]record.Value{record.EntryText: name})
			case field.Type != record.TypeText && field.Type != record.TypeMarkdown, field.Rule == record.RuleNumber:
				continue
			}
			if field.Rule == record.RuleList {
				m.Op, m.Item = record.OpAppend, uuid.NewSHA1(id, []byte(field.Name))
			} else if field.Rule == record.RuleSet {
				m.Op = record.OpAdd
			}
			mutations, planted = append(mutations, m), planted+1
		}
		if kind.Shared {
			space = record.Organisation
		}
		appendAsSystem(t, p, space, append(mutations, record.Mutation{Op: record.OpArchive, Record: id})...)
	}
	assertNothingParked(t, p)
	places := eraseEverything(t, officer, "also=Zora+Quendt")
	if len(places) < planted/2 {
		t.Errorf("only %d of %d fields are offered", len(places), planted)
	}
	for _, place := range places {
		kind, _ := p.Desk().Kinds().Kind(p.Record(t, place.Record).Kind)
		if field, _ := kind.Field(place.Field); field.Hidden && field.Rule != record.RuleList {
			t.Errorf("the internal field %s of %s is offered", field.Name, kind.Name)
		}
	}
	type match struct {
		Record      struct{ ID, Kind string }
		Field, Kept string
		Removable   bool
	}
	for _, left := range apptest.Get[struct{ Places []match }](t, officer, "/personal-data?also=Zora+Quendt").Places {
		wasErased := slices.ContainsFunc(places, func(place governanceservice.ErasureTarget) bool {
			return place.Record == left.Record.ID && place.Field == left.Field
		})
		if wasErased || !left.Removable && left.Kept == "" {
			t.Errorf("left without a reason: %+v", left)
		}
	}
}

func TestAnErasureSaysWhatIsLeftAndResumes(t *testing.T) {
	ana, ben, _ := apptest.NewOffice(t)
	ana.Promote(t, ben)
	eva := ana.Create(t, "person", apptest.Fields{"title": "Eva Lund"})
	ticket := ana.Create(t, "problem", apptest.Fields{"title": "Ask Eva Lund", "tags": []string{"eva-lund"}})
	ana.Settle(t)
	ben.CatchUpWith(t, ana)
	ben.GoOffline(t)
	ben.Comment(t, ticket, "notes", "Eva Lund has left")
	_, places := findPersonalData(t, ben, "person="+eva)
	done := erasePlaces(t, ben, places)
	if len(done.Left) != 2 || done.Removed != 2 || done.Left[0].Field != "notes" || done.Left[1].Field != "title" {
		t.Fatalf("the result is %+v", done)
	}
	apptest.AssertContains(t, done.Left[0].Why, "not committed yet")

	// Somebody else erases the tags meanwhile, and Ben's program ends before its erasures have reached a leader.
	erasePlaces(t, ana, []governanceservice.ErasureTarget{{Record: ticket, Field: "tags"}})
	ana.Settle(t)
	ben.Stop(t)
	ben = ana.OpenFolder(t, ben.DataFolder())
	ben.GoOnline(t)
	ben.WaitCommitted(t)
	summary, _ := findPersonalData(t, ben, "person="+eva)
	if !strings.Contains(summary, "notes named") || strings.Contains(summary, "title named") {
		t.Errorf("after the restart, the search finds %s", summary)
	}
	for range 2 { // the second request comes after the name is gone
		if done := erasePlaces(t, ben, places); len(done.Left) > 0 {
			t.Errorf("the result is %+v", done)
		}
		ben.WaitCommitted(t)
	}
	assertNothingParked(t, ana)
	apptest.AssertOmits(t, recordWithHistory(t, ana, eva)+recordWithHistory(t, ana, ticket), "Eva Lund", "eva-lund")
}

func TestAPlaceThatCanNeverBeErasedStopsNoOther(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	eva := p.Create(t, "person", apptest.Fields{"title": "Eva Lund"})
	p.Settle(t)
	done := erasePlaces(t, p, []governanceservice.ErasureTarget{{Record: eva, Field: succession.Field}, {Record: eva, Field: "title"}})
	if done.Removed != 1 || len(done.Left) != 1 || done.Left[0].Field != succession.Field {
		t.Errorf("the result is %+v", done)
	}
	p.WaitForField(t, eva, "title", record.Removed)
}

func runUnattended(t *testing.T, p *apptest.App, kind string) (rule string) {
	t.Helper()
	rule = p.Create(t, "retention_rule", apptest.Fields{"title": "Year", "retained_list": kind, "retained_months": 12})
	p.Settle(t)
	apptest.Post[any](t, p, "/retention-rules/"+rule+"/unattended", apptest.Fields{"settings": "12 " + kind})
	p.RunJobs(t, "retention")
	return rule
}

func TestARecordThatFailsStopsNoRetentionAndIsNamedInHealth(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	p.Import(t, "Number,Title,Status,Opened,Closed\n1,First,Closed,2020-01-01,2020-01-02\n2,Broken,Closed,2020-02-01,2020-02-02\n"+
		"3,Last,Closed,2020-03-01,2020-03-02\n")
	p.Settle(t)
	first, broken, last := awaitIncident(t, p, "First"), p.Record(t, awaitIncident(t, p, "Broken")), awaitIncident(t, p, "Last")
	// A text that is stored as a status cannot be erased.
	appendAsSystem(t, p, broken.Space, record.Mutation{
		Op: record.OpTransition, Record: broken.ID, Field: "own_rack", Value: record.Text("R4"),
	})
	assertNothingParked(t, p)
	p.PublishFile(t, "fields/place.yaml", "kinds: [incident]\nfields:\n  - {key: rack, label: Rack, type: text}\n")
	rule := runUnattended(t, p, "incident")
	apptest.AssertContains(t, p.Body(t, "/sync/care"), "is retried every hour", broken.Text("number"))
	for _, id := range []string{first, broken.ID.String(), last} {
		if title := p.Record(t, id).Text("title"); title != record.Removed {
			t.Errorf("the title %q is left", title)
		}
	}
	apptest.AssertContains(t, p.Body(t, "/records/"+rule), "in an unattended run: 3")
}

func TestRetentionOfPeopleFollowsMergesAndArchiving(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	people := map[string]string{}
	for _, name := range []string{"Leaver", "Leaver twice", "Stayer", "Stayer twice", "Archived lately"} {
		people[name] = p.Create(t, "person", apptest.Fields{"title": name, "job_title": "Cook"})
	}
	p.Settle(t)
	for _, name := range []string{"Leaver", "Stayer"} {
		apptest.Post[any](t, p, "/records/"+people[name+" twice"]+"/merge", site.MergeRequest{Into: people[name]})
	}
	p.Set(t, people["Leaver"], "job_title", nil)
	p.Set(t, people["Leaver"], "active", false)
	p.Settle(t)
	p.Clock.AdvanceDays(400)
	p.CommitEdit(t, people["Archived lately"], apptest.Fields{"op": "archive"})
	rule := runUnattended(t, p, "person")
	apptest.AssertContains(t, p.Body(t, "/privacy-status/"+rule), "The last one was")
	for name, id := range people {
		if isErased := p.Record(t, id).Text("title") == record.Removed; isErased != strings.HasPrefix(name, "Leaver") {
			t.Errorf("%s is erased: %t", name, isErased)
		}
	}
	apptest.AssertOmits(t, recordWithHistory(t, p, people["Leaver"])+recordWithHistory(t, p, people["Leaver twice"]), "Cook")
}

func TestErasingTheNoteOfAnAppliedConflictErasesItsReply(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	ticket, reply := p.ReportIncident(t), uuid.New()
	entry := record.Named(map[string]record.Value{record.EntryText: record.Text("The password is hunter2")})
	appendAsSystem( // what the leader leaves when it parks a decision with a reply, and what applying that adds
		t, p, record.SiteSpace(p.Actor().Site),
		record.Mutation{Op: record.OpAppend, Record: ticket, Field: "notes", Item: trait.WithheldID(reply), Value: entry},
		record.Mutation{Op: record.OpAppend, Record: ticket, Field: "replies", Item: reply, Value: entry},
	)
	p.Settle(t)
	body := apptest.Fields{"field": "notes", "item": trait.WithheldID(reply), "why": "A password"}
	apptest.Post[any](t, p, "/records/"+ticket.String()+"/remove", body)
	assertNothingParked(t, p)
	apptest.AssertOmits(t, recordWithHistory(t, p, ticket.String()), "hunter2")
}

func TestASearchListsThePersonsPhonesAndWhatASyncConflictHoldsOfThem(t *testing.T) {
	node := apptest.New(t, apptest.Joinable())
	laptop := node.AddDesktop(t, "Ben")
	node.Promote(t, laptop)
	marta := node.Create(t, "person", apptest.Fields{"title": "Marta Lind", "job_title": "Cook", "mobile_phone": "+49 170 5550101"})
	phone := uuid.New()
	appendAsSystem(t, node, record.Organisation,
		record.Mutation{Op: record.OpCreate, Record: phone, Kind: "sign_in_method"},
		record.Mutation{Op: record.OpSet, Record: phone, Field: "person", Value: record.Ref(uuid.MustParse(marta))},
		record.Mutation{Op: record.OpSet, Record: phone, Field: "title", Value: record.Text("Martas Pixel")})
	node.Settle(t)
	laptop.CatchUpWith(t, node)
	laptop.GoOffline(t)
	laptop.Edit(t, marta,
		apptest.Fields{"op": "set", "field": "job_title", "value": "Buyer"},
		apptest.Fields{"op": "set", "field": "employee_number", "value": "E-4711"},
		apptest.Fields{"op": "set", "field": "mobile_phone", "value": "+49 170 5550102"})
	eraseEverything(t, node, "person="+marta)
	apptest.AssertOmits(t, recordWithHistory(t, node, phone.String()), "Pixel")

	laptop.GoOnline(t)
	laptop.WaitCommitted(t)
	node.WaitForText(t, "/conflicts", "E-4711")
	node.Settle(t)
	_, places := findPersonalData(t, node, "person="+marta)
	if done := erasePlaces(t, node, places); len(done.Left) > 0 {
		t.Errorf("the erasure leaves %+v", done.Left)
	}
	node.Settle(t)
	apptest.AssertOmits(t, node.Body(t, "/conflicts")+recordWithHistory(t, node, marta), "Buyer", "E-4711")
}
