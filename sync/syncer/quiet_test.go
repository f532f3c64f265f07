package syncer

import (
	"os"
	"testing"
	"testing/synctest"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/sync/session"
	"holdfast/sync/session/memory"
	"holdfast/sync/transport"
)

func TestAQuietSessionDoesNotProveBeingInSync(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		open := func(name string) *session.Session {
			replica := memory.New(memory.Key(name), 1)
			return session.New(session.Config{Self: replica.ID()}, replica)
		}
		peer := &peerSession{session: open("A"), quiet: newQuietTimer(func() {})}
		defer peer.quiet.stop()
		peer.session.Start()
		if _, err := peer.session.Step(t.Context(), open("B").Start()[0]); err != nil {
			t.Fatal(err)
		}
		s := &Syncer{sessions: map[record.DeviceID]*peerSession{{}: peer}}
		for _, silence := range []time.Duration{6 * time.Second, 8 * time.Second, 0} {
			peer.quiet.restart()
			time.Sleep(silence)
			if got := s.isInSync(); got != (silence < quietAfter) {
				t.Errorf("after %v of silence, in sync is %v", silence, got)
			}
		}
	})
}

func TestASilentTunnelIsReplacedAsSoonAsANewOneWorks(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		lastByte, working := time.Now().Add(time.Minute), &transport.Conn{}
		linkReturns := lastByte.Add(10 * time.Second)
		silence := func() time.Duration { return max(0, time.Since(lastByte)) }
		result := redialWhileSilent(t.Context(), silence, func() dialResult {
			if silence() < quietAfter {
				t.Error("a working tunnel was redialled")
			}
			if time.Now().Before(linkReturns) {
				return dialResult{err: os.ErrDeadlineExceeded}
			}
			return dialResult{conn: working}
		})
		if result.conn != working || time.Since(linkReturns) > time.Second {
			t.Errorf("%v after the link returned, the result is %+v", time.Since(linkReturns), result)
		}
	})
}

func TestATunnelThatWasSilentIsReplacedEvenIfItDeliversBytesAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		lastByte, working := time.Now(), &transport.Conn{}
		result := redialWhileSilent(t.Context(), func() time.Duration { return time.Since(lastByte) }, func() dialResult {
			lastByte = time.Now()
			return dialResult{conn: working}
		})
		if result.conn != working {
			t.Errorf("the result is %+v", result)
		}
	})
}
