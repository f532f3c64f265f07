package module_test

import (
	"fmt"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/itsm/continuity/outage"
	continuityservice "holdfast/backend/itsm/continuity/service"
)

func shareMajor(o *outageOffice) {
	shareTicket(o)
	o.connect(o.cem)
	o.accept(o.cem, o.mail)
	o.ben.major = o.cem.major
}

func shareOutage(o *outageOffice) {
	shareMajor(o)
	o.post(o.cem, "Cem looks")
}

// textsToSend returns the messages that the leader emails to subscribers.
func (o *outageOffice) textsToSend() (texts string) {
	records := o.leader.Desk().CommittedRecords()
	for _, state := range records.Find(outage.Kind, nil) {
		for _, update := range continuityservice.UpdatesToSend(records, state, true) {
			texts += update.Text + "\n"
		}
	}
	return texts
}

// pastOutage waits until the status page shows one outage, which is over, and returns it.
func (o *outageOffice) pastOutage() continuityservice.OutageView {
	o.t.Helper()
	var board continuityservice.StatusBoard
	waittest.For(o.t, "the outage to be over", func() (string, bool) {
		board = o.board()
		return fmt.Sprintf("%+v", board), len(board.Current) == 0 && len(board.Past) == 1
	})
	return board.Past[0]
}

func TestAnUpdateThatMissedTheRecoveryStaysInternal(t *testing.T) {
	for name, prepare := range map[string]func(*outageOffice){"ticket": shareTicket, "major": shareMajor, "outage": shareOutage} {
		for first := range 2 {
			t.Run(fmt.Sprint("same ", name, " ", first), func(t *testing.T) {
				o := newOutageOffice(t, prepare)
				if o.ben.major == "" {
					o.declare(o.ben, o.mail, "Ben looks")
					o.declare(o.cem, o.mail, "Cem looks")
				}
				o.cem.Clock.AdvanceTo(apptest.OfficeStart.Add(30 * time.Minute))
				o.restore(o.cem)
				o.post(o.ben, "Still down")
				o.post(o.ben, "Still down, sorry")
				o.connect([]*responder{o.ben, o.cem, o.ben}[first : first+2]...)
				o.assertOver(30)
				for _, public := range []string{o.leader.Body(t, "/continuity/status/feed"), o.pastOutage().Message, o.textsToSend()} {
					apptest.AssertContains(t, public, "It works")
					apptest.AssertOmits(t, public, "Still down")
				}
				apptest.AssertContains(t, o.leader.Body(t, "/majors/"+o.cem.major), "Still down")
				o.connect(o.ben)
				o.post(o.ben, "It was the disk")
				o.connect(o.ben)
				apptest.AssertContains(t, o.pastOutage().Message, "It was the disk")
			})
		}
	}
}

func TestAnEarlierUpdateThatArrivesAfterTheRecoveryIsNotEmailed(t *testing.T) {
	o := newOutageOffice(t, shareOutage)
	o.post(o.ben, "Still down")
	o.restore(o.cem)
	o.connect(o.cem, o.ben)
	o.assertTimeline(o.cem, "Cem looks", "Still down", "It works")
	apptest.AssertOmits(t, o.textsToSend(), "Still down")
}

func TestTheNewestOfConcurrentUpdatesCounts(t *testing.T) {
	for first := range 2 {
		t.Run(fmt.Sprint(first), func(t *testing.T) {
			o := newOutageOffice(t, shareOutage)
			order := []*responder{o.ben, o.cem, o.ben}[first : first+2]
			o.post(o.ben, "Ben looks")
			o.post(o.ben, "Disk is full")
			o.post(o.cem, "Cause found")
			o.connect(order...)
			o.assertTimeline(o.cem, "Cem looks", "Ben looks", "Disk is full", "Cause found")
			if now := o.board().Current[0]; now.Message != "Cause found" || now.NextUpdate.Sub(apptest.OfficeStart) != time.Hour {
				t.Errorf("the status page shows %+v", now)
			}
			o.ben.GoOffline(t)
			o.cem.GoOffline(t)
			o.restore(o.ben)
			o.cem.Transition(t, o.cem.major, "resolved")
			o.post(o.cem, "All is well")
			o.connect(order...)
			if past := o.pastOutage(); past.Message != "All is well" || past.End.Sub(apptest.OfficeStart) != 50*time.Minute {
				t.Errorf("the status page shows %+v", past)
			}
		})
	}
}

func TestRestoringADuplicateThatHasJustFollowedCausesNoConflict(t *testing.T) {
	o := newOutageOffice(t, nothing)
	o.declare(o.ben, o.mail, "Ben looks")
	o.declare(o.cem, o.mail, "Cem looks")
	o.connect(o.ben, o.cem)
	makeBensAChild(o)
	o.connect(o.ben, o.cem)
	seen := o.ben.Record(t, o.ben.major).Origin("status").Edit.String()
	o.restore(o.cem)
	o.ben.WaitForStatus(t, o.ben.major, "resolved")
	o.ben.Edit(t, o.ben.major, apptest.Fields{"op": "transition", "from": "active", "to": "resolved", "seen": []string{seen}})
	o.connect(o.ben, o.cem)
}

func TestRequestersAreNotToldOfProgressAfterTheRecovery(t *testing.T) {
	for name, prepare := range map[string]func(*outageOffice){"same ticket": shareTicket, "same major incident": shareMajor} {
		t.Run(name, func(t *testing.T) {
			o := newOutageOffice(t, prepare)
			if o.ben.major == "" {
				o.accept(o.ben, o.mail)
				o.accept(o.cem, o.mail)
			}
			tell := func(r *responder, text string) {
				r.AwaitLists(t.Context())
				apptest.Post[any](t, r.App, "/majors/"+r.major+"/updates", apptest.Fields{"text": text, "callers": true})
				r.Clock.Advance(time.Minute)
			}
			tell(o.cem, "We are looking")
			o.cem.Transition(t, o.cem.major, "resolved")
			tell(o.cem, "It works")
			tell(o.ben, "Still down")
			o.connect(o.cem)
			o.connect(o.ben)
			replies := o.leader.Body(t, "/records/"+o.cem.ticket)
			apptest.AssertContains(t, replies, "We are looking", "It works")
			apptest.AssertOmits(t, replies, "Still down")
			apptest.AssertContains(t, o.leader.Body(t, "/majors/"+o.cem.major), "Still down")
		})
	}
}
