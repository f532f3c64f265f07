//holdfast:serial

package module_test

import (
	"testing"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/desktest"
)

func TestRescoringAnAcceptedRiskReopensTheDecision(t *testing.T) {
	h := desktest.New(t)
	id := h.MustCreate(desktest.Admin, "risk", map[string]record.Value{
		"title": record.Text("Flood"), "likelihood": record.Text("1"), "risk_impact": record.Text("2"), "owner": record.Ref(desktest.Ana),
		"review_on": record.Instant(clock.At(h.Clock.AddDate(1, 0, 0))), "decision_reason": record.Text("Unlikely"),
	})
	h.MustCreate(desktest.Admin, "risk_alternative", map[string]record.Value{
		"title": record.Text("Move upstairs"), "of_risk": record.Ref(id),
	})
	accept := func(before ...record.Mutation) {
		t.Helper()
		step := record.Mutation{Op: record.OpTransition, Field: "status", Value: record.Text("accepted")}
		_, err := h.Edit(t.Context(), desktest.Admin, desk.Intent{Record: id, Mutations: append(before, step)})
		desktest.Must(t, err)
	}
	accept(h.States[id].SetMutation("risk_impact", record.Text("3")))
	h.Force("b", desktest.Ben, id, "edit", h.States[id].SetMutation("title", record.Text("Flood in the cellar")))
	h.Force("b", desktest.Ben, id, desk.ActionImport, h.States[id].SetMutation("likelihood", record.Text("5")))
	h.Expect(record.Parked, "forbidden")
	if got := h.Status(id); got != "accepted" {
		t.Fatalf("the risk is %s, want accepted", got)
	}
	h.Force("b", desktest.Ben, id, "edit", h.States[id].SetMutation("likelihood", record.Text("5")))
	if got := h.Status(id); got != "identified" {
		t.Errorf("the rescored risk is %s, want identified", got)
	}

	seen := h.States[id]
	h.Force("b", desktest.Ben, id, "edit", seen.SetMutation("risk_impact", record.Text("5")))
	h.Tentative = map[record.ID]*record.State{id: seen} // Ana accepts offline what she saw
	accept()
	h.Expect(record.Parked, "judged_changed")
}

func TestPostponingOrHandingOverAnAcceptedRiskReopensTheDecision(t *testing.T) {
	h := desktest.New(t)
	for field, value := range map[string]record.Value{
		"review_on": record.Instant(clock.At(h.Clock.AddDate(9, 0, 0))), "owner": record.Ref(desktest.Ben),
	} {
		id := h.MustCreate(desktest.Admin, "risk", map[string]record.Value{
			"title": record.Text("Flood"), "likelihood": record.Text("1"), "risk_impact": record.Text("2"),
			"owner": record.Ref(desktest.Ana), "review_on": record.Instant(clock.At(h.Clock.AddDate(1, 0, 0))),
			"decision_reason": record.Text("Unlikely"),
		})
		h.MustCreate(desktest.Admin, "risk_alternative", map[string]record.Value{
			"title": record.Text("Move upstairs"), "of_risk": record.Ref(id),
		})
		h.MustEdit(desktest.Admin, id, record.Mutation{Op: record.OpTransition, Field: "status", Value: record.Text("accepted")})
		h.Force("a", desktest.Ana, id, "edit", h.States[id].SetMutation("review_on", record.Instant(clock.At(h.Clock.AddDate(2, 0, 0)))))
		h.Force("b", desktest.Ben, id, desk.ActionImport, h.States[id].SetMutation(field, value))
		h.Expect(record.Parked, "forbidden")
		if got := h.Status(id); got != "accepted" {
			t.Fatalf("after an edit by the person who accepted it, the risk is %s", got)
		}
		h.Force("b", desktest.Ben, id, "edit", h.States[id].SetMutation(field, value))
		if got := h.Status(id); got != "identified" {
			t.Errorf("after a technician changed %s, the risk is %s, want identified", field, got)
		}
	}
}

func TestAControlTestAndAFindingBelongToTheirAuthor(t *testing.T) {
	h := desktest.New(t)
	today := record.Instant(clock.At(h.Clock))
	control := h.MustCreate(desktest.Admin, "control", map[string]record.Value{"title": record.Text("Backup")})
	test := h.MustCreate(desktest.Admin, "evidence", map[string]record.Value{
		"title": record.Text("Restore"), "of_control": record.Ref(control), "test_result": record.Text("failed"), "tested_on": today,
	})
	audit := h.MustCreate(desktest.Admin, "audit", map[string]record.Value{
		"title": record.Text("2026"), "audited_from": today, "audited_until": today,
	})
	finding := h.MustCreate(desktest.Admin, "finding", map[string]record.Value{
		"title": record.Text("No restores"), "of_audit": record.Ref(audit), "finding_grade": record.Text("major"),
	})
	for _, m := range []record.Mutation{
		h.States[test].SetMutation("test_result", record.Text("passed")),
		h.States[test].SetMutation("tested_on", record.Instant(clock.At(h.Clock.AddDate(-1, 0, 0)))),
		h.States[test].SetMutation("of_control", record.Ref(audit)),
		{Op: record.OpArchive, Record: test},
		h.States[finding].SetMutation("finding_grade", record.Text("observation")),
		{Op: record.OpArchive, Record: finding},
		h.States[finding].SetMutation("of_control", record.Ref(control)),
		h.States[finding].SetMutation("title", record.Text("All fine")),
		h.States[test].SetMutation("title", record.Text("All fine")),
		{Op: record.OpText, Record: finding, Field: "description", Value: record.Text("All fine")},
		{Op: record.OpText, Record: test, Field: "description", Value: record.Text("All fine")},
	} {
		for _, action := range []string{"edit", desk.ActionImport} {
			h.Force("b", desktest.Ben, m.Record, action, m)
			h.Expect(record.Parked, "forbidden")
		}
	}
	h.Force("b", desktest.Ben, finding, "edit", h.States[finding].SetMutation("remedy", record.Text("Monthly restores")))
	h.Expect(record.Applied, "")
	h.Force("a", desktest.Ana, test, "edit", h.States[test].SetMutation("test_result", record.Text("passed")))
	h.Expect(record.Applied, "")
}

func TestNobodyAcknowledgesAPolicyForAnotherPerson(t *testing.T) {
	h := desktest.New(t)
	id := h.MustCreate(desktest.Admin, "policy", map[string]record.Value{"title": record.Text("Passwords")})
	reading := record.Named(map[string]record.Value{"version": record.Ref(id)})
	h.Force("b", desktest.Ben, id, "edit", record.Mutation{
		Op: record.OpAppend, Field: "readings", Item: uuid.New(), Value: reading, By: desktest.Ana,
	})
	h.Expect(record.Parked, "not_author")
}
