package module_test

import (
	"testing"

	"holdfast/app/apptest"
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
