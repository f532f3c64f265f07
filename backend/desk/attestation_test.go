package desk_test

import (
	"testing"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/ticket"
)

func TestOnlyTheRequesterChangesTheirRating(t *testing.T) {
	b := newBench(t)
	id := b.incident().ID // Ana is its requester
	rate := func(device string, author, by record.ID, mark int64) {
		b.force(device, author, id, "survey", record.Mutation{
			Op: record.OpAppend, Field: ticket.FieldRatings, Item: uuid.New(), Value: (&ticket.Rating{Mark: mark}).Value(), By: by,
		})
	}
	rate("b", ben, ana, 5)
	b.expect(record.Parked, "not_author")
	for mark := range int64(2) { // he takes it down on the phone, and corrects a slip
		rate("b", ben, ben, 4+mark)
		b.expect(record.Applied, "")
	}
	rate("a", ana, ana, 1)
	b.expect(record.Applied, "")
	rate("b", ben, ben, 5)
	b.expect(record.Parked, "forbidden")
	b.force("b", ben, id, "edit", b.committed[id].Setting("caller", record.Ref(ben)))
	rate("b", ben, ben, 5)
	b.expect(record.Parked, "forbidden")
	if rating, _ := ticket.RatingOn(b.committed[id]); rating.Mark != 1 {
		t.Errorf("the rating is %d, want the requester's 1", rating.Mark)
	}
}

func TestRescoringAnAcceptedRiskReopensTheDecision(t *testing.T) {
	b := newBench(t)
	id := b.create(admin, "risk", map[string]record.Value{
		"title": record.Text("Flood"), "likelihood": record.Text("1"), "risk_impact": record.Text("2"), "owner": record.Ref(ana),
		"review_on": record.Instant(clock.At(b.now.AddDate(1, 0, 0))), "decision_reason": record.Text("Unlikely"),
	})
	b.create(admin, "risk_alternative", map[string]record.Value{"title": record.Text("Move upstairs"), "of_risk": record.Ref(id)})
	accept := func(before ...record.Mutation) {
		t.Helper()
		step := record.Mutation{Op: record.OpTransition, Field: "status", Value: record.Text("accepted")}
		_, err := b.Change(t.Context(), admin, desk.Intent{Record: id, Mutations: append(before, step)})
		must(t, err)
	}
	accept(b.committed[id].Setting("risk_impact", record.Text("3")))
	b.force("b", ben, id, "edit", b.committed[id].Setting("title", record.Text("Flood in the cellar")))
	b.force("b", ben, id, desk.ActionImport, b.committed[id].Setting("likelihood", record.Text("5")))
	b.expect(record.Parked, "forbidden")
	if got := b.status(id); got != "accepted" {
		t.Fatalf("the risk is %s, want accepted", got)
	}
	b.force("b", ben, id, "edit", b.committed[id].Setting("likelihood", record.Text("5")))
	if got := b.status(id); got != "identified" {
		t.Errorf("the rescored risk is %s, want identified", got)
	}

	seen := b.committed[id]
	b.force("b", ben, id, "edit", seen.Setting("risk_impact", record.Text("5")))
	b.folded = map[record.ID]*record.State{id: seen} // Ana accepts offline what she saw
	accept()
	b.expect(record.Parked, "judged_changed")
}

func TestPostponingOrHandingOverAnAcceptedRiskReopensTheDecision(t *testing.T) {
	b := newBench(t)
	for field, value := range map[string]record.Value{"review_on": record.Instant(clock.At(b.now.AddDate(9, 0, 0))), "owner": record.Ref(ben)} {
		id := b.create(admin, "risk", map[string]record.Value{
			"title": record.Text("Flood"), "likelihood": record.Text("1"), "risk_impact": record.Text("2"), "owner": record.Ref(ana),
			"review_on": record.Instant(clock.At(b.now.AddDate(1, 0, 0))), "decision_reason": record.Text("Unlikely"),
		})
		b.create(admin, "risk_alternative", map[string]record.Value{"title": record.Text("Move upstairs"), "of_risk": record.Ref(id)})
		b.change(admin, id, record.Mutation{Op: record.OpTransition, Field: "status", Value: record.Text("accepted")})
		b.force("a", ana, id, "edit", b.committed[id].Setting("review_on", record.Instant(clock.At(b.now.AddDate(2, 0, 0)))))
		b.force("b", ben, id, desk.ActionImport, b.committed[id].Setting(field, value))
		b.expect(record.Parked, "forbidden")
		if got := b.status(id); got != "accepted" {
			t.Fatalf("after an edit by the person who accepted it, the risk is %s", got)
		}
		b.force("b", ben, id, "edit", b.committed[id].Setting(field, value))
		if got := b.status(id); got != "identified" {
			t.Errorf("after a technician changed %s, the risk is %s, want identified", field, got)
		}
	}
}

func TestAControlTestAndAFindingBelongToTheirAuthor(t *testing.T) {
	b := newBench(t)
	today := record.Instant(clock.At(b.now))
	control := b.create(admin, "control", map[string]record.Value{"title": record.Text("Backup")})
	test := b.create(admin, "evidence", map[string]record.Value{
		"title": record.Text("Restore"), "of_control": record.Ref(control), "test_result": record.Text("failed"), "tested_on": today,
	})
	audit := b.create(admin, "audit", map[string]record.Value{"title": record.Text("2026"), "audited_from": today, "audited_until": today})
	finding := b.create(admin, "finding", map[string]record.Value{
		"title": record.Text("No restores"), "of_audit": record.Ref(audit), "finding_grade": record.Text("major"),
	})
	for _, m := range []record.Mutation{
		b.committed[test].Setting("test_result", record.Text("passed")),
		b.committed[test].Setting("tested_on", record.Instant(clock.At(b.now.AddDate(-1, 0, 0)))),
		b.committed[test].Setting("of_control", record.Ref(audit)),
		{Op: record.OpArchive, Record: test},
		b.committed[finding].Setting("finding_grade", record.Text("observation")),
		{Op: record.OpArchive, Record: finding},
	} {
		for _, action := range []string{"edit", desk.ActionImport} {
			b.force("b", ben, m.Record, action, m)
			b.expect(record.Parked, "forbidden")
		}
	}
	b.force("b", ben, finding, "edit", b.committed[finding].Setting("remedy", record.Text("Monthly restores")))
	b.expect(record.Applied, "")
	b.force("a", ana, test, "edit", b.committed[test].Setting("test_result", record.Text("passed")))
	b.expect(record.Applied, "")
}

func TestNobodyAcknowledgesAPolicyForAnotherPerson(t *testing.T) {
	b := newBench(t)
	id := b.create(admin, "policy", map[string]record.Value{"title": record.Text("Passwords")})
	reading := record.Named(map[string]record.Value{"version": record.Ref(id)})
	b.force("b", ben, id, "edit", record.Mutation{Op: record.OpAppend, Field: "readings", Item: uuid.New(), Value: reading, By: ana})
	b.expect(record.Parked, "not_author")
}
