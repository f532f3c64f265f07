package recordtests_test

import (
	"cmp"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/clock"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/engine/record"
	"holdfast/backend/site/conflict"
)

func TestWhoeverErasedATextReviewsWhatCrossedTheErasure(t *testing.T) {
	for _, order := range []string{"quoted first", "erased first", "erased offline", "informed"} {
		t.Run(order, func(t *testing.T) {
			ana, ben, id, _ := goApart(t, apptest.Fields{"description": "The password is hunter2"})
			eraser, author, want := ana, ben, 1
			if order == "erased offline" {
				eraser, author = ben, ana
			}
			quote := func() {
				author.Comment(t, id, "notes", "I tried hunter2")
				author.Comment(t, id, "replies", "Is it hunter2?")
			}
			if order == "quoted first" {
				quote()
			}
			erasing := erasure.Request{Field: "description", Why: "A password"}
			if _, err := erasure.Erase(t.Context(), eraser.Desk(), eraser.Actor(), uuid.MustParse(id), erasing); err != nil {
				t.Fatal(err)
			}
			if ana.WaitCommitted(t); order == "informed" {
				reconnect(t, ana, ben)
				ben.GoOffline(t)
				want = 0
			}
			if order != "quoted first" {
				quote()
			}
			reuniteWithoutConflict(t, ana, ben)
			if want > 0 {
				eraser.WaitForText(t, "/notifications", `"occasion":"mention"`)
			}
			if notes := fmt.Sprint(notesOf(ana.Record(t, id))); strings.Count(notes, "permanent erasure") != want {
				t.Errorf("the notes are %s", notes)
			}
		})
	}
}

// apartOnRestricted returns a ticket that is restricted to Ana and Ben, who is offline.
func apartOnRestricted(t *testing.T) (ana, ben *apptest.App, id record.ID) {
	ana, ben, incident, _ := goApart(t, nil)
	id, hr := uuid.MustParse(incident), teamOf(t, ana, "HR", ana, ben)
	restrict(t, ana, id, hr)
	awaitSettled(t, ana, id, hr)
	reconnect(t, ana, ben)
	waittest.True(t, "the ticket to reach Ben", func() bool { return ben.Record(t, incident).Space.IsRestricted() })
	ben.GoOffline(t)
	return ana, ben, id
}

func TestAConfidentialNoteWaitsIfTheRestrictionWasLifted(t *testing.T) {
	for _, choice := range []string{"keep", "apply"} {
		t.Run(choice, func(t *testing.T) {
			ana, ben, id := apartOnRestricted(t)
			outsider := ana.As(ana.Create(t, "person", apptest.Fields{"title": "Otto", "roles": []string{"technician"}}))
			ben.Transition(t, id.String(), "in_progress") // forwarding it clears the status in the team's space again
			addNote(t, ben, id, confidentialWord)
			attachFile(t, ben, id, "A letter")
			ben.Edit(t, id.String(), holdBecause("Ask "+confidentialWord))
			ana.Mutate(t, id, ana.Record(t, id.String()).SetMutation(record.FieldRestrictedTo, nil))
			awaitSettled(t, ana, id, record.ID{})
			reconnect(t, ana, ben)
			waittest.For(t, "the start to be forwarded", func() (string, bool) {
				return ben.Body(t, "/conflicts"), apptest.Get[conflict.ConflictReview](t, ben, "/conflicts").Total == 1
			})
			reconnect(t, ana, ben)
			card := onlyCard(t, ben)
			if len(card.Edits) != 3 || card.Options.Recommended != "" || len(tracesOf(t, ana, confidentialWord, id)) > 0 {
				t.Fatalf("the card is %+v", card)
			}
			for _, path := range []string{"/conflicts", "/tickets/" + id.String(), "/records/" + id.String() + "/history"} {
				apptest.AssertOmits(t, outsider.Body(t, path), confidentialWord)
			}
			settleAll(t, ben, "settled", conflict.SettlementRequest{Choice: choice, Edit: card.Edit})
			reuniteWithoutConflict(t, ana, ben)
			state := ana.Record(t, id.String())
			isApplied := len(notesOf(state)) == 1 && len(state.Files("")) == 1 && state.Text("status") == "on_hold"
			if isApplied != (choice == "apply") {
				t.Errorf("it is %s with the notes %q", state.Text("status"), notesOf(state))
			}
			apptest.AssertContains(t, ben.Body(t, "/conflicts/settled"), confidentialWord)
			apptest.AssertOmits(t, outsider.Body(t, "/conflicts/settled"), confidentialWord)
		})
	}
}

func TestALiftingWaitsIfItMissedAConfidentialNote(t *testing.T) {
	ana, ben, id := apartOnRestricted(t)
	ben.Mutate(t, id, ben.Record(t, id.String()).SetMutation(record.FieldRestrictedTo, nil))
	addNote(t, ana, id, confidentialWord)
	reconnect(t, ana, ben)
	if traces := tracesOf(t, ana, confidentialWord, id); len(traces) > 0 {
		t.Fatalf("the note is in %v", traces)
	}
	settleAll(t, ben, "settled", conflict.SettlementRequest{Choice: "apply", Edit: onlyCard(t, ben).Edit})
	awaitSettled(t, ana, id, record.ID{})
}

func TestMergedEditsDoNotReverseAPeriod(t *testing.T) {
	at := func(hour int) time.Time { return time.Date(2040, 3, 1, hour, 0, 0, 0, time.UTC) }
	ana, ben, _, _ := goApart(t, nil)
	for kind, fields := range map[string][2]string{"incident": {"visit_start", "visit_end"}, "task": {"start", "end"}} {
		for late := range fields {
			values := apptest.Fields{"title": "Plotter", fields[0]: at(8), fields[1]: at(16)}
			if kind == "incident" {
				values["caller_name"], values["channel"] = "Eva", "phone"
			}
			id, hours := ana.Create(t, kind, values), [2]int{14, 10}
			move := func(by *apptest.App, end, hour int) {
				by.Mutate(t, uuid.MustParse(id), by.Record(t, id).SetMutation(fields[end], record.Instant(clock.At(at(hour)))))
			}
			reconnect(t, ana, ben)
			ben.GoOffline(t)
			move(ben, late, hours[late])
			move(ana, 1-late, hours[1-late])
			reconnect(t, ana, ben)
			card := onlyCard(t, ana)
			apptest.AssertContains(t, card.Reason.Sentence.String(), "Ben changed", "You changed")
			state := ana.Record(t, id)
			if state.Time(fields[1]).Before(state.Time(fields[0])) || card.Options.Apply || len(card.Options.Form) != 2 {
				t.Fatalf("%s: the card offers %+v", fields[late], card.Options)
			}
			request := conflict.SettlementRequest{Choice: "apply", Edit: card.Edit}
			request.Values = apptest.Fields{fields[0]: at(14), fields[1]: at(10)}
			settleAll(t, ana, "refused", request)
			request.Values[fields[1]] = at(15)
			settleAll(t, ana, "settled", request)
			reuniteWithoutConflict(t, ana, ben)
			move(ben, 0, 18) // one person may move it field by field
			move(ben, 1, 19)
			reuniteWithoutConflict(t, ana, ben)
		}
	}
}

func TestEveryEndNamesItsStart(t *testing.T) {
	for _, kind := range apptest.New(t).Desk().Kinds() {
		for _, end := range kind.Fields {
			start, exists := kind.Field(cmp.Or(end.Start, strings.NewReplacer("end", "start", "until", "from").Replace(end.Name)))
			isPair := exists && start.Name != end.Name && start.Type == record.TypeInstant && end.Type == record.TypeInstant
			if isPair != (end.Start != "") {
				t.Errorf("%s.%s names the start %q", kind.Name, end.Name, end.Start)
			}
		}
	}
}
