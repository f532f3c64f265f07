package session_test

import (
	"crypto/ed25519"
	"slices"
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/sync/generation"
	"holdfast/sync/session"
	"holdfast/sync/session/memory"
)

// recoverableReplica is a store together with the recoveries that it knows.
type recoverableReplica struct {
	*side
	book       *generation.History
	generation uint64 // of the Raft cluster that it is a member of
}

func authoritySigns(message []byte) []byte { return ed25519.Sign(memory.Key("authority"), message) }

func authoritySigned(message, signature []byte) bool {
	return ed25519.Verify(memory.Key("authority").Public().(ed25519.PublicKey), message, signature)
}

func newRecoverableReplica(t *testing.T, name string) *recoverableReplica {
	t.Helper()
	r := &recoverableReplica{side: newSide(t, name)}
	var err error
	if r.book, err = generation.OpenHistory(r.store, "acme", authoritySigned, nil); err != nil {
		t.Fatal(err)
	}
	return r
}

// recover makes a store the first node of a new generation, as holdfast recover does.
func (r *recoverableReplica) recover(t *testing.T, salt uint32) {
	t.Helper()
	front := r.store.Frontier(record.Organisation)
	s := generation.Statement{Cluster: "acme", Generation: generation.After(max(front.Generation, 1), salt), Founder: r.signer.ID()}
	if front.Commit > 0 {
		s.Bases = []generation.Base{{Space: record.Organisation, Generation: front.Generation, Commit: front.Commit, Chain: front.Chain}}
	}
	raw, err := s.Sign(authoritySigns)
	if err == nil {
		err = r.book.Learn(t.Context(), [][]byte{raw})
	}
	if err != nil {
		t.Fatal(err)
	}
	r.node, r.generation = true, s.Generation
	entry := record.Entry{Format: record.FormatVersion, Space: record.Organisation, Generation: s.Generation, EvaluatedAt: front.Commit}
	if applied, err := r.store.Apply(t.Context(), entry, store.RaftPosition{}); front.Commit > 0 && (err != nil || !applied) {
		t.Fatal(applied, err)
	}
}

// commitPending commits the tentative edits in the store's generation.
func (r *recoverableReplica) commitPending(t *testing.T) {
	t.Helper()
	front := r.store.Frontier(record.Organisation)
	entry := record.Entry{
		Format:      record.FormatVersion,
		Space:       record.Organisation,
		EvaluatedAt: front.Commit,
		Time:        1,
		Generation:  max(front.Generation, r.generation, 1),
	}
	for i, e := range r.store.Pending(record.Organisation) {
		o, err := record.Encode(&record.Outcome{
			Edit: e.ID, Hash: e.Sealed.Hash(), Commit: front.Commit + uint64(i) + 1, Result: record.Applied,
		})
		if err != nil {
			t.Fatal(err)
		}
		entry.Edits, entry.Outcomes = append(entry.Edits, e.Sealed), append(entry.Outcomes, o)
	}
	if applied, err := r.store.Apply(t.Context(), entry, store.RaftPosition{}); err != nil || !applied {
		t.Fatal(applied, err)
	}
}

// syncPair syncs two replicas completely and returns how each session ended.
func syncPair(t *testing.T, a, b *recoverableReplica) (aErr, bErr error) {
	t.Helper()
	roster := memory.NewRoster(
		memory.Key("A").Public().(ed25519.PublicKey),
		memory.Key("B").Public().(ed25519.PublicKey),
		memory.Key("C").Public().(ed25519.PublicKey),
	)
	sides := [2]*recoverableReplica{a, b}
	for i, s := range sides {
		peer := sides[1-i]
		s.session = session.New(session.Config{
			Self: s.signer.ID(), Cluster: "acme", Spaces: []record.Space{record.Organisation}, Devices: roster,
			Snapshots: session.SnapshotsOf(s.store), Trusted: peer.node, CommitsFromRaft: s.node, Generation: s.generation,
			Generations: s.book,
		}, s.store)
	}
	type parcel struct {
		to int
		m  session.Message
	}
	var queue []parcel
	send := func(to int, messages []session.Message) {
		for _, m := range messages {
			queue = append(queue, parcel{to, m})
		}
	}
	send(1, a.session.Start())
	send(0, b.session.Start())
	var errs [2]error
	for ; len(queue) > 0; queue = queue[1:] {
		p := queue[0]
		if sides[p.to].session.IsOver() {
			continue
		}
		answers, err := sides[p.to].session.Step(t.Context(), p.m)
		errs[p.to] = err
		send(1-p.to, answers)
	}
	return errs[0], errs[1]
}

func mustSync(t *testing.T, a, b *recoverableReplica) {
	t.Helper()
	if aErr, bErr := syncPair(t, a, b); aErr != nil || bErr != nil {
		t.Fatal(aErr, bErr)
	}
}

func (r *recoverableReplica) frontier() record.Frontier { return r.store.Frontier(record.Organisation) }

// splitHistories returns a node, a desktop that saw one commit more than a third device, and that third device, which then recovered
// the cluster on its own and continued.
func splitHistories(t *testing.T) (node, ahead, survivor *recoverableReplica) {
	t.Helper()
	node, ahead, survivor = newRecoverableReplica(t, "A"), newRecoverableReplica(t, "B"), newRecoverableReplica(t, "C")
	node.node = true
	node.append(t, note(), note())
	node.commitPending(t)
	mustSync(t, node, survivor)
	node.append(t, note())
	node.commitPending(t)
	mustSync(t, node, ahead)
	survivor.append(t, note())
	survivor.recover(t, 7)
	survivor.commitPending(t)
	return node, ahead, survivor
}

func TestAbandonedCommitsReturnAsEdits(t *testing.T) {
	_, ahead, survivor := splitHistories(t)
	ahead.append(t, note())
	was := ahead.frontier()
	mustSync(t, ahead, survivor)
	if ahead.frontier() != survivor.frontier() || ahead.frontier() == was || survivor.store.PendingCount() != 2 ||
		ahead.store.PendingCount() != 2 {
		t.Fatalf(
			"%+v with %d pending, the new group %+v with %d", ahead.frontier(), ahead.store.PendingCount(), survivor.frontier(),
			survivor.store.PendingCount(),
		)
	}
	survivor.commitPending(t)
	mustSync(t, ahead, survivor)
	if ahead.frontier() != survivor.frontier() || ahead.store.PendingCount() != 0 || survivor.frontier().Commit != 5 ||
		!ahead.session.Status().Covered {
		t.Fatalf("%+v with %d pending, the new group %+v", ahead.frontier(), ahead.store.PendingCount(), survivor.frontier())
	}
	for _, r := range []*recoverableReplica{ahead, survivor} {
		if findings, err := r.store.Verify(t.Context()); err != nil || len(findings) > 0 {
			t.Fatal(findings, err)
		}
	}
}

func TestReplicaAtRecoveryBaseContinues(t *testing.T) {
	_, _, survivor := splitHistories(t)
	exact := newRecoverableReplica(t, "B")
	mustSync(t, exact, survivor)
	if exact.frontier() != survivor.frontier() {
		t.Fatalf("a fresh device stands at %+v, the group at %+v", exact.frontier(), survivor.frontier())
	}
	// The first generation's last commit is the second's base: no copy of the whole state is needed.
	second := newRecoverableReplica(t, "A")
	mustSync(t, exact, second)
	second.recover(t, 9)
	second.commitPending(t)
	mustSync(t, second, exact)
	if exact.frontier() != second.frontier() || generation.Name(exact.frontier().Generation) != "3-00000009" {
		t.Fatalf("%+v against %+v", exact.frontier(), second.frontier())
	}
}

func TestMemberOfReplacedClusterStepsDown(t *testing.T) {
	node, _, survivor := splitHistories(t)
	was, other := node.frontier(), survivor.frontier()
	nodeErr, survivorErr := syncPair(t, node, survivor)
	if !fault.Is(nodeErr, session.CodeGenerationBehind) || survivorErr == nil {
		t.Fatal(nodeErr, survivorErr)
	}
	if node.frontier() != was || survivor.frontier() != other || node.book.Generation() != survivor.generation {
		t.Fatal("a member of the old group changed its state, or did not hear of the recovery")
	}
	// Having stepped down, it is an ordinary replica and hands over what the new Raft cluster lacks.
	node.node = false
	mustSync(t, node, survivor)
	survivor.commitPending(t)
	mustSync(t, node, survivor)
	if node.frontier() != survivor.frontier() || node.store.PendingCount() != 0 || survivor.frontier().Commit != 4 {
		t.Fatalf("%+v with %d pending, the new group %+v", node.frontier(), node.store.PendingCount(), survivor.frontier())
	}
}

func TestDesktopSnapshotDoesNotReplaceCommits(t *testing.T) {
	_, ahead, survivor := splitHistories(t)
	survivor.node, survivor.generation = false, 0
	was := ahead.frontier()
	mustSync(t, ahead, survivor)
	if ahead.frontier() != was || ahead.session.Status().Covered {
		t.Fatalf("it stands at %+v by a desktop's word", ahead.frontier())
	}
}

func TestConcurrentRecoveriesConverge(t *testing.T) {
	_, ahead, survivor := splitHistories(t)
	ahead.append(t, note())
	ahead.recover(t, 3)
	ahead.commitPending(t)
	aheadErr, _ := syncPair(t, ahead, survivor)
	if !fault.Is(aheadErr, session.CodeGenerationBehind) {
		t.Fatal(aheadErr)
	}
	ahead.node, ahead.generation = false, 0
	mustSync(t, ahead, survivor)
	survivor.commitPending(t)
	mustSync(t, ahead, survivor)
	if ahead.frontier() != survivor.frontier() || survivor.frontier().Commit != 5 || ahead.store.PendingCount() != 0 {
		t.Fatalf("%+v with %d pending against %+v", ahead.frontier(), ahead.store.PendingCount(), survivor.frontier())
	}
}

func TestUnsignedRecoveriesAreRejected(t *testing.T) {
	a, b := newRecoverableReplica(t, "A"), newRecoverableReplica(t, "B")
	a.append(t, note())
	forged, err := generation.Statement{Cluster: "acme", Generation: generation.After(1, 1), Founder: b.signer.ID()}.
		Sign(func(message []byte) []byte { return ed25519.Sign(memory.Key("B"), message) })
	if err != nil {
		t.Fatal(err)
	}
	hello := &session.Hello{
		Protocol: session.Range{From: 1, To: 1}, Format: session.Range{From: 1, To: 1}, Device: b.signer.ID(), Cluster: "acme",
		Generations: [][]byte{forged},
	}
	s := session.New(session.Config{Self: a.signer.ID(), Cluster: "acme", Devices: memory.NewRoster(), Generations: a.book}, a.store)
	s.Start()
	if _, err := s.Step(t.Context(), hello); !fault.Is(err, generation.Unproven) || a.book.Generation() != 0 {
		t.Fatal(err)
	}
}

func TestSpaceMissingAfterRecoveryIsResubmitted(t *testing.T) {
	_, ahead, _ := splitHistories(t)
	fresh := newRecoverableReplica(t, "C2")
	fresh.recover(t, 7)
	mustSync(t, ahead, fresh)
	if ahead.frontier().Commit != 0 || ahead.store.PendingCount() != 3 || fresh.store.PendingCount() != 3 {
		t.Fatalf(
			"%+v with %d pending; the new group has %d pending", ahead.frontier(), ahead.store.PendingCount(), fresh.store.PendingCount(),
		)
	}
	fresh.commitPending(t)
	mustSync(t, ahead, fresh)
	if ahead.frontier() != fresh.frontier() || fresh.frontier().Commit != 3 {
		t.Fatalf("%+v against %+v", ahead.frontier(), fresh.frontier())
	}
}

// A replica that is behind a recovery's base, and lacks commits that were trimmed, imports a snapshot.
func TestReplicaBehindRecoveryAndTrimmedLogImportsSnapshot(t *testing.T) {
	node, behind, survivor := newRecoverableReplica(t, "A"), newRecoverableReplica(t, "B"), newRecoverableReplica(t, "C")
	node.node = true
	node.append(t, note())
	node.commitPending(t)
	mustSync(t, node, behind)
	node.append(t, note(), note())
	node.commitPending(t)
	mustSync(t, node, survivor)
	survivor.append(t, note())
	survivor.recover(t, 7)
	survivor.commitPending(t)
	if err := survivor.store.TrimLog(t.Context(), record.Organisation, 4); err != nil {
		t.Fatal(err)
	}
	behind.append(t, note())
	mustSync(t, behind, survivor)
	survivor.commitPending(t)
	mustSync(t, behind, survivor)
	if behind.frontier() != survivor.frontier() || survivor.frontier().Commit != 5 || behind.store.PendingCount() != 0 {
		t.Fatalf("%+v with %d pending, the new group %+v", behind.frontier(), behind.store.PendingCount(), survivor.frontier())
	}
}

func TestEverySessionReportsReplacedState(t *testing.T) {
	_, ahead, survivor := splitHistories(t)
	bystander := newRecoverableReplica(t, "A")
	mustSync(t, bystander, survivor)
	mustSync(t, ahead, bystander)
	waiting, was := ahead.session, ahead.frontier()
	mustSync(t, ahead, survivor)
	if ahead.frontier() == was || ahead.frontier().Commit != was.Commit {
		t.Fatalf("the test needs another history under the same number: %+v, %+v", was, ahead.frontier())
	}
	said, err := waiting.Poll(t.Context())
	tells := func(m session.Message) bool {
		progress, is := m.(*session.Progress)
		return is && len(progress.Positions) == 1 && progress.Positions[0].Frontier == ahead.frontier()
	}
	if err != nil || !slices.ContainsFunc(said, tells) {
		t.Errorf("the other session says %+v, %v", said, err)
	}
}
