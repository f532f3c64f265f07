package desk_test

import (
	"testing"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/service/sla"
)

// clockOf gives a ticket's newest clock of a metric.
func (b *bench) clockOf(id record.ID, metric sla.Metric) sla.Clock {
	b.t.Helper()
	var found sla.Clock
	for _, c := range ticketservice.Clocks(b.Desk, b.committed[id], b.now) {
		if c.Metric == metric {
			found = c
		}
	}
	if found.Metric == "" {
		b.t.Fatalf("there is no clock of %s", metric)
	}
	return found
}

// soften lowers the priority of a ticket whose impact and urgency are both the highest.
func (b *bench) soften(id record.ID) {
	b.t.Helper()
	set := func(field, value string) record.Mutation {
		return record.Mutation{Op: record.OpSet, Field: field, Value: record.Text(value), Seen: b.committed[id].SeenIn(field)}
	}
	b.change(admin, id, set("impact", "3"), set("urgency", "3"))
	b.expect(record.Applied, "")
}

func TestAChangeOfPriorityDoesWhatThePolicySays(t *testing.T) {
	for rule, want := range map[sla.ChangeRule]time.Duration{sla.Retroactive: 4 * time.Hour, sla.Restart: 5 * time.Hour} {
		b := promising(t)
		before := b.rules.Promise
		b.rules.Promise = func(kind, named, priority string) (*sla.Promise, string, sla.ChangeRule) {
			promise, policy, _ := before(kind, named, priority)
			return promise, policy, rule
		}
		id := b.incident().ID
		made := b.now
		b.now = made.Add(time.Hour)
		b.soften(id)
		if got := b.clockOf(id, sla.Resolution).Deadline.Due.Truncate(time.Minute); !got.Equal(made.Add(want).Truncate(time.Minute)) {
			t.Errorf("%s: due %s after the ticket was made, want %s", rule, got.Sub(made), want)
		}
	}
}

func TestABreachStaysUnderThePriorityOfThen(t *testing.T) {
	b := promising(t)
	id := b.incident().ID
	made := b.now
	b.now = made.Add(3 * time.Hour)
	b.soften(id)
	resolution := b.clockOf(id, sla.Resolution)
	if len(resolution.Breaches) != 1 || !resolution.Breaches[0].At.Equal(made.Add(2*time.Hour)) || !resolution.Deadline.Due.Equal(made.Add(4*time.Hour)) {
		t.Errorf("the resolution: %+v", resolution)
	}
}

func TestADueTimeSetByHandNeedsAReason(t *testing.T) {
	b := promising(t)
	id := b.incident().ID
	due := b.now.Add(72 * time.Hour)
	set := record.Mutation{Op: record.OpSet, Field: ticket.FieldDueSet, Value: record.Instant(clock.At(due))}
	b.force("a", ana, id, "edit", set)
	b.expect(record.Parked, "reason_missing")
	b.force("a", ana, id, "edit", set, record.Mutation{Op: record.OpSet, Field: ticket.FieldDueReason, Value: record.Text("The part comes on Thursday")})
	b.expect(record.Applied, "")
	b.now = b.now.Add(time.Hour)
	b.soften(id)
	if got := b.clockOf(id, sla.Resolution).Deadline.Due; !got.Equal(due) {
		t.Errorf("due %s, want what was set by hand, %s", got, due)
	}
	b.force("a", ana, id, "edit", record.Mutation{Op: record.OpSet, Field: ticket.FieldDueSet, Seen: b.committed[id].SeenIn(ticket.FieldDueSet)})
	b.expect(record.Applied, "")
	if got := b.clockOf(id, sla.Resolution).Deadline; !got.Explanation.FixedDue.IsZero() || got.Due.Equal(due) {
		t.Errorf("released, and still due %s", got.Due)
	}
}

func TestOnlyTheSystemNotesFormerTermsAndSteps(t *testing.T) {
	b := promising(t)
	id := b.incident().ID
	for _, field := range []string{ticket.FieldTerms, ticket.FieldReminders} {
		b.force("a", ana, id, "edit", say(field, "Nothing was ever promised", newID(t)))
		b.expect(record.Parked, "not_system")
	}
}

func TestDecisionsAndTeamsHaveTheirOwnTime(t *testing.T) {
	b := promising(t)
	b.rules.Promise = func(string, string, string) (*sla.Promise, string, sla.ChangeRule) {
		return &sla.Promise{
			Approval: sla.Target{Amount: 2, Unit: sla.Hours}, Manner: sla.Manner{ApprovalState: "awaiting_approval"},
			Agreements: []sla.PartyTarget{{Party: "Network", Target: sla.Target{Amount: 3, Unit: sla.Hours}}},
		}, "standard", sla.Retroactive
	}
	id := b.asked("900")
	asked := b.now
	if got := b.clockOf(id, sla.Approval); got.Condition != sla.Running || !got.Deadline.Due.Equal(asked.Add(2*time.Hour)) {
		t.Errorf("waiting for the decision: %+v", got)
	}
	b.now = asked.Add(time.Hour)
	b.change(admin, id, record.Mutation{Op: record.OpTransition, Field: "status", From: "awaiting_approval", Value: record.Text("approved")})
	b.now = asked.Add(5 * time.Hour)
	if got := b.clockOf(id, sla.Approval); got.Condition != sla.Met || got.Elapsed.Round(time.Minute) != time.Hour || len(got.Breaches) > 0 {
		t.Errorf("decided after an hour: %+v", got)
	}
	network, helpdesk := b.team("Network"), b.team("Helpdesk")
	hand := func(team record.ID) {
		b.change(admin, id, record.Mutation{Op: record.OpSet, Field: "team", Value: record.Ref(team), Seen: b.committed[id].SeenIn("team")})
	}
	hand(network)
	b.now = b.now.Add(4 * time.Hour)
	if got := b.clockOf(id, sla.Agreement); got.Party != "Network" || got.Condition != sla.Running || len(got.Breaches) != 1 {
		t.Errorf("the network team is an hour late: %+v", got)
	}
	hand(helpdesk)
	b.now = b.now.Add(4 * time.Hour)
	if got := b.clockOf(id, sla.Agreement); got.Condition != sla.Met || got.Elapsed.Round(time.Minute) != 4*time.Hour {
		t.Errorf("handed on after four hours: %+v", got)
	}
}

func TestEachStepIsNotedOnce(t *testing.T) {
	b := promising(t)
	before := b.rules.Promise
	b.rules.Promise = func(kind, named, priority string) (*sla.Promise, string, sla.ChangeRule) {
		promise, policy, rule := before(kind, named, priority)
		promise.Manner.Steps = sla.UsualReminders()
		return promise, policy, rule
	}
	id := b.incident().ID
	made := b.now
	remind := func(count int) {
		t.Helper()
		if draft, _ := ticketservice.ReminderEdit(b.Desk, b, b.committed[id], b.now); draft != nil {
			b.note(*draft, *draft) // two leaders, of which neither knows of the other
		}
		if got := len(b.committed[id].Fields[ticket.FieldReminders].Items); got != count {
			t.Errorf("after %s there are %d steps, want %d", b.now.Sub(made), got, count)
		}
	}
	b.now = made.Add(30 * time.Minute)
	remind(0)
	b.now = made.Add(95 * time.Minute)
	remind(2)
	remind(2)
	late, _ := ticketservice.ReminderEdit(b.Desk, b, b.committed[id], made.Add(2*time.Hour))
	b.now = made.Add(100 * time.Minute)
	b.soften(id) // half as hard: none of the next steps has come any more
	b.note(*late)
	remind(2)
}

func (b *bench) team(name string) record.ID {
	b.t.Helper()
	state, err := b.Create(b.t.Context(), admin, desk.Creation{Kind: "team", Fields: map[string]record.Value{"title": record.Text(name)}})
	if err != nil {
		b.t.Fatal(err)
	}
	return state.ID
}

func TestWhoCallsIsAnsweredAtOnce(t *testing.T) {
	b := promising(t)
	for channel, want := range map[string]sla.Condition{"phone": sla.Met, "email": sla.Running} {
		state, err := b.Create(t.Context(), admin, desk.Creation{Kind: "incident", Fields: map[string]record.Value{
			"title": record.Text("VPN drops"), "caller": record.Ref(ben), "channel": record.Text(channel),
		}})
		if err != nil {
			t.Fatal(err)
		}
		if got := b.clockOf(state.ID, sla.FirstResponse).Condition; got != want {
			t.Errorf("%s: the first response is %s, want %s", channel, got, want)
		}
	}
}

func TestOnlyPeopleAnswer(t *testing.T) {
	b := promising(t)
	id := b.incident().ID
	automatic := say("replies", "Thank you for your message.", newID(t))
	automatic.Record = id
	b.note(record.Draft{Space: record.SiteSpace("LYO"), Action: "reply", Mutations: []record.Mutation{automatic}})
	b.force("b", ben, id, "note", say("notes", "Looks like the cable", newID(t)))
	if got := b.clockOf(id, sla.FirstResponse); got.Condition != sla.Running {
		t.Errorf("an automatic reply and an internal note count as an answer: %+v", got)
	}
	b.force("b", ben, id, "reply", say("replies", "Look at the cable", newID(t)))
	if got := b.clockOf(id, sla.FirstResponse); got.Condition != sla.Met {
		t.Errorf("a reply does not: %+v", got)
	}
}

// A laptop whose clock is three hours ahead: the leader's time counts, and both are kept.
func TestClocksGoByTheCorrectedTimeOfAWrongDevice(t *testing.T) {
	b := promising(t)
	id := b.incident().ID
	made := b.now
	b.now = made.Add(3 * time.Hour)
	reply := say(trait.FieldReplies, "On my way", newID(t))
	reply.Record = id
	b.device = "b"
	edit := b.seal(record.Draft{Space: record.SiteSpace("LYO"), Author: ben, Action: "reply", Mutations: []record.Mutation{reply}})
	outcome, states, err := b.Decider().Decide(t.Context(), b, edit, clock.At(made.Add(10*time.Minute)))
	if err != nil {
		t.Fatal(err)
	}
	if !outcome.Skewed || outcome.Effective == edit.Time {
		t.Errorf("the edit of %s counts from %s, flagged: %t", edit.Time.Time(), outcome.Effective.Time(), outcome.Skewed)
	}
	b.committed[id] = states[id]
	answered := b.clockOf(id, sla.FirstResponse)
	if answered.Condition != sla.Met || answered.Elapsed > 20*time.Minute || len(answered.Breaches) > 0 {
		t.Errorf("answered after %s, breaches %v", answered.Elapsed, answered.Breaches)
	}
}
