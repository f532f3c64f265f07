package cluster

import (
	"testing"

	"holdfast/backend/core/fault"
)

func TestNodeWithoutNetworkAddressReportsAnError(t *testing.T) {
	if _, err := raftAddress(nil); !fault.Is(err, fault.Unavailable) {
		t.Errorf("without an address: got %v, want an error with the code unavailable", err)
	}
	address, err := raftAddress(Reachable([]string{"node1:7420", "10.0.0.1:7420"}, nil))
	if address != "node1:7420" || err != nil {
		t.Errorf("with advertised addresses: got %q and %v, want the first one", address, err)
	}
}
