//holdfast:serial

package module_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/exchange/inventory"
	assetservice "holdfast/backend/itsm/asset/service"
	"holdfast/backend/site"
)

type fields = apptest.Fields

// addParis creates the site PAR and returns its id.
func addParis(t *testing.T, p *apptest.App) string {
	id := p.Create(t, "site", fields{"title": "Paris", "code": "PAR"})
	p.Settle(t)
	return id
}

// arrived waits until a record's move is complete, and returns its new id.
func arrived(t *testing.T, p *apptest.App, id string) string {
	t.Helper()
	waittest.True(t, "the move to complete", func() bool {
		return p.Has(uuid.MustParse(id)) && p.Record(t, id).Text(sitemove.FieldMovedAs) != ""
	})
	p.Settle(t)
	next, _, err := sitemove.Destination(p.Store(), p.Record(t, id))
	if err != nil {
		t.Fatal(err)
	}
	return next.String()
}

// move moves records to a site, and returns the new id of the first.
func move(t *testing.T, p *apptest.App, code string, ids ...string) string {
	t.Helper()
	p.Settle(t)
	if result := apptest.Post[site.BulkEditResult](t, p, "/moves", fields{"records": ids, "site": code}); result.Changed != len(ids) {
		t.Fatalf("the move gives %+v", result)
	}
	return arrived(t, p, ids[0])
}

func assertAssetCount(t *testing.T, p *apptest.App, want int) {
	t.Helper()
	p.Settle(t)
	if got := p.Tables().For("asset").Len(); got != want {
		t.Errorf("%d assets are listed, want %d", got, want)
	}
}

func TestAnAssetMovesWithEverythingAndCountsOnce(t *testing.T) {
	p := apptest.New(t, apptest.FrozenAt(apptest.OfficeStart))
	addParis(t, p)
	server := p.Create(t, "asset", fields{
		"name": "srv", "class": "server", "serial": "S1", "location": "Cellar", "model": "Confidential", "price": 120000,
		"purchased_at": "2020-01-05T00:00:00Z",
	}, "in_use")
	disk := p.Create(t, "asset", fields{"name": "disk", "class": "other", "parent": server})
	router := p.Create(t, "asset", fields{"name": "router", "class": "other"})
	licence := p.Create(t, "licence", fields{"title": "OS", "program": "OS", "seats": 5, "devices": []string{server, router}})
	incident := p.ReportIncident(t).String()
	for _, from := range []string{incident, router} {
		if _, err := p.Desk().Link(t.Context(), p.Actor(), uuid.MustParse(from), link.Types()[0].Key, uuid.MustParse(server)); err != nil {
			t.Fatal(err)
		}
	}
	for _, location := range []any{"Attic", nil} {
		p.Clock.Advance(time.Hour)
		p.Set(t, server, "location", location)
	}
	p.Set(t, server, "model", "R740")
	p.Attach(t, server, "invoice.txt", "text/plain", []byte("paid"))
	p.Settle(t)
	erasing := erasure.Request{Field: "model", Why: "Mistake", KeepInUse: true}
	if _, err := erasure.Erase(t.Context(), p.Desk(), p.Actor(), uuid.MustParse(server), erasing); err != nil {
		t.Fatal(err)
	}
	labels, movedAt := []string{p.Record(t, server).Text("number"), server, "S1"}, p.Clock.Now()
	for _, code := range []string{"PAR", p.Actor().Site} {
		p.Clock.Advance(time.Hour)
		server, router, disk = move(t, p, code, server, router), arrived(t, p, router), arrived(t, p, disk)
		assertAssetCount(t, p, 3)
		state := p.Record(t, server)
		waittest.True(t, "links and references to follow", func() bool {
			linked, devices := uuid.UUIDs(p.Desk().Records().LinkedAs("", state.ID)).Strings(), p.Record(t, licence).Refs("devices")
			return slices.Contains(linked, incident) && slices.Contains(linked, router) && p.Record(t, disk).Ref("parent") == state.ID &&
				len(devices) == 2 && slices.Contains(devices, state.ID) && slices.Contains(devices, uuid.MustParse(router))
		})
		view := apptest.Get[api.RecordDetail](t, p, "/records/"+server)
		if row, _ := p.Tables().Row(state.ID); view.Site != code || len(view.DuplicateOf) > 0 || row.Conflicts > 0 ||
			state.Text("status") != "in_use" || state.Text("location") != "" {
			t.Errorf("at %s, the asset is %+v", code, view)
		}
		apptest.AssertContains(t, p.Body(t, "/records/"+server+"/attachments"), "invoice.txt")
		apptest.AssertOmits(t, p.Body(t, "/records/"+server+"/history"), "Confidential", "Mistake")
		var locations []string
		for _, entry := range apptest.Get[site.History](t, p, "/records/"+server+"/history").Changes {
			if entry.Field == "location" && entry.By != nil {
				locations = append(locations, fmt.Sprint(entry.Action, " ", entry.To, " ", movedAt.Sub(entry.At).Round(time.Hour).Hours()))
			}
		}
		if want := []string{"create Cellar 2", "edit Attic 1", "edit <nil> 0"}; !slices.Equal(locations, want) {
			t.Errorf("at %s, the locations are %q, want %q", code, locations, want)
		}
		if total := apptest.Get[assetservice.BookValueReport](t, p, "/assets/values?year=2020").Total; total.Price != 120000 {
			t.Errorf("at %s, the book values are %+v", code, total)
		}
		round := p.Create(t, "stocktake", fields{"location": code})
		for _, label := range labels {
			scan := apptest.Post[assetservice.ScanResult](t, p, "/records/"+round+"/scans", fields{"code": label})
			if scan.Asset == nil || scan.Asset.ID != server {
				t.Errorf("at %s, the label %s gives %+v", code, label, scan)
			}
		}
	}
}

func applyInventory(t *testing.T, p *apptest.App, model, program string) {
	t.Helper()
	p.Clock.Advance(time.Minute)
	results, err := imports.Inventories(p.Services()).Apply(t.Context(), &inventory.Inventory{
		Rows: []inventory.Row{{"name": "pc", "serial": "SN4711", "model": model, "manufacturer": "Dell"}}, Programs: []string{program},
	})
	if err != nil || results[0].Err != nil {
		t.Fatalf("%+v, %v", results, err)
	}
	p.Settle(t)
}

func TestInventoriesAndLateEditsFindAMovedAsset(t *testing.T) {
	ana, ben, cem := apptest.NewOffice(t)
	addParis(t, ana)
	old := ana.Create(t, "asset", fields{"name": "pc", "class": "laptop", "serial": "SN4711", "manufacturer": "By hand"})
	ana.Settle(t)
	applyInventory(t, ana, "First", "Editor")
	ben.CatchUpWith(t, ana)
	ben.GoOffline(t)
	ben.Edit(t, old, fields{"op": "set", "field": "location", "value": "Room 1"})
	ben.Edit(t, old, fields{"op": "set", "field": "location", "value": "Room 2"})
	ben.Edit(t, old, fields{"op": "set", "field": "order_number", "value": "Ben's"})
	ben.Comment(t, old, "notes", "The hinge is loose")
	ben.Transition(t, old, "ordered")
	here := move(t, ana, "PAR", old)
	ana.Set(t, here, "order_number", "Ana's")
	applyInventory(t, ana, "Second", "Browser")
	if state := ana.Record(t, here); state.Text("model") != "Second" || state.Text("manufacturer") != "By hand" ||
		!slices.Equal(state.Texts("software"), []string{"Browser"}) {
		t.Errorf("the inventory leaves %s, %s and %q", state.Text("model"), state.Text("manufacturer"), state.Texts("software"))
	}
	cem.CatchUpWith(t, ana)
	cem.Settle(t)
	applyInventory(t, cem, "Third", "Browser") // his laptop does not sync Paris
	assertAssetCount(t, cem, 0)
	cem.AssertRefused(t, "/moves", fields{"records": []string{old}, "site": "PAR"}, "does not sync")

	ben.GoOnline(t)
	ben.WaitCommitted(t)
	ana.WaitForField(t, here, "location", "Room 2")
	ana.WaitForText(t, "/records/"+here, "The hinge is loose")
	waittest.True(t, "conflicting order numbers", func() bool { return len(ana.Record(t, here).Fields["order_number"].Values) == 2 })
	assertAssetCount(t, ana, 1)
	ana.WaitForStatus(t, here, "ordered")
	ana.Settle(t)
	review := apptest.Get[struct{ Conflicts, Parked []struct{ Edit string } }](t, ana, "/conflicts")
	if len(review.Conflicts) != 1 || len(review.Parked) != 0 {
		t.Errorf("only the order number should await review: %s", ana.Body(t, "/conflicts"))
	}
	assertAssetCount(t, ana, 1)
}

func TestAMovedAssetIsImportedOnce(t *testing.T) {
	p := apptest.New(t)
	addParis(t, p)
	const table = "Name,Class,Asset tag\npc,Laptop,T-1\n"
	p.ImportTable(t, "asset", table, imports.ImportCorrections{})
	p.Settle(t)
	move(t, p, "PAR", p.Tables().For("asset").Matching(nil)[0].String())
	p.ImportTable(t, "asset", table+"other,Laptop,T-2\n", imports.ImportCorrections{})
	assertAssetCount(t, p, 2)
}
