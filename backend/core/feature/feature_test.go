package feature

import (
	"slices"
	"strings"
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

var mixed = Gate{OwnVersion: "0.6.0", Nodes: []Node{
	{Name: "Roof", Version: "0.5.0", IsConnected: true}, {Name: "Basement", Version: "0.4.0"}, {Name: "Lab", Version: "0.6.0+abc"},
}}

func TestAFeatureIsOnOnceANodeRunsItsRelease(t *testing.T) {
	for _, c := range []struct {
		since, node, own string
		want             bool
	}{
		{"0.5.0", "0.4.0+abc", "0.5.0", false}, {"0.5.0", "0.4.0", "dev", false}, {"0.5.0", "", "0.5.0+abc", false},
		{"0.5.0", "", "dev", true}, {"0.5.0", "0.5.0-rc1", "0.5.0", true}, {"0.5.0", "0.5.0+abc", "0.6.0", true},
		{"0.10.0", "0.9.0", "0.10.0", false}, {"", "", "0.5.0", true}, {"", "0.4.0", "0.5.0", true},
	} {
		gate, f := Gate{OwnVersion: c.own, Nodes: []Node{{Version: c.node}}}, Feature{Since: c.since}
		if gate.IsOn(f) != c.want || (gate.Require("test", f) == nil) != c.want {
			t.Errorf("%+v: on is %v, and the refusal is %v", c, gate.IsOn(f), gate.Require("test", f))
		}
	}
}

func TestARefusalNamesOnlyTheNodesThatItsFeatureWaitsFor(t *testing.T) {
	err := mixed.Require("test", Feature{Since: "0.5.0"})
	if !fault.Is(err, fault.NewerFormat) || !strings.Contains(err.Error(), "Not upgraded yet: Basement.") {
		t.Errorf("the general refusal is %v", err)
	}
	err = mixed.Require("test", Feature{Since: "0.6.0", Refusal: i18n.Verbatim("No loans.")})
	if !fault.Is(err, fault.NewerFormat) || !strings.Contains(err.Error(), "No loans. Not upgraded yet: Basement and Roof.") {
		t.Errorf("the feature's own refusal is %v", err)
	}
}

func TestAllOlderNodesAreNamedOnceOneIsConnected(t *testing.T) {
	if names, _ := mixed.OlderNodes(); !slices.Equal(names, []string{"Basement", "Roof"}) {
		t.Errorf("the older nodes are %v", names)
	}
	if names, warning := (Gate{OwnVersion: mixed.OwnVersion, Nodes: mixed.Nodes[1:]}).OlderNodes(); names != nil || !warning.IsZero() {
		t.Errorf("without a connection, the older nodes are %v", names)
	}
}
