package offlinetest

import (
	"maps"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/desk/offline"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/desktest"
)

// One person changes the status of a record of any kind, while another archives it or, if it is a ticket, merges it.
func TestNoDecisionIsHiddenByAMergeOrAnArchiving(t *testing.T) {
	o := newOffice(t)
	for _, kind := range o.Kinds() {
		if _, hasWorkflow := o.Workflow(kind.Name); hasWorkflow {
			t.Run(kind.Name, func(t *testing.T) {
				o.T = t
				rapid.Check(t, func(r *rapid.T) {
					o.reset()
					o.checkRetirement(r, o.create(r, &kind))
				})
			})
		}
	}
}

func (o *office) checkRetirement(r *rapid.T, s subject) {
	worker, colleague, retirement := o.laptops[0], o.laptops[1], record.Mutation{Op: record.OpArchive}
	if _, isTicket := s.kind.Field("merged_into"); isTicket && rapid.IntRange(0, 3).Draw(r, "way") < 3 {
		retirement = o.States[s.id].SetMutation("merged_into", record.Ref(o.NewIncident().ID))
	}
	if _, ok := o.changeStatus(r, worker, s); ok && rapid.Bool().Draw(r, "both know an earlier change") {
		o.reconnect(worker.tentative)
	}
	worker.takeEdits()
	intent := desk.Intent{Record: s.id, Mutations: []record.Mutation{retirement}}
	if _, refused := colleague.Edit(o.T.Context(), colleague.actor, intent); refused != nil {
		return // some records cannot be archived
	}
	want := 0
	for range rapid.IntRange(0, 3).Draw(r, "steps") {
		if a, ok := o.changeStatus(r, worker, s); ok && (!s.isStart(a) || retirement.Op == record.OpArchive) {
			want = 1
		}
	}
	edits, before := [][]*record.Edit{worker.takeEdits(), colleague.takeEdits()}, o.States
	for first := range edits {
		o.States = maps.Clone(before)
		if parked, _ := o.reconnect(edits[first]); len(parked) > 0 {
			return // the leader refuses it for a reason of its own
		}
		parked, conflicts := o.reconnect(edits[1-first])
		if len(parked) == 0 {
			conflicts = len(s.kind.ConflictedFields(o.States[s.id]))
		}
		if conflicts != want {
			r.Fatalf("there are %d conflicts with %s first, want %d", conflicts, o.laptops[first].name, want)
		}
		if len(parked) == 0 || retirement.Op == record.OpArchive {
			continue
		}
		author := o.laptops[1-first]
		_, err := offline.Retry(o.T.Context(), author.Desk, author.actor, parked)
		if author == colleague && approvals.IsOrder(o.Harness.Desk, o.States[s.id]) {
			if err == nil {
				r.Fatal("a request that was submitted for approval meanwhile is merged into an incident")
			}
			continue
		}
		if err != nil {
			r.Fatal(err)
		}
		settled := o.commitAll(r, author.takeEdits())
		isMerged := len(o.States[s.id].Shown("merged_into")) > 0
		if isMerged != (author == colleague) || !slices.Contains(settled, parked[0].ID) {
			r.Fatalf("after applying %s's action, it is merged: %t", author.name, isMerged)
		}
	}
}

func TestAVoteOnARequestThatWasMergedMeanwhileIsParked(t *testing.T) {
	h := desktest.WithApprovers(t, "2")
	id := h.NewFormRequest()
	offline := h.States[id]
	repeated := h.NewFormRequest()
	h.MustEdit(desktest.Admin, repeated, h.States[repeated].SetMutation("service", offline.Shown("service")))
	h.MustEdit(desktest.Admin, id, offline.SetMutation("merged_into", record.Ref(repeated)))
	h.Tentative = map[record.ID]*record.State{id: offline}
	desktest.Must(t, h.CastVote("d", desktest.Dora, id, false, "Too expensive"))
	h.Expect(record.Parked, string(approvals.RoundClosed))
}
