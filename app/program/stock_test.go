package program

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"holdfast/app/api"
	assetapi "holdfast/backend/itsm/asset/httpapi"
)

// What is used on a visit leaves the store, and the visit lists each part once, however often somebody takes some.
func TestPartsOfAVisitAreTakenFromTheStore(t *testing.T) {
	p := founded(t, t.TempDir())
	defer shutAt(t, p)
	toner := made(t, p, "supply", map[string]any{"title": "Toner 26X", "location": "Store", "quantity": 5, "minimum": 2})
	job := made(t, p, "visit", map[string]any{"title": "Printer"})
	for _, step := range []struct {
		amount, left int64
		low          bool
		parts        []string
	}{
		{-1, 4, false, []string{"1 × Toner 26X"}}, {-2, 2, true, []string{"3 × Toner 26X"}}, {3, 5, false, nil},
	} {
		got := asked[assetapi.SupplyView](t, p, "POST", "/supplies/"+toner+"/book", map[string]any{"amount": step.amount, "for": job})
		view := asked[api.RecordView](t, p, "GET", "/records/"+job, nil)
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

// Devices change hands all at once or not at all, and a retry makes no second receipt.
func TestDevicesAreLentAndComeBack(t *testing.T) {
	p := founded(t, t.TempDir())
	defer shutAt(t, p)
	who := made(t, p, "person", map[string]any{"title": "Nadia"})
	laptop, screen := made(
		t,
		p,
		"asset",
		map[string]any{"name": "nb-1", "class": "laptop"},
	), made(
		t,
		p,
		"asset",
		map[string]any{"name": "scr-1", "class": "screen"},
	)
	until(t, p, func() bool { return len(assets(t, p, "")) == 2 })
	receipt := "01940000-0000-7000-8000-000000000001"
	wish := map[string]any{"id": receipt, "direction": "out", "person": who, "devices": []string{laptop, screen}, "until": "2027-01-15T00:00:00Z"}
	for range 2 {
		if got := asked[api.RecordView](t, p, "POST", "/assets/hand-over", wish); got.ID != receipt || got.Title != "nb-1, scr-1" {
			t.Fatalf("the receipt is %s, %q", got.ID, got.Title)
		}
	}
	until(t, p, func() bool {
		one := assets(t, p, "")["nb-1"]
		return one["status"] == "In use" && one["user"] == "Nadia" && one["lent_until"] == "2027-01-15T00:00:00Z" && one["lent_by"] == "Ana"
	})
	text := handedOver(t, p, "/records/"+receipt+"/receipt?language=de", "receipt")
	for _, want := range []string{"Ausgegeben", "Nadia", "nb-1", "scr-1", "15.01.2027"} {
		if !strings.Contains(text, want) {
			t.Errorf("the receipt does not say %q: %s", want, text)
		}
	}
	asked[api.RecordView](
		t,
		p,
		"POST",
		"/assets/hand-over",
		map[string]any{"direction": "back", "person": who, "devices": []string{laptop}, "location": "Store"},
	)
	until(t, p, func() bool {
		one := assets(t, p, "")["nb-1"]
		return one["status"] == "In stock" && one["user"] == "" && one["lent_until"] == "" && one["location"] == "Store"
	})
}

// One device that was written down at two desks becomes one again: nothing that either record knew is lost.
func TestADeviceThatIsThereTwiceIsMerged(t *testing.T) {
	p := founded(t, t.TempDir())
	defer shutAt(t, p)
	first := made(t, p, "asset", map[string]any{"name": "nb-1", "class": "laptop", "serial": "SN-1"})
	second := made(t, p, "asset", map[string]any{"name": "nb-one", "class": "laptop", "serial": "SN-1", "asset_tag": "A-1", "location": "Room 2"})
	left := made(t, p, "person", map[string]any{"title": "Emil", "active": false})
	made(
		t,
		p,
		"asset",
		map[string]any{"name": "scr-1", "class": "screen", "user": left, "purchased_at": "2026-03-01T00:00:00Z", "warranty_until": "2025-03-01T00:00:00Z"},
	)
	look := func() map[string]string {
		found := map[string]string{}
		for _, one := range asked[assetapi.UntidyList](t, p, "GET", "/assets/untidy", nil).Found {
			found[one.What] = one.Asset.Title
		}
		return found
	}
	want := map[string]string{"duplicate": "nb-one", "left": "scr-1", "warranty": "scr-1"}
	until(t, p, func() bool { return maps.Equal(look(), want) })
	asked[api.RecordView](t, p, "POST", "/assets/"+second+"/merge", map[string]any{"into": first})
	until(t, p, func() bool {
		here := assets(t, p, "")
		return len(here) == 2 && here["nb-1"]["asset_tag"] == "A-1" && here["nb-1"]["serial"] == "SN-1" && here["nb-1"]["location"] == "Room 2" &&
			look()["duplicate"] == ""
	})
	if gone := asked[api.RecordView](t, p, "GET", "/records/"+second, nil); !gone.Archived {
		t.Error("the other record is still worked with")
	}
}

func TestAnAssetBackInStockIsNobodys(t *testing.T) {
	p := founded(t, t.TempDir())
	defer shutAt(t, p)
	who := made(t, p, "person", map[string]any{"title": "Nadia"})
	laptop := made(t, p, "asset", map[string]any{"name": "nb-1", "class": "laptop", "user": who, "lent_until": "2027-01-15T00:00:00Z"})
	changeRecord(t, p, laptop, map[string]any{"op": "transition", "to": "in_use"})
	changeRecord(t, p, laptop, map[string]any{"op": "transition", "to": "in_stock"})
	if back := assetCalled(t, p, "nb-1"); len(back.Shown("user")) > 0 || len(back.Shown("lent_until")) > 0 {
		t.Error("it is still lent")
	}
	undo := map[string]any{"action": "undo", "changes": []map[string]any{{"op": "transition", "from": "in_stock", "to": "in_use"}}}
	asked[api.RecordView](t, p, "POST", "/records/"+laptop+"/changes", undo)
	if lent := assetCalled(t, p, "nb-1"); lent.Shown("user").AsRef().String() != who || len(lent.Shown("lent_until")) == 0 {
		t.Error("undoing the step does not bring the loan back")
	}
}

func TestMergedAssetsKeepAttributesAndSoftware(t *testing.T) {
	p := founded(t, t.TempDir())
	defer shutAt(t, p)
	first := made(t, p, "asset", map[string]any{"name": "nb-1", "class": "laptop"})
	second := made(t, p, "asset", map[string]any{"name": "nb-one", "class": "laptop", "own_memory": 16, "software": []string{"Editor"}})
	agreed(t, p)
	asked[api.RecordView](t, p, "POST", "/assets/"+second+"/merge", map[string]any{"into": first})
	until(t, p, func() bool { return len(assets(t, p, "")) == 1 })
	one := assets(t, p, "&sort=asset_tag")["nb-1"]
	if one["own_memory"] != "16" || one["software"] != "Editor" || one["links"] != "is duplicated by AST-LYO-00002" {
		t.Errorf("it is %v", one)
	}
	if note := saidOf(t, p, "nb-1")[0]; note != "Merged with a second record of this device: AST-LYO-00002 · nb-one" {
		t.Errorf("the note says %q", note)
	}
}
