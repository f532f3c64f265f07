package module_test

import (
	"fmt"
	"slices"
	"testing"

	"holdfast/app/apptest"
	assetservice "holdfast/backend/itsm/asset/service"
	"holdfast/backend/itsm/branch/service"
)

func TestAStocktakeCoversItsOwnSiteAndTheLocationsBelowItsPlace(t *testing.T) {
	c := newCompany(t, "2027-03-01T09:00:00Z")
	office := c.createAt(t, "LYO", "location", apptest.Fields{"title": "Office"})
	kitchen := c.createAt(t, "LYO", "location", apptest.Fields{"title": "Kitchen", "parent_location": office})
	for name, at := range map[string][2]string{
		"A": {"LYO", "Office"}, "B": {"LYO", "Kitchen, shelf"}, "C": {"BER", "Office"}, "D": {"LYO", "Cellar"},
	} {
		c.createAt(t, at[0], "asset", apptest.Fields{"class": "laptop", "name": name, "location": at[1], "asset_tag": name})
	}
	for code, want := range map[string]int{"LYO": 2, "BER": 1} {
		round := c.createAt(t, code, "stocktake", apptest.Fields{"location": "Office"})
		if got := apptest.Get[assetservice.Stocktake](t, c.App, "/records/"+round+"/stocktake"); got.Missing.Total != want ||
			len(got.Rounds) != 1 {
			t.Errorf("%s misses %+v in %d rounds", code, got.Missing, len(got.Rounds))
		}
	}
	circle := apptest.EditBody(apptest.Fields{"op": "set", "field": "parent_location", "value": kitchen})
	c.AssertRefused(t, "/records/"+office+"/changes", circle, "within itself")
	c.AssertRefused(t, "/records/location", apptest.CreateBody("title", "office"), "already has")
}

func TestEveryPlaceOfAnAssetGetsIntoTheTreeOfItsSite(t *testing.T) {
	c := newCompany(t, "2027-03-01T09:00:00Z")
	for i, place := range []string{"Building 2, room 14", "building 2", "Van 1"} {
		c.createAt(t, "BER", "asset", apptest.Fields{"class": "laptop", "name": fmt.Sprint("Laptop ", i), "location": place})
	}
	c.createAt(t, "BER", "supply", apptest.Fields{"title": "Toner", "location": "Store"})
	c.createAt(t, "LYO", "asset", apptest.Fields{"class": "laptop", "name": "Other", "location": "Van 1"})
	for range 2 {
		c.RunJobs(t, "sites")
		c.Settle(t)
	}
	var got []string
	for _, line := range apptest.Get[service.SiteHome](t, c.App, "/sites/"+c.sites["BER"]+"/home").Locations {
		got = append(got, fmt.Sprint(line.Depth, " ", line.Name, " ", line.Assets, " ", line.ID != ""))
	}
	if !slices.Equal(got, []string{"0 Building 2 2 true", "1 room 14 1 false", "0 Store 0 true", "0 Van 1 1 true"}) {
		t.Errorf("the tree is %q", got)
	}
	if all := c.Desk().Having("location", nil); len(all) != 4 {
		t.Errorf("there are %d locations", len(all))
	}
}
