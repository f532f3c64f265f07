package module_test

import (
	"testing"
	"time"

	"holdfast/app/apptest"
	contractservice "holdfast/backend/itsm/contract/service"
)

func TestASuppliersResultsStayWhenItsTicketsAreHandedBack(t *testing.T) {
	monday := time.Date(2026, 11, 2, 10, 0, 0, 0, time.UTC)
	p := apptest.New(t, apptest.FrozenAt(monday))
	team, desk := p.Create(t, "team", apptest.Fields{"title": "Brightline"}), p.Create(t, "team", apptest.Fields{"title": "Front desk"})
	supplier := p.Create(t, "supplier", apptest.Fields{"title": "Brightline Ltd", "team": team})
	p.WaitCommitted(t)
	p.PublishFile(t, "levels/standard.yaml", "agreements: [{team: Brightline, within: 3 hours}]\n")
	for _, kept := range []time.Duration{time.Hour, 48 * time.Hour} {
		p.Clock.Advance(time.Minute)
		id := p.CreateIncident(t, apptest.Fields{"team": team})
		p.Clock.Advance(kept)
		p.Set(t, id, "team", desk)
	}
	p.CreateIncident(t, apptest.Fields{"team": team})
	p.Clock.Advance(time.Minute)
	p.Settle(t)
	score := apptest.Get[contractservice.SupplierScorecard](t, p, "/suppliers/"+supplier+"/score?zone=UTC")
	if score.Met != 1 || score.Breached != 1 || score.Tickets != 3 || score.OpenTickets != 1 || score.Minutes == nil {
		t.Errorf("the scorecard is %+v, want one met, one breached and one open ticket", score)
	}
}
