package session_test

import (
	"testing"

	"holdfast/backend/engine/record"
	"holdfast/sync/session"
)

// findings collects what a session reports.
type findings struct {
	session.Witness
	all []session.Finding
}

func (f *findings) Report(found session.Finding) { f.all = append(f.all, found) }
func (*findings) Wanted() (record.Space, bool)   { return "", false }

func TestANodeReportsCommitsThatOnlyADesktopHolds(t *testing.T) {
	node, desktop := newSide(t, "node"), newSide(t, "desktop")
	space := note().Space
	commit := func(s *side, n int) {
		for range n {
			s.append(t, note())
			s.decide(t)
		}
	}
	greet := func(alter func(*session.Hello)) []session.Finding {
		found, spaces := &findings{}, []record.Space{space}
		hello := session.New(
			session.Config{Self: record.DeviceID{2}, Spaces: spaces, Trusted: true}, desktop.store,
		).Start()[0].(*session.Hello)
		alter(hello)
		s := session.New(session.Config{Self: record.DeviceID{1}, Spaces: spaces, CommitsFromRaft: true, Witness: found}, node.store)
		s.Start()
		_, _ = s.Step(t.Context(), hello) // it fails where the histories differ
		return found.all
	}
	unchanged := func(*session.Hello) {}
	commit(node, 2)
	syncStores(t, node, desktop, -1)
	if found := greet(unchanged); len(found) > 0 {
		t.Errorf("one history gives %+v", found)
	}
	commit(desktop, 3)
	if found := greet(unchanged); len(found) != 1 || found[0].Diverged || found[0].Frontier.Commit != 5 {
		t.Errorf("a desktop that is ahead gives %+v", found)
	}
	for name, stray := range map[string]func(*session.Hello){
		"cluster":    func(h *session.Hello) { h.Cluster = "another" },
		"generation": func(h *session.Hello) { h.Positions[0].Frontier.Generation = 99 },
	} {
		if found := greet(stray); len(found) > 0 {
			t.Errorf("a desktop of another %s gives %+v", name, found)
		}
	}
	commit(node, 5)
	for keptFrom, trimmed := range []bool{false, false, true} { // the histories diverge after commit 2
		if err := desktop.store.TrimLog(t.Context(), space, uint64(2*keptFrom)); err != nil {
			t.Fatal(err)
		}
		if found := greet(unchanged); len(found) != 1 || !found[0].Diverged || found[0].Trimmed != trimmed {
			t.Errorf("a diverged desktop with a log from commit %d on gives %+v", 2*keptFrom, found)
		}
	}
}
