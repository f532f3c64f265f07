package node

import (
	"testing"
	"time"

	"holdfast/backend/engine/record"
)

func TestMissingDependencyIsAwaitedOnlyOnce(t *testing.T) {
	var p dependencyTimer
	begun := time.Unix(1000, 0)
	next := record.EditID{Incarnation: record.Incarnation{Device: record.DeviceID{1}, Number: 1}, Sequence: 4}
	for _, after := range []time.Duration{0, dependencyWaitMax - time.Second, dependencyWaitMax, time.Hour} {
		p.running = false
		want := after < dependencyWaitMax
		if got := p.shouldWait(next, begun.Add(after)); got != want || p.running != want {
			t.Errorf("after %s: waited for %t, looked after %t", after, got, p.running)
		}
	}
	next.Sequence++
	if !p.shouldWait(next, begun.Add(time.Hour)) {
		t.Error("a device that was heard from again is not waited for")
	}
}
