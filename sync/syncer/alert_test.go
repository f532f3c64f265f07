package syncer

import (
	"testing"

	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
	"holdfast/sync/session"
)

func TestAlertsReachEveryDeviceAndDoNotCircle(t *testing.T) {
	t.Parallel()
	type alerts = map[record.DeviceID]session.Alert
	const none, unresolved, stopped = session.AlertNone, session.AlertUnresolved, session.AlertStopped
	a, b := record.DeviceID{1}, record.DeviceID{2}
	for name, c := range map[string]struct {
		view                       alertView
		shown, toNodes, toDesktops session.Alert
	}{
		"leader":     {alertView{isMember: true, isLeader: true, own: stopped}, stopped, stopped, stopped},
		"new leader": {alertView{isMember: true, isLeader: true, live: alerts{b: stopped}}, unresolved, unresolved, unresolved},
		"follower":   {alertView{isMember: true, leader: a, live: alerts{a: stopped}}, stopped, none, stopped},
		"former leader": {
			alertView{isMember: true, leader: a, own: stopped, live: alerts{a: unresolved}}, unresolved, stopped, unresolved,
		},
		"follower, all clear": {alertView{isMember: true, leader: a, live: alerts{a: none}, recent: alerts{b: stopped}}, none, none, none},
		"desktop":             {alertView{live: alerts{a: none, b: stopped}}, stopped, none, none},
		"diverged desktop":    {alertView{recent: alerts{a: stopped}}, stopped, none, none},
		"desktop, all clear":  {alertView{live: alerts{a: none}, recent: alerts{b: stopped}}, none, none, none},
	} {
		got := [3]session.Alert{c.view.displayed(), c.view.sentTo(enrol.Node), c.view.sentTo(enrol.Desktop)}
		if want := [3]session.Alert{c.shown, c.toNodes, c.toDesktops}; got != want {
			t.Errorf("%s: shown, sent to nodes and sent to desktops are %v, want %v", name, got, want)
		}
	}
}
