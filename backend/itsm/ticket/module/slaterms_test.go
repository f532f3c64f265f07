package module_test

import (
	"testing"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/desktest"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/service/sla"
)

// latestClock returns a ticket's latest SLA clock of a metric.
func latestClock(h *desktest.Harness, id record.ID, metric sla.Metric) sla.Clock {
	h.T.Helper()
	var found sla.Clock
	for _, c := range ticketservice.Clocks(h.Desk, h.States[id], h.Clock) {
		if c.Metric == metric {
			found = c
		}
	}
	if found.Metric == "" {
		h.T.Fatalf("there is no clock of %s", metric)
	}
	return found
}

// lowerPriority lowers the priority of a ticket whose impact and urgency are both the highest.
func lowerPriority(h *desktest.Harness, id record.ID) {
	h.T.Helper()
	set := func(field, value string) record.Mutation {
		return record.Mutation{Op: record.OpSet, Field: field, Value: record.Text(value), Seen: h.States[id].SeenIn(field)}
	}
	h.MustEdit(desktest.Admin, id, set("impact", "3"), set("urgency", "3"))
	h.Expect(record.Applied, "")
}

func TestAChangeOfPriorityDoesWhatThePolicySays(t *testing.T) {
	for rule, want := range map[sla.ChangeRule]time.Duration{sla.Retroactive: 4 * time.Hour, sla.Restart: 5 * time.Hour} {
		h := desktest.WithSLA(t)
		before := h.Rules.SLATargets
		h.Rules.SLATargets = func(kind, named, priority string) (*sla.TargetSet, string, sla.ChangeRule) {
			promise, policy, _ := before(kind, named, priority)
			return promise, policy, rule
		}
		id := h.NewIncident().ID
		made := h.Clock
		h.Clock = made.Add(time.Hour)
		lowerPriority(h, id)
		if got := latestClock(h, id, sla.Resolution).Deadline.Due.Truncate(time.Minute); !got.Equal(made.Add(want).Truncate(time.Minute)) {
			t.Errorf("%s: due %s after the ticket was made, want %s", rule, got.Sub(made), want)
		}
	}
}

func TestABreachUnderAFormerPriorityStays(t *testing.T) {
	h := desktest.WithSLA(t)
	id := h.NewIncident().ID
	made := h.Clock
	h.Clock = made.Add(3 * time.Hour)
	lowerPriority(h, id)
	resolution := latestClock(h, id, sla.Resolution)
	if len(resolution.Breaches) != 1 || !resolution.Breaches[0].At.Equal(made.Add(2*time.Hour)) ||
		!resolution.Deadline.Due.Equal(made.Add(4*time.Hour)) {
		t.Errorf("the resolution: %+v", resolution)
	}
}

func TestADueTimeSetByHandNeedsAReason(t *testing.T) {
	h := desktest.WithSLA(t)
	id := h.NewIncident().ID
	due := h.Clock.Add(72 * time.Hour)
	set := record.Mutation{Op: record.OpSet, Field: ticket.FieldDueOverride, Value: record.Instant(clock.At(due))}
	h.Force("a", desktest.Ana, id, "edit", set)
	h.Expect(record.Parked, "reason_missing")
	h.Force("a", desktest.Ana, id, "edit", set, record.Mutation{
		Op: record.OpSet, Field: ticket.FieldDueReason, Value: record.Text("The part comes on Thursday"),
	})
	h.Expect(record.Applied, "")
	h.Clock = h.Clock.Add(time.Hour)
	lowerPriority(h, id)
	if got := latestClock(h, id, sla.Resolution).Deadline.Due; !got.Equal(due) {
		t.Errorf("due %s, want what was set by hand, %s", got, due)
	}
	h.Force("a", desktest.Ana, id, "edit", record.Mutation{
		Op: record.OpSet, Field: ticket.FieldDueOverride, Seen: h.States[id].SeenIn(ticket.FieldDueOverride),
	})
	h.Expect(record.Applied, "")
	if got := latestClock(h, id, sla.Resolution).Deadline; !got.Explanation.FixedDue.IsZero() || got.Due.Equal(due) {
		t.Errorf("released, and still due %s", got.Due)
	}
}

func TestOnlyTheSystemRecordsFormerTermsAndReminders(t *testing.T) {
	h := desktest.WithSLA(t)
	id := h.NewIncident().ID
	for _, field := range []string{trait.FieldTerms, trait.FieldReminders} {
		h.Force("a", desktest.Ana, id, "edit", desktest.CommentMutation(field, "Nothing was ever promised", desktest.NewID(t)))
		h.Expect(record.Parked, "not_system")
	}
}

func TestApprovalsAndTeamsHaveTheirOwnClocks(t *testing.T) {
	h := desktest.WithSLA(t)
	h.Rules.SLATargets = func(string, string, string) (*sla.TargetSet, string, sla.ChangeRule) {
		return &sla.TargetSet{
			Approval: sla.Target{Amount: 2, Unit: sla.Hours}, Options: sla.ClockOptions{ApprovalState: "awaiting_approval"},
			Agreements: []sla.PartyTarget{{Party: "Network", Target: sla.Target{Amount: 3, Unit: sla.Hours}}},
		}, "standard", sla.Retroactive
	}
	id := h.NewRequest("900")
	asked := h.Clock
	if got := latestClock(h, id, sla.Approval); got.Status != sla.Running || !got.Deadline.Due.Equal(asked.Add(2*time.Hour)) {
		t.Errorf("waiting for the decision: %+v", got)
	}
	h.Clock = asked.Add(time.Hour)
	h.MustEdit(desktest.Admin, id, record.Mutation{
		Op: record.OpTransition, Field: "status", From: "awaiting_approval", Value: record.Text("approved"),
	})
	h.Clock = asked.Add(5 * time.Hour)
	if got := latestClock(h, id, sla.Approval); got.Status != sla.Met || got.Elapsed.Round(time.Minute) != time.Hour ||
		len(got.Breaches) > 0 {
		t.Errorf("decided after an hour: %+v", got)
	}
	network, helpdesk := newNamedTeam(h, "Network"), newNamedTeam(h, "Helpdesk")
	hand := func(team record.ID) {
		h.MustEdit(desktest.Admin, id, record.Mutation{
			Op: record.OpSet, Field: "team", Value: record.Ref(team), Seen: h.States[id].SeenIn("team"),
		})
	}
	hand(network)
	h.Clock = h.Clock.Add(4 * time.Hour)
	if got := latestClock(h, id, sla.Agreement); got.Party != "Network" || got.Status != sla.Running || len(got.Breaches) != 1 {
		t.Errorf("the network team is an hour late: %+v", got)
	}
	hand(helpdesk)
	h.Clock = h.Clock.Add(4 * time.Hour)
	if got := latestClock(h, id, sla.Agreement); got.Status != sla.Met || got.Elapsed.Round(time.Minute) != 4*time.Hour {
		t.Errorf("handed on after four hours: %+v", got)
	}
}

func TestEachReminderIsRecordedOnce(t *testing.T) {
	h := desktest.WithSLA(t)
	before := h.Rules.SLATargets
	h.Rules.SLATargets = func(kind, named, priority string) (*sla.TargetSet, string, sla.ChangeRule) {
		promise, policy, rule := before(kind, named, priority)
		promise.Options.Steps = sla.DefaultReminders()
		return promise, policy, rule
	}
	id := h.NewIncident().ID
	made := h.Clock
	remind := func(count int) {
		t.Helper()
		if draft, _ := ticketservice.ReminderEdit(h.Desk, h, h.States[id], h.Clock); draft != nil {
			h.CommitAsLeader(*draft, *draft) // two leaders, of which neither knows of the other
		}
		if got := len(h.States[id].Fields[trait.FieldReminders].Items); got != count {
			t.Errorf("after %s there are %d steps, want %d", h.Clock.Sub(made), got, count)
		}
	}
	h.Clock = made.Add(30 * time.Minute)
	remind(0)
	h.Clock = made.Add(95 * time.Minute)
	remind(2)
	remind(2)
	late, _ := ticketservice.ReminderEdit(h.Desk, h, h.States[id], made.Add(2*time.Hour))
	h.Clock = made.Add(100 * time.Minute)
	lowerPriority(h, id) // the target doubles, so none of the next reminders is due
	h.CommitAsLeader(*late)
	remind(2)
}

func newNamedTeam(h *desktest.Harness, name string) record.ID {
	h.T.Helper()
	state, err := h.Create(h.T.Context(), desktest.Admin, desk.Creation{
		Kind: "team", Fields: map[string]record.Value{"title": record.Text(name)},
	})
	if err != nil {
		h.T.Fatal(err)
	}
	return state.ID
}

func TestAPhoneCallCountsAsTheFirstResponse(t *testing.T) {
	h := desktest.WithSLA(t)
	for channel, want := range map[string]sla.ClockStatus{"phone": sla.Met, "email": sla.Running} {
		state, err := h.Create(t.Context(), desktest.Admin, desk.Creation{Kind: "incident", Fields: map[string]record.Value{
			"title": record.Text("VPN drops"), "caller": record.Ref(desktest.Ben), "channel": record.Text(channel),
		}})
		if err != nil {
			t.Fatal(err)
		}
		if got := latestClock(h, state.ID, sla.FirstResponse).Status; got != want {
			t.Errorf("%s: the first response is %s, want %s", channel, got, want)
		}
	}
}

func TestAutomaticRepliesAreNoResponse(t *testing.T) {
	h := desktest.WithSLA(t)
	id := h.NewIncident().ID
	automatic := desktest.CommentMutation("replies", "Thank you for your message.", desktest.NewID(t))
	automatic.Record = id
	h.CommitAsLeader(record.Draft{Space: record.SiteSpace("LYO"), Action: "reply", Mutations: []record.Mutation{automatic}})
	h.Force("b", desktest.Ben, id, "note", desktest.CommentMutation("notes", "Looks like the cable", desktest.NewID(t)))
	if got := latestClock(h, id, sla.FirstResponse); got.Status != sla.Running {
		t.Errorf("an automatic reply and an internal note count as an answer: %+v", got)
	}
	h.Force("b", desktest.Ben, id, "reply", desktest.CommentMutation("replies", "Look at the cable", desktest.NewID(t)))
	if got := latestClock(h, id, sla.FirstResponse); got.Status != sla.Met {
		t.Errorf("a reply does not: %+v", got)
	}
}

// A laptop whose clock is three hours ahead: the leader's time counts, and both are kept.
func TestClocksUseTheCorrectedTimeOfASkewedDevice(t *testing.T) {
	h := desktest.WithSLA(t)
	id := h.NewIncident().ID
	made := h.Clock
	h.Clock = made.Add(3 * time.Hour)
	reply := desktest.CommentMutation(trait.FieldReplies, "On my way", desktest.NewID(t))
	reply.Record = id
	h.Device = "b"
	edit := h.Seal(record.Draft{Space: record.SiteSpace("LYO"), Author: desktest.Ben, Action: "reply", Mutations: []record.Mutation{reply}})
	outcome, states, err := h.Decider().Decide(t.Context(), h, edit, clock.At(made.Add(10*time.Minute)))
	if err != nil {
		t.Fatal(err)
	}
	if !outcome.Skewed || outcome.Effective == edit.Time {
		t.Errorf("the edit of %s counts from %s, flagged: %t", edit.Time.Time(), outcome.Effective.Time(), outcome.Skewed)
	}
	h.States[id] = states[id]
	answered := latestClock(h, id, sla.FirstResponse)
	if answered.Status != sla.Met || answered.Elapsed > 20*time.Minute || len(answered.Breaches) > 0 {
		t.Errorf("answered after %s, breaches %v", answered.Elapsed, answered.Breaches)
	}
}
