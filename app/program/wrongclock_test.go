package program

import (
	"log/slog"
	"testing"
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/clock"
	"holdfast/backend/core/limit"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/site/operations"
)

// joinWithManualClock joins a desktop whose clock the test controls to a new site, with one ticket that both know.
func joinWithManualClock(t *testing.T) (p, q *Program, hands *manualClock, id record.ID) {
	t.Helper()
	p = foundSite(t, t.TempDir())
	hands = &manualClock{}
	hands.now.Store(time.Now().UnixMilli())
	q, err := openWith(t, Config{
		Data: t.TempDir(), Version: "test", Listen: "127.0.0.1:0", Wall: hands.wall, Log: slog.New(slog.DiscardHandler),
	})
	if err != nil {
		t.Fatal(err)
	}
	invite, err := p.Parts().Cluster.Invite(t.Context(), operations.InviteRequest{Role: "desktop", Hours: 1})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := q.Join(t.Context(), api.JoinOptions{Invite: invite.Text, Person: "Ben"}); err != nil {
		t.Fatal(err)
	}
	id = createTicket(t, p)
	waittest.Equal(t, "the title", secret, func() string { return titleAt(q, id) })
	waitCommitted(t, q)
	return p, q, hands, id
}

func titleAt(p *Program, id record.ID) string {
	state, err := p.site.store.View(id)
	if err != nil || state == nil {
		return ""
	}
	return state.Shown("title").AsText()
}

// rename gives a ticket another title on one device, and gives the edit.
func rename(t *testing.T, p *Program, id record.ID, title string) *record.Edit {
	t.Helper()
	shown, err := p.site.store.View(id)
	if err != nil {
		t.Fatal(err)
	}
	m := record.Mutation{Op: record.OpSet, Field: "title", Value: record.Text(title), Seen: shown.SeenIn("title")}
	if _, err := p.site.desk.Edit(t.Context(), p.site.actor(), desk.Intent{Record: id, Mutations: []record.Mutation{m}}); err != nil {
		t.Fatal(err)
	}
	edits := p.site.store.PendingOf(id)
	if len(edits) > 0 {
		return edits[len(edits)-1]
	}
	state, err := p.site.store.View(id)
	if err != nil {
		t.Fatal(err)
	}
	field := state.Fields["title"]
	edit, err := p.site.store.Edit(field.Values[0].Edit)
	if err != nil {
		t.Fatal(err)
	}
	return edit
}

// checkSettledTitle waits until both devices have committed a title, and checks that there is no conflict.
func checkSettledTitle(t *testing.T, title string, id record.ID, devices ...*Program) {
	t.Helper()
	for _, p := range devices {
		waittest.For(t, "the committed title "+title, func() (any, bool) {
			shown := titleAt(p, id)
			return shown, shown == title && p.site.store.PendingCount() == 0
		})
		state, err := p.site.store.Committed(id)
		if err != nil {
			t.Fatal(err)
		}
		if field := state.Fields["title"]; len(field.Conflicts()) != 0 || state.Shown("title").AsText() != title {
			t.Errorf("agreed is %q with %d conflicts, want %q", state.Shown("title").AsText(), len(field.Conflicts()), title)
		}
	}
}

// workOfflineAt makes a device work offline with a wrong clock.
func workOfflineAt(t *testing.T, q *Program, hands *manualClock, off time.Duration, work func()) {
	t.Helper()
	sharing := q.Parts().Cluster
	if err := sharing.Pause(); err != nil {
		t.Fatal(err)
	}
	hands.advance(off)
	work()
	hands.advance(-off)
	if err := sharing.Resume(); err != nil {
		t.Fatal(err)
	}
}

// Scenario 4: a desktop's clock says 2099. Its edit is accepted and flagged. Once its clock is right, the next edit by somebody who saw
// the value wins, and no other clock is pulled forward.
func TestTheYear2099DragsNobodyAlong(t *testing.T) {
	p, q, hands, id := joinWithManualClock(t)
	defer closeProgram(t, p)
	defer closeProgram(t, q)
	var far *record.Edit
	workOfflineAt(t, q, hands, time.Until(time.Date(2099, 7, 1, 0, 0, 0, 0, time.UTC)), func() {
		far = rename(t, q, id, "Written in 2099")
	})
	if far.Time.Time().Year() != 2099 {
		t.Fatalf("the raw time is %v", far.Time.Time())
	}
	checkSettledTitle(t, "Written in 2099", id, p, q)
	if o, found := p.site.store.Outcome(far.ID); !found || o.Result != record.Applied || !o.Skewed {
		t.Fatalf("its outcome is %+v", o)
	}
	tolerated := func(what string, at clock.Stamp) {
		if ahead := time.Until(at.Time()); ahead > limit.ClockStepMax+limit.ClockTolerance {
			t.Errorf("%s is %v ahead", what, ahead)
		}
	}
	mine := rename(t, p, id, "Ana saw it")
	checkSettledTitle(t, "Ana saw it", id, p, q)
	tolerated("the clock of who saw the edit", mine.Time)
	theirs := rename(t, q, id, "Ben sees both")
	checkSettledTitle(t, "Ben sees both", id, p, q)
	tolerated("the clock that was wrong, once it is right,", theirs.Time)
	if o, found := p.site.store.Outcome(theirs.ID); !found || o.Skewed {
		t.Errorf("after the clock was set right, an edit is %+v", o)
	}
}

// Scenario 5: a desktop's clock was reset by an empty battery. Its newer edits supersede its older ones, and its stamps never fall
// behind commits that it has seen.
func TestAnEmptyBatteryTurnsNothingBack(t *testing.T) {
	p, q, hands, id := joinWithManualClock(t)
	defer closeProgram(t, p)
	defer closeProgram(t, q)
	before := rename(t, q, id, "Before the battery was empty")
	checkSettledTitle(t, "Before the battery was empty", id, p, q)
	commits, err := q.site.store.Commits(record.SiteSpace("LYO"), 1, 1<<20)
	if err != nil {
		t.Fatal(err)
	}
	agreed := commits[len(commits)-1].Time
	var first, second *record.Edit
	workOfflineAt(t, q, hands, time.Until(time.Unix(0, 0)), func() {
		first = rename(t, q, id, "In 1970")
		second = rename(t, q, id, "In 1970, corrected")
		if got := titleAt(q, id); got != "In 1970, corrected" {
			t.Errorf("the desktop shows %q", got)
		}
	})
	if first.Time <= before.Time || first.Time < agreed || second.Time <= first.Time {
		t.Errorf("stamps %v, %v, %v after what was agreed at %v", before.Time.Time(), first.Time.Time(), second.Time.Time(), agreed.Time())
	}
	checkSettledTitle(t, "In 1970, corrected", id, p, q)
	for _, e := range []*record.Edit{first, second} {
		if o, found := p.site.store.Outcome(e.ID); !found || o.Result != record.Applied {
			t.Errorf("its outcome is %+v", o)
		}
	}
}
