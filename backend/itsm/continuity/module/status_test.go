package module_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/site"
)

func TestAMajorIncidentAndItsPlanAreOneEntry(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	service, plan := p.CreateLiveService(t, "Mail"), p.Create(t, "plan", apptest.Fields{"title": "Mail server"})
	createPlanStep(t, p, plan, "Restore", 90, apptest.Fields{"restores": []string{service}})
	id := apptest.Post[site.RecordView](t, p, "/tickets/"+p.CreateIncident(t, apptest.Fields{"service": service})+"/major", nil).ID
	apptest.Post[any](t, p, "/plans/"+plan+"/start", apptest.Fields{"occasion": "real"})
	for _, text := range []string{"We are **investigating**", "We are restoring the backup"} {
		p.Clock.Advance(10 * time.Minute)
		apptest.Post[any](t, p, "/majors/"+id+"/updates", apptest.Fields{"text": text, "public": true, "heading": "No mail"})
	}
	board := apptest.Get[continuityservice.StatusBoard](t, p, "/continuity/status")
	if len(board.Current) != 1 || strings.Contains(board.Text, "do not yet know") {
		t.Fatalf("%+v", board)
	}
	if entry := board.Current[0]; entry.Outage.Title != "No mail" || !entry.Expected.After(board.At) || len(entry.Updates) != 2 ||
		entry.Updates[0].At.Sub(entry.Updates[1].At) != 10*time.Minute {
		t.Errorf("%+v", entry)
	}
	apptest.AssertContains(t, p.PDFText(t, "/continuity/status/paper", "door-notice"), "No mail", "Expected until", "restoring the backup")
	feed := p.Body(t, "/continuity/status/feed")
	apptest.AssertContains(t, feed, "Next update: ")
	apptest.AssertOmits(t, feed, "do not yet know")
}

func TestAnEntryTitledWithItsServiceNamesItOnce(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	id := p.Create(t, "outage", apptest.Fields{
		"title": "Intranet", "services": []string{p.CreateLiveService(t, "Intranet")}, "public_message": "Restarting",
	})
	p.Set(t, id, "next_update", p.Clock.Now().Add(time.Hour))
	notice := p.PDFText(t, "/continuity/status/paper", "door-notice-once")
	apptest.AssertContains(t, notice, "For urgent matters, call:")
	if strings.Count(notice, "Intranet") != 1 {
		t.Error(notice)
	}
	apptest.AssertContains(t, p.Body(t, "/continuity/status/page"), "Posted: ")
	if feed := p.Body(t, "/continuity/status/feed"); strings.Count(feed, "<entry") != 1 {
		t.Errorf("announcing the next update is itself an update: %s", feed)
	}
}

func TestWithdrawnUpdatesLeaveThePageAndTheFeed(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	id := p.Create(t, "outage", apptest.Fields{"title": "No mail", "public_message": "first"})
	expect := func(want ...string) {
		t.Helper()
		p.WaitCommitted(t)
		var got []string
		for _, update := range apptest.Get[continuityservice.StatusBoard](t, p, "/continuity/status").Current[0].Updates {
			got = append(got, update.Message)
		}
		feed := p.Body(t, "/continuity/status/feed")
		for _, text := range []string{"first", "mistake", "password", "the reason", "corrected"} {
			if strings.Contains(feed, text) != slices.Contains(want, text) {
				t.Errorf("want %q, but the feed is %s", want, feed)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	done := apptest.Post[site.BulkEditResult](t, p, "/records/changes", apptest.Fields{
		"records": []string{id}, "changes": []apptest.Fields{{"op": "set", "field": "public_message", "value": "mistake"}},
	})
	expect("mistake", "first")
	apptest.Post[any](t, p, "/records/changes/undo", apptest.Fields{"edits": done.Edits})
	expect("first")
	p.Set(t, id, "public_message", nil)
	p.Set(t, id, "public_message", "password")
	expect("password")
	_, err := erasure.Erase(
		t.Context(), p.Desk(), p.Actor(), uuid.MustParse(id), erasure.Request{Field: "public_message", Why: "the reason"},
	)
	if err != nil {
		t.Fatal(err)
	}
	expect()
	p.Set(t, id, "public_message", "corrected")
	expect("corrected")

	p.Create(t, "outage", apptest.Fields{
		"title": "Last week", "start": p.Clock.Now().AddDate(0, 0, -7), "end": p.Clock.Now().AddDate(0, 0, -6),
	})
	apptest.AssertOmits(t, p.Body(t, "/continuity/status/feed"), "Last week")
}

func TestThePackHasEverybodyToCall(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	ben := p.Create(t, "person", apptest.Fields{"title": "Ben", "emergency_phone": "555-101", "roles": []string{"technician"}})
	p.Create(t, "rota", apptest.Fields{
		"title": "Nights", "members": []string{ben}, "first_hand_over": p.Clock.Now().AddDate(0, 0, 1), "zone": "UTC",
	})
	contact := p.Create(t, "person", apptest.Fields{"title": "Sam", "phone": "555-202"})
	p.Create(t, "supplier", apptest.Fields{
		"title": "Fibre Ltd", "phone": "555-200", "customer_number": "K-4711", "contacts": []string{contact},
	})
	p.WaitCommitted(t)
	node := p.Desk().Records().Find(identity.Device, nil)[0]
	p.CommitMutations(t, node.ID, node.SetMutation(identity.FieldAddress, record.Text("192.0.2.9:7400")))
	apptest.AssertOmits(t, p.Body(t, "/continuity/pack/page"), "May admit spare laptops")
	p.CommitMutations(t, node.ID, node.SetMutation(identity.FieldMayAdmit, record.Flag(true)))
	apptest.AssertContains(t, p.Body(t, "/continuity/pack/page"), "May admit spare laptops")
	text := p.PDFText(t, "/continuity/pack/paper", "pack-contacts")
	for _, pack := range []string{text, p.Body(t, "/continuity/pack/page")} {
		apptest.AssertContains(
			t, pack, "Nights", "555-101", "Periods with nobody on call", "Fibre Ltd", "555-200", "K-4711", "Sam", "555-202",
			"127.0.0.1:", "Affected services:",
		)
		apptest.AssertOmits(t, pack, "192.0.2.9:7400") // the record's address is not where the device listens
	}
}

func TestSearchRanksEndedOutagesBelowOpenTickets(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	p.CreateIncident(t, apptest.Fields{"title": "Intranet is slow"})
	start := p.Clock.Now()
	p.Clock.Advance(time.Hour)
	p.Create(t, "outage", apptest.Fields{"title": "Intranet is down"})
	p.Create(t, "outage", apptest.Fields{"title": "Intranet failed", "start": start, "end": start.Add(time.Minute)})
	const path = "/search?q=intranet"
	p.WaitForText(t, path, "Ended")
	var statuses []string
	for _, hit := range apptest.Get[site.SearchResult](t, p, path).Hits {
		statuses = append(statuses, hit.Status)
	}
	if want := []string{"Unavailable", "New", "Ended"}; !slices.Equal(statuses, want) {
		t.Errorf("got %v, want %v", statuses, want)
	}
}
