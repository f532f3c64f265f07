package module_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	continuityapi "holdfast/backend/itsm/continuity/httpapi"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/site"
	"holdfast/backend/site/conflict"
)

// responder is a laptop with the ticket and the major incident that its user works on.
type responder struct {
	*apptest.App
	ticket, major string
}

// outageOffice is a leader and two laptops, which are offline at first.
type outageOffice struct {
	t         *testing.T
	leader    *apptest.App
	ben, cem  *responder
	mail, web string
}

// newOutageOffice calls prepare before the laptops go offline.
func newOutageOffice(t *testing.T, prepare func(*outageOffice)) *outageOffice {
	ana, ben, cem := apptest.NewOffice(t)
	mail, web := ana.CreateLiveService(t, "Mail"), ana.CreateLiveService(t, "Web")
	o := &outageOffice{t, ana, &responder{App: ben}, &responder{App: cem}, mail, web}
	ana.Promote(t, ben)
	ana.Promote(t, cem)
	prepare(o)
	o.connect(o.ben, o.cem)
	ben.GoOffline(t)
	cem.GoOffline(t)
	return o
}

// connect syncs the laptops in the given order, and requires that this causes no conflict other than double work.
func (o *outageOffice) connect(laptops ...*responder) {
	o.t.Helper()
	for _, laptop := range laptops {
		laptop.GoOnline(o.t)
		laptop.WaitCommitted(o.t)
	}
	o.leader.Settle(o.t)
	for _, laptop := range laptops {
		laptop.CatchUpWith(o.t, o.leader)
		laptop.Settle(o.t)
		if review := apptest.Get[conflict.ConflictReview](o.t, laptop.App, "/conflicts"); review.Total > len(review.DoubleWork) {
			o.t.Errorf("there are conflicts: %+v", review)
		}
	}
}

// awaitDoubleWork waits until every device flags count cases of double work.
func (o *outageOffice) awaitDoubleWork(count int) {
	o.t.Helper()
	for _, device := range []*apptest.App{o.leader, o.ben.App, o.cem.App} {
		waittest.Equal(o.t, "cases of double work", count, func() int {
			return len(apptest.Get[conflict.ConflictReview](o.t, device, "/conflicts").DoubleWork)
		})
	}
}

// declare logs a ticket unless the responder has one, declares it major and posts a first update.
func (o *outageOffice) declare(r *responder, service, text string) {
	o.accept(r, service)
	o.post(r, text)
}

func (o *outageOffice) accept(r *responder, service string) {
	if r.ticket == "" {
		r.ticket = r.Create(o.t, "incident", apptest.Fields{"title": "Down", "caller_name": "Eva", "channel": "phone", "service": service})
	}
	me := r.Actor().Person
	r.major = apptest.Post[site.RecordView](o.t, r.App, "/tickets/"+r.ticket+"/major", nil).ID
	roles := apptest.Fields{"major_lead": me, "major_technical": me, "major_communication": me, "major_scribe": me}
	r.Edit(o.t, r.major, apptest.Fields{"op": "transition", "to": "active", "with": roles})
}

// post publishes an update, and lets ten minutes pass.
func (o *outageOffice) post(r *responder, text string) {
	r.AwaitLists(o.t.Context())
	apptest.Post[any](o.t, r.App, "/majors/"+r.major+"/updates", apptest.Fields{"text": text, "public": true})
	r.Clock.Advance(10 * time.Minute)
}

func (o *outageOffice) restore(r *responder) {
	r.Transition(o.t, r.major, "resolved")
	o.post(r, "It works")
}

func (o *outageOffice) link(from, as, to string) {
	apptest.Post[any](o.t, o.ben.App, "/records/"+from+"/links", apptest.Fields{"as": as, "to": to})
}

func (o *outageOffice) board() continuityservice.StatusBoard {
	return apptest.Get[continuityservice.StatusBoard](o.t, o.leader, "/continuity/status")
}

func (o *outageOffice) emergencies() continuityservice.Emergencies {
	return apptest.Get[continuityservice.Emergencies](o.t, o.leader, "/continuity/now")
}

func (o *outageOffice) assertTimeline(r *responder, want ...string) {
	o.t.Helper()
	var got []string
	feed := o.leader.Body(o.t, "/continuity/status/feed")
	for _, update := range apptest.Get[continuityapi.MajorView](o.t, o.leader, "/majors/"+r.major).Updates {
		if got = append(got, update.Text); strings.Count(feed, update.Text) != 1 {
			o.t.Errorf("the feed has %q %d times", update.Text, strings.Count(feed, update.Text))
		}
	}
	if !slices.Equal(got, want) {
		o.t.Errorf("the timeline is %q, want %q", got, want)
	}
}

// assertOver requires one past outage of the mail service, one announcement of its end, and no active major incident.
func (o *outageOffice) assertOver(minutes int) {
	o.t.Helper()
	waittest.Equal(o.t, "current outages", 0, func() int { return len(o.board().Current) })
	if board := o.board(); len(board.Past) != 1 || board.Services[0].Down != minutes || board.Services[0].Failures != 1 {
		o.t.Errorf("want one outage of %d minutes: %+v", minutes, board)
	}
	if count := strings.Count(o.leader.Body(o.t, "/continuity/status/feed"), "<title>Resolved"); count != 1 {
		o.t.Errorf("the feed announces the end %d times", count)
	}
	waittest.True(o.t, "both major incidents to be over", func() bool {
		return o.leader.Record(o.t, o.ben.major).Text("status") != "active" && o.leader.Record(o.t, o.cem.major).Text("status") != "active"
	})
}

func shareTicket(o *outageOffice) {
	o.ben.ticket = o.leader.CreateIncident(o.t, apptest.Fields{"service": o.mail})
	o.cem.ticket = o.ben.ticket
}

func nothing(*outageOffice) {}

func mergeIntoCems(o *outageOffice) { o.ben.Merge(o.t, uuid.MustParse(o.ben.ticket), o.cem.ticket) }

func makeBensAChild(o *outageOffice) { o.link(o.cem.ticket, "has_part", o.ben.ticket) }

func makeBensADuplicate(o *outageOffice) { o.link(o.ben.ticket, "duplicate_of", o.cem.ticket) }

func rejectBens(o *outageOffice) { o.ben.Transition(o.t, o.ben.major, "rejected") }

func cancelBens(o *outageOffice) {
	o.ben.Edit(o.t, o.ben.ticket, apptest.Fields{"op": "transition", "to": "cancelled", "with": apptest.Fields{"cancel_reason": "Twice"}})
}

func TestTwoMajorIncidentsForOneOutageHaveOneTimelineAndStatus(t *testing.T) {
	for name, c := range map[string]struct {
		prepare, remedy func(*outageOffice)
		services        int
	}{
		"same ticket":            {shareTicket, nothing, 1},
		"same ticket, rejected":  {shareTicket, rejectBens, 1},
		"merged":                 {nothing, mergeIntoCems, 2},
		"merged, one service":    {nothing, mergeIntoCems, 1},
		"child":                  {nothing, makeBensAChild, 2},
		"child, one service":     {nothing, makeBensAChild, 1},
		"duplicate":              {nothing, makeBensADuplicate, 2},
		"duplicate, one service": {nothing, makeBensADuplicate, 1},
		"rejected":               {nothing, rejectBens, 1},
		"cancelled":              {nothing, cancelBens, 1},
		"merged both ways": {nothing, func(o *outageOffice) {
			o.ben.GoOffline(o.t)
			o.cem.GoOffline(o.t)
			mergeIntoCems(o)
			o.cem.Merge(o.t, uuid.MustParse(o.cem.ticket), o.ben.ticket)
		}, 2},
	} {
		for first := range 2 {
			t.Run(fmt.Sprint(name, " ", first), func(t *testing.T) {
				o := newOutageOffice(t, c.prepare)
				order := []*responder{o.ben, o.cem, o.ben}[first : first+2]
				o.declare(o.ben, o.mail, "Ben looks")
				o.declare(o.cem, []string{o.mail, o.web}[c.services-1], "Cem looks")
				o.connect(order...)
				if c.services == 1 && o.ben.ticket != o.cem.ticket {
					o.awaitDoubleWork(1)
				} else {
					o.awaitDoubleWork(0)
				}
				c.remedy(o)
				o.connect(order...)
				o.awaitDoubleWork(0)
				o.post(o.cem, "Cause found")
				o.connect(order...)
				o.assertTimeline(o.cem, "Ben looks", "Cem looks", "Cause found")
				if now := o.board().Current; len(now) != 1 || !now[0].Start.Equal(apptest.OfficeStart) ||
					len(now[0].Services) != c.services || len(now[0].Updates) != 3 || now[0].Message != "Cause found" {
					t.Fatalf("the status page shows %+v", now)
				}
				if open := o.emergencies().Majors; len(open) != 1 || open[0].UpdateDue.Sub(apptest.OfficeStart) != 50*time.Minute {
					t.Fatalf("the open major incidents are %+v", open)
				}
				o.restore(o.cem)
				o.connect(order...)
				o.assertOver(30)
			})
		}
	}
}

func TestADeclarationThatArrivesAfterTheRecoveryEndsWithIt(t *testing.T) {
	for first := range 2 {
		t.Run(fmt.Sprint(first), func(t *testing.T) {
			o := newOutageOffice(t, shareTicket)
			o.declare(o.ben, o.mail, "Ben looks")
			o.declare(o.cem, o.mail, "Cem looks")
			o.restore(o.cem)
			o.connect([]*responder{o.ben, o.cem, o.ben}[first : first+2]...)
			o.assertOver(20)
			o.connect(o.ben)
			o.ben.Transition(t, o.ben.major, "active")
			o.leader.WaitForStatus(t, o.cem.major, "active")
		})
	}
}

func TestALateUpdateOfAMergedMajorIncidentJoinsTheTimeline(t *testing.T) {
	o := newOutageOffice(t, nothing)
	o.declare(o.ben, o.mail, "Ben looks")
	o.declare(o.cem, o.web, "Cem looks")
	o.connect(o.ben, o.cem)
	o.ben.GoOffline(t)
	o.cem.Merge(t, uuid.MustParse(o.ben.ticket), o.cem.ticket)
	o.post(o.ben, "Disk is full")
	o.restore(o.cem)
	o.connect(o.cem, o.ben)
	o.assertTimeline(o.cem, "Ben looks", "Cem looks", "Disk is full", "It works")
	o.assertOver(30)
}

func TestRestoringAMergedMajorIncidentRestoresTheSurvivor(t *testing.T) {
	o := newOutageOffice(t, nothing)
	o.declare(o.ben, o.mail, "Ben looks")
	o.declare(o.cem, o.web, "Cem looks")
	o.connect(o.ben, o.cem)
	mergeIntoCems(o)
	o.restore(o.ben)
	o.connect(o.ben, o.cem)
	o.assertOver(20)
	o.cem.Edit(t, o.cem.major, apptest.Fields{"op": "transition", "to": "reviewed", "with": apptest.Fields{"result": "Full disk"}})
	o.cem.Transition(t, o.cem.major, "closed")
	o.leader.WaitForStatus(t, o.ben.major, "closed")
	o.leader.WaitForField(t, o.ben.major, "result", "Full disk")
}

func TestUndoingAMergeSeparatesTheMajorIncidents(t *testing.T) {
	o := newOutageOffice(t, nothing)
	o.declare(o.ben, o.mail, "Ben looks")
	o.declare(o.cem, o.web, "Cem looks")
	o.connect(o.ben, o.cem)
	mergeIntoCems(o)
	o.connect(o.ben, o.cem)
	o.assertTimeline(o.ben, "Ben looks", "Cem looks")
	o.ben.Merge(t, uuid.MustParse(o.ben.ticket), nil)
	o.connect(o.ben, o.cem)
	o.restore(o.cem)
	o.connect(o.ben, o.cem)
	o.assertTimeline(o.ben, "Ben looks")
	o.leader.RequireStatus(t, o.ben.major, "active")
	if now := o.board().Current; len(now) != 1 || site.JoinTitles(now[0].Services) != "Mail" {
		t.Errorf("the status page shows %+v", now)
	}
}

func TestALaterOutageIsNotEndedByAMergeWithAnEarlierOne(t *testing.T) {
	o := newOutageOffice(t, nothing)
	o.declare(o.cem, o.mail, "Cem looks")
	o.restore(o.cem)
	o.declare(o.ben, o.mail, "Down again")
	o.connect(o.ben, o.cem)
	mergeIntoCems(o)
	o.connect(o.ben, o.cem)
	o.assertTimeline(o.ben, "Down again")
	if board := o.board(); len(board.Current) != 1 || len(board.Past) != 1 {
		t.Errorf("the status page shows %+v", board)
	}
}

func TestTheOutageOfARejectedMajorIncidentEndsWithItsTicket(t *testing.T) {
	o := newOutageOffice(t, nothing)
	o.declare(o.ben, o.mail, "Ben looks")
	rejectBens(o)
	o.connect(o.ben)
	cancelBens(o)
	waittest.Equal(t, "past outages", 1, func() int { return len(o.board().Past) })
}

func TestAPlanThatWasActivatedTwiceEndsOnce(t *testing.T) {
	for first := range 2 {
		t.Run(fmt.Sprint(first), func(t *testing.T) {
			var plan string
			o := newOutageOffice(t, func(o *outageOffice) {
				plan = o.leader.Create(t, "plan", apptest.Fields{"title": "Restore mail"})
				o.leader.Create(t, "plan_step", apptest.Fields{"title": "Restart", "of_plan": plan})
			})
			var events []string
			for _, r := range []*responder{o.ben, o.cem} {
				event := apptest.Post[site.RecordView](t, r.App, "/plans/"+plan+"/start", apptest.Fields{"occasion": "real"})
				events = append(events, event.ID)
				r.Clock.Advance(10 * time.Minute)
			}
			o.cem.Transition(t, events[1], "validated")
			o.cem.Clock.Advance(time.Hour)
			o.connect([]*responder{o.ben, o.cem, o.ben}[first : first+2]...)
			view := apptest.Get[continuityservice.EventView](t, o.leader, "/continuity/events/"+events[0])
			if len(view.Records) != 2 || view.Ended.Sub(view.Start) != 20*time.Minute || len(o.emergencies().Events) > 0 {
				t.Fatalf("the event has %d records and lasts from %v to %v", len(view.Records), view.Start, view.Ended)
			}
			o.leader.WaitForStatus(t, events[0], "validated")
		})
	}
}

func TestAPlanThatWasActivatedTwiceIsOneEventWithTheCorrectedStart(t *testing.T) {
	var plan string
	o := newOutageOffice(t, func(o *outageOffice) {
		plan = o.leader.Create(t, "plan", apptest.Fields{"title": "Restore mail"})
		o.leader.Create(t, "plan_step", apptest.Fields{"title": "Restart", "of_plan": plan})
	})
	var events []string
	began := o.ben.Clock.Now().Truncate(time.Minute)
	for _, r := range []*responder{o.ben, o.cem} {
		events = append(events, apptest.Post[site.RecordView](t, r.App, "/plans/"+plan+"/start", apptest.Fields{"occasion": "real"}).ID)
		r.Clock.Advance(10 * time.Minute)
	}
	o.connect(o.ben, o.cem)
	for i, shift := range []time.Duration{-time.Hour, -30 * time.Minute, 5 * time.Minute} {
		start := began.Add(shift)
		o.leader.Clock.Advance(time.Minute)
		o.leader.Set(t, events[i%2], "start", start)
		o.leader.Settle(t)
		for _, id := range events {
			view := apptest.Get[continuityservice.EventView](t, o.leader, "/continuity/events/"+id)
			if stored := o.leader.Record(t, id).Time("start"); !view.Start.Equal(start) || !stored.Equal(start) {
				t.Errorf("the event starts at %v and its record at %v, want %v", view.Start, stored, start)
			}
		}
	}
	if rows := apptest.Get[site.RecordList](t, o.leader, "/records?kind=continuity_event&view=all").Records; len(rows) != 1 {
		t.Errorf("the list shows %d events", len(rows))
	}
}
