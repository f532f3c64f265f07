package session_test

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/sync/session"
)

// beginConfidentialSnapshot connects a laptop that needs a long snapshot, in which the note has a confidential title.
func beginConfidentialSnapshot(t *testing.T, isFirstSync bool) (l *simulatedLink, laptop, node *linkDevice) {
	l = newSimulatedLink(t, slowRate, mobileLatency, 1)
	laptop, node = l.laptop, l.peers[0]
	node.node = true
	node.append(t, note())
	node.evaluate(t)
	if !isFirstSync {
		l.connect()
		l.run(time.Minute, nil)
		l.drop()
	}
	node.importNotes(t, 0) // their rows precede those of the note
	node.renameNote(t)
	if !isFirstSync {
		noError(t, node.store.TrimLog(t.Context(), record.Organisation, 3))
	}
	l.connect()
	return l, laptop, node
}

// forbidConfidential fails the test if the laptop gets the confidential text in a message that is not in transit yet.
func (l *simulatedLink) forbidConfidential(t *testing.T) {
	inTransit := 0
	for _, a := range l.arrivals {
		if a.to.device == l.laptop {
			inTransit++
		}
	}
	l.laptop.onMessage = func(m session.Message) {
		if inTransit--; inTransit < 0 {
			assertNotConfidential(t, m)
		}
	}
}

func TestASnapshotSendsNothingThatWasErasedMeanwhile(t *testing.T) {
	for name, c := range map[string]struct {
		erase                       func(*side, *testing.T)
		isFirstSync, refusesRenewal bool
		afterRows                   int
	}{
		"a restriction among the records": {(*side).restrictNote, true, false, 30},
		"an erasure before the first row": {(*side).eraseTitle, true, false, 0},
		"an erasure in the history":       {(*side).eraseTitle, true, false, 130},
		"a catch-up":                      {(*side).restrictNote, false, false, 30},
		"a first sync without renewals":   {(*side).eraseTitle, true, true, 30},
		"a catch-up without renewals":     {(*side).restrictNote, false, true, 30},
	} {
		t.Run(name, func(t *testing.T) {
			l, laptop, node := beginConfidentialSnapshot(t, c.isFirstSync)
			node.onMessage = func(m session.Message) {
				if hello, isHello := m.(*session.Hello); isHello && c.refusesRenewal {
					hello.AcceptsRenewal, hello.AcceptsPreviews = false, false
				}
			}
			l.run(time.Hour, func() bool { return l.ends[1].Status().Live && l.snapshotRows >= c.afterRows })
			c.erase(node.side, t)
			l.forbidConfidential(t)
			if l.run(4*time.Second, nil); !l.ends[0].Status().Behind {
				t.Fatal("the transfer ended too early")
			}
			if committed := laptop.committedNote(t); committed != nil {
				assertNotConfidential(t, record.EncodeState(committed))
			}
			l.assertConverges(t)
			rows := node.committedRows(t)
			if c.isFirstSync && !reflect.DeepEqual(laptop.committedRows(t), rows) {
				t.Error("the rows differ")
			}
			if !c.refusesRenewal && l.snapshotRows > len(rows) {
				t.Errorf("%d rows were sent for a snapshot of %d", l.snapshotRows, len(rows))
			}
		})
	}
}

func TestAFirstSyncFinishesAmidErasuresAndDisconnections(t *testing.T) {
	l, laptop, node := beginConfidentialSnapshot(t, true)
	for round := 0; !l.isImported(); round++ {
		if round == 10 {
			t.Fatalf("the import has not finished after %d rows", l.snapshotRows)
		}
		node.rename(t, record.ID{0, 1}, "changed behind the transfer")
		node.renameNote(t)
		node.eraseTitle(t)
		l.run(5*time.Second, nil)
		l.drop()
		l.connect()
		l.run(3*time.Second, nil)
	}
	if l.assertConverges(t); !reflect.DeepEqual(laptop.committedRows(t), node.committedRows(t)) {
		t.Error("the rows differ")
	}
}

func TestALargeAmendmentNeitherDelaysTicketsNorStartsOver(t *testing.T) {
	l, laptop, node := beginConfidentialSnapshot(t, true)
	isPastLog := false // only then do further commits amend what was sent
	laptop.onMessage = func(m session.Message) {
		snapshot, isSnapshot := m.(*session.Snapshot)
		isPastLog = isPastLog || isSnapshot && strings.HasPrefix(string(snapshot.Chunk.Last), "H")
	}
	l.run(time.Hour, func() bool { return isPastLog })
	for batch := range byte(6) {
		node.importNotes(t, 20+batch)
	}
	for round := byte(0); round < 3; round++ {
		node.renameNote(t)
		node.eraseTitle(t)
		l.run(5*time.Second, nil)
		node.append(t, titledNote(record.ID{2, round}, "urgent"))
		node.evaluate(t)
		l.assertGoesAhead(t, laptop, record.ID{2, round}, "urgent")
		l.drop()
		l.forbidConfidential(t)
		l.connect()
	}
	isResumed := false // the node's background purge can renew the snapshot once more, after the amendment has ended
	node.onMessage = func(m session.Message) {
		if want, isWant := m.(*session.SnapshotWant); isWant {
			if isResumed = isResumed || want.Unamended > 0; len(want.After) == 0 || !isResumed {
				t.Errorf("the amendment did not resume: %+v", want)
			}
		}
	}
	if l.assertConverges(t); !reflect.DeepEqual(laptop.committedRows(t), node.committedRows(t)) {
		t.Error("the rows differ")
	}
}

func TestAnInterruptedImportWaitsForItsNodeBeforeItTakesADesktopsSnapshot(t *testing.T) {
	l, _, node := beginConfidentialSnapshot(t, true)
	l.run(5*time.Second, nil)
	l.drop()
	node.node, l.snapshotRows = false, 0
	l.connect()
	if l.run(time.Minute, nil); l.snapshotRows > 0 {
		t.Error("the import did not wait")
	}
	l.run(2*time.Minute, nil)
	l.assertConverges(t)
}

func TestAnEditThatARenewedSnapshotContainsIsShownOnce(t *testing.T) {
	l, laptop, node := beginConfidentialSnapshot(t, true)
	id := record.ID{0, 1}
	l.awaitRecord(t, laptop, id)
	laptop.rename(t, id, "mine")
	l.run(time.Minute, func() bool { return node.store.PendingCount() > 0 })
	node.rename(t, id, "final")
	node.evaluate(t)
	l.assertGoesAhead(t, laptop, id, "final")
	node.eraseTitle(t)
	l.run(4*time.Second, nil)
	if title := laptop.view(t, id).Fields["title"]; l.isImported() || len(title.Values) != 1 {
		t.Errorf("during the import, the title is %+v", title)
	}
	l.assertConverges(t)
}

func TestACatchUpShowsProgressBeforeItsRecordsArrive(t *testing.T) {
	l, _, node := beginConfidentialSnapshot(t, false)
	half := len(node.committedRows(t)) / 2
	l.run(time.Hour, func() bool { return l.snapshotRows >= half })
	if s := l.ends[0].Status().Spaces[0]; s.ImportedRecords < s.TotalRecords*2/5 || s.ImportedRecords > s.TotalRecords*4/5 {
		t.Errorf("after half of the rows, the progress is %d of %d", s.ImportedRecords, s.TotalRecords)
	}
}

func TestNewRecordsGoAheadOfTheSmallestReplacingSnapshot(t *testing.T) {
	l := newSimulatedLink(t, slowRate, mobileLatency, 1)
	laptop, node := l.laptop, l.peers[0]
	node.node = true
	node.append(t, note())
	node.evaluate(t)
	l.connect()
	l.run(time.Minute, nil)
	l.drop()
	node.renameNote(t)
	node.eraseTitle(t)
	l.connect()
	l.run(time.Minute, func() bool { return l.ends[1].Status().Live })
	node.append(t, titledNote(record.ID{2}, "new"))
	node.evaluate(t)
	if l.awaitRecord(t, laptop, record.ID{2}); l.snapshotRows > 0 {
		t.Error("the record waited for the snapshot")
	}
	l.assertConverges(t)
}

func TestASnapshotResumesWhereverAnErasureFallsAroundADisconnection(t *testing.T) {
	for _, steps := range []string{
		"erase wait purge drop", "drop erase purge", "erase send drop", "erase send drop erase", "erase wait purge wait drop",
	} {
		for _, isFirstSync := range []bool{true, false} {
			l, laptop, node := beginConfidentialSnapshot(t, isFirstSync)
			l.run(time.Hour, func() bool { return l.snapshotRows >= 40 })
			for step := range strings.FieldsSeq(steps) {
				switch step {
				case "erase":
					node.rename(t, record.ID{0, 1}, "changed behind the transfer")
					node.renameNote(t)
					node.eraseTitle(t)
				case "purge":
					noError(t, node.store.Purge(t.Context()))
				case "send":
					l.run(700*time.Millisecond, nil)
				case "wait":
					l.run(3*time.Second, nil)
				case "drop":
					l.drop()
				}
			}
			l.forbidConfidential(t)
			l.connect()
			l.assertConverges(t)
			rows := node.committedRows(t)
			if l.snapshotRows > len(rows) || isFirstSync && !reflect.DeepEqual(laptop.committedRows(t), rows) {
				t.Errorf("%s (first sync: %v): %d rows were sent for %d, or they differ", steps, isFirstSync, l.snapshotRows, len(rows))
			}
		}
	}
}
