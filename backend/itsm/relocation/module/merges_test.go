package module_test

import (
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/itsm/relocation/service"
)

func addLaptop(t *testing.T, p *apptest.App, name string) string {
	return p.Create(t, "asset", fields{"name": name, "class": "laptop"})
}

func merge(t *testing.T, p *apptest.App, from, into string) {
	t.Helper()
	p.Settle(t)
	apptest.Post[any](t, p, "/records/"+from+"/merge", fields{"into": into})
	p.Settle(t)
}

func erase(t *testing.T, p *apptest.App, id string, request erasure.Request) {
	t.Helper()
	p.Settle(t)
	request.Why = "Secret reason"
	if _, err := erasure.Erase(t.Context(), p.Desk(), p.Actor(), uuid.MustParse(id), request); err != nil {
		t.Fatal(err)
	}
}

func waitUntilErased(t *testing.T, p *apptest.App, id, text string) {
	t.Helper()
	waittest.For(t, text+" to be erased", func() (string, bool) {
		shown := p.Body(t, "/records/"+id) + p.Body(t, "/records/"+id+"/history")
		at := strings.Index(shown, text)
		return shown[max(0, at-300):min(len(shown), at+100)], at < 0
	})
}

func TestAMergedAssetMovesWithItsDuplicatesNotesAndFiles(t *testing.T) {
	p := apptest.New(t, apptest.Joinable())
	ben := p.AddDesktop(t, "Ben")
	addParis(t, p)
	first, second, kept, other := addLaptop(t, p, "a"), addLaptop(t, p, "b"), addLaptop(t, p, "c"), addLaptop(t, p, "d")
	p.Comment(t, first, "notes", "Loose hinge")
	file := p.AttachItem(t, second, "invoice.txt", "text/plain", []byte("paid"))
	p.Settle(t)
	ben.CatchUpWith(t, p)
	ben.GoOffline(t)
	ben.Comment(t, first, "notes", "Late remark")
	merge(t, p, first, second)
	merge(t, p, second, kept)
	here := move(t, p, "PAR", kept)
	ben.GoOnline(t)
	p.WaitForText(t, "/records/"+here, "Late remark")
	apptest.AssertContains(t, p.Body(t, "/records/"+here), "Loose hinge")
	files := p.Body(t, "/records/"+here+"/attachments")
	if links := p.Record(t, here).Fields[record.FieldLinks].Elements; strings.Count(files, "invoice.txt") != 1 || len(links) > 0 {
		t.Errorf("the asset has %d links and the files %s", len(links), files)
	}
	erase(t, p, here, erasure.Request{Field: "attachments", Item: uuid.MustParse(file)})
	waitUntilErased(t, p, second, "invoice.txt")

	p.AssertRefused(t, "/records/"+second+"/unmerge", nil, "can no longer be undone")
	p.AssertRefused(t, "/records/"+first+"/changes", apptest.EditBody(fields{"op": "restore"}), "can no longer be undone")
	p.AssertRefused(t, "/records/"+other+"/merge", fields{"into": kept}, "at the new site")
	p.AssertRefused(t, "/records/"+kept+"/merge", fields{"into": other}, "at the new site")
	merge(t, p, here, other)
	if entries := p.Record(t, other).Texts(sitemove.FieldManualEntries); len(entries) > 0 {
		t.Errorf("the merge has passed on the manual entries %q", entries)
	}
	apptest.Post[any](t, p, "/records/"+here+"/unmerge", nil)
	assertAssetCount(t, p, 2)
}

func TestAnOfflineMoveDoesNotBreakAMerge(t *testing.T) {
	p := apptest.New(t)
	addParis(t, p)
	duplicate, kept := addLaptop(t, p, "a"), addLaptop(t, p, "b")
	merge(t, p, duplicate, kept)
	state := p.Record(t, duplicate)
	late := record.Draft{Space: state.Space, Author: p.Actor().Person, Action: desk.ActionMove, Mutations: []record.Mutation{
		state.SetMutation(sitemove.FieldMovedTo, sitemove.MovedToValue("PAR")),
	}}
	if _, err := p.Store().Append(t.Context(), late); err != nil {
		t.Fatal(err)
	}
	p.WaitForText(t, "/conflicts", "Move that one instead")
	assertAssetCount(t, p, 1)
}

func TestAnErasureReachesEveryFormerSite(t *testing.T) {
	p := apptest.New(t)
	addParis(t, p)
	for first, names := range map[string][3]string{
		addLaptop(t, p, "pc"): {"model", "order_number", "name"}, p.ReportIncident(t).String(): {"caller_name", "location", "title"},
	} {
		erased, replaced, spared := names[0], names[1], names[2]
		for _, field := range names {
			p.Set(t, first, field, "Secret "+field)
		}
		p.Set(t, first, spared, "Harmless")
		p.Comment(t, first, "notes", "Secret note")
		second := move(t, p, "PAR", first)
		third := move(t, p, p.Actor().Site, second)
		p.Set(t, third, replaced, "New")
		erase(t, p, third, erasure.Request{Field: erased})
		erase(t, p, third, erasure.Request{Field: "notes", Item: p.Record(t, first).Fields["notes"].Items[0].ID})
		erase(t, p, third, erasure.Request{Field: replaced, KeepInUse: true})
		erase(t, p, third, erasure.Request{Field: spared, KeepInUse: true})
		for _, id := range []string{second, first} {
			waitUntilErased(t, p, id, "Secret")
			p.WaitForField(t, id, spared, "Harmless")
		}
		p.Settle(t)
		if due, err := service.MoveEdits(p.Desk(), p.Store(), uuid.MustParse(second), true); len(due) > 0 || err != nil {
			t.Errorf("still due: %+v, %v", due, err)
		}
	}
	assertAssetCount(t, p, 1)
}

func TestADiscardedSerialNumberFindsAMovedAsset(t *testing.T) {
	p := apptest.New(t)
	addParis(t, p)
	duplicate, kept := addLaptop(t, p, "a"), addLaptop(t, p, "b")
	p.Set(t, duplicate, "serial", "S-1")
	p.Set(t, kept, "serial", "S-2")
	merge(t, p, duplicate, kept)
	here := move(t, p, "PAR", kept)
	p.ImportDetected(t, "Name,Serial number,Model,Asset tag,Manufacturer\nnb,S-1,Book 13,,Acme\n")
	p.WaitForField(t, here, "model", "Book 13")
	assertAssetCount(t, p, 1)
}

func TestAnErasureAtAFormerSiteReachesWhatHasMoved(t *testing.T) {
	p := apptest.New(t)
	addParis(t, p)
	first := p.Create(t, "asset", fields{"name": "pc", "class": "laptop", "model": "Secret model", "order_number": "Secret order"})
	p.Comment(t, first, "notes", "Secret note")
	second := move(t, p, "PAR", first)
	p.Set(t, second, "order_number", "Harmless")
	third := move(t, p, p.Actor().Site, second)
	erase(t, p, first, erasure.Request{Field: "model"})
	erase(t, p, first, erasure.Request{Field: "order_number"})
	erase(t, p, first, erasure.Request{Field: "notes", Item: p.Record(t, first).Fields["notes"].Items[0].ID})
	for _, id := range []string{second, third} {
		waitUntilErased(t, p, id, "Secret")
		p.WaitForField(t, id, "order_number", "Harmless")
	}
	p.Settle(t)
	if due, err := service.MoveEdits(p.Desk(), p.Store(), uuid.MustParse(second), true); len(due) > 0 || err != nil {
		t.Errorf("still due: %+v, %v", due, err)
	}
}
