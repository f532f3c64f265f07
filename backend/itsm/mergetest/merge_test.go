package mergetest

import (
	"fmt"
	"slices"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/site"
)

func TestPreviewSaysWhatAMergeDoesAndUndoKeepsLaterWork(t *testing.T) {
	p := apptest.New(t)
	from := create(t, p, "person", "Mara Lind", "email", "lind@k.example", "login", "mara", "phone", "123", "other_emails", "m@k.example")
	into := create(t, p, "person", "Mara Berg", "email", "berg@k.example")
	moved, edited := create(t, p, "asset", "nb-1", "user", from), create(t, p, "asset", "nb-2", "user", from)
	preview := apptest.Get[site.MergePreview](t, p, "/records/"+from+"/merge-preview?into="+into)
	got := ""
	for _, field := range preview.Fields {
		got += field.Name + ":" + field.Outcome + " "
	}
	if got != "title:choice login:added email:choice phone:added other_emails:former " || preview.Moves[0].Count != 2 {
		t.Errorf("the preview is %+v", preview)
	}
	p.AssertRefused(t, "/records/"+from+"/merge", site.MergeRequest{Into: into, Take: []string{"active"}}, "cannot be taken over")
	p.AssertRefused(t, "/records/"+from+"/merge", site.MergeRequest{Into: moved}, "Choose two different")
	merge(t, p, from, into, "email")
	follow(t, p)
	expect(t, p, into, "title", "Mara Berg")
	expect(t, p, into, "email", "lind@k.example")
	expect(t, p, into, "former_emails", "m@k.example, berg@k.example")
	expect(t, p, into, "login", "mara")
	p.Set(t, into, "phone", "456")
	p.Set(t, edited, "user", nil)
	p.Set(t, edited, "user", into)

	p.CommitEdit(t, from, apptest.Fields{"op": "restore"})
	follow(t, p)
	for field, want := range map[string]string{"email": "berg@k.example", "former_emails": "", "login": "", "phone": "456"} {
		expect(t, p, into, field, want)
	}
	expect(t, p, from, "login", "mara")
	expect(t, p, moved, "user", from)
	expect(t, p, edited, "user", into)
}

func TestNotesAndFilesFollowAChainOfMerges(t *testing.T) {
	p := apptest.New(t)
	a, b, c := create(t, p, "asset", "a"), create(t, p, "asset", "b"), create(t, p, "asset", "c")
	part := create(t, p, "asset", "Disk", "parent", a)
	p.Comment(t, a, "notes", "The hinge is loose")
	p.Attach(t, a, "invoice.txt", "text/plain", []byte("paid"))
	shown := func() string { return p.Body(t, "/records/"+c) + p.Body(t, "/records/"+c+"/attachments") }
	merge(t, p, a, b)
	merge(t, p, b, c)
	follow(t, p)
	expect(t, p, part, "parent", c)
	apptest.AssertContains(t, shown(), "The hinge is loose", "invoice.txt")
	p.AssertRefused(t, "/records/"+a+"/unmerge", nil, "Undo that merge first")
	unmerge(t, p, b)
	unmerge(t, p, a)
	follow(t, p)
	expect(t, p, part, "parent", a)
	expect(t, p, c, "links")
	apptest.AssertOmits(t, shown(), "The hinge is loose", "invoice.txt")
}

func TestMergeGivesNoAuthority(t *testing.T) {
	p := apptest.New(t)
	managerID := create(t, p, "person", "Max", "roles", []string{"service-manager"})
	manager, admin := p.As(managerID), p.Actor().Person.String()
	roles := p.Record(t, admin).Texts("roles")
	hanna := create(t, p, "person", "Hanna", "roles", roles, "email", "hanna@k.example")
	hr, desk := create(t, p, "team", "HR", "members", []string{admin, hanna}), create(t, p, "team", "Desk", "members", []string{managerID})
	secret := p.CreateIncident(t, apptest.Fields{"caller": hanna, "restricted_to": hr})
	waittest.Equal(t, "a confidential team", true, func() bool { return p.Record(t, hr).Shown("holds_restricted").AsFlag() })
	p.Settle(t)

	apptest.AssertOmits(t, manager.Body(t, "/records/"+hanna+"/merge-preview?into="+managerID), "Incident")
	manager.AssertRefused(t, "/records/"+hanna+"/merge", site.MergeRequest{Into: managerID}, "only an administrator")
	p.AssertRefused(t, "/records/"+hr+"/merge", site.MergeRequest{Into: desk}, "has restricted records")
	p.As(hanna).AssertRefused(t, "/records/"+admin+"/merge", site.MergeRequest{Into: hanna}, "revoke its devices")

	merge(t, manager, desk, hr)
	merge(t, manager, create(t, p, "person", "H.", "email", "max@k.example", "login", "max", "deputy", managerID), hanna)
	late := create(t, p, "person", "Hanna K.")
	merge(t, p, late, hanna)
	manager.Set(t, late, "login", "late")
	manager.Set(t, late, "phone", "123")
	expect(t, p, hanna, "phone", "123")
	follow(t, p)
	expect(t, p, hr, "members", admin, hanna)
	for _, field := range []string{"login", "former_emails", "deputy"} {
		expect(t, p, hanna, field, "")
	}
	manager.AssertRefused(t, "/records/"+late+"/unmerge", nil, "only an administrator")

	leaver := create(t, p, "person", "Lea", "roles", []string{"technician"}, "team", hr)
	p.Set(t, secret, "caller", leaver)
	p.Set(t, leaver, "active", false)
	merge(t, manager, leaver, managerID)
	follow(t, p)
	expect(t, p, managerID, "roles", "service-manager")
	expect(t, p, managerID, "team", "")
	expect(t, p, hr, "members", admin, hanna, leaver)
	expect(t, p, secret, "caller", leaver)
}

func TestANewLocationMayTakeAFormerName(t *testing.T) {
	p := apptest.New(t)
	renamed, merged := create(t, p, "location", "Lab"), create(t, p, "location", "Store")
	first, second := create(t, p, "asset", "a", "location", "Lab"), create(t, p, "asset", "b", "location", "store")
	merge(t, p, merged, renamed)
	follow(t, p)
	p.Set(t, renamed, "title", "Workshop")
	for _, name := range []string{"Lab", "Store"} {
		create(t, p, "location", name)
		newer := create(t, p, "asset", "c", "location", name)
		follow(t, p)
		expect(t, p, newer, "location", name)
	}
	expect(t, p, first, "location", "Workshop")
	expect(t, p, second, "location", "Workshop")
}

func TestSuggestedDuplicates(t *testing.T) {
	p := apptest.New(t)
	create(t, p, "person", "Jörg Müller")
	create(t, p, "person", "Mueller, Joerg", "roles", []string{"technician"})
	create(t, p, "person", "Mara Berg", "former_emails", "mara@k.example")
	create(t, p, "person", "M. Lind", "email", "Mara@k.example")
	create(t, p, "asset", "Monitor", "serial", "s-1")
	create(t, p, "asset", "Monitor", "serial", "s-2")
	create(t, p, "asset", "Screen", "serial", "S-2")
	for _, name := range []string{"Room 101", "Room 102", "Warehouse", "Warehuose"} {
		create(t, p, "location", name)
	}
	acme, limited := create(t, p, "supplier", "Acme"), create(t, p, "supplier", "ACME Ltd.")
	suggests := func(kind string, want ...string) {
		t.Helper()
		var got []string
		for _, pair := range apptest.Get[site.DuplicatePairs](t, p, "/duplicates?kind="+kind).Pairs {
			got = append(got, fmt.Sprint(pair.Duplicate.Title, " > ", pair.Into.Title))
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", kind, got, want)
		}
	}
	suggests("person", "M. Lind > Mara Berg", "Jörg Müller > Mueller, Joerg")
	suggests("asset", "Screen > Monitor")
	suggests("location", "Warehuose > Warehouse")
	suggests("supplier", "ACME Ltd. > Acme")
	apptest.Post[site.RecordView](t, p, "/records/"+acme+"/not-duplicate", site.DistinctRequest{Of: limited})
	suggests("supplier")
}

func TestImportedTicketFindsAPersonByAFormerAddress(t *testing.T) {
	p := apptest.New(t)
	mara := create(t, p, "person", "Mara Lind", "email", "lind@k.example", "former_emails", "berg@k.example")
	p.ImportTable(t, "incident", "Title,Requester\nVPN drops,Mara Lind <berg@k.example>\n", imports.ImportCorrections{})
	p.Settle(t)
	expect(t, p, p.Desk().Having("incident", nil)[0].String(), "caller", mara)
	expect(t, p, mara, "email", "lind@k.example")
}
