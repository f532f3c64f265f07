package httpapi

import (
	"strings"
	"testing"

	"holdfast/app/api"
	"holdfast/backend/core/i18n"
)

func TestOnlyDesktopsWaitAndOnlyForCurrentOlderNodes(t *testing.T) {
	for name, c := range map[string]struct {
		want  string
		alter func(own, node *api.Device)
	}{
		"older node":      {"Node 1", func(_, _ *api.Device) {}},
		"upgraded node":   {"", func(_, node *api.Device) { node.Version = "1.4.0+1a2b3c4" }},
		"newer node":      {"", func(_, node *api.Device) { node.Version = "1.10.0" }},
		"unknown version": {"", func(_, node *api.Device) { node.Version = "" }},
		"removed node":    {"", func(_, node *api.Device) { node.Revoked = i18n.Verbatim("Removed") }},
		"former node":     {"", func(_, node *api.Device) { node.LeftBehind = "2-1" }},
		"no nodes":        {"", func(_, node *api.Device) { node.Role = "desktop" }},
		"on a node":       {"", func(own, _ *api.Device) { own.Role = "node" }},
	} {
		own := api.Device{NamedID: api.NamedID{ID: "own"}, Role: "desktop", Version: "1.3.0"}
		node := api.Device{NamedID: api.NamedID{ID: "node", Name: "Node 1"}, Role: "node", Version: "1.3.0"}
		c.alter(&own, &node)
		if got := strings.Join(nodesToAwait([]api.Device{node, own}, "own", "1.4.0"), ", "); got != c.want {
			t.Errorf("%s: waits for %q, want %q", name, got, c.want)
		}
	}
}
