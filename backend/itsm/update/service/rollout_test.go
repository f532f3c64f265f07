//holdfast:serial

package service

import (
	"strings"
	"testing"

	"holdfast/backend/core/i18n"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
)

func TestOnlyDesktopsWaitAndOnlyForCurrentOlderNodes(t *testing.T) {
	for name, c := range map[string]struct {
		want  string
		alter func(own, node *operations.Device)
	}{
		"older node":      {"Node 1", func(_, _ *operations.Device) {}},
		"upgraded node":   {"", func(_, node *operations.Device) { node.Version = "1.4.0+1a2b3c4" }},
		"newer node":      {"", func(_, node *operations.Device) { node.Version = "1.10.0" }},
		"unknown version": {"", func(_, node *operations.Device) { node.Version = "" }},
		"removed node":    {"", func(_, node *operations.Device) { node.Revoked = i18n.Verbatim("Removed") }},
		"former node":     {"", func(_, node *operations.Device) { node.LeftBehind = "2-1" }},
		"no nodes":        {"", func(_, node *operations.Device) { node.Role = "desktop" }},
		"on a node":       {"", func(own, _ *operations.Device) { own.Role = "node" }},
	} {
		own := operations.Device{NamedID: site.NamedID{ID: "own"}, Role: "desktop", Version: "1.3.0"}
		node := operations.Device{NamedID: site.NamedID{ID: "node", Name: "Node 1"}, Role: "node", Version: "1.3.0"}
		c.alter(&own, &node)
		if got := strings.Join(nodesToAwait([]operations.Device{node, own}, "own", "1.4.0"), ", "); got != c.want {
			t.Errorf("%s: waits for %q, want %q", name, got, c.want)
		}
	}
}
