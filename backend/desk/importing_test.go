package desk_test

import (
	"slices"
	"testing"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// imported makes a ticket as an import does, with the time at which it was reported elsewhere.
func (b *bench) imported(status string, reported time.Time) record.ID {
	b.t.Helper()
	id := newID(b.t)
	var mutations []record.Mutation
	for _, m := range []record.Mutation{
		{Op: record.OpCreate, Kind: "incident"}, {Op: record.OpSet, Field: "title", Value: record.Text("VPN drops")},
		{Op: record.OpTransition, Field: "status", Value: record.Text(status)},
		{Op: record.OpSet, Field: "impact", Value: record.Text("1")}, {Op: record.OpSet, Field: "urgency", Value: record.Text("1")},
	} {
		m.Record, m.On = id, clock.At(reported)
		mutations = append(mutations, m)
	}
	b.as("a", func() {
		if _, err := b.Append(b.t.Context(), record.Draft{Space: record.SiteSpace("LYO"), Author: ana, Action: desk.ActionImport, Mutations: mutations}); err != nil {
			b.t.Fatal(err)
		}
	})
	b.expect(record.Applied, "")
	return id
}

func TestWhatAnImportBringsLateIsNotedAsItComes(t *testing.T) {
	b := promising(t)
	for _, c := range []struct {
		status string
		ago    time.Duration
		want   []string
	}{
		{"in_progress", 30 * time.Minute, nil},
		{"in_progress", 90 * time.Minute, []string{"first_response 1 hour"}},
		{"in_progress", 400 * 24 * time.Hour, []string{"first_response 1 hour", "resolution 2 hours"}}, // the priority follows from impact and urgency
		{"closed", 400 * 24 * time.Hour, nil},
	} {
		id := b.imported(c.status, b.now.Add(-c.ago))
		if got := b.breaches(id); !slices.Equal(got, c.want) {
			t.Errorf("%s, reported %v ago: noted are %v, want %v", c.status, c.ago, got, c.want)
		}
		if c.status != "closed" && len(b.owed(id)) > 0 {
			t.Errorf("%s, reported %v ago: %d edits are still owed", c.status, c.ago, len(b.owed(id)))
		}
		if got := b.committed[id].LastChange(trait.SLALogFields...).Time(); !got.Equal(b.committed[id].Created.When().Time()) {
			t.Errorf("%s, reported %v ago: it was changed at %v, when nobody did anything", c.status, c.ago, got)
		}
		if ticketservice.MayNeedBreachEntries(b.Desk, b.committed[id]) {
			t.Errorf("%s, reported %v ago: it is looked at again although nothing happened", c.status, c.ago)
		}
	}
}

func TestWhatWasResolvedLongAgoComesClosed(t *testing.T) {
	b := promising(t)
	for _, c := range []struct {
		ago    time.Duration
		status string
	}{
		{time.Hour, "resolved"},
		{400 * 24 * time.Hour, "closed"},
	} {
		resolved := b.now.Add(-c.ago)
		state := b.committed[b.imported("resolved", resolved)]
		if got := state.Shown(trait.FieldStatus).AsText(); got != c.status || len(state.Fields[trait.FieldStatus].Values) != 1 {
			t.Errorf("resolved %v ago: it is %q, want %q alone", c.ago, got, c.status)
		}
		if _, due := b.Timers().AutoClose(state, b.now); due {
			t.Errorf("resolved %v ago: an edit of the system is still owed", c.ago)
		}
		if c.status != "closed" {
			continue
		}
		over := clock.At(resolved.Add(closesAfter(t, b)))
		if got := state.Shown(trait.FieldClosedAt).AsInstant(); got != over {
			t.Errorf("it closed at %v, want %v: when its days were over", got.Time(), over.Time())
		}
	}
}

// closesAfter is how long a resolved ticket waits.
func closesAfter(t *testing.T, b *bench) time.Duration {
	t.Helper()
	machine, _ := b.Machine(ticket.Incident)
	_, after, ok := machine.Closing("resolved")
	if !ok {
		t.Fatal("resolved tickets never close by themselves here")
	}
	return after
}
