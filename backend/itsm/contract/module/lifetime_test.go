package module_test

import (
	"testing"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/contract"
	"holdfast/backend/itsm/desktest"
	"holdfast/backend/service/approval"
	"holdfast/backend/service/sla"
)

func dateValue(year int, month time.Month, day int) record.Value {
	return record.Instant(clock.At(time.Date(year, month, day, 0, 0, 0, 0, time.UTC)))
}

// newContract creates a contract with a supplier.
func newContract(h *desktest.Harness, fields map[string]record.Value) record.ID {
	h.T.Helper()
	from, err := h.Create(h.T.Context(), desktest.Admin, desk.Creation{
		Kind: "supplier", Fields: map[string]record.Value{"title": record.Text("Brightline")},
	})
	if err != nil {
		h.T.Fatal(err)
	}
	all := map[string]record.Value{"title": record.Text("Care"), "supplier": record.Ref(from.ID), "owner": record.Ref(desktest.Ana)}
	for field, value := range fields {
		all[field] = value
	}
	state, err := h.Create(h.T.Context(), desktest.Admin, desk.Creation{Kind: "contract", Fields: all})
	if err != nil {
		h.T.Fatal(err)
	}
	h.Expect(record.Applied, "")
	return state.ID
}

// advanceDaily advances the clock to an instant, with a leader that checks a record every day, and returns how many edits that caused.
func advanceDaily(h *desktest.Harness, id record.ID, until time.Time) (edits int) {
	h.T.Helper()
	for ; !h.Clock.After(until); h.Clock = h.Clock.Add(24 * time.Hour) {
		for {
			draft, due, _ := h.TimedEdit(h, h.States[id], h.Clock)
			if !due {
				break
			}
			edits++
			for range 2 { // another leader proposes the same
				if _, err := h.Append(h.T.Context(), draft); err != nil {
					h.T.Fatal(err)
				}
				h.Expect(record.Applied, "")
			}
		}
	}
	return edits
}

func dateIn(h *desktest.Harness, id record.ID, field string) string {
	value := h.States[id].Shown(field)
	if len(value) == 0 {
		return ""
	}
	return sla.DateOf(value.AsInstant().Time()).String()
}

func TestAContractStartsAndExpiresAutomatically(t *testing.T) {
	h := desktest.New(t)
	h.Clock = time.Date(2026, 3, 2, 9, 0, 0, 0, time.UTC)
	id := newContract(h, map[string]record.Value{
		"start": dateValue(
			2026,
			3,
			10,
		), "end": dateValue(2026, 5, 31), "notice": record.Integer(1), "price": record.Integer(8900), "price_period": record.Text("month"),
	})
	if notice, yearly := dateIn(h, id, "notice_until"),
		h.States[id].Shown("yearly_cost").AsInteger(); notice != "2026-04-30" || yearly != 106800 {
		t.Errorf("notice until %s, %d a year; want 2026-04-30 and 1068.00", notice, yearly)
	}
	h.ForceTransition(id, contract.Draft, contract.Review)
	if edits := advanceDaily(h, id, time.Date(2026, 3, 9, 9, 0, 0, 0, time.UTC)); edits != 0 {
		t.Errorf("%d edits before anybody has approved it", edits)
	}
	h.ForceTransition(id, contract.Review, contract.Approved)
	h.Expect(record.Applied, "")
	for _, one := range []struct {
		until  time.Time
		status string
	}{
		{time.Date(2026, 3, 9, 23, 0, 0, 0, time.UTC), contract.Approved},
		{time.Date(2026, 3, 10, 12, 0, 0, 0, time.UTC), contract.Active},
		{time.Date(2026, 5, 31, 12, 0, 0, 0, time.UTC), contract.Active},
		{time.Date(2026, 6, 1, 12, 0, 0, 0, time.UTC), contract.Expired},
	} {
		if advanceDaily(h, id, one.until); h.Status(id) != one.status {
			t.Errorf("on %v it is %s, want %s", one.until, h.Status(id), one.status)
		}
	}
}

func TestAContractRenewsUntilSomebodyGivesNotice(t *testing.T) {
	h := desktest.New(t)
	h.Clock = time.Date(2026, 3, 2, 9, 0, 0, 0, time.UTC)
	terms := map[string]record.Value{
		"start": dateValue(2025, 2, 10), "notice": record.Integer(6), "notice_unit": record.Text("weeks"),
		"renewal": record.Text("quarter"),
	}
	id := newContract(h, terms)
	h.ForceTransition(id, contract.Draft, contract.Review)
	h.ForceTransition(id, contract.Review, contract.Approved)
	if edits := advanceDaily(h, id, time.Date(2026, 3, 3, 9, 0, 0, 0, time.UTC)); edits != 2 || dateIn(h, id, "end") != "2026-06-30" ||
		dateIn(h, id, "notice_until") != "2026-05-19" {
		t.Errorf("after %d edits it ends on %s, notice until %s", edits, dateIn(h, id, "end"), dateIn(h, id, "notice_until"))
	}
	advanceDaily(h, id, time.Date(2026, 5, 21, 9, 0, 0, 0, time.UTC))
	if end := dateIn(h, id, "end"); end != "2026-09-30" {
		t.Errorf("two days after the last one for notice it ends on %s", end)
	}
	h.MustEdit(desktest.Admin, id, record.Mutation{Op: record.OpSet, Field: "notice_given_on", Value: dateValue(2026, 5, 22)})
	advanceDaily(h, id, time.Date(2026, 10, 2, 9, 0, 0, 0, time.UTC))
	if h.Status(id) != contract.Expired || dateIn(h, id, "end") != "2026-09-30" {
		t.Errorf("after notice was given it is %s and ends on %s", h.Status(id), dateIn(h, id, "end"))
	}
}

func TestAContractWithASuccessorDoesNotRenew(t *testing.T) {
	h := desktest.New(t)
	h.Clock = time.Date(2026, 3, 2, 9, 0, 0, 0, time.UTC)
	terms := map[string]record.Value{
		"start": dateValue(2026, 1, 1), "end": dateValue(2026, 6, 30), "renewal": record.Text("year"), "notice": record.Integer(1),
	}
	old, next := newContract(h, terms), newContract(h, map[string]record.Value{"start": dateValue(2026, 7, 1)})
	h.MustEdit(desktest.Admin, next, record.Mutation{
		Op: record.OpAdd, Field: "links", Value: record.Link{As: link.Renews, To: old}.Value(),
	})
	for _, id := range []record.ID{old, next} {
		h.ForceTransition(id, contract.Draft, contract.Review)
		h.ForceTransition(id, contract.Review, contract.Approved)
	}
	advanceDaily(h, old, time.Date(2026, 7, 2, 9, 0, 0, 0, time.UTC))
	if h.Status(old) != contract.Expired || dateIn(h, old, "end") != "2026-06-30" {
		t.Errorf("it is %s and ends on %s", h.Status(old), dateIn(h, old, "end"))
	}
}

func TestAnExpensiveContractNeedsSeveralApprovers(t *testing.T) {
	h := desktest.WithApprovers(t, "all")
	h.Rules.Approvals = map[string]*approval.Policy{"contract": {Groups: []approval.GroupRule{
		{Label: "Buyers", People: []string{"c"}}, {Label: "Board", People: []string{"d"}, CostAbove: 100000},
	}}}
	for price, deciders := range map[int64]int{9000: 2, 8000: 1} {
		id := newContract(h, map[string]record.Value{
			"start": dateValue(2026, 3, 10), "price": record.Integer(price), "price_period": record.Text("month"),
		})
		h.ExpectApproval(id, contract.Draft, 0)
		h.ForceTransition(id, contract.Draft, contract.Review)
		h.ExpectApproval(id, contract.Review, deciders)
		if err := h.CastVote("c", desktest.Cleo, id, true, ""); err != nil {
			t.Fatal(err)
		}
		if deciders == 2 {
			h.ExpectApproval(id, contract.Review, 1)
			if err := h.CastVote("d", desktest.Dora, id, false, "Too dear"); err != nil {
				t.Fatal(err)
			}
			h.ExpectApproval(id, contract.Rejected, 0)
			continue
		}
		h.ExpectApproval(id, contract.Approved, 0)
	}
}
