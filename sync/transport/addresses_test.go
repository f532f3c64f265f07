package transport_test

import (
	"net"
	"slices"
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/sync/transport"
)

func TestReachable(t *testing.T) {
	for _, fixed := range []string{"127.0.0.1:4000", "node.example:4000", "[::1]:4000"} {
		if got, err := transport.ReachableAddresses(fixed); err != nil || !slices.Equal(got, []string{fixed}) {
			t.Errorf("%s: %v, %v", fixed, got, err)
		}
	}
	for _, any := range []string{":4000", "0.0.0.0:4000", "[::]:4000"} {
		got, err := transport.ReachableAddresses(any)
		if err != nil || len(got) == 0 {
			t.Errorf("%s: %v, %v", any, got, err)
		}
		for _, address := range got {
			if host, port, err := net.SplitHostPort(address); err != nil || port != "4000" || net.ParseIP(host).IsUnspecified() {
				t.Errorf("%s: %s", any, address)
			}
		}
	}
	if _, err := transport.ReachableAddresses("nonsense"); !fault.Is(err, fault.Invalid) {
		t.Errorf("nonsense: %v", err)
	}
}
