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

func TestALastingRefusalIsShownWithItsCause(t *testing.T) {
	node := func(code fault.Code) syncer.PeerStatus {
		return syncer.PeerStatus{Role: enrol.Node, LastError: &syncer.PeerError{Code: code}}
	}
	away, skewed := node(fault.Unavailable), node(fault.ClockSkewed)
	if got := refusalNotices(&syncer.Status{Peers: []syncer.PeerStatus{away, skewed, skewed}}); len(got) != 1 ||
		got[0].Name != "clock_skewed" {
		t.Errorf("the notices are %+v", got)
	}
	for _, peers := range [][]syncer.PeerStatus{{away}, {skewed, {Role: enrol.Node, Connected: true}}} {
		if got := refusalNotices(&syncer.Status{Peers: peers}); len(got) > 0 {
			t.Errorf("the notices are %+v", got)
		}
	}
}
