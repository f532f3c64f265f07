package module_test

import (
	"testing"

	"holdfast/app/apptest"
	assetservice "holdfast/backend/itsm/asset/service"
)

func TestAffectedPeopleAreCountedBeyondTheLimit(t *testing.T) {
	p := apptest.New(t)
	person := func(name string) string { return p.Create(t, "person", apptest.Fields{"title": name}) }
	network := p.CreateLiveService(t, "Network")
	for _, name := range []string{"Billing", "Payroll"} {
		service := p.CreateLiveService(t, name)
		apptest.Post[any](t, p, "/records/"+service+"/links", apptest.Fields{"as": "depends_on", "to": network})
		p.CreateIncident(t, apptest.Fields{"service": service, "caller": person(name + " clerk")})
	}
	p.Settle(t)
	for _, limit := range []string{"1", "500"} {
		if graph := apptest.Get[assetservice.ImpactView](t, p, "/records/"+network+"/impact?limit="+limit); graph.PeopleCount != 2 {
			t.Errorf("with the limit %s, %d people are affected, want 2", limit, graph.PeopleCount)
		}
	}
}
