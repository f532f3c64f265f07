package session_test

import (
	"encoding/hex"
	"reflect"
	"strings"
	"testing"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/sync/session"
	"holdfast/sync/session/resume"
)

// importNotes commits an import that takes about ten seconds on the slow link.
func (s *side) importNotes(t *testing.T, batch byte) []record.ID {
	defer s.evaluate(t)
	return s.saveImport(t, batch)
}

func (s *side) saveImport(t *testing.T, batch byte) (ids []record.ID) {
	var drafts []record.Draft
	for i := range 100 {
		ids = append(ids, record.ID{batch, byte(i)})
		draft := titledNote(ids[i], hex.EncodeToString(randomContent(uint64(batch)<<8+uint64(i), 3<<10)))
		draft.Action = record.ActionImport
		drafts = append(drafts, draft)
	}
	s.append(t, drafts...)
	return ids
}

// newBacklog returns a disconnected laptop that has the record of note and has missed an import.
func newBacklog(t *testing.T) (l *simulatedLink, laptop, node *linkDevice) {
	l = newSimulatedLink(t, slowRate, mobileLatency, 1)
	laptop, node = l.laptop, l.peers[0]
	node.node = true
	node.append(t, note())
	node.evaluate(t)
	l.connect()
	l.run(time.Minute, nil)
	l.drop()
	node.importNotes(t, 9)
	return l, laptop, node
}

func (s *side) rename(t *testing.T, id record.ID, title string) {
	t.Helper()
	s.append(t, editOf(s.view(t, id).SetMutation("title", record.Text(title))))
}

// assertGoesAhead fails unless a record shows the title on a device within three seconds, while the laptop is still behind.
func (l *simulatedLink) assertGoesAhead(t *testing.T, d *linkDevice, id record.ID, title string) {
	t.Helper()
	took := l.run(time.Minute, func() bool {
		state := d.view(t, id)
		return state != nil && state.Text("title") == title
	})
	if t.Logf("%.20q took %v", title, took); took > 3*time.Second || !l.ends[0].Status().Behind {
		t.Fatalf("%.20q waited for the transfer", title)
	}
}

// assertViewsAgree fails unless lists and single reads show the same records.
func (s *side) assertViewsAgree(t *testing.T) {
	t.Helper()
	listed := map[record.ID]bool{}
	noError(t, s.store.EachView(t.Context(), func(state *record.State) error {
		if listed[state.ID] || !reflect.DeepEqual(state, s.view(t, state.ID)) {
			t.Errorf("%v is listed twice, or differs from its view", state.ID)
		}
		listed[state.ID] = true
		return nil
	}))
}

func TestRecentRecordsGoAheadOfABacklog(t *testing.T) {
	for _, needsSnapshot := range []bool{false, true} {
		l, laptop, node := newBacklog(t)
		node.append(t, titledNote(record.ID{2}, "between the imports"))
		node.evaluate(t)
		node.importNotes(t, 10)
		if needsSnapshot {
			node.rename(t, record.ID{1}, confidential)
			node.evaluate(t)
			node.vacateNote(t)
		}
		laptop.append(t, titledNote(record.ID{3}, "logged offline"))
		laptop.onMessage = func(m session.Message) { assertNotConfidential(t, m) }
		l.connect()
		l.assertGoesAhead(t, laptop, record.ID{2}, "between the imports")
		l.assertGoesAhead(t, node, record.ID{3}, "logged offline")
		node.append(t, titledNote(record.ID{4}, "new"))
		node.evaluate(t)
		node.importNotes(t, 11)
		l.assertGoesAhead(t, laptop, record.ID{4}, "new")
		if laptop.view(t, record.ID{11}) != nil {
			t.Error("the import was previewed")
		}
		laptop.assertViewsAgree(t)
		l.run(time.Hour, func() bool { return laptop.view(t, record.ID{4}) == nil || !l.ends[0].Status().Behind })
		if laptop.view(t, record.ID{4}) == nil {
			t.Errorf("the record disappeared again (with a snapshot: %v)", needsSnapshot)
		}
		if l.assertConverges(t); needsSnapshot != (l.snapshotRows > 0) {
			t.Errorf("%d rows of a snapshot arrived", l.snapshotRows)
		}
	}
}

func TestAChangeGoesAheadUntilItsCommitArrives(t *testing.T) {
	for _, isFirstSync := range []bool{false, true} {
		var l *simulatedLink
		id := record.ID{1}
		if isFirstSync {
			l, _, _ = beginFirstSync(t)
			id = record.ID{9}
			l.awaitRecord(t, l.laptop, id)
		} else {
			l, _, _ = newBacklog(t)
			l.connect()
		}
		laptop, node := l.laptop, l.peers[0]
		node.rename(t, id, "urgent")
		node.evaluate(t)
		l.assertGoesAhead(t, laptop, id, "urgent")
		laptop.assertViewsAgree(t)
		if committed, err := laptop.store.Committed(id); err != nil || committed.Text("title") == "urgent" {
			t.Errorf("the preview counts as committed (%v)", err)
		}
		l.run(time.Hour, nil)
		node.rename(t, id, "later")
		node.evaluate(t)
		if l.assertConverges(t); laptop.view(t, id).Text("title") != "later" {
			t.Error("the preview hides a later commit")
		}
	}
}

func TestTentativeEditsAreShownOnceOnAPreview(t *testing.T) {
	l, laptop, node := newBacklog(t)
	node.importNotes(t, 10)
	id := record.ID{1}
	assertTitles := func(want int) {
		t.Helper()
		if title := laptop.view(t, id).Fields["title"]; len(title.Values) != want || !l.ends[0].Status().Behind {
			t.Fatalf("want %d titles during the catch-up, got %+v", want, title)
		}
		laptop.assertViewsAgree(t)
	}
	node.rename(t, id, "theirs")
	node.evaluate(t)
	laptop.rename(t, id, "mine")
	l.connect()
	l.run(3*time.Second, nil)
	assertTitles(2)
	laptop.rename(t, id, "both")
	assertTitles(1)
	l.run(time.Second, nil)
	node.rename(t, id, "final") // the node's view has the laptop's edits
	for _, e := range node.store.Pending(record.Organisation) {
		node.commit(t, e)
	}
	l.assertGoesAhead(t, laptop, id, "final")
	assertTitles(1)
	if l.assertConverges(t); laptop.store.PendingCount() != 0 || laptop.view(t, id).Text("title") != "final" {
		t.Error("the edits were not committed")
	}
}

func TestAPreviewDoesNotRepeatATentativeCount(t *testing.T) {
	l, laptop, node := newBacklog(t)
	id := record.ID{1}
	laptop.append(t, editOf(record.Mutation{Op: record.OpCount, Record: id, Field: "minutes", Delta: 30}))
	l.connect()
	l.run(time.Minute, func() bool { return node.store.PendingCount() > 0 })
	node.evaluate(t)
	l.run(3*time.Second, nil)
	if sum := laptop.view(t, id).Fields["minutes"].Sum; sum != 30 || laptop.store.PendingCount() != 1 {
		t.Errorf("during the catch-up, the sum is %d", sum)
	}
	l.assertConverges(t)
}

func TestARestrictedRecordIsNotPreviewedBeforeItHasLeftItsSpace(t *testing.T) {
	l, laptop, node := newBacklog(t)
	node.rename(t, record.ID{1}, confidential)
	node.evaluate(t)
	node.append(t, editOf(node.committedNote(t).SetMutation(record.FieldRestrictedTo, record.Ref(record.ID{8}))))
	node.append(t, titledNote(record.ID{2}, "public"))
	node.evaluate(t)
	laptop.onMessage = func(m session.Message) { assertNotConfidential(t, m) }
	l.connect()
	l.assertGoesAhead(t, laptop, record.ID{2}, "public")
	node.vacateNote(t)
	l.assertConverges(t)
}

func TestNewRecordsOvertakeEveryPartOfAFirstSync(t *testing.T) {
	l := newSimulatedLink(t, slowRate, mobileLatency, 1)
	laptop, node, site := l.laptop, l.peers[0], record.SiteSpace("LYO")
	node.node, l.spaces = true, append(l.spaces, site)
	node.syncFirst = node.importNotes(t, 9)
	createInSite := func(id record.ID) {
		draft := titledNote(id, "ticket")
		draft.Space = site
		node.append(t, draft)
		node.commit(t, node.store.Pending(site)[0])
	}
	for i := range 11 {
		createInSite(record.ID{8, byte(i)})
	}
	l.connect()
	l.assertGoesAhead(t, laptop, record.ID{9}, node.view(t, record.ID{9}).Text("title"))
	createInSite(record.ID{2})
	l.assertGoesAhead(t, laptop, record.ID{2}, "ticket")
	if l.awaitRecord(t, laptop, record.ID{9, 70}); laptop.view(t, record.ID{9, 99}) != nil {
		t.Error("the first records did not arrive before the others")
	}
	l.assertConverges(t)
}

func TestPreviewsOfRecentRecordsAreSentOnlyOnRequest(t *testing.T) {
	l, laptop, node := newBacklog(t)
	node.onMessage = func(m session.Message) {
		if hello, isHello := m.(*session.Hello); isHello {
			hello.AcceptsPreviews = false
		}
	}
	laptop.onMessage = func(m session.Message) {
		if m.Kind() == session.KindPreview {
			t.Error("a preview came unasked")
		}
	}
	node.rename(t, record.ID{1}, "urgent")
	node.evaluate(t)
	l.connect()
	l.assertConverges(t)
}

func TestWhatWasErasedOrRestrictedIsHiddenBeforeACatchUpEnds(t *testing.T) {
	for _, remove := range []func(*side, *testing.T){(*side).eraseTitle, (*side).restrictNote} {
		l, laptop, node := newBacklog(t)
		node.renameNote(t)
		l.connect()
		l.assertConverges(t)
		l.drop()
		node.importNotes(t, 10)
		remove(node.side, t)
		l.connect()
		l.run(3*time.Second, nil)
		if !strings.Contains(laptop.committedNote(t).Text("title"), confidential) {
			t.Fatal("the catch-up ended too early")
		}
		l.drop()
		laptop.snapshots.Close()
		for range 2 { // before and after a restart
			history, err := laptop.store.History(t.Context(), record.ID{1})
			noError(t, err)
			assertNotConfidential(t, record.EncodeChanges(history))
			assertNotConfidential(t, record.EncodeState(laptop.view(t, record.ID{1})))
			laptop.assertViewsAgree(t)
			laptop.reopen(t)
		}
		laptop.snapshots = resume.New(laptop.store, session.SnapshotsOf(laptop.store))
		l.connect()
		l.assertConverges(t)
	}
}

func TestASaveOvertakesItsDevicesImportUnlessItDependsOnIt(t *testing.T) {
	l, laptop, node := newBacklog(t)
	l.connect()
	l.assertConverges(t)
	last := laptop.saveImport(t, 10)[99]
	l.run(time.Second, nil)
	dependent, independent := titledNote(record.ID{2}, "dependent"), titledNote(record.ID{3}, "independent")
	dependent.Mutations = append(dependent.Mutations, record.Mutation{
		Op: record.OpSet, Record: record.ID{2}, Field: "parent", Value: record.Ref(last),
	})
	for _, draft := range []record.Draft{dependent, independent} {
		draft.Author = record.ID{7}
		laptop.append(t, draft)
	}
	if took := l.run(time.Minute, func() bool { return node.view(t, record.ID{3}) != nil }); took > 3*time.Second {
		t.Errorf("the independent record took %v", took)
	}
	if l.run(time.Minute, func() bool { return node.view(t, record.ID{2}) != nil }); node.view(t, last) == nil {
		t.Error("a record arrived before the one that it names")
	}
	node.evaluate(t)
	l.assertConverges(t)
}

func TestRepetitiveRecordsDoNotMakeASlowLinkSeemFast(t *testing.T) {
	l, _, node := newBacklog(t)
	for i := range 200 {
		node.append(t, titledNote(record.ID{8, byte(i)}, strings.Repeat("again ", 1000)))
	}
	node.evaluate(t)
	node.importNotes(t, 10)
	l.connect()
	if l.assertConverges(t); l.longestDelay > 2500*time.Millisecond {
		t.Errorf("an edit could take %v", l.longestDelay)
	}
}
