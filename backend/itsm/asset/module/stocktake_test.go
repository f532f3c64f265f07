package module_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	assetservice "holdfast/backend/itsm/asset/service"
	"holdfast/backend/site"
)

func titles(list assetservice.CountedAssets) []string {
	var titles []string
	for _, one := range list.Assets {
		titles = append(titles, one.Title)
	}
	return titles
}

// Two stock-take rounds at one location form one list, in which each device appears once under its outcome.
func TestStocktakeClassifiesScannedAssets(t *testing.T) {
	p := apptest.New(t)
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
		ids[name] = p.Create(t, "asset", fields)
	}
	for name, step := range map[string]string{"old": "retired", "repaired": "in_repair"} {
		apptest.Post[site.RecordView](t, p, "/records/"+ids[name]+"/changes", map[string]any{
			"changes": []map[string]any{{"op": "transition", "to": step, "with": map[string]any{"status_reason": "Worn out"}}},
		})
	}
	first, second := p.Create(t, "stocktake", map[string]any{"location": "Building 1"}),
		p.Create(t, "stocktake", map[string]any{"location": "building 1"})
	current := func() assetservice.Stocktake {
		return apptest.Get[assetservice.Stocktake](t, p, "/records/"+first+"/stocktake")
	}
	waittest.For(t, "two expected assets in two rounds", func() (any, bool) {
		view := current()
		return view, view.Expected == 2 && len(view.Rounds) == 2
	})

	for _, scan := range []struct{ round, code, outcome string }{
		{first, "A-1", "found"}, {second, " a-1\r\n", "found"}, {second, "sn-3", "elsewhere"}, {first, "Aß4", "elsewhere"},
		{first, "A-5", "retired"}, {first, "X-9", "unknown"}, {second, "x-9", "unknown"},
	} {
		if got := apptest.Post[assetservice.ScanResult](
			t, p, "/records/"+scan.round+"/scans", map[string]any{"code": scan.code},
		); got.Outcome != scan.outcome {
			t.Errorf("%q is %s, want %s", scan.code, got.Outcome, scan.outcome)
		}
		waittest.For(t, "a found asset", func() (any, bool) {
			view := current()
			return view, view.Found.Total > 0
		})
	}
	want := map[string][]string{
		"found": {"here"}, "missing": {"unseen"}, "elsewhere": {"nowhere", "next door"}, "retired": {"old"}, "unknown": {"X-9"},
	}
	var got map[string][]string
	waittest.For(t, "two assets elsewhere and one retired", func() (any, bool) {
		view := current()
		got = map[string][]string{
			"found": titles(view.Found), "missing": titles(view.Missing), "elsewhere": titles(view.Elsewhere),
			"retired": titles(view.Retired),
		}
		for _, one := range view.Unknown {
			got["unknown"] = append(got["unknown"], one.Code)
		}
		return got, view.Elsewhere.Total == 2 && view.Retired.Total == 1
	})
	if !maps.EqualFunc(got, want, slices.Equal) {
		t.Errorf("it found %v, want %v", got, want)
	}

	// The unknown device is added at another desk, and a missing one is seen without its label.
	p.Create(t, "asset", map[string]any{"name": "new", "class": "laptop", "asset_tag": "X-9", "location": "Building 1"})
	apptest.Post[assetservice.ScanResult](t, p, "/records/"+first+"/scans", map[string]any{"asset": ids["unseen"]})
	waittest.For(t, "all three assets to be found", func() (any, bool) {
		view := current()
		return view, len(view.Unknown) == 0 && view.Missing.Total == 0 &&
			slices.Equal(titles(view.Found), []string{"new", "unseen", "here"})
	})
	if answer := p.Request(t, "POST", "/records/"+first+"/scans", map[string]any{"code": " "}); answer.Code != 422 && answer.Code != 400 {
		t.Errorf("an empty scan answered %d", answer.Code)
	}
}

func TestStocktakeReportsNeitherLoansNorDuplicatesAsMissing(t *testing.T) {
	p := apptest.New(t)
	var rounds [2]string
	for i := range rounds {
		rounds[i] = p.Create(t, "stocktake", map[string]any{"location": "Lyon", "unknown_codes": []string{"X999"}})
		p.Create(t, "asset", map[string]any{"name": "new", "class": "laptop", "asset_tag": "X999", "location": "Lyon"})
	}
	lent := p.Create(t, "asset", map[string]any{"name": "lent", "class": "laptop", "location": "Lyon", "lent_until": p.Clock.Day(5)})
	p.CommitEdit(t, lent, map[string]any{"op": "transition", "to": "in_use"})
	for _, round := range rounds {
		p.CommitEdit(t, round, map[string]any{"op": "transition", "to": "finished"})
	}
	round := rounds[1]
	waittest.For(t, "one asset on loan and one found", func() (any, bool) {
		view := apptest.Get[assetservice.Stocktake](t, p, "/records/"+round+"/stocktake")
		return view, view.Lent.Total == 1 && view.Found.Total == 1 && view.Missing.Total == 0 && view.Expected == 1
	})
	if all := apptest.Get[assetservice.StocktakeList](t, p, "/stocktakes").Stocktakes; len(all) != 1 || all[0].Open {
		t.Errorf("listed are %+v", all)
	}
	table := p.Body(t, "/records/"+round+"/stocktake/export")
	if strings.Count(table, "X999") != 1 || !strings.Contains(table, "On loan") {
		t.Errorf("the table is %s", table)
	}
}
