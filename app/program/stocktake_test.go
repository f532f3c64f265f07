package program

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"holdfast/app/api"
	assetapi "holdfast/backend/itsm/asset/httpapi"
)

func titles(list assetapi.CountedAssets) []string {
	var titles []string
	for _, one := range list.Assets {
		titles = append(titles, one.Title)
	}
	return titles
}

// What two rounds at one place saw is one list: each device stands in it once, under what is to be done about it.
func TestAStockTakeSortsWhatWasSeen(t *testing.T) {
	p := founded(t, t.TempDir())
	defer shutAt(t, p)
	ids := map[string]string{}
	for name, fields := range map[string]map[string]any{
		"here":      {"asset_tag": "A-1", "location": "Building 1, room 14"},
		"unseen":    {"asset_tag": "A-2", "location": "Building 1"},
		"next door": {"asset_tag": "A-3", "serial": "SN-3", "location": "Building 12"},
		"nowhere":   {"asset_tag": "A-4"},
		"old":       {"asset_tag": "A-5", "location": "Building 1"},
		"repaired":  {"asset_tag": "A-6", "location": "Building 1"},
	} {
		fields["name"], fields["class"] = name, "laptop"
		ids[name] = made(t, p, "asset", fields)
	}
	for name, step := range map[string]string{"old": "retired", "repaired": "in_repair"} {
		asked[api.RecordView](t, p, "POST", "/records/"+ids[name]+"/changes", map[string]any{
			"changes": []map[string]any{{"op": "transition", "to": step, "with": map[string]any{"status_reason": "Worn out"}}},
		})
	}
	first, second := made(t, p, "stocktake", map[string]any{"location": "Building 1"}), made(t, p, "stocktake", map[string]any{"location": "building 1"})
	look := func() assetapi.Stocktake {
		return asked[assetapi.Stocktake](t, p, "GET", "/records/"+first+"/stocktake", nil)
	}
	until(t, p, func() bool { view := look(); return view.Expected == 2 && len(view.Rounds) == 2 })

	for _, scan := range []struct{ round, code, outcome string }{
		{first, "A-1", "found"}, {second, " a-1\r\n", "found"}, {second, "sn-3", "elsewhere"}, {first, "Aß4", "elsewhere"}, {first, "A-5", "retired"},
		{first, "X-9", "unknown"}, {second, "x-9", "unknown"},
	} {
		if got := asked[assetapi.Scanned](t, p, "POST", "/records/"+scan.round+"/scans", map[string]any{"code": scan.code}); got.Outcome != scan.outcome {
			t.Errorf("%q is %s, want %s", scan.code, got.Outcome, scan.outcome)
		}
		until(t, p, func() bool { view := look(); return view.Found.Total > 0 }) // the lists follow
	}
	want := map[string][]string{"found": {"here"}, "missing": {"unseen"}, "elsewhere": {"nowhere", "next door"}, "retired": {"old"}, "unknown": {"X-9"}}
	var got map[string][]string
	until(t, p, func() bool {
		view := look()
		got = map[string][]string{
			"found": titles(view.Found), "missing": titles(view.Missing), "elsewhere": titles(view.Elsewhere), "retired": titles(view.Retired),
		}
		for _, one := range view.Unknown {
			got["unknown"] = append(got["unknown"], one.Code)
		}
		return view.Elsewhere.Total == 2 && view.Retired.Total == 1
	})
	if !maps.EqualFunc(got, want, slices.Equal) {
		t.Errorf("it found %v, want %v", got, want)
	}

	// The unknown device is added at another desk, and a missing one is seen without its label.
	made(t, p, "asset", map[string]any{"name": "new", "class": "laptop", "asset_tag": "X-9", "location": "Building 1"})
	asked[assetapi.Scanned](t, p, "POST", "/records/"+first+"/scans", map[string]any{"asset": ids["unseen"]})
	until(t, p, func() bool {
		view := look()
		return len(view.Unknown) == 0 && view.Missing.Total == 0 && slices.Equal(titles(view.Found), []string{"new", "unseen", "here"})
	})
	if answer := ask(t, p, "POST", "/records/"+first+"/scans", map[string]any{"code": " "}); answer.Code != 422 && answer.Code != 400 {
		t.Errorf("an empty scan answered %d", answer.Code)
	}
}

func TestAStockTakeMissesNeitherLoansNorSecondRecords(t *testing.T) {
	p := founded(t, t.TempDir())
	defer shutAt(t, p)
	var round string
	for range 2 {
		round = made(t, p, "stocktake", map[string]any{"location": "Lyon", "unknown_codes": []string{"X999"}})
		made(t, p, "asset", map[string]any{"name": "new", "class": "laptop", "asset_tag": "X999", "location": "Lyon"})
		changeRecord(t, p, round, map[string]any{"op": "transition", "to": "finished"})
	}
	lent := made(t, p, "asset", map[string]any{"name": "lent", "class": "laptop", "location": "Lyon", "lent_until": "2027-01-15T00:00:00Z"})
	changeRecord(t, p, lent, map[string]any{"op": "transition", "to": "in_use"})
	until(t, p, func() bool {
		view := asked[assetapi.Stocktake](t, p, "GET", "/records/"+round+"/stocktake", nil)
		return view.Lent.Total == 1 && view.Found.Total == 1 && view.Missing.Total == 0 && view.Expected == 1
	})
	if all := asked[assetapi.StocktakeList](t, p, "GET", "/stocktakes", nil).Stocktakes; len(all) != 1 || all[0].Open {
		t.Errorf("listed are %+v", all)
	}
	table := ask(t, p, "GET", "/records/"+round+"/stocktake/export", nil).Body.String()
	if strings.Count(table, "X999") != 1 || !strings.Contains(table, "On loan") {
		t.Errorf("the table is %s", table)
	}
}
