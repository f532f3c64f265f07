package recordtests_test

import (
	"io"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/app/apptest"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/desk/leader"
	"holdfast/backend/desk/membership"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/site/configedit"
	"holdfast/backend/site/operations"
	"holdfast/backend/web"
)

// pinOf returns the PIN that a person chooses in these tests.
func pinOf(person string) string { return "pin-" + person[len(person)-6:] }

// ownerOf returns the id of a device's owner.
func ownerOf(a *apptest.App) string { return a.Actor().Person.String() }

// devicePersonPath returns the path of an operation on a person of the computer.
func devicePersonPath(computer *apptest.App, person, operation string) string {
	return "/sync/devices/" + computer.Services().Device.String() + "/people/" + person + "/" + operation
}

// issueCode has the user of a create a person's sign-in code for the computer.
func issueCode(t *testing.T, a, computer *apptest.App, person string) string {
	t.Helper()
	return apptest.Post[api.IssuedSignInCode](t, a, devicePersonPath(computer, person, "code"), nil).Code
}

// choosePIN sets a person's PIN, which signs them in.
func choosePIN(t *testing.T, a *apptest.App, person, code string) {
	t.Helper()
	apptest.Post[api.LocalSignIn](t, a, "/sign-in/pin", apptest.Fields{"person": person, "pin": pinOf(person), "code": code})
}

// switchTo signs a person in with their PIN.
func switchTo(t *testing.T, a *apptest.App, person string) {
	t.Helper()
	apptest.Post[api.LocalSignIn](t, a, "/sign-in", apptest.Fields{"person": person, "pin": pinOf(person)})
}

// assertLocked checks that a request is refused because nobody is signed in.
func assertLocked(t *testing.T, response *httptest.ResponseRecorder, what string) {
	t.Helper()
	if response.Code != http.StatusUnauthorized || !strings.Contains(response.Body.String(), `"computer_locked"`) {
		t.Errorf("%s: %d %.200s, want the computer to be locked", what, response.Code, response.Body)
	}
}

// newSharedComputer returns Ana's computer, shared with the technician Ben, who is signed in.
func newSharedComputer(t *testing.T) (p *apptest.App, ana, ben string) {
	t.Helper()
	p = apptest.New(t, apptest.Frozen())
	ana, ben = ownerOf(p), p.Create(t, "person", apptest.Fields{"title": "Ben"})
	p.CommitEdit(t, ben, apptest.Fields{"op": "add", "field": "roles", "value": "technician"})
	p.AssertRefused(t, devicePersonPath(p, ben, "code"), nil, "Choose your own PIN")
	choosePIN(t, p, ana, "")
	choosePIN(t, p, ben, issueCode(t, p, p, ben))
	return p, ana, ben
}

func TestLockedComputerRefusesEveryRouteButTheSignIn(t *testing.T) {
	p, ana, _ := newSharedComputer(t)
	paths := apptest.Get[struct{ Paths map[string]map[string]any }](t, p, "/openapi.json").Paths
	paths[web.Base+"/events"] = map[string]any{"get": nil}
	apptest.Post[api.LocalSignIn](t, p, "/sign-in/lock", apptest.Fields{})
	open := []string{
		"GET /sign-in", "POST /sign-in", "POST /sign-in/pin", "POST /sign-in/lock", "POST /sign-in/command",
		"GET /setup", "POST /setup/unlock", "GET /prefs",
	}
	parameter := regexp.MustCompile(`\{\w+\}`)
	for path, operations := range paths {
		path = parameter.ReplaceAllString(strings.TrimPrefix(path, web.Base), ana)
		for method := range operations {
			if method = strings.ToUpper(method); !slices.Contains(open, method+" "+path) {
				assertLocked(t, p.Request(t, method, path, apptest.Fields{}), method+" "+path)
			}
		}
	}
	if me := apptest.Get[site.Me](t, p.As(ana), "/me"); len(paths) < 100 || me.Person.ID != ana {
		t.Errorf("%d paths were tried, and a request with a principal is made by %+v", len(paths), me.Person)
	}
}

func TestDraftsAndPreferencesBelongToWhoeverIsSignedIn(t *testing.T) {
	p, ana, ben := newSharedComputer(t)
	draft := func(text string) apptest.Fields {
		return apptest.Fields{"key": "new", "at": p.Clock.Now(), "value": text, "page": "p", "turn": 1}
	}
	apptest.Call[struct{}](t, p, "PUT", "/drafts", draft("first words"))
	settings := apptest.Fields{"theme": "dark", "density": "compact", "language": "de", "nearby": true}
	apptest.Call[api.Settings](t, p, "PUT", "/prefs", settings)
	apptest.Post[struct{}](t, p, "/opened", apptest.Fields{"id": ana})
	p.AssertRefused(t, devicePersonPath(p, ana, "code"), nil, "forbidden")
	p.AssertRefused(t, devicePersonPath(p, ben, "code"), nil, "your own sign-in code")
	chosen := identity.SignInCode{Person: uuid.MustParse(ben), Digest: "known to a passer-by", Expires: p.Clock.Now().Add(time.Hour)}
	if _, err := p.Desk().Edit(t.Context(), p.Services().As(chosen.Person).Actor, desk.Intent{
		Record:    identity.DeviceRecord(p.Services().Device),
		Mutations: []record.Mutation{{Op: record.OpAdd, Field: identity.FieldSignInCodes, Value: chosen.Value()}},
	}); !fault.Is(err, fault.Forbidden) {
		t.Errorf("writing a sign-in code directly: %v", err)
	}
	if status, _ := p.Fetch(t, "/setup/secrets"); status != http.StatusForbidden {
		t.Errorf("a technician asks for the recovery secrets: %d", status)
	}

	switchTo(t, p, ana)
	// Ben's page has not noticed the switch yet. It may only hand over its draft, and only for a moment.
	assertLocked(t, p.Request(t, "GET", "/drafts", nil, api.UserHeader, ben), "reading drafts")
	assertLocked(t, p.Request(t, "POST", "/records/team", apptest.CreateBody("title", "X"), api.UserHeader, ben), "an edit")
	if response := p.Request(t, "PUT", "/drafts", draft("last words"), api.UserHeader, ben); response.Code != http.StatusOK {
		t.Errorf("the last draft is refused: %s", response.Body)
	}
	p.Clock.Advance(2 * time.Minute)
	assertLocked(t, p.Request(t, "PUT", "/drafts", draft("too late"), api.UserHeader, ben), "a late draft")
	apptest.AssertOmits(t, p.Body(t, "/drafts")+p.Body(t, "/prefs")+p.Body(t, "/opened"), "words", "dark", `"de"`, ana)

	switchTo(t, p, ben)
	apptest.AssertContainsVerbatim(t, p.Body(t, "/drafts")+p.Body(t, "/prefs")+p.Body(t, "/opened"), "last words", "dark", `"de"`, ana)
}

func TestOnlyInputPostponesTheIdleLock(t *testing.T) {
	p, _, ben := newSharedComputer(t)
	server := httptest.NewServer(p.Handler())
	defer server.Close()
	stream, err := server.Client().Get(server.URL + web.Base + "/events")
	if err != nil {
		t.Fatal(err)
	}
	defer stream.Body.Close()
	p.Clock.Advance(9 * time.Minute)
	apptest.Post[struct{}](t, p, "/sign-in/activity", nil)
	p.Clock.Advance(9 * time.Minute)
	p.Create(t, "location", apptest.Fields{"title": "Cellar"})
	p.Clock.Advance(time.Minute)
	assertLocked(t, p.Request(t, "POST", "/sign-in/activity", nil), "late input")
	if status := apptest.Get[api.LocalSignIn](t, p, "/sign-in"); status.User != "" || status.Suggested != ben {
		t.Errorf("the status is %+v", status)
	}
	if _, err := io.Copy(io.Discard, stream.Body); err != nil { // returns only because the stream ends
		t.Error(err)
	}
}

func TestRemovedAndInactivePeopleCannotSignIn(t *testing.T) {
	p, ana, ben := newSharedComputer(t)
	credentials := apptest.Fields{"person": ben, "pin": pinOf(ben)}
	p.As(ana).Set(t, ben, "active", false)
	assertLocked(t, p.Request(t, "GET", "/me", nil), "an inactive person's request")
	p.AssertRefused(t, "/sign-in", credentials, "may not sign in")
	p.As(ana).Set(t, ben, "active", true)

	switchTo(t, p, ana)
	p.AssertRefused(t, "/sign-in/pin/remove", apptest.Fields{"pin": pinOf(ana)}, "this computer is shared")
	p.AssertRefused(t, devicePersonPath(p, ana, "remove"), nil, "owner cannot be removed")
	apptest.Post[struct{}](t, p, devicePersonPath(p, ben, "remove"), nil)
	p.AssertRefused(t, "/sign-in", credentials, "may not sign in")
	if status := apptest.Post[api.LocalSignIn](t, p, "/sign-in/pin/remove", apptest.Fields{"pin": pinOf(ana)}); status.Enabled {
		t.Error("the computer still has a sign-in")
	}
}

func TestPolicyRequiresAPINAndTheRecoveryKeyResetsIt(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	ana := ownerOf(p)
	if status := apptest.Get[api.LocalSignIn](t, p, "/sign-in"); status.Enabled || status.Required {
		t.Fatalf("a new laptop asks for a sign-in: %+v", status)
	}
	key, err := p.Parts().Cluster.RecoveryKey(t.Context(), false)
	if err != nil {
		t.Fatal(err)
	}
	p.PublishFile(t, "computers/sign-in.yaml", "required: true\nidle_minutes: 2\nmin_length: 10\n")
	p.WaitForText(t, "/sign-in", `"required":true`)
	p.AssertRefused(t, "/sign-in/pin", apptest.Fields{"person": ana, "pin": "nine 4711"}, "at least 10")
	choosePIN(t, p, ana, "")
	p.AssertRefused(t, "/sign-in/pin/remove", apptest.Fields{"pin": pinOf(ana)}, "requires a sign-in")
	p.Clock.Advance(2 * time.Minute)
	assertLocked(t, p.Request(t, "GET", "/me", nil), "after the idle time")
	for range 3 {
		p.AssertRefused(t, "/sign-in", apptest.Fields{"person": ana, "pin": "forgotten"}, "pin_wrong")
	}
	p.AssertRefused(t, "/sign-in", apptest.Fields{"person": ana, "pin": pinOf(ana)}, "sign_in_delayed")
	p.AssertRefused(t, "/sign-in/pin", apptest.Fields{"person": ana, "pin": pinOf(ana), "code": "a guess"}, "sign_in_code_wrong")
	choosePIN(t, p, ana, key)
	apptest.Get[site.Me](t, p, "/me")
}

func TestOnlyAnAdministratorOrThePersonAddsThemToAComputer(t *testing.T) {
	anas, bens, cems := apptest.NewOffice(t)
	ana, ben, cem := ownerOf(anas), ownerOf(bens), ownerOf(cems)
	dora := anas.Create(t, "person", apptest.Fields{"title": "Dora"})
	anas.Settle(t)
	bens.CatchUpWith(t, anas)
	cems.CatchUpWith(t, anas)
	computer := identity.DeviceRecord(cems.Services().Device)
	bens.AssertRefused(t, devicePersonPath(cems, ben, "code"), nil, "forbidden") // it is Cem's personal laptop

	code := issueCode(t, anas, cems, dora)
	anas.Settle(t)
	bens.CatchUpWith(t, anas)
	cems.CatchUpWith(t, anas)
	cems.AssertRefused(t, "/sign-in/pin", apptest.Fields{"person": dora, "pin": pinOf(dora)}, "sign_in_code_wrong")
	choosePIN(t, cems, dora, code)
	// Dora has a PIN now, so neither her code nor none at all sets the owner's.
	for _, wrong := range []string{"", code} {
		cems.AssertRefused(t, "/sign-in/pin", apptest.Fields{"person": cem, "pin": pinOf(cem), "code": wrong}, "sign_in_code_wrong")
	}
	cems.As(cem).AssertRefused(t, devicePersonPath(cems, ana, "code"), nil, "forbidden")

	// Ben may join a shared computer. A modified program cannot give him a code for Cem, even before the leader has seen the edit.
	bens.GoOffline(t)
	code = issueCode(t, bens, cems, ben)
	forged := identity.SignInCode{Person: cems.Actor().Person, Digest: "known to Ben", Expires: apptest.OfficeStart.Add(time.Hour)}
	if _, err := bens.Store().Append(t.Context(), record.Draft{
		Space: record.Organisation, Author: bens.Actor().Person, Action: "share", Mutations: []record.Mutation{
			{Op: record.OpAdd, Record: computer, Field: identity.FieldSignInCodes, Value: forged.Value()},
			{Op: record.OpAdd, Record: computer, Field: identity.FieldPeople, Value: record.Ref(anas.Actor().Person)},
		},
	}); err != nil {
		t.Fatal(err)
	}
	sharing, tentative := bens.Desk(), bens.Record(t, computer.String())
	if len(membership.SignInCodes(sharing, tentative, bens.Actor().Person)) != 1 ||
		len(membership.SignInCodes(sharing, tentative, cems.Actor().Person)) != 0 {
		t.Error("tentative codes are not told apart by their authors' rights")
	}
	bens.GoOnline(t)
	bens.WaitCommitted(t)
	cems.CatchUpWith(t, anas)
	people := identity.PeopleOf(anas.CommittedRecord(t, computer.String()))
	if len(people) != 3 || slices.Contains(people, anas.Actor().Person) {
		t.Errorf("the computer's people are %v", people)
	}
	choosePIN(t, cems, ben, code)

	// The computer keeps syncing for Ben after its owner has left.
	anas.Set(t, cem, "active", false)
	cems.CatchUpWith(t, anas)
	room := cems.Create(t, "location", apptest.Fields{"title": "Crisis room"})
	cems.WaitCommitted(t)
	if !anas.Has(uuid.MustParse(room)) || apptest.Get[site.SyncStatus](t, cems, "/sync").Inactive {
		t.Error("the computer has stopped syncing")
	}
}

func TestColleagueWhoWasAddedOfflineIsTheAuthorOfTheirEdits(t *testing.T) {
	anas, bens, cems := apptest.NewOffice(t)
	ben, cem := ownerOf(bens), ownerOf(cems)
	anas.Promote(t, cems)
	cems.CatchUpWith(t, anas)
	cems.GoOffline(t)
	choosePIN(t, cems, cem, "")
	choosePIN(t, cems, ben, issueCode(t, cems, cems, ben))
	id := cems.Create(t, "location", apptest.Fields{"title": "Crisis room"})
	cems.AssertRefused(t, "/records/"+ben+"/changes", apptest.EditBody(
		apptest.Fields{"op": "add", "field": "roles", "value": "administrator"},
	), "forbidden") // Ben has his own roles, not the owner's
	cems.AssertRefused(t, "/sync/invites", operations.InviteRequest{Role: "desktop", Hours: 1, Person: cem}, "Your roles do not allow")
	if (leader.Decider{Desk: cems.Desk()}).Ready(cems.Store(), cems.Store().PendingOf(uuid.MustParse(id))[0]) {
		t.Error("the leader would decide Ben's edit before the one that adds him")
	}
	switchTo(t, cems, cem)
	cems.GoOnline(t)
	cems.WaitCommitted(t)
	if author := anas.CommittedRecord(t, id).Origin("title").Author; author != bens.Actor().Person {
		t.Errorf("the author is %s", author)
	}

	switchTo(t, cems, ben)
	anas.AwaitLists(t.Context())
	waittest.For(t, "Ana to see Ben on the record", func() (api.PresentPeople, bool) {
		apptest.Post[api.PresentPeople](t, cems, "/records/"+id+"/presence", apptest.Fields{"says": "open"})
		present := apptest.Post[api.PresentPeople](t, anas, "/records/"+id+"/presence", apptest.Fields{"says": "open"})
		return present, len(present.People) == 1 && present.People[0].ID == ben
	})
}

func TestAnEditWaitsIfItsAuthorWasAddedAfterTheLeaderReadTheDevice(t *testing.T) {
	anas, bens, cems := apptest.NewOffice(t)
	anas.Promote(t, cems)
	cems.CatchUpWith(t, anas)
	bens.CatchUpWith(t, anas)
	bens.GoOffline(t) // its store stands for the leader's earlier read
	cems.GoOffline(t)
	choosePIN(t, cems, ownerOf(cems), "")
	choosePIN(t, cems, ownerOf(bens), issueCode(t, cems, cems, ownerOf(bens)))
	edit := cems.Store().PendingOf(uuid.MustParse(cems.Create(t, "location", apptest.Fields{"title": "Crisis room"})))[0]
	cems.GoOnline(t)
	cems.WaitCommitted(t)
	if (leader.Decider{Desk: anas.Desk()}).Ready(bens.Store(), edit) {
		t.Error("the leader would decide Ben's edit against a device record that does not list him yet")
	}
	if !(leader.Decider{Desk: anas.Desk()}).Ready(anas.Store(), edit) {
		t.Error("the edit still waits with the current device record")
	}
}

func TestAddingAnOutsiderWarnsOfRestrictedRecords(t *testing.T) {
	p := apptest.New(t)
	ben := p.Create(t, "person", apptest.Fields{"title": "Ben"})
	hr := p.Create(t, "team", apptest.Fields{"title": "HR"})
	p.CommitEdit(t, hr, apptest.Fields{"op": "add", "field": "members", "value": ownerOf(p)})
	if _, err := p.Store().Append(t.Context(), record.Draft{Space: record.Organisation, Action: "edit", Mutations: []record.Mutation{
		{Op: record.OpSet, Record: uuid.MustParse(hr), Field: identity.FieldHoldsRestricted, Value: record.Flag(true)},
	}}); err != nil {
		t.Fatal(err)
	}
	path := "/sync/devices/" + p.Services().Device.String() + "/people?newcomer=" + ben
	if teams := apptest.Get[api.DevicePeople](t, p, path).Excluding; len(teams) != 1 || teams[0].ID != hr {
		t.Errorf("the warning names %v", teams)
	}
	p.CommitEdit(t, hr, apptest.Fields{"op": "add", "field": "members", "value": ben})
	if teams := apptest.Get[api.DevicePeople](t, p, path).Excluding; len(teams) != 0 {
		t.Errorf("the warning about a member names %v", teams)
	}
}

func TestAnOvertakenPublicationIsResubmittedInItsAuthorsName(t *testing.T) {
	ana, computer, _ := managedOffice(t)
	choosePIN(t, computer, ownerOf(computer), "")
	dora := ana.Create(t, "person", apptest.Fields{"title": "Dora"})
	ana.CommitEdit(t, dora, apptest.Fields{"op": "add", "field": "roles", "value": "administrator"})
	code := issueCode(t, ana, computer, dora)
	ana.Settle(t)
	computer.CatchUpWith(t, ana)
	choosePIN(t, computer, dora, code)
	computer.GoOffline(t)
	const file, rule = "automation/tag.yaml", "label: Tag\nwhen: [created]\nif: {title: [printer]}\nthen:\n  tags: [print]\n"
	asDora := site.WithPrincipal(t.Context(), site.Principal{Person: uuid.MustParse(dora)})
	if _, err := computer.Parts().Config.Edit(asDora, file, rule, ""); err != nil {
		t.Fatal(err)
	}
	apptest.Post[configedit.Publication](t, computer, "/config/publish", apptest.Fields{"message": "Tag printers"})
	ana.PublishFile(t, "runbooks/unrelated.md", "---\ntitle: Unrelated\n---\n\nText\n")
	computer.GoOnline(t)
	waittest.Equal(t, "the rule's publisher", dora, func() string {
		person, _ := ana.Desk().Rulebook().Publisher(file)
		return person.String()
	})
}
