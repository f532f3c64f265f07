package module_test

import (
	"strings"
	"testing"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/desktest"
	"holdfast/backend/itsm/governance"
	governanceservice "holdfast/backend/itsm/governance/service"
	"holdfast/backend/service/task"
)

func TestNobodyRecordsTheirOwnAccessGrant(t *testing.T) {
	h := desktest.New(t)
	h.Rules.Duties.AccessGrants = true
	right := h.MustCreate(desktest.Admin, governance.KindRight, map[string]record.Value{"title": record.Text("Payroll")})
	request := func(holder record.ID) record.ID {
		return h.MustCreate(desktest.Admin, governance.KindGrant, map[string]record.Value{
			governance.FieldHolder: record.Ref(holder), governance.FieldRight: record.Ref(right),
		})
	}
	approve := func(id record.ID) error {
		step := desk.TransitionTo(h.States[id], governance.Approved)
		_, err := h.Edit(t.Context(), desktest.Admin, desk.Intent{Record: id, Mutations: []record.Mutation{step}})
		return err
	}
	own := request(desktest.Ana)
	if err := approve(own); err == nil {
		t.Error("Ana may approve her own access")
	}

	bens := request(desktest.Ben)
	desktest.Must(t, approve(bens))
	granting := desk.TransitionTo(h.States[bens], governance.Granted)
	granting.With = []record.Pair{desktest.TextPair(governance.FieldGrantProof, "In the group")}
	for _, action := range []string{"edit", desk.ActionUndo, desk.ActionImport} {
		h.Force("b", desktest.Ben, bens, action, granting)
		h.Expect(record.Parked, string(desk.DutiesNotSeparated))
	}
	h.MustEdit(desktest.Admin, bens, granting)
	h.Expect(record.Applied, "")

	h.Rules.Duties.AccessGrants = false
	desktest.Must(t, approve(own))
}

func TestNobodyClosesTheTaskOfTheirOwnAccessGrant(t *testing.T) {
	h := desktest.New(t)
	h.Rules.Duties.AccessGrants = true
	right := h.MustCreate(desktest.Admin, governance.KindRight, map[string]record.Value{"title": record.Text("Payroll")})
	grant := h.MustCreate(desktest.Admin, governance.KindGrant, map[string]record.Value{
		governance.FieldHolder: record.Ref(desktest.Ben), governance.FieldRight: record.Ref(right),
	})
	h.MustEdit(desktest.Admin, grant, desk.TransitionTo(h.States[grant], governance.Approved))
	drafts, err := governanceservice.AccessEdits(h.Desk, "LYO", time.Now())
	if err != nil || len(drafts) != 1 {
		t.Fatalf("want the creation of one task, got %+v (%v)", drafts, err)
	}
	h.CommitAsLeader(drafts...)
	id := drafts[0].Mutations[0].Record

	for _, closing := range []record.Mutation{
		desk.TransitionTo(h.States[id], task.Done), desk.TransitionTo(h.States[id], task.Dropped), {Op: record.OpArchive, Record: id},
	} {
		_, err := h.Edit(t.Context(), desktest.Technician, desk.Intent{Record: id, Mutations: []record.Mutation{closing}})
		if err == nil || !strings.Contains(fault.SentenceOf(err), "your own access") {
			t.Errorf("Ben's device answers %+v with %v", closing, err)
		}
		h.Force("b", desktest.Ben, id, "edit", closing)
		h.Expect(record.Parked, string(desk.DutiesNotSeparated))
	}
	h.MustEdit(desktest.Admin, id, desk.TransitionTo(h.States[id], task.Done))
	h.Expect(record.Applied, "")

	h.Rules.Duties.AccessGrants = false
	h.MustEdit(desktest.Technician, id, desk.TransitionTo(h.States[id], task.Open))
	h.MustEdit(desktest.Technician, id, desk.TransitionTo(h.States[id], task.Done))
	h.Expect(record.Applied, "")
}

func TestGrantingAccessCompletesItsFailedTask(t *testing.T) {
	h := desktest.New(t)
	right := h.MustCreate(desktest.Admin, governance.KindRight, map[string]record.Value{"title": record.Text("Payroll")})
	grant := h.MustCreate(desktest.Admin, governance.KindGrant, map[string]record.Value{
		governance.FieldHolder: record.Ref(desktest.Ben), governance.FieldRight: record.Ref(right),
	})
	runJob := func() record.ID {
		drafts, err := governanceservice.AccessEdits(h.Desk, "LYO", time.Now())
		if err != nil || len(drafts) != 1 {
			t.Fatalf("want one edit of the task, got %+v (%v)", drafts, err)
		}
		h.CommitAsLeader(drafts...)
		return drafts[0].Mutations[0].Record
	}
	h.MustEdit(desktest.Admin, grant, desk.TransitionTo(h.States[grant], governance.Approved))
	id := runJob()
	h.MustEdit(desktest.Admin, id, desk.TransitionTo(h.States[id], task.Failed))
	granting := desk.TransitionTo(h.States[grant], governance.Granted)
	granting.With = []record.Pair{desktest.TextPair(governance.FieldGrantProof, "In the group")}
	h.MustEdit(desktest.Admin, grant, granting)
	runJob()
	if status := h.States[id].Text("status"); status != task.Done {
		t.Errorf("the task is %s", status)
	}
}
