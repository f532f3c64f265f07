package module_test

import (
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/itsm/asset/service"
)

func TestTheExportOfBookValuesHonoursYearAndClass(t *testing.T) {
	p := apptest.New(t)
	for _, class := range []string{"laptop", "screen"} {
		p.Create(t, "asset", apptest.Fields{
			"name": "old-" + class, "class": class, "purchased_at": "2020-03-01T00:00:00Z", "price": 120000,
		})
	}
	p.Settle(t)
	_, laptops := p.Fetch(t, "/assets/values/export?year=2020&class=laptop")
	apptest.AssertContains(t, string(laptops), "old-laptop")
	apptest.AssertOmits(t, string(laptops), "old-screen")
	_, earlier := p.Fetch(t, "/assets/values/export?year=2019")
	apptest.AssertOmits(t, string(earlier), "old-laptop")
}

func TestANewUsefulLifeLeavesEarlierDepreciationAlone(t *testing.T) {
	p := apptest.New(t, apptest.FrozenAt(time.Date(2031, 1, 15, 12, 0, 0, 0, time.UTC)))
	laptop := apptest.Fields{"name": "nb-1", "class": "laptop", "purchased_at": "2030-01-10", "price": 360000}
	id := p.Create(t, "asset", laptop)
	p.Settle(t)
	const file, books = "finance/books.yaml", "currency: EUR\nwritten_off: {computer: 48}\n"
	if _, err := p.Parts().Config.Edit(t.Context(), file, books, p.DraftCommit(t, file)); err != nil {
		t.Fatal(err)
	}
	apptest.AssertContains(t, p.Body(t, "/config/removals"), "from 36 to 48 months", id)
	p.Publish(t)
	p.Settle(t)
	for year, want := range map[string][4]int64{"2030": {0, 360000, 120000, 240000}, "2031": {240000, 0, 80000, 160000}} {
		sum := apptest.Get[service.BookValueReport](t, p, "/assets/values?year="+year).Total
		if got := [4]int64{sum.BroughtForward, sum.Additions, sum.Depreciation, sum.Closing}; got != want {
			t.Errorf("%s opens, adds, depreciates and closes %v, want %v", year, got, want)
		}
	}
	apptest.AssertContains(t, p.Body(t, "/assets/values/export?year=2030"), "Closing book value,Opening book value,Additions,Disposals")

	laptop["name"] = "nb-2"
	enteredLater := apptest.Get[service.DepreciationSchedule](t, p, "/assets/"+p.Create(t, "asset", laptop)+"/value")
	if got := enteredLater.Years[0].Depreciation; got != 90000 {
		t.Errorf("an asset that is entered after the change starts with %d, want 90000", got)
	}
}
