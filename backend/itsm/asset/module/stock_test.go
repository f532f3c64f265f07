package module_test

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/clock"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	assetservice "holdfast/backend/itsm/asset/service"
	"holdfast/backend/site"
)

// Parts used on a visit are deducted from stock, and the visit lists each part once with its total.
func TestPartsOfAVisitAreTakenFromTheStore(t *testing.T) {
	p := apptest.New(t)
	toner := p.Create(t, "supply", map[string]any{"title": "Toner 26X", "location": "Store", "quantity": 5, "minimum": 2})
	job := p.Create(t, "visit", map[string]any{"title": "Printer"})
	for _, step := range []struct {
		amount, left int64
		low          bool
		parts        []string
	}{
		{-1, 4, false, []string{"1 × Toner 26X"}}, {-2, 2, true, []string{"3 × Toner 26X"}}, {3, 5, false, nil},
	} {
		got := apptest.Post[assetservice.SupplyView](t, p, "/supplies/"+toner+"/book", map[string]any{"amount": step.amount, "for": job})
		view := apptest.Get[site.RecordView](t, p, "/records/"+job)
		var parts []string
		for _, field := range view.Fields {
			if held, many := field.Value.([]any); many && field.Name == "parts" {
				for _, part := range held {
					parts = append(parts, part.(string))
				}
			}
		}
		if got.Quantity != step.left || got.Low != step.low || !slices.Equal(parts, step.parts) {
			t.Errorf("after %+d there are %d (low: %v), and the visit used %q", step.amount, got.Quantity, got.Low, parts)
		}
	}
}

// A handover applies to all its devices or to none, and a retry creates no second receipt.
func TestDevicesAreLentAndReturned(t *testing.T) {
	p := apptest.New(t)
	who := p.Create(t, "person", map[string]any{"title": "Nadia"})
	laptop, screen := p.Create(t, "asset", map[string]any{"name": "nb-1", "class": "laptop"}),
		p.Create(t, "asset", map[string]any{"name": "scr-1", "class": "screen"})
	waittest.Equal(t, "the number of assets", 2, func() int { return len(listAssets(t, p, "")) })
	receipt := "01940000-0000-7000-8000-000000000001"
	request := map[string]any{
		"id": receipt, "direction": "out", "person": who, "devices": []string{laptop, screen}, "until": "2027-01-15T00:00:00Z",
	}
	for range 2 {
		if got := apptest.Post[site.RecordView](t, p, "/assets/hand-over", request); got.ID != receipt || got.Title != "nb-1, scr-1" {
			t.Fatalf("the receipt is %s, %q", got.ID, got.Title)
		}
	}
	waittest.For(t, "the laptop to be on loan", func() (any, bool) {
		one := listAssets(t, p, "")["nb-1"]
		return one, one["status"] == "In use" && one["user"] == "Nadia" && one["lent_until"] == "2027-01-15T00:00:00Z" &&
			one["lent_by"] == "Ana"
	})
	text := p.PDFText(t, "/records/"+receipt+"/receipt?language=de", "receipt")
	for _, want := range []string{"Ausgabebeleg", "Nadia", "nb-1", "scr-1", "15.01.2027"} {
		if !strings.Contains(text, want) {
			t.Errorf("the receipt does not say %q: %s", want, text)
		}
	}
	apptest.Post[site.RecordView](t, p, "/assets/hand-over", map[string]any{
		"direction": "back", "person": who, "devices": []string{laptop}, "location": "Store",
	})
	waittest.For(t, "the laptop to be back in stock", func() (any, bool) {
		one := listAssets(t, p, "")["nb-1"]
		return one, one["status"] == "In stock" && one["user"] == "" && one["lent_until"] == "" && one["location"] == "Store"
	})
}

// Merging two records of the same device keeps the values of both.
func TestDuplicateAssetsAreMerged(t *testing.T) {
	p := apptest.New(t)
	first := p.Create(t, "asset", map[string]any{"name": "nb-1", "class": "laptop", "serial": "SN-1"})
	second := p.Create(t, "asset", map[string]any{
		"name": "nb-one", "class": "laptop", "serial": "SN-1", "asset_tag": "A-1", "location": "Room 2",
	})
	left := p.Create(t, "person", map[string]any{"title": "Emil", "active": false})
	screen := p.Create(t, "asset", map[string]any{"name": "scr-1", "class": "screen", "user": left, "purchased_at": "2026-03-01T00:00:00Z"})
	early := record.Instant(clock.At(time.Date(2025, 3, 1, 0, 0, 0, 0, time.UTC))) // as 0.4 accepted it
	p.Mutate(t, uuid.MustParse(screen), record.Mutation{Op: record.OpSet, Field: "warranty_until", Value: early})
	findings := func() map[string]string {
		found := map[string]string{}
		for _, one := range apptest.Get[assetservice.DataQualityIssues](t, p, "/assets/untidy").Found {
			found[one.What] = one.Asset.Title
		}
		return found
	}
	want := map[string]string{"duplicate": "nb-one", "left": "scr-1", "warranty": "scr-1"}
	waittest.For(t, "the data quality findings", func() (any, bool) {
		got := findings()
		return got, maps.Equal(got, want)
	})
	apptest.Post[site.RecordView](t, p, "/assets/"+second+"/merge", map[string]any{"into": first})
	waittest.For(t, "the merged asset", func() (any, bool) {
		here := listAssets(t, p, "")
		return here, len(here) == 2 && here["nb-1"]["asset_tag"] == "A-1" && here["nb-1"]["serial"] == "SN-1" &&
			here["nb-1"]["location"] == "Room 2" &&
			findings()["duplicate"] == ""
	})
	if gone := apptest.Get[site.RecordView](t, p, "/records/"+second); !gone.Archived {
		t.Error("the other record is still worked with")
	}
}

func TestReturnToStockClearsUserAndLoan(t *testing.T) {
	p := apptest.New(t)
	who := p.Create(t, "person", map[string]any{"title": "Nadia"})
	laptop := p.Create(t, "asset", map[string]any{"name": "nb-1", "class": "laptop", "user": who, "lent_until": "2027-01-15T00:00:00Z"})
	p.CommitEdit(t, laptop, map[string]any{"op": "transition", "to": "in_use"})
	p.CommitEdit(t, laptop, map[string]any{"op": "transition", "to": "in_stock"})
	if back := assetNamed(t, p, "nb-1"); len(back.Shown("user")) > 0 || len(back.Shown("lent_until")) > 0 {
		t.Error("it is still lent")
	}
	undo := map[string]any{"action": "undo", "changes": []map[string]any{{"op": "transition", "from": "in_stock", "to": "in_use"}}}
	apptest.Post[site.RecordView](t, p, "/records/"+laptop+"/changes", undo)
	if lent := assetNamed(t, p, "nb-1"); lent.Shown("user").AsRef().String() != who || len(lent.Shown("lent_until")) == 0 {
		t.Error("undoing the step does not bring the loan back")
	}
}

func TestMergedAssetsKeepAttributesAndSoftware(t *testing.T) {
	p := apptest.New(t)
	first := p.Create(t, "asset", map[string]any{"name": "nb-1", "class": "laptop"})
	second := p.Create(t, "asset", map[string]any{"name": "nb-one", "class": "laptop", "own_memory": 16, "software": []string{"Editor"}})
	p.WaitCommitted(t)
	apptest.Post[site.RecordView](t, p, "/assets/"+second+"/merge", map[string]any{"into": first})
	waittest.Equal(t, "the number of assets", 1, func() int { return len(listAssets(t, p, "")) })
	one := listAssets(t, p, "&sort=asset_tag")["nb-1"]
	if one["own_memory"] != "16" || one["software"] != "Editor" || one["links"] != "is duplicated by AST-LYO-00002" {
		t.Errorf("it is %v", one)
	}
	if note := assetNotes(t, p, "nb-1")[0]; note != "Merged with a duplicate record: AST-LYO-00002 · nb-one" {
		t.Errorf("the note says %q", note)
	}
}

func TestDepreciationHasTheDecimalsOfItsCurrency(t *testing.T) {
	p := apptest.New(t)
	id := p.Create(t, "asset", apptest.Fields{
		"name": "nb-1", "class": "laptop", "price": 10_000_000, "currency": "JPY", "life_months": 36,
		"purchased_at": "2025-01-01T00:00:00Z",
	})
	var yen []float64
	for _, year := range apptest.Get[assetservice.DepreciationSchedule](t, p, "/assets/"+id+"/value").Years {
		yen = append(yen, float64(year.Depreciation)/100)
	}
	if !slices.Equal(yen, []float64{33333, 33334, 33333}) {
		t.Errorf("the years write off %v", yen)
	}
}
