package node

import (
	"log/slog"
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

func addProposal(w *pipeline, of record.Incarnation, edits ...uint64) *proposal {
	f := &proposal{pipeline: w, done: true, plan: &Plan{Sequences: map[record.Incarnation]uint64{of: edits[len(edits)-1]}}}
	f.plan.Entry.Edits = make([]record.Sealed, len(edits))
	f.plan.Entry.Outcomes = make([][]byte, len(edits))
	w.proposals = append(w.proposals, f)
	return f
}

// An invalid entry is narrowed down to one edit, which becomes poison. If even that is rejected, only its device is blocked.
func TestAnEntryThatEveryReplicaRefuses(t *testing.T) {
	w := &pipeline{node: &Node{cfg: Config{Log: slog.New(slog.DiscardHandler)}}}
	of := record.Incarnation{Number: 1}
	refused := applyResult{err: fault.New(fault.Invalid, "test", i18n.Verbatim("It does not fit."))}
	land := func(v applyResult, edits ...uint64) {
		f := addProposal(w, of, edits...)
		f.result = v
		w.complete(f)
		if len(w.proposals) != 0 || w.broken {
			t.Fatalf("the lane is not free: %+v", w)
		}
	}
	land(refused, 1, 2, 3)
	if w.isolating != 3 {
		t.Fatalf("%d edits go alone", w.isolating)
	}
	land(applyResult{applied: true}, 1)
	if w.isolating != 2 {
		t.Fatalf("%d edits go alone", w.isolating)
	}
	land(refused, 2)
	if w.poisoned[record.EditID{Incarnation: of, Sequence: 2}] == "" || len(w.poisoned) != 1 {
		t.Fatalf("condemned are %v", w.poisoned)
	}
	land(refused, 2)
	if !w.blocked[of] {
		t.Fatal("the device is not left out")
	}
}

// Proposals leave the pipeline in order. Otherwise an earlier one would hide the states of a later one that had already left.
func TestProposalsCompleteInOrder(t *testing.T) {
	w := &pipeline{node: &Node{cfg: Config{Log: slog.New(slog.DiscardHandler)}}}
	of := record.Incarnation{Number: 1}
	first, second := addProposal(w, of, 1), addProposal(w, of, 2)
	first.done = false
	second.result = applyResult{applied: true}
	w.complete(second)
	if len(w.proposals) != 2 {
		t.Fatal("the later one left first")
	}
	first.done, first.result = true, applyResult{applied: true}
	w.complete(first)
	if len(w.proposals) != 0 || w.broken {
		t.Fatal("they did not leave")
	}
	first, second = addProposal(w, of, 3), addProposal(w, of, 4)
	second.done = false
	w.complete(first)
	if !w.broken {
		t.Fatal("something is planned on an entry that was refused")
	}
}
