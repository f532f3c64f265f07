package module_test

import (
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"holdfast/backend/core/testtier"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/desktest"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// pendingBreachEdits returns the breach edits that a leader would propose now.
func pendingBreachEdits(h *desktest.Harness, id record.ID) []record.Draft {
	drafts, _ := ticketservice.BreachEdits(h.Desk, h, h.States[id], h.Clock)
	return drafts
}

// describeBreaches lists the breaches and retractions that a ticket holds.
func describeBreaches(h *desktest.Harness, id record.ID) (list []string) {
	for _, item := range h.States[id].Fields[trait.FieldBreaches].Items {
		breach, untrue, ok := ticket.ParseBreach(item.Value)
		if !ok {
			h.T.Fatalf("an entry cannot be read: %v", item)
		}
		word := breach.Metric + " " + breach.Target
		if untrue {
			word = "not " + word
		}
		list = append(list, word)
	}
	return list
}

func TestABreachIsRecordedOnceByAnyLeader(t *testing.T) {
	h := desktest.WithSLA(t)
	id := h.NewIncident().ID
	made := h.Clock
	if drafts, next := ticketservice.BreachEdits(h.Desk, h, h.States[id], h.Clock); len(drafts) > 0 || !next.Equal(made.Add(time.Hour)) {
		t.Fatalf("before anything is due: %v, next at %v", drafts, next)
	}
	h.Clock = made.Add(time.Hour)
	if drafts := pendingBreachEdits(h, id); len(drafts) > 0 {
		t.Fatalf("at the very instant it is not broken yet: %v", drafts)
	}
	h.Clock = made.Add(61 * time.Minute)
	first, second := pendingBreachEdits(h, id), pendingBreachEdits(h, id) // two leaders, of which neither knows of the other
	h.CommitAsLeader(first...)
	h.CommitAsLeader(second...)
	if len(h.LastOutcome().Writes) > 0 {
		t.Error("the second leader noted it again")
	}
	h.Clock = made.Add(130 * time.Minute)
	h.CommitAsLeader(pendingBreachEdits(h, id)...)
	h.CommitAsLeader(first...)
	if got := describeBreaches(h, id); !slices.Equal(got, []string{"first_response 1 hour", "resolution 2 hours"}) ||
		len(pendingBreachEdits(h, id)) > 0 {
		t.Errorf("noted are %v, and %d are left", got, len(pendingBreachEdits(h, id)))
	}
	if at := h.States[id].Fields[trait.FieldBreaches].Items[0]; at.Author != (record.ID{}) {
		t.Errorf("it was noted by %s", at.Author)
	}
}

func TestAResponseThatSyncsLateRetractsABreach(t *testing.T) {
	h := desktest.WithSLA(t)
	id := h.NewIncident().ID
	made := h.Clock
	answered := h.Clock.Add(40 * time.Minute)
	h.Clock = made.Add(90 * time.Minute)
	h.CommitAsLeader(pendingBreachEdits(h, id)...)
	proposed := pendingBreachEdits(h, id)
	h.Clock = answered // on a laptop without a network
	h.Force("b", desktest.Ben, id, "reply", desktest.CommentMutation("replies", "Solved it", desktest.NewID(t)))
	h.Clock = made.Add(5 * time.Hour)
	due := pendingBreachEdits(h, id)
	h.CommitAsLeader(due...)
	h.CommitAsLeader(proposed...)
	want := []string{"first_response 1 hour", "resolution 2 hours", "not first_response 1 hour"}
	got := describeBreaches(h, id)
	slices.Sort(got)
	slices.Sort(want)
	if !slices.Equal(got, want) || len(pendingBreachEdits(h, id)) > 0 {
		t.Errorf("noted are %v, want %v", got, want)
	}
}

func TestARelaxedTargetKeepsABreach(t *testing.T) {
	h := desktest.WithSLA(t)
	id := h.NewIncident().ID
	h.Clock = h.Clock.Add(3 * time.Hour)
	h.CommitAsLeader(pendingBreachEdits(h, id)...)
	h.Force("a", desktest.Ana, id, "edit", record.Mutation{
		Op: record.OpSet, Field: "impact", Value: record.Text("3"), Seen: h.States[id].SeenIn("impact"),
	})
	if h.States[id].Shown("priority").AsText() == "1" {
		t.Fatal("the priority did not change")
	}
	if drafts := pendingBreachEdits(h, id); len(drafts) > 0 {
		t.Errorf("a softer target owes %d entries", len(drafts))
	}
	h.Clock = h.Clock.Add(2 * time.Hour)
	h.CommitAsLeader(pendingBreachEdits(h, id)...)
	if got := describeBreaches(h, id); !slices.Equal(got, []string{"first_response 1 hour", "resolution 2 hours", "resolution 4 hours"}) {
		t.Errorf("noted are %v", got)
	}
}

func TestPeopleCannotRecordBreaches(t *testing.T) {
	h := desktest.WithSLA(t)
	id := h.NewIncident().ID
	h.Clock = h.Clock.Add(2 * time.Hour)
	h.Force("b", desktest.Ben, id, "edit", pendingBreachEdits(h, id)[0].Mutations[0])
	h.Expect(record.Parked, "not_system")
}

// Responses sync late, and leaders that lag behind repeat their proposals. In the end the recorded breaches are the true ones.
func TestBreachesAreRecordedOnceInEveryOrder(t *testing.T) {
	testtier.Slow(t)
	rapid.Check(t, func(r *rapid.T) {
		h := desktest.WithSLA(t)
		id := h.NewIncident().ID
		made := h.Clock
		latest := made
		var stale []record.Draft
		for range rapid.IntRange(1, 12).Draw(r, "steps") {
			latest = latest.Add(time.Duration(rapid.IntRange(1, 50).Draw(r, "minutes")) * time.Minute)
			h.Clock = latest
			switch rapid.IntRange(0, 3).Draw(r, "what") {
			case 0:
				stale = append(stale, pendingBreachEdits(h, id)...)
			case 1:
				h.CommitAsLeader(pendingBreachEdits(h, id)...)
			case 2:
				h.Clock = made.Add(time.Duration(rapid.IntRange(1, 90).Draw(r, "answered")) * time.Minute)
				h.Force("b", desktest.Ben, id, "reply", desktest.CommentMutation("replies", "x", desktest.NewID(t)))
			default:
				h.CommitAsLeader(stale...)
			}
		}
		h.Clock = latest.Add(time.Minute)
		for range 3 { // recording takes seconds, in which another target may be breached
			h.CommitAsLeader(pendingBreachEdits(h, id)...)
			h.CommitAsLeader(stale...)
		}
		if left := pendingBreachEdits(h, id); len(left) > 0 {
			r.Fatalf("%d entries are never noted: %s", len(left), left[0].Action)
		}
		seen := map[string]int{}
		for _, item := range h.States[id].Fields[trait.FieldBreaches].Items {
			breach, untrue, _ := ticket.ParseBreach(item.Value)
			if seen[breach.Metric]%2 == 1 != untrue {
				r.Fatalf("noted are %v", describeBreaches(h, id))
			}
			seen[breach.Metric]++
		}
		for _, change := range h.Outcomes {
			if change.Result == record.Parked {
				r.Fatalf("an edit of the system was parked: %+v", change.Reason)
			}
		}
	})
}

// A leader of an older release records each breach in its own edit, and may be followed by one that records all in one edit.
func TestAPartlyRecordedBreachEditHasNoEffect(t *testing.T) {
	h := desktest.WithSLA(t)
	id := h.NewIncident().ID
	h.Clock = h.Clock.Add(90 * time.Minute)
	alone := pendingBreachEdits(h, id)
	h.Clock = h.Clock.Add(time.Hour)
	both := pendingBreachEdits(h, id)
	if len(both) != 1 || len(both[0].Mutations) != 2 {
		t.Fatalf("two broken promises are owed in %d edits", len(both))
	}
	h.CommitAsLeader(alone...)
	h.CommitAsLeader(both...)
	if got := describeBreaches(h, id); !slices.Equal(got, []string{"first_response 1 hour"}) {
		t.Errorf("noted are %v", got)
	}
	h.CommitAsLeader(pendingBreachEdits(h, id)...)
	if got := describeBreaches(h, id); !slices.Equal(got, []string{"first_response 1 hour", "resolution 2 hours"}) {
		t.Errorf("noted are %v", got)
	}
}

func TestBreachesOfImportedTicketsAreRecordedOnArrival(t *testing.T) {
	h := desktest.WithSLA(t)
	for _, c := range []struct {
		status string
		ago    time.Duration
		want   []string
	}{
		{"in_progress", 30 * time.Minute, nil},
		{"in_progress", 90 * time.Minute, []string{"first_response 1 hour"}},
		// the priority follows from impact and urgency
		{"in_progress", 400 * 24 * time.Hour, []string{"first_response 1 hour", "resolution 2 hours"}},
		{"closed", 400 * 24 * time.Hour, nil},
	} {
		id := h.ImportTicket(c.status, h.Clock.Add(-c.ago))
		if got := describeBreaches(h, id); !slices.Equal(got, c.want) {
			t.Errorf("%s, reported %v ago: noted are %v, want %v", c.status, c.ago, got, c.want)
		}
		if c.status != "closed" && len(pendingBreachEdits(h, id)) > 0 {
			t.Errorf("%s, reported %v ago: %d edits are still owed", c.status, c.ago, len(pendingBreachEdits(h, id)))
		}
		if got := h.States[id].LastChange(trait.SLALogFields...).Time(); !got.Equal(h.States[id].Created.When().Time()) {
			t.Errorf("%s, reported %v ago: it was changed at %v, when nobody did anything", c.status, c.ago, got)
		}
		if ticketservice.MayNeedBreachEntries(h.Desk, h.States[id]) {
			t.Errorf("%s, reported %v ago: it is looked at again although nothing happened", c.status, c.ago)
		}
	}
}
