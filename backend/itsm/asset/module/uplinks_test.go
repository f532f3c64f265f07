package module_test

import (
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/engine/link"
	assetservice "holdfast/backend/itsm/asset/service"
)

func TestEndDeviceDependsOnItsOnlyUplink(t *testing.T) {
	p, ids := apptest.New(t), map[string]string{}
	for name, class := range map[string]string{"sw1": "network_device", "sw2": "network_device", "host": "server", "ups": "ups"} {
		ids[name] = p.Create(t, "asset", apptest.Fields{"name": name, "class": class})
	}
	relate := func(from, as, to string) {
		t.Helper()
		if _, err := p.Desk().Link(t.Context(), p.Actor(), uuid.MustParse(ids[from]), as, uuid.MustParse(ids[to])); err != nil {
			t.Fatal(err)
		}
		p.Settle(t)
	}
	expect := func(name, direction, want string) {
		t.Helper()
		got := ""
		for _, edge := range apptest.Get[assetservice.ImpactView](t, p, "/records/"+ids[name]+"/impact?direction="+direction).Edges {
			got += edge.As + ";"
		}
		if got != want {
			t.Errorf("%s %s: got %q, want %q", name, direction, got, want)
		}
	}
	relate("sw1", link.ConnectedTo, "host")
	relate("sw1", link.ConnectedTo, "ups")
	expect("host", "needs", "depends_on;")
	expect("host", "breaks", "")
	expect("sw1", "breaks", "needed_by;connected_to;")
	expect("sw1", "needs", "")

	relate("host", link.ConnectedTo, "sw2")
	expect("host", "needs", "")
	expect("sw1", "breaks", "connected_to;connected_to;")
}
