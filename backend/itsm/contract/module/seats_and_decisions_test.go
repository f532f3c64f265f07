package module_test

import (
	"testing"

	"holdfast/app/apptest"
	contractservice "holdfast/backend/itsm/contract/service"
)

func TestEachNamedUserTakesOneSeat(t *testing.T) {
	p := apptest.New(t)
	var people []string
	for _, name := range []string{"Eva", "Finn", "Gus"} {
		people = append(people, p.Create(t, "person", apptest.Fields{"title": name}))
	}
	laptop := p.Create(t, "asset", apptest.Fields{"name": "nb-1", "class": "laptop", "user": people[0]})
	for want, fields := range map[int]apptest.Fields{
		3: {"program": "Draw", "users": people},
		1: {"program": "Write", "metric": "person", "users": people[:1], "devices": []string{laptop}},
	} {
		fields["title"], fields["seats"] = fields["program"], 2
		id := p.Create(t, "licence", fields)
		p.Settle(t)
		if got := apptest.Get[contractservice.LicencePosition](t, p, "/licences/"+id+"/position"); got.Used != want {
			t.Errorf("%s uses %d seats, want %d", got.Program, got.Used, want)
		}
	}
}

func TestAContractSaysWhetherThereIsStillTimeToDecide(t *testing.T) {
	p := apptest.New(t, apptest.WithSite(apptest.Office), apptest.FrozenAt(apptest.OfficeStart))
	for days, want := range map[int]string{10: "open", 60: "passed"} {
		id := p.Create(t, "contract", apptest.Fields{
			"title": "Hosting", "start": "2026-01-01T00:00:00Z", "end": "2026-12-13T00:00:00Z", "notice": days, "notice_unit": "days",
			"renewal": "quarter",
		})
		got := apptest.Get[contractservice.TermsView](t, p, "/contracts/"+id+"/terms")
		if got.Decision != want || got.RenewsUntil != "2026-12-31" {
			t.Errorf("with %d days' notice, the terms are %+v", days, got)
		}
	}
}
