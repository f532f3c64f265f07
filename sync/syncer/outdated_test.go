package syncer_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/sync/enrol/enroltest"
	"holdfast/sync/release"
	"holdfast/sync/session"
	"holdfast/sync/syncer"
	"holdfast/sync/transport"
)

// The cards have the keys that the released programs send: 6 for a complete card, 7 for the version and 15 for drills.
func TestACardDecidesWhetherAPeerGetsASession(t *testing.T) {
	for name, c := range map[string]struct {
		card       map[int]any
		version    string
		isOutdated bool
	}{
		"0.1":                 {map[int]any{6: true}, "0.1.0", true},
		"0.2":                 {map[int]any{6: true, 7: "0.2.0+95f1380a"}, "0.2.0+95f1380a", true},
		"0.3":                 {map[int]any{6: true, 7: "0.3.0+9839c04b"}, "0.3.0+9839c04b", true},
		"0.4":                 {map[int]any{6: true, 7: "0.4.0+6fe17941", 15: struct{}{}}, "0.4.0+6fe17941", false},
		"a development build": {map[int]any{6: true, 7: "dev", 15: struct{}{}}, "", false},
	} {
		t.Run(name, func(t *testing.T) {
			cluster := enroltest.New(t)
			current, other := newTestDevice(t, cluster.Desktop(t, "current", "LYO")).up(), cluster.Desktop(t, "Reception", "LYO")
			dialer := &transport.Dialer{Credentials: other, Wall: time.Now}
			conn, err := dialer.Dial(t.Context(), current.port, transport.Session, current.credentials.Device().ID())
			must(t, err)
			defer conn.Close()
			codec, err := transport.NewCodec(1)
			must(t, err)
			card, err := record.Encode(c.card)
			must(t, err)
			must(t, transport.NewFrameWriter(conn, codec).WriteFrame(card))
			reader := transport.NewFrameReader(conn, codec)
			_, err = reader.ReadFrame()
			must(t, err)
			frame, err := reader.ReadFrame()
			must(t, err)
			first, err := session.Decode(frame)
			must(t, err)

			if got := current.syncer.VersionOf(other.Device().ID()); got != c.version {
				t.Errorf("its version is %q, want %q", got, c.version)
			}
			if !c.isOutdated {
				if first.Kind() != session.KindHello {
					t.Errorf("the session begins with %+v", first)
				}
				return
			}
			if goodbye, isGoodbye := first.(*session.Goodbye); !isGoodbye || goodbye.Code != "no_common_protocol" {
				t.Fatalf("the session begins with %+v", first)
			}
			_ = conn.Close() // The other side may have closed it first.
			current.until("it names the device to upgrade", func() bool {
				return slices.ContainsFunc(current.syncer.Status().Peers, func(p syncer.PeerStatus) bool {
					return p.LastError != nil && p.LastError.Code == release.Outdated && p.Name == "Reception" &&
						strings.HasPrefix(p.LastError.Sentence.String(), "Upgrade Holdfast on Reception.")
				})
			})
		})
	}
}

func TestAnOutdatedPeerThatIsDialledIsToldToo(t *testing.T) {
	cluster := enroltest.New(t)
	old := newTestDevice(t, cluster.Desktop(t, "old", "LYO"))
	old.configure = func(c *syncer.Config) { c.Version = "0.3.0" }
	current := invited(t, cluster, "current", old.up()).up()
	old.until("it is told", func() bool {
		return slices.ContainsFunc(old.syncer.Status().Peers, func(p syncer.PeerStatus) bool {
			return p.LastError != nil && p.LastError.Code == session.CodeProtocol
		})
	})
	if current.sessions.Load() > 0 {
		t.Error("a session began")
	}
}
