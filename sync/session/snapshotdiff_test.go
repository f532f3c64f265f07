package session_test

import (
	"reflect"
	"strings"
	"testing"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/sync/session"
)

// addNotes commits notes with titles of a kilobyte, fifty to an edit. batch makes their ids unique.
func (s *side) addNotes(t *testing.T, batch byte, edits int) {
	t.Helper()
	for edit := range edits {
		draft := editOf()
		for n := range 50 {
			id := record.ID{byte(n), byte(edit), batch}
			draft.Mutations = append(draft.Mutations, record.Mutation{Op: record.OpCreate, Record: id, Kind: "note"},
				record.Mutation{Op: record.OpSet, Record: id, Field: "title", Value: record.Text(strings.Repeat("x", 1000))})
		}
		s.append(t, draft)
	}
	s.evaluate(t)
}

// newSyncedSite is newSyncedNote with about 4 MB of other rows.
func newSyncedSite(t *testing.T) (laptop, node *side) {
	t.Helper()
	laptop, node = newSyncedNote(t)
	node.addNotes(t, 1, 20)
	syncStores(t, laptop, node, -1)
	return laptop, node
}

func (s *side) renameNote(t *testing.T) {
	s.append(t, editOf(s.committedNote(t).SetMutation("title", record.Text(confidential+" in May"))))
	s.evaluate(t)
}

func (s *side) restrictNote(t *testing.T) {
	s.append(t, editOf(s.committedNote(t).SetMutation(record.FieldRestrictedTo, record.Ref(record.ID{9}))))
	s.evaluate(t)
	s.vacateNote(t)
}

func (s *side) eraseTitle(t *testing.T) {
	draft := editOf(record.Mutation{Op: record.OpRedact, Record: record.ID{1}, Field: "title"})
	draft.Action = record.ActionRedact
	s.append(t, draft)
	s.evaluate(t)
}

func (s *side) reopen(t *testing.T) {
	noError(t, s.store.Close())
	reopened, err := store.Open(t.Context(), store.Config{Dir: s.dir, Device: s.signer})
	noError(t, err)
	s.store = reopened
}

func (s *side) trimWholeLog(t *testing.T) {
	noError(t, s.store.TrimLog(t.Context(), record.Organisation, 1<<20))
}

func (s *side) committedRows(t *testing.T) []store.Row {
	snapshot, err := s.store.SnapshotSpace(t.Context(), record.Organisation, 1<<20)
	noError(t, err)
	defer snapshot.Close()
	chunk, err := snapshot.Next(nil, 1<<30)
	noError(t, err)
	return chunk.Rows
}

// catchUpBytes syncs, checks that the sides have the same rows and that erased text was neither sent nor kept, and returns the traffic.
// intercept sees each message after it has been encoded and decoded.
func catchUpBytes(t *testing.T, laptop, node *side, intercept func(session.Message)) (total int) {
	t.Helper()
	laptop.onMessage = func(m session.Message) {
		assertNotConfidential(t, m)
		frame, err := session.Encode(m)
		noError(t, err)
		decoded, err := session.Decode(frame)
		noError(t, err)
		reflect.ValueOf(m).Elem().Set(reflect.ValueOf(decoded).Elem())
		total += len(frame)
		intercept(m)
	}
	node.onMessage = laptop.onMessage
	syncStores(t, laptop, node, -1)
	assertEqualStores(t, laptop, node)
	rows := laptop.committedRows(t)
	assertNotConfidential(t, rows)
	if !reflect.DeepEqual(rows, node.committedRows(t)) {
		t.Error("the rows differ")
	}
	t.Logf("%d bytes", total)
	return total
}

func TestCatchingUpAcrossAnErasureCostsWhatWasMissed(t *testing.T) {
	for name, missed := range map[string][]func(*side, *testing.T){
		"an edit and a restriction":    {(*side).renameNote, (*side).restrictNote},
		"a restriction and a restart":  {(*side).restrictNote, (*side).reopen},
		"an edit and an erasure":       {(*side).renameNote, (*side).eraseTitle},
		"an erasure and a trimmed log": {(*side).eraseTitle, (*side).trimWholeLog},
	} {
		t.Run(name, func(t *testing.T) {
			laptop, node := newSyncedSite(t)
			for _, step := range missed {
				step(node, t)
			}
			if total := catchUpBytes(t, laptop, node, func(session.Message) {}); total > 32<<10 {
				t.Errorf("catching up took %d bytes", total)
			}
		})
	}
}

func TestAllRowsAreSentWithoutAUsableSketch(t *testing.T) {
	for name, intercept := range map[string]func(session.Message){
		"no sketch is asked for": func(m session.Message) {
			if offer, ok := m.(*session.SnapshotOffer); ok {
				offer.SketchCells = 0
			}
		},
		"no sketch suffices": func(m session.Message) {
			if part, ok := m.(*session.SketchPart); ok {
				part.Bytes[0]++
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			laptop, node := newSyncedSite(t)
			node.renameNote(t)
			node.restrictNote(t)
			if total := catchUpBytes(t, laptop, node, intercept); total < 4e6 {
				t.Errorf("only %d bytes were sent", total)
			}
		})
	}
}

func TestALargeDifferenceResumesAndGetsALargerSketch(t *testing.T) {
	laptop, node := newSyncedSite(t)
	node.renameNote(t)
	node.restrictNote(t)
	node.addNotes(t, 2, 5)
	for most := 1; syncStores(t, laptop, node, most)[session.KindSnapshot] < 2; most++ { // the first chunk has no rows
	}
	resumed := 0
	total := catchUpBytes(t, laptop, node, func(m session.Message) {
		if want, ok := m.(*session.SnapshotWant); ok && len(want.After) > 0 {
			resumed++
		}
	})
	if resumed < 2 || total > 15e5 {
		t.Errorf("%d resuming sketches and %d bytes", resumed, total)
	}
}

func TestALargeSpaceIsComparedInSeveralSteps(t *testing.T) {
	laptop, node := newSyncedNote(t)
	node.addNotes(t, 1, 80)
	syncStores(t, laptop, node, -1)
	node.renameNote(t)
	node.eraseTitle(t)
	pauses, chunks, burst, longestBurst := 0, 0, 0, 0
	total := catchUpBytes(t, laptop, node, func(m session.Message) {
		if want, ok := m.(*session.SnapshotWant); ok && want.IsReading {
			pauses++
		}
		if m.Kind() != session.KindSnapshot {
			burst = 0
			return
		}
		chunks, burst, longestBurst = chunks+1, burst+1, max(longestBurst, burst+1)
	})
	if pauses == 0 || longestBurst == chunks || total > 32<<10 {
		t.Errorf("%d pauses, %d of %d chunks at once, %d bytes", pauses, longestBurst, chunks, total)
	}
}
