package module_test

import (
	"testing"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/desktest"
	"holdfast/backend/itsm/governance"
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
