package cluster

import (
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/sync/enrol"
	"holdfast/sync/syncer"
)

func TestADeviceReportsThatItWasRevoked(t *testing.T) {
	refused := syncer.PeerStatus{LastError: &syncer.PeerError{Code: enrol.DeviceRevoked}}
	away := syncer.PeerStatus{LastError: &syncer.PeerError{Code: fault.Unavailable}}
	for _, c := range []struct {
		name  string
		state syncer.State
		peers []syncer.PeerStatus
		want  bool
	}{
		{"refused by one that answers", syncer.Offline, []syncer.PeerStatus{away, refused}, true},
		{"nobody answers", syncer.Offline, []syncer.PeerStatus{away, {}}, false},
		{"others still share with it", syncer.UpToDate, []syncer.PeerStatus{{Connected: true}, refused}, false},
	} {
		if got := isRefusedAsRevoked(&syncer.Status{State: c.state, Peers: c.peers}); got != c.want {
			t.Errorf("%s: revoked is %v, want %v", c.name, got, c.want)
		}
	}
}
