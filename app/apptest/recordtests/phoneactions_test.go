package recordtests_test

import (
	"net/http"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/app/apptest"
	"holdfast/backend/core/testtier"
	"holdfast/backend/itsm/mail/mailtest"
	"holdfast/backend/site"
	"holdfast/backend/site/phone"
)

// clockErrors are those of a correct phone, and of one that is a year ahead or behind.
var clockErrors = []time.Duration{0, 365 * 24 * time.Hour, -365 * 24 * time.Hour}

func TestAPhonesEditHasTheTimeOfItsAction(t *testing.T) {
	s := newPhoneSite(t)
	note, resolution := s.phone.NewAction("note", s.incident, sampleInput{Text: "On site"}), s.resolution(t)
	s.Clock.Advance(time.Hour)
	s.Comment(t, s.incident, "notes", "Any news?")
	s.Clock.Advance(time.Hour)
	s.phone.Do(t, "note", s.incident, sampleInput{Text: "Urgent, so sent first"})
	s.phone.Send(t, note)
	s.phone.Send(t, resolution)
	if got := committedNotes(t, s.App, s.incident); !slices.Equal(got, []string{"On site", "Any news?", "Urgent, so sent first"}) {
		t.Errorf("the notes are %q", got)
	}
	state := s.CommittedRecord(t, s.incident)
	if got := state.Shown("resolved_at").AsInstant().Time(); !got.Equal(resolution.At) {
		t.Errorf("resolved at %v, want %v", got, resolution.At)
	}
	if got := state.Fields["notes"].Items[0]; got.On != 0 || !got.At.Time().Equal(note.At) || got.Author.String() != s.tom {
		t.Errorf("the note comes from %+v", got.Origin)
	}
}

func TestAPhonesLateReplyIsMailedOnce(t *testing.T) {
	s := mailtest.NewMailSite(t)
	id := s.Receive(t, mailtest.Message("eva@k.example", "Subject: Scanner", "It jams"))[0].ID.String()
	s.Sent(t, 1)
	phone := phoneAt(s.App, s.Actor().Person.String())
	reply := phone.NewAction("reply", id, sampleInput{Text: "On my way"})
	s.Clock.Advance(3 * time.Hour)
	phone.Send(t, reply)
	phone.Send(t, reply)
	sent := s.Sent(t, 2)
	if len(sent) != 1 {
		t.Fatalf("%d mails were sent", len(sent))
	}
	apptest.AssertContains(t, sent[0].Text, "On my way")
}

func TestARepeatedActionCountsOnce(t *testing.T) {
	s := newPhoneSite(t)
	supply := s.Create(t, "supply", apptest.Fields{"title": "Toner"})
	s.Clock.Advance(time.Hour)
	var actions []apptest.PhoneAction
	for _, wrongBy := range clockErrors {
		action := s.phone.NewAction("restock", supply, sampleInput{})
		action.At = action.At.Add(wrongBy)
		actions = append(actions, action)
		var requests sync.WaitGroup
		for range 6 {
			requests.Go(func() {
				if response := s.phone.Request(t, http.MethodPost, action.Path(), action); response.Code != http.StatusOK {
					t.Error(response.Body)
				}
			})
		}
		requests.Wait()
	}
	s.Stop(t)
	s.Clock.Advance(time.Hour)
	restarted := s.OpenFolder(t, s.Folder)
	for _, action := range actions {
		if got := phoneAt(restarted, s.tom).Send(t, action); got.State != phone.Committed {
			t.Errorf("after the restart: %+v", got)
		}
	}
	if got := restarted.CommittedRecord(t, supply).Fields["quantity"].Sum; got != 3 {
		t.Errorf("three actions count %d", got)
	}
}

func TestActionsFromAWrongClockGetTheirArrivalTimeInOrder(t *testing.T) {
	s := newPhoneSite(t)
	texts := []string{"a", "b", "c", "d", "e", "f"}
	for i, text := range texts {
		action := s.phone.NewAction("note", s.incident, sampleInput{Text: text})
		action.At = action.At.Add(clockErrors[(i+1)%len(clockErrors)])
		s.phone.Send(t, action)
	}
	if got := committedNotes(t, s.App, s.incident); !slices.Equal(got, texts) {
		t.Errorf("the notes are %q", got)
	}
	for _, note := range s.Record(t, s.incident).Fields["notes"].Items {
		if note.At.Time().Sub(s.Clock.Now()).Abs() > time.Second {
			t.Errorf("a note is dated %v", note.At.Time())
		}
	}
}

func TestAnActionFollowsWhatItsAuthorSaw(t *testing.T) {
	s := newPhoneSite(t)
	s.Transition(t, s.incident, "in_progress")
	started, resolution := s.CommittedRecord(t, s.incident).Origin("status").At, s.resolution(t)
	resolution.At = resolution.At.Add(-15 * time.Second)
	s.Clock.Advance(time.Hour)
	s.phone.Send(t, resolution)
	if got := s.CommittedRecord(t, s.incident).Origin("status").At; got != started+1 {
		t.Errorf("started at %v and resolved at %v", started, got)
	}
}

func TestAPhoneConflictsWithColleaguesButNotWithItself(t *testing.T) {
	s := newPhoneSite(t)
	saw := map[string]phone.SeenValue{"title": s.saw(t, "title"), "description": s.saw(t, "description")}
	set := func(field, value string) apptest.PhoneAction {
		s.Clock.Advance(time.Minute)
		action := s.phone.Do(t, "set", s.incident, phone.PhoneSetInput{Field: field, Value: value, Saw: saw[field]})
		saw[field] = phone.SeenValue{Value: value, Seen: saw[field].Seen}
		return action
	}
	assertValues := func(field string, want ...string) {
		t.Helper()
		var got []string
		for _, held := range s.CommittedRecord(t, s.incident).Fields[field].Values {
			got = append(got, held.Value.AsText())
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s holds %q, want %q", field, got, want)
		}
	}
	set("title", "First")
	second := set("title", "Second")
	assertValues("title", "Second")
	s.Rename(t, uuid.MustParse(s.incident), "Ana's")
	s.phone.Send(t, second)
	assertValues("title", "Ana's")
	set("title", "Third")
	set("title", "Fourth")
	assertValues("title", "Fourth", "Ana's")

	s.CommitEdit(t, s.incident, apptest.Fields{
		"op": "text", "field": "description", "value": "1\n\ntwo\n\nthree",
		"base": saw["description"].Value, "seen": saw["description"].Seen,
	})
	set("description", "one\n\ntwo\n\n3")
	set("description", "one\n\ntwo\n\nIII")
	assertValues("description", "1\n\ntwo\n\nIII")
}

func TestAStaleTransitionIsParkedAndKeepsItsText(t *testing.T) {
	s := newPhoneSite(t)
	resolution := s.resolution(t)
	s.CommitEdit(t, s.incident, apptest.Fields{"op": "transition", "to": "cancelled", "with": apptest.Fields{"cancel_reason": "duplicate"}})
	for range 2 {
		apptest.AssertContains(t, s.phone.Send(t, resolution).State, phone.Parked)
		apptest.AssertContains(t, s.phone.Request(t, http.MethodPost, resolution.Path(), resolution).Body.String(), "“Cancelled”")
	}
	s.RequireStatus(t, s.incident, "cancelled")
	parked := apptest.Get[api.RecordDetail](t, s.App, "/records/"+s.incident).Parked
	if len(parked) != 1 || !parked[0].Kept {
		t.Fatalf("parked: %+v", parked)
	}
	s.CommitEdit(t, s.incident, apptest.Fields{"op": "settle", "edit": parked[0].Edit})
	if got, notes := s.phone.Send(t, resolution), committedNotes(t, s.App, s.incident); got.State != phone.Parked || len(notes) != 1 {
		t.Errorf("after the review: %+v with the notes %q", got, notes)
	}
}

func TestAnActionNeedsTodaysPermissionsAndAnOpenedField(t *testing.T) {
	s := newPhoneSite(t)
	closedField := s.phone.NewAction("set", s.incident, phone.PhoneSetInput{Field: "assignee"})
	s.phone.AssertRefused(t, closedField.Path(), closedField, "not available in the phone app")
	resolution := s.resolution(t)
	s.Clock.Advance(time.Hour)
	s.CommitEdit(t, s.tom, apptest.Fields{"op": "add", "field": "roles", "value": "requester"},
		apptest.Fields{"op": "remove", "field": "roles", "value": "technician"})
	s.phone.AssertRefused(t, resolution.Path(), resolution, `"forbidden"`)
}

func TestAnActionThatTwoNodesAcceptCountsOnce(t *testing.T) {
	testtier.Slow(t)
	first, second := apptest.NewNodePair(t)
	tom := readersSite{App: first}.addPerson(t, "Tom", "technician")
	supply, incident := first.Create(t, "supply", apptest.Fields{"title": "Toner"}), uuid.NewString()
	first.Settle(t)
	second.CatchUpWith(t, first)
	handset := phoneAt(first, tom)
	actions := []apptest.PhoneAction{
		handset.NewAction("report", incident, sampleInput{Text: "Printer jams"}),
		handset.NewAction("note", incident, sampleInput{Text: "Seen"}),
	}
	for _, wrongBy := range clockErrors {
		action := handset.NewAction("restock", supply, sampleInput{})
		action.At = action.At.Add(wrongBy)
		actions = append(actions, action)
	}
	second.GoOffline(t)
	for _, action := range actions {
		if got := apptest.Post[phone.PhoneActionResult](
			t, phoneAt(second, tom).App, action.Path(), action,
		); got.State != phone.Tentative {
			t.Fatalf("at a paused node: %+v", got)
		}
	}
	for _, action := range actions {
		apptest.Post[phone.PhoneActionResult](t, handset.App, action.Path(), action)
	}
	if got := first.Record(t, incident).Created.Edit.Device; got != first.Services().Device {
		t.Fatal("the nodes were not separated")
	}
	second.GoOnline(t)
	second.WaitCommitted(t)
	first.CatchUpWith(t, second)
	for _, node := range []*apptest.App{first, second} {
		for _, action := range actions {
			if got := phoneAt(node, tom).Send(t, action); got.State != phone.Committed {
				t.Errorf("%s: %+v", action.Name, got)
			}
		}
		history := apptest.Get[site.History](t, node, "/records/"+supply+"/history").Changes
		history = slices.DeleteFunc(history, func(row site.HistoryEntry) bool { return row.Field != "quantity" })
		stock, notes := node.CommittedRecord(t, supply).Fields["quantity"].Sum, committedNotes(t, node, incident)
		if stock != 3 || len(history) != 3 || len(notes) != 1 {
			t.Errorf("%d in stock, with %d history rows and the notes %q", stock, len(history), notes)
		}
	}
}
