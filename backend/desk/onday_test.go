package desk_test

import (
	"testing"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/contract"
	"holdfast/backend/service/approval"
	"holdfast/backend/service/sla"
)

func onDay(year int, month time.Month, day int) record.Value {
	return record.Instant(clock.At(time.Date(year, month, day, 0, 0, 0, 0, time.UTC)))
}

// signed makes a contract with a supplier from a day on.
func (b *bench) signed(fields map[string]record.Value) record.ID {
	b.t.Helper()
	from, err := b.Create(b.t.Context(), admin, desk.Creation{Kind: "supplier", Fields: map[string]record.Value{"title": record.Text("Brightline")}})
	if err != nil {
		b.t.Fatal(err)
	}
	all := map[string]record.Value{"title": record.Text("Care"), "supplier": record.Ref(from.ID), "owner": record.Ref(ana)}
	for field, value := range fields {
		all[field] = value
	}
	state, err := b.Create(b.t.Context(), admin, desk.Creation{Kind: "contract", Fields: all})
	if err != nil {
		b.t.Fatal(err)
	}
	b.expect(record.Applied, "")
	return state.ID
}

// passes lets time go by until an instant, with a leader that looks every day, and gives how many edits that brought.
func (b *bench) passes(id record.ID, until time.Time) (edits int) {
	b.t.Helper()
	for ; !b.now.After(until); b.now = b.now.Add(24 * time.Hour) {
		for {
			draft, due, _ := b.Timers().Timed(b, b.committed[id], b.now)
			if !due {
				break
			}
			edits++
			for range 2 { // another leader proposes the same
				if _, err := b.Append(b.t.Context(), draft); err != nil {
					b.t.Fatal(err)
				}
				b.expect(record.Applied, "")
			}
		}
	}
	return edits
}

func (b *bench) dayOf(id record.ID, field string) string {
	value := b.committed[id].Shown(field)
	if len(value) == 0 {
		return ""
	}
	return sla.DateOf(value.AsInstant().Time()).String()
}

func TestAContractBeginsAndEndsByItself(t *testing.T) {
	b := newBench(t)
	b.now = time.Date(2026, 3, 2, 9, 0, 0, 0, time.UTC)
	id := b.signed(map[string]record.Value{
		"start": onDay(
			2026,
			3,
			10,
		), "end": onDay(2026, 5, 31), "notice": record.Integer(1), "price": record.Integer(8900), "price_period": record.Text("month"),
	})
	if notice, yearly := b.dayOf(id, "notice_until"), b.committed[id].Shown("yearly_cost").AsInteger(); notice != "2026-04-30" || yearly != 106800 {
		t.Errorf("notice until %s, %d a year; want 2026-04-30 and 1068.00", notice, yearly)
	}
	b.step(id, contract.Draft, contract.Review)
	if edits := b.passes(id, time.Date(2026, 3, 9, 9, 0, 0, 0, time.UTC)); edits != 0 {
		t.Errorf("%d edits before anybody has approved it", edits)
	}
	b.step(id, contract.Review, contract.Approved)
	b.expect(record.Applied, "")
	for _, one := range []struct {
		until  time.Time
		status string
	}{
		{time.Date(2026, 3, 9, 23, 0, 0, 0, time.UTC), contract.Approved},
		{time.Date(2026, 3, 10, 12, 0, 0, 0, time.UTC), contract.Active},
		{time.Date(2026, 5, 31, 12, 0, 0, 0, time.UTC), contract.Active},
		{time.Date(2026, 6, 1, 12, 0, 0, 0, time.UTC), contract.Expired},
	} {
		if b.passes(id, one.until); b.status(id) != one.status {
			t.Errorf("on %v it is %s, want %s", one.until, b.status(id), one.status)
		}
	}
}

func TestAContractGoesOnUntilSomebodyGivesNotice(t *testing.T) {
	b := newBench(t)
	b.now = time.Date(2026, 3, 2, 9, 0, 0, 0, time.UTC)
	terms := map[string]record.Value{
		"start": onDay(2025, 2, 10), "notice": record.Integer(6), "notice_unit": record.Text("weeks"), "renewal": record.Text("quarter"),
	}
	id := b.signed(terms)
	b.step(id, contract.Draft, contract.Review)
	b.step(id, contract.Review, contract.Approved)
	if edits := b.passes(id, time.Date(2026, 3, 3, 9, 0, 0, 0, time.UTC)); edits != 2 || b.dayOf(id, "end") != "2026-06-30" ||
		b.dayOf(id, "notice_until") != "2026-05-19" {
		t.Errorf("after %d edits it ends on %s, notice until %s", edits, b.dayOf(id, "end"), b.dayOf(id, "notice_until"))
	}
	b.passes(id, time.Date(2026, 5, 21, 9, 0, 0, 0, time.UTC))
	if end := b.dayOf(id, "end"); end != "2026-09-30" {
		t.Errorf("two days after the last one for notice it ends on %s", end)
	}
	b.change(admin, id, record.Mutation{Op: record.OpSet, Field: "notice_given_on", Value: onDay(2026, 5, 22)})
	b.passes(id, time.Date(2026, 10, 2, 9, 0, 0, 0, time.UTC))
	if b.status(id) != contract.Expired || b.dayOf(id, "end") != "2026-09-30" {
		t.Errorf("after notice was given it is %s and ends on %s", b.status(id), b.dayOf(id, "end"))
	}
}

func TestARenewedContractDoesNotGoOnBesideTheNewOne(t *testing.T) {
	b := newBench(t)
	b.now = time.Date(2026, 3, 2, 9, 0, 0, 0, time.UTC)
	terms := map[string]record.Value{"start": onDay(2026, 1, 1), "end": onDay(2026, 6, 30), "renewal": record.Text("year"), "notice": record.Integer(1)}
	old, next := b.signed(terms), b.signed(map[string]record.Value{"start": onDay(2026, 7, 1)})
	b.change(admin, next, record.Mutation{Op: record.OpAdd, Field: "links", Value: record.Link{As: link.Renews, To: old}.Value()})
	for _, id := range []record.ID{old, next} {
		b.step(id, contract.Draft, contract.Review)
		b.step(id, contract.Review, contract.Approved)
	}
	b.passes(old, time.Date(2026, 7, 2, 9, 0, 0, 0, time.UTC))
	if b.status(old) != contract.Expired || b.dayOf(old, "end") != "2026-06-30" {
		t.Errorf("it is %s and ends on %s", b.status(old), b.dayOf(old, "end"))
	}
}

func TestSeveralPeopleAgreeToAnExpensiveContract(t *testing.T) {
	b := approvers(t, "all")
	b.rules.Approvals = map[string]*approval.Policy{"contract": {Groups: []approval.Asked{
		{Label: "Buyers", People: []string{"c"}}, {Label: "Board", People: []string{"d"}, Over: 100000},
	}}}
	for price, deciders := range map[int64]int{9000: 2, 8000: 1} {
		id := b.signed(map[string]record.Value{"start": onDay(2026, 3, 10), "price": record.Integer(price), "price_period": record.Text("month")})
		b.says(id, contract.Draft, 0)
		b.step(id, contract.Draft, contract.Review)
		b.says(id, contract.Review, deciders)
		if err := b.vote("c", cleo, id, true, ""); err != nil {
			t.Fatal(err)
		}
		if deciders == 2 {
			b.says(id, contract.Review, 1)
			if err := b.vote("d", dora, id, false, "Too dear"); err != nil {
				t.Fatal(err)
			}
			b.says(id, contract.Rejected, 0)
			continue
		}
		b.says(id, contract.Approved, 0)
	}
}
