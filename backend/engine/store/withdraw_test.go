package store

import (
	"context"
	"slices"
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
)

// raiseGeneration starts a new generation at the store's current commit.
func raiseGeneration(t testing.TB, s *Store, generation uint64) {
	t.Helper()
	at := s.Frontier(lyon)
	applied, err := s.Apply(context.Background(), record.Entry{
		Format: record.FormatVersion, Space: lyon, Generation: generation, EvaluatedAt: at.Commit, Before: at.Chain,
	}, RaftPosition{})
	must(t, err)
	if !applied {
		t.Fatal("the generation was not raised")
	}
}

func importLaterGeneration(t *testing.T, from, to *Store, common uint64) {
	t.Helper()
	snapshot, err := from.SnapshotSpace(t.Context(), lyon, 100)
	must(t, err)
	defer snapshot.Close()
	in, err := to.ReplaceSpace(t.Context(), snapshot.Frontier(), common)
	must(t, err)
	finishImport(t, snapshot, in)
}

// commitWithNumber commits a store's tentative edits and assigns a number to the records that they create.
func commitWithNumber(t testing.TB, s *Store, number string) {
	t.Helper()
	entry := decide(t, s, s.Pending(lyon))
	for i := range entry.Outcomes {
		var o record.Outcome
		must(t, record.Decode(entry.Outcomes[i], &o))
		o.Writes = append(o.Writes, record.Write{Record: o.Writes[0].Record, Field: record.FieldNumber, State: &record.Field{
			Rule:   record.RuleNumber,
			Values: []record.Held{{Origin: record.Origin{Edit: o.Edit, At: o.Effective}, Value: record.Text(number)}},
		}})
		raw, err := record.Encode(o)
		must(t, err)
		entry.Outcomes[i] = raw
	}
	applied, err := s.Apply(t.Context(), entry, RaftPosition{})
	must(t, err)
	if !applied {
		t.Fatal("the entry was refused")
	}
}

// twoHistories returns two stores with 20 commits in common. ahead has three more from the old cluster, its own and a third device's.
// survivor started a new generation and committed another edit there.
func twoHistories(t *testing.T) (ahead, survivor *Store, ids []record.ID, keys []signer) {
	t.Helper()
	keys = []signer{newSigner("A"), newSigner("B"), newSigner("C")}
	ahead, survivor = newStoreOf(t, keys[0]), newStoreOf(t, keys[1])
	third := newStoreOf(t, keys[2])
	commitRecords(t, ahead, 20)
	copyCommits(t, ahead, survivor)
	copyCommits(t, ahead, third)
	for i, s := range []*Store{ahead, third, ahead} {
		ids = append(ids, newID())
		_, err := s.Append(t.Context(), draftOf(ids[i], true, "Seen by the ones ahead"))
		must(t, err)
		if s == third {
			sendAll(t, third, ahead, keys...)
		}
		commitWithNumber(t, ahead, "INC-LYO-0002"+string(rune('1'+i)))
	}
	_, err := ahead.Append(t.Context(), draftOf(ids[0], false, "Still pending"))
	must(t, err)
	raiseGeneration(t, survivor, 2<<32)
	_, err = survivor.Append(t.Context(), draftOf(newID(), true, "Agreed by the new group"))
	must(t, err)
	commitAll(t, survivor)
	return ahead, survivor, ids, keys
}

func TestWithdrawnEditsBecomeTentativeUnderTheirIDs(t *testing.T) {
	ahead, survivor, ids, keys := twoHistories(t)
	before := ahead.Frontier(lyon)
	var committed []record.EditID
	commits, err := ahead.Commits(lyon, 21, 1<<20)
	must(t, err)
	for _, c := range commits {
		var o record.Outcome
		must(t, record.Decode(c.Outcome, &o))
		committed = append(committed, o.Edit)
	}
	importLaterGeneration(t, survivor, ahead, 20)
	if at := ahead.Frontier(lyon); at != survivor.Frontier(lyon) || at == before {
		t.Fatalf("it stands at %+v, the new group at %+v", at, survivor.Frontier(lyon))
	}
	if ahead.PendingCount() != 4 || titleOf(t, ahead, ids[0]) != "Still pending" || titleOf(t, ahead, ids[1]) == "" {
		t.Fatalf("%d edits are pending", ahead.PendingCount())
	}
	for _, id := range committed {
		if _, found := ahead.PendingEdit(id); !found {
			t.Errorf("the withdrawn edit %s is not offered again", id)
		}
		if o, decided := ahead.Outcome(id); decided {
			t.Errorf("the withdrawn edit %s still has the outcome %+v", id, o)
		}
	}
	numbers, err := ahead.WithdrawnNumbers()
	must(t, err)
	for i, id := range ids {
		want := "INC-LYO-0002" + string(rune('1'+i))
		if !slices.ContainsFunc(numbers, func(w WithdrawnNumber) bool { return w.Record == id && w.Number == want }) {
			t.Errorf("the number %s of %s is forgotten: %+v", want, id, numbers)
		}
	}
	must(t, ahead.ForgetWithdrawn(t.Context(), numbers[0]))
	if left, err := ahead.WithdrawnNumbers(); err != nil || len(left) != len(numbers)-1 {
		t.Errorf("%d numbers are left, %v", len(left), err)
	}
	sendAll(t, ahead, survivor, keys...)
	commitAll(t, survivor)
	copyCommits(t, survivor, ahead)
	if ahead.Frontier(lyon) != survivor.Frontier(lyon) || ahead.PendingCount() != 0 || survivor.Frontier(lyon).Commit != 25 {
		t.Errorf("%+v with %d pending, against %+v", ahead.Frontier(lyon), ahead.PendingCount(), survivor.Frontier(lyon))
	}
	wantNoFindings(t, ahead)
	wantNoStagedRows(t, ahead)
}

func TestWithdrawnEditsOutliveARestart(t *testing.T) {
	ahead, survivor, ids, keys := twoHistories(t)
	importLaterGeneration(t, survivor, ahead, 20)
	must(t, ahead.Close())
	again, err := Open(t.Context(), Config{Dir: ahead.cfg.Dir, Device: keys[0]})
	must(t, err)
	defer func() { must(t, again.Close()) }()
	if again.PendingCount() != 4 || again.Frontier(lyon) != survivor.Frontier(lyon) || titleOf(t, again, ids[2]) == "" {
		t.Errorf("%d edits are pending at %+v", again.PendingCount(), again.Frontier(lyon))
	}
	wantNoFindings(t, again)
}

func TestOnlyALaterGenerationWithdraws(t *testing.T) {
	ahead, survivor, _, _ := twoHistories(t)
	front := ahead.Frontier(lyon)
	for _, generation := range []uint64{0, front.Generation} {
		f := survivor.Frontier(lyon)
		f.Generation = generation
		if _, err := ahead.ReplaceSpace(t.Context(), f, 20); !fault.Is(err, fault.Conflict) {
			t.Errorf("generation %d: %v", generation, err)
		}
	}
	if ahead.Frontier(lyon) != front {
		t.Error("a refused replacement changed something")
	}
}

func TestASpaceThatNobodyKeptIsWithdrawnWhole(t *testing.T) {
	s := newStoreOf(t, newSigner("A"))
	ids := commitRecords(t, s, 30)
	digest := s.Frontier(lyon).Digest
	must(t, s.WithdrawSpace(t.Context(), lyon))
	if s.Frontier(lyon).Commit != 0 || s.PendingIn(lyon) != 30 || titleOf(t, s, ids[7]) == "" {
		t.Fatalf("%+v with %d pending", s.Frontier(lyon), s.PendingIn(lyon))
	}
	commitAll(t, s)
	if s.Frontier(lyon).Digest != digest {
		t.Error("committed anew, the records are others")
	}
	must(t, s.TrimLog(t.Context(), lyon, 10))
	if err := s.WithdrawSpace(t.Context(), lyon); !fault.Is(err, Trimmed) || s.Frontier(lyon).Commit != 30 {
		t.Errorf("with a trimmed log: %v", err)
	}
	wantNoFindings(t, s)
}

// The new cluster may already have the record under another number. Users who saw the old number must still find it.
func TestAWithdrawnNumberIsKeptForARecreatedRecord(t *testing.T) {
	ahead, survivor, ids, keys := twoHistories(t)
	sendAll(t, ahead, survivor, keys...)
	old := survivor.Frontier(lyon).Commit
	commits, err := ahead.Commits(lyon, 21, 1<<20)
	must(t, err)
	for _, c := range commits {
		_, err := survivor.Receive(t.Context(), keysOf(keys...), lyon, []record.Sealed{c.Sealed})
		must(t, err)
	}
	commitWithNumber(t, survivor, "INC-LYO-00030")
	if survivor.Frontier(lyon).Commit == old {
		t.Fatal("the new group has decided nothing anew")
	}
	importLaterGeneration(t, survivor, ahead, 20)
	numbers, err := ahead.WithdrawnNumbers()
	must(t, err)
	for i, id := range ids {
		want := "INC-LYO-0002" + string(rune('1'+i))
		if !slices.ContainsFunc(numbers, func(w WithdrawnNumber) bool { return w.Record == id && w.Number == want }) {
			t.Errorf("the number %s of %s is forgotten: %+v", want, id, numbers)
		}
	}
}

// Two clusters committed different forks of a cloned device. Edits that descend from the withdrawn fork are quarantined with it,
// committed or not, instead of waiting forever.
func TestDescendantsOfAWithdrawnForkAreQuarantined(t *testing.T) {
	keys := []signer{newSigner("A"), newSigner("N"), newSigner("M")}
	a, a2 := clonedStores(t, keys[0])
	ahead, survivor := newStoreOf(t, keys[1]), newStoreOf(t, keys[2])
	sendAll(t, a, ahead, keys...)
	commitAll(t, ahead)
	copyCommits(t, ahead, survivor)
	for _, title := range []string{"Parts here", "Agreed behind it"} {
		_, err := a2.Append(t.Context(), draftOf(newID(), true, title))
		must(t, err)
	}
	sendAll(t, a2, ahead, keys...)
	commitAll(t, ahead)
	_, err := a2.Append(t.Context(), draftOf(newID(), true, "Not agreed yet"))
	must(t, err)
	sendAll(t, a2, ahead, keys...)
	if ahead.PendingCount() != 1 {
		t.Fatalf("%d edits are pending", ahead.PendingCount())
	}
	raiseGeneration(t, survivor, 2<<32)
	_, err = a.Append(t.Context(), draftOf(newID(), true, "The other continuation"))
	must(t, err)
	sendAll(t, a, survivor, keys...)
	commitAll(t, survivor)
	importLaterGeneration(t, survivor, ahead, 1)
	aside, err := ahead.Quarantine(t.Context())
	must(t, err)
	if ahead.PendingCount() != 0 || len(aside) != 3 {
		t.Errorf("%d edits wait and %d are set aside", ahead.PendingCount(), len(aside))
	}
	wantNoFindings(t, ahead)
}

// A node restored from an old copy commits other edits under old commit numbers, and its recovery then wrongly reports those as common.
func TestCommitsWronglyReportedAsCommonAreWithdrawnToo(t *testing.T) {
	ahead, survivor, ids, keys := twoHistories(t)
	importLaterGeneration(t, survivor, ahead, 22)
	numbers, err := ahead.WithdrawnNumbers()
	must(t, err)
	if ahead.PendingCount() != 4 || len(numbers) != 3 {
		t.Fatalf("%d edits are tentative, and these numbers are remembered: %v", ahead.PendingCount(), numbers)
	}
	sendAll(t, ahead, survivor, keys...)
	commitAll(t, survivor)
	for _, id := range ids {
		if state, err := survivor.Committed(id); state == nil {
			t.Errorf("%s is lost: %v", id, err)
		}
	}
}

// A device that learns of an erasure from a snapshot has its earlier commits twice: in the snapshot's log, and as its own copies.
func TestAnEditThatFollowsAnErasureIsWithdrawnOnlyOnce(t *testing.T) {
	author, leader, survivor := newStoreOf(t, newSigner("A")), newStoreOf(t, newSigner("N")), newStoreOf(t, newSigner("M"))
	erased, next := newID(), newID()
	save := func(s *Store, draft record.Draft, others ...*Store) {
		t.Helper()
		_, err := s.Append(t.Context(), draft)
		must(t, err)
		evaluateAndApply(t, s, others...)
	}
	save(author, draftOf(newID(), true, "In the backup"), leader, survivor)
	save(author, draftOf(erased, true, pastedPassword), leader)
	save(author, draftOf(next, true, "Printer"), leader)
	save(leader, record.Draft{
		Space: lyon, Action: record.ActionRedact,
		Mutations: []record.Mutation{{Op: record.OpRedact, Record: erased, Field: "title", Value: record.Text("A password was pasted.")}},
	})
	transferSpace(t, leader, author, 1<<20)
	raiseGeneration(t, survivor, 2<<32)

	importLaterGeneration(t, survivor, author, 1)
	must(t, author.Settle(t.Context()))
	for at, id := range []record.ID{erased, next} {
		edits := slices.DeleteFunc(slices.Clone(author.PendingOf(id)), func(e *record.Edit) bool { return e.Action == record.ActionRedact })
		if len(edits) != 1 || edits[0].ID.Sequence != uint64(at+1) {
			t.Errorf("record %d has %d tentative edits, want one at that place in a new incarnation", at+1, len(edits))
		}
	}
	if title := titleOf(t, author, erased); title != record.Removed {
		t.Errorf("the erased title is %q", title)
	}
}

// Only the last edit of a batch is signed, so the earlier ones cannot be resubmitted once it has been erased.
func TestABatchWhoseEndWasErasedDoesNotStayTentative(t *testing.T) {
	author, witness, survivor := newStoreOf(t, newSigner("A")), newStoreOf(t, newSigner("W")), newStoreOf(t, newSigner("M"))
	first, erased := newID(), newID()
	_, err := author.Append(t.Context(), draftOf(newID(), true, "In the backup"))
	must(t, err)
	evaluateAndApply(t, author, witness, survivor)
	_, err = author.Append(t.Context(), draftOf(first, true, "Printer"), draftOf(erased, true, pastedPassword))
	must(t, err)
	evaluateAndApply(t, author, witness)
	_, err = author.Append(t.Context(), record.Draft{
		Space: lyon, Action: record.ActionRedact,
		Mutations: []record.Mutation{{Op: record.OpRedact, Record: erased, Field: "title", Value: record.Text("A password was pasted.")}},
	})
	must(t, err)
	evaluateAndApply(t, author, witness)
	raiseGeneration(t, survivor, 2<<32)

	importLaterGeneration(t, survivor, witness, 1)
	quarantined, err := witness.Quarantine(t.Context())
	must(t, err)
	if witness.PendingCount() != 0 || len(quarantined) != 2 || !quarantined[0].FollowsErasure {
		t.Errorf("another device has %d tentative edits, and the quarantine %+v", witness.PendingCount(), quarantined)
	}
	importLaterGeneration(t, survivor, author, 1)
	must(t, author.Settle(t.Context()))
	if edits := author.PendingOf(first); len(edits) != 1 || edits[0].ID.Sequence != 1 {
		t.Errorf("the author has %d tentative edits of the record, want one in a new incarnation", len(edits))
	}
}
