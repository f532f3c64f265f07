package session_test

import (
	"bytes"
	"testing"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/sync/session"
)

const confidential = "Dismissal of Eva"

// derivingRules permits every edit, and adds its mutations as consequences.
type derivingRules []record.Mutation

func (derivingRules) Permit(record.Reader, *record.Edit) *record.Reason { return nil }
func (derivingRules) Transition(record.Reader, *record.State, *record.Edit, *record.Mutation) *record.Reason {
	return nil
}
func (r derivingRules) Consequences(record.Reader, *record.Edit, map[record.ID]*record.State) []record.Mutation {
	return r
}

var restrictableNotes = record.Catalogue{{Name: "note", Title: "title", Fields: []record.Definition{
	{Name: "title", Rule: record.RuleRegister, Type: record.TypeText},
	{Name: "minutes", Rule: record.RuleCounter, Type: record.TypeInteger},
	{Name: record.FieldRestrictedTo, Rule: record.RuleRegister, Type: record.TypeRef},
}}}

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func editOf(mutations ...record.Mutation) record.Draft {
	return record.Draft{Space: record.Organisation, Action: "edit", Mutations: mutations}
}

// committedNote returns the record that note creates.
func (s *side) committedNote(t *testing.T) *record.State {
	t.Helper()
	state, err := s.store.CommittedIn(record.Organisation, record.ID{1})
	noError(t, err)
	return state
}

// evaluate commits each tentative edit in an entry of its own, with the derived mutations.
func (s *side) evaluate(t *testing.T, derived ...record.Mutation) {
	t.Helper()
	for _, e := range s.store.Pending(record.Organisation) {
		if result := s.commit(t, e, derived...); result != record.Applied {
			t.Fatal(result)
		}
	}
}

// commit decides one edit, and returns the result.
func (s *side) commit(t *testing.T, e *record.Edit, derived ...record.Mutation) record.Result {
	t.Helper()
	o, _, err := record.Evaluate(s.store, derivingRules(derived), restrictableNotes, e, e.Time)
	if e.IsVacating() {
		o, _, err = record.Vacate(s.store, s.committedNote(t), nil, e, e.Time)
	}
	noError(t, err)
	at := s.store.Frontier(e.Space)
	if o.Commit = at.Commit + 1; o.Redacts != nil {
		noError(t, s.store.PlanRedaction(t.Context(), e.Space, o.Redacts))
	}
	raw, err := record.Encode(o)
	noError(t, err)
	applied, err := s.store.Apply(t.Context(), record.Entry{
		Format: record.EntryFormat, Space: e.Space, EvaluatedAt: at.Commit, Time: e.Time, Edits: []record.Sealed{e.Sealed},
		Outcomes: [][]byte{raw},
	}, store.RaftPosition{})
	if err != nil || !applied || o.Reason != nil {
		t.Fatal(applied, err, o.Result, o.Reason)
	}
	return o.Result
}

// vacateNote erases the note as the leader does after a transfer.
func (s *side) vacateNote(t *testing.T) {
	t.Helper()
	left := s.committedNote(t)
	for _, field := range left.FieldsToVacate() {
		s.append(t, record.VacateDraft(left, field, record.LeavingFiles{}, nil))
		s.evaluate(t)
	}
	noError(t, s.store.Purge(t.Context()))
}

// newSyncedNote returns a laptop and a node that both have a note with a confidential title.
func newSyncedNote(t *testing.T) (laptop, node *side) {
	t.Helper()
	laptop, node = newSide(t, "A"), newSide(t, "N")
	node.node = true
	draft := note()
	draft.Mutations[1].Value = record.Text(confidential)
	node.append(t, draft)
	node.evaluate(t)
	syncStores(t, laptop, node, -1)
	return laptop, node
}

func assertNotConfidential(t *testing.T, value any) {
	t.Helper()
	raw, err := record.Encode(value)
	if err != nil || bytes.Contains(raw, []byte(confidential)) {
		t.Errorf("%T holds erased text (%v)", value, err)
	}
}

func TestAMissedRestrictionNeedsASnapshotOnlyIfContentWasMissedToo(t *testing.T) {
	for content, snapshots := range map[string]int{"nowhere": 0, "before": 1, "in the edit": 1, "in the outcome": 1, "after": 1} {
		t.Run(content, func(t *testing.T) {
			laptop, node := newSyncedNote(t)
			restrict := node.committedNote(t).SetMutation(record.FieldRestrictedTo, record.Ref(record.ID{9}))
			rename := node.committedNote(t).SetMutation("title", record.Text(confidential+" in May"))
			switch content {
			case "nowhere":
				node.append(t, editOf(restrict))
			case "before":
				node.append(t, editOf(rename), editOf(restrict))
			case "in the edit":
				node.append(t, editOf(restrict, rename))
			case "in the outcome":
				node.append(t, editOf(restrict))
				node.evaluate(t, rename)
			case "after":
				node.append(t, editOf(restrict), editOf(rename))
			}
			node.evaluate(t)
			node.vacateNote(t)

			laptop.onMessage = func(m session.Message) { assertNotConfidential(t, m) }
			said := syncStores(t, laptop, node, -1)
			if said[session.KindSnapshotOffer] != snapshots || said[session.KindPreview] > snapshots {
				t.Errorf("want %d snapshots and no more previews, got the messages %v", snapshots, said)
			}
			assertEqualStores(t, laptop, node)
			for _, s := range []*side{laptop, node} {
				log, err := s.store.CommitsWithRedacted(record.Organisation, 1, 1<<20)
				noError(t, err)
				assertNotConfidential(t, log)
				assertNotConfidential(t, record.EncodeState(s.committedNote(t)))
				if !log[1].Redacted {
					t.Error("the missed commit is still in the log")
				}
				if findings, err := s.store.Verify(t.Context()); err != nil || len(findings) > 0 {
					t.Error(findings, err)
				}
			}
		})
	}
}

func TestOwnEditsAreSentDuringASnapshotUnlessTheyWereErased(t *testing.T) {
	laptop, node := newSyncedNote(t)
	laptop.append(t, editOf(laptop.committedNote(t).SetMutation("title", record.Text(confidential+" in May"))))
	syncStores(t, laptop, node, -1)
	node.evaluate(t)
	node.vacateNote(t)
	laptop.append(t, editOf(record.Mutation{Op: record.OpCreate, Record: record.ID{2}, Kind: "note"}))

	node.onMessage = func(m session.Message) { assertNotConfidential(t, m) }
	laptop.onMessage = func(m session.Message) {
		if m.Kind() == session.KindSnapshot {
			node.evaluate(t)
		}
	}
	syncStores(t, laptop, node, -1)
	assertEqualStores(t, laptop, node)
	if created, err := laptop.store.Committed(record.ID{2}); err != nil || created == nil || laptop.store.PendingCount() != 0 {
		t.Errorf("the new record was not committed during the snapshot (%v)", err)
	}
}
