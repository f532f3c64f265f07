package module_test

import (
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
)

// On a Friday at 14:00, priority 3 needs a response within one hour under the critical SLA and within four under the standard one.
func TestTicketUsesTheSLAOfItsCustomer(t *testing.T) {
	p := apptest.New(t, apptest.WithSite(apptest.Office), apptest.FrozenAt(apptest.OfficeStart))
	eva := p.Create(t, "person", apptest.Fields{"title": "Eva", "email": "eva@clinic.example"})
	tom := p.Create(t, "person", apptest.Fields{"title": "Tom", "email": "tom@bakery.example"})
	customer := p.Create(t, "customer", apptest.Fields{"title": "Clinic", "sla": "critical", "customer_groups": []string{"clinic.example"}})
	p.WaitCommitted(t)
	opened := p.Clock.Now()
	responseTarget := func(id string) time.Duration {
		p.WaitCommitted(t)
		return p.NextDue(t, uuid.MustParse(id)).Time().Sub(opened).Round(time.Minute)
	}
	reportedBy := func(caller string) string {
		return p.Create(t, "incident", apptest.Fields{"title": "Slow", "caller": caller, "channel": "email", "impact": "2", "urgency": "2"})
	}
	hers, his := reportedBy(eva), reportedBy(tom)
	usual := responseTarget(his)
	if got := responseTarget(hers); got != time.Hour || usual <= time.Hour {
		t.Fatalf("the clinic waits %v, others %v", got, usual)
	}
	p.Set(t, his, "caller", eva)
	p.Set(t, hers, "caller", tom)
	if hers, his := responseTarget(hers), responseTarget(his); hers != usual || his != time.Hour {
		t.Errorf("with their callers exchanged they wait %v and %v", hers, his)
	}
	p.Set(t, customer, "sla", "standard")
	p.Set(t, his, "location", "Ward 2")
	if got := responseTarget(his); got != time.Hour {
		t.Errorf("a new agreement made it %v for a ticket of the old one", got)
	}
}
