package module_test

import (
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
)

func TestSplittingOfflineMakesOneTicketAndPublishesNoNote(t *testing.T) {
	p, ben, cem := apptest.NewOffice(t)
	id := p.CreateIncident(t, nil)
	for _, kind := range []string{"reply", "note"} {
		item, file := uuid.NewString(), p.AttachItem(t, id, kind+".txt", "text/plain", []byte(kind))
		apptest.Post[any](t, p, "/tickets/"+id+"/"+kind, apptest.Fields{"item": item, "text": "The printer too", "files": []string{file}})
		disconnect(t, p, ben, cem)
		body := apptest.Fields{"item": item, "kind": "request", "title": "Printer"}
		made := apptest.Post[site.RecordSummary](t, ben, "/tickets/"+id+"/split", body).ID
		for _, laptop := range []*apptest.App{ben, cem} {
			if again := apptest.Post[site.RecordSummary](t, laptop, "/tickets/"+id+"/split", body).ID; again != made {
				t.Errorf("the %s made a second ticket", kind)
			}
		}
		reconnect(t, p, ben, cem)
		state, page := p.Record(t, made), ticketView(t, p, uuid.MustParse(made))
		public := entryfile.Of(state).WithoutNotes()
		switch {
		case len(page.Parked) > 0 || len(state.Fields["links"].Elements) != 1 || len(state.Fields["attachments"].Items) != 1:
			t.Errorf("the ticket from the %s is %+v", kind, page)
		case kind == "reply" && (state.Text("description") != "The printer too" || len(page.Files) != 1 ||
			state.Text("caller_name") != "Eva"):
			t.Errorf("the reply became %+v", page)
		case kind == "note" && (page.Description != "" || len(public) > 0 || state.Ref("caller") != ben.Actor().Person ||
			len(page.Conversation) != 1 || page.Conversation[0].Kind != "note"):
			t.Errorf("the note became %+v", page)
		}
	}
	p.AssertRefused(t, "/tickets/"+id+"/split", apptest.Fields{"item": uuid.NewString(), "kind": "incident", "title": "A"}, "another message")
}

func splitMessage(t *testing.T, p *apptest.App, id, item, title string) string {
	t.Helper()
	return apptest.Post[site.RecordSummary](t, p, "/tickets/"+id+"/split", apptest.Fields{"item": item, "kind": "incident", "title": title}).ID
}

func eraseContent(t *testing.T, p *apptest.App, id, field string, item record.ID) {
	t.Helper()
	p.Settle(t)
	request := erasure.Request{Field: field, Item: item, Why: "Asked for"}
	if _, err := erasure.Erase(t.Context(), p.Desk(), p.Actor(), uuid.MustParse(id), request); err != nil {
		t.Fatal(err)
	}
	p.Settle(t)
}

func TestErasingASplitMessageErasesEveryCopy(t *testing.T) {
	p := apptest.New(t)
	for kind, field := range map[string]string{"reply": "replies", "note": "notes"} {
		for _, onOriginal := range []bool{true, false} {
			id, item := p.CreateIncident(t, apptest.Fields{"description": "Harmless"}), uuid.New()
			file := p.AttachItem(t, id, "hunter2.txt", "text/plain", item[:])
			apptest.Post[any](t, p, "/tickets/"+id+"/"+kind, apptest.Fields{"item": item, "text": "hunter2", "files": []string{file}})
			one, other := splitMessage(t, p, id, item.String(), "One"), splitMessage(t, p, id, item.String(), "Other")
			converted, holder := convert(t, p, one, "request"), one
			switch {
			case onOriginal:
				holder = id
				eraseContent(t, p, id, field, item)
			case kind == "note":
				eraseContent(t, p, converted, field, p.Record(t, one).Fields[field].Items[0].ID)
			default:
				eraseContent(t, p, converted, "description", record.ID{})
			}
			eraseContent(t, p, holder, "attachments", p.Record(t, holder).Fields["attachments"].Items[0].ID)
			for _, ticket := range []string{id, one, other, converted} {
				apptest.AssertOmits(t, p.Body(t, "/tickets/"+ticket), "hunter2")
			}
			apptest.AssertContains(t, p.Body(t, "/tickets/"+id), "Harmless")
		}
	}
}

func TestAnOfflineSplitBringsNoErasedTextBack(t *testing.T) {
	p, ben, _ := apptest.NewOffice(t)
	id := p.CreateIncident(t, apptest.Fields{"description": "hunter2"})
	disconnect(t, p, ben)
	made := splitMessage(t, ben, id, id, "Password")
	eraseContent(t, p, id, "description", record.ID{})
	p.Clock.Advance(time.Minute)
	reconnect(t, p, ben)
	p.WaitForField(t, made, "description", record.Removed)
}

func TestRestrictingOneSideOfASplitNamesTheOpenCopy(t *testing.T) {
	p := apptest.New(t)
	team := p.CreateTeam(t, "HR", p)
	for side := range 2 {
		id := p.CreateIncident(t, apptest.Fields{"description": "My salary"})
		both := []string{id, splitMessage(t, p, id, id, "Salary")}
		restricted := convert(t, p, both[side], "request")
		p.Settle(t)
		p.Set(t, restricted, "restricted_to", team)
		open := p.Record(t, both[1-side]).Text("number")
		p.WaitForText(t, "/tickets/"+restricted, open+", which is not restricted")
		waittest.True(t, "the former record to be restricted", func() bool { return p.Record(t, both[side]).Space.IsRestricted() })
	}
}
