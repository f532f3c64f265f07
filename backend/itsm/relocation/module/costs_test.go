package module_test

import (
	"slices"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	financeservice "holdfast/backend/itsm/finance/service"
)

func TestAMoveDepreciatesOnceAndAdjustsNoClosedMonth(t *testing.T) {
	p := apptest.New(t, apptest.FrozenAt(time.Date(2026, 3, 10, 10, 0, 0, 0, time.UTC)))
	addParis(t, p)
	mail := uuid.MustParse(p.Create(t, "service", fields{"title": "Mail"}))
	server := p.Create(t, "asset", fields{
		"name": "srv", "class": "server", "price": 120000, "life_months": 12, "purchased_at": "2026-01-05T00:00:00Z",
	})
	if _, err := p.Desk().Link(t.Context(), p.Actor(), mail, "depends_on", uuid.MustParse(server)); err != nil {
		t.Fatal(err)
	}
	p.Settle(t)
	apptest.Post[any](t, p, "/finance/months/2026-01/close", fields{})
	here := move(t, p, "PAR", server)
	waittest.True(t, "the link to follow", func() bool {
		return slices.Contains(record.LinksOf(p.Record(t, mail.String())), record.Link{As: "depends_on", To: uuid.MustParse(here)})
	})
	p.Settle(t)
	for _, month := range []string{"2026-01", "2026-02", "2026-03"} {
		costs := apptest.Get[financeservice.CostOverview](t, p, "/finance/costs?month="+month)
		if costs.Total.Total != 10000 || len(costs.Adjustments) > 0 {
			t.Errorf("%s costs %d, with the adjustments %+v", month, costs.Total.Total, costs.Adjustments)
		}
	}
}
