package program

import (
	"encoding/json"
	"slices"
	"testing"
	"time"

	"holdfast/app/api"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/ticket"
	ticketapi "holdfast/backend/itsm/ticket/httpapi"
)

func pageOf(t *testing.T, p *Program, id record.ID) ticketapi.TicketView {
	t.Helper()
	var view ticketapi.TicketView
	answer := ask(t, p, "GET", "/tickets/"+id.String(), nil)
	if err := json.Unmarshal(answer.Body.Bytes(), &view); err != nil || answer.Code != 200 {
		t.Fatalf("the ticket's page answered %d: %s", answer.Code, answer.Body)
	}
	return view
}

func mergeInto(t *testing.T, p *Program, id record.ID, into any) api.ManyChanged {
	t.Helper()
	return together(t, p, "/records/changes", map[string]any{
		"records": []string{id.String()}, "action": "merge",
		"changes": []map[string]any{{"op": "set", "field": ticket.FieldMergedInto, "value": into}},
	})
}

func said(page ticketapi.TicketView) (texts []string) {
	for _, entry := range page.Conversation {
		texts = append(texts, entry.Text)
	}
	return texts
}

func note(t *testing.T, p *Program, id record.ID, text string) {
	t.Helper()
	if answer := ask(t, p, "POST", "/tickets/"+id.String()+"/note", map[string]any{"text": text}); answer.Code != 200 {
		t.Fatalf("the note answered %d: %s", answer.Code, answer.Body)
	}
}

// What hangs on a merged ticket, and what comes to it later, is shown with the one that stays, by its own path.
func TestFilesOfAMergedTicketAreShownWithTheOneThatStays(t *testing.T) {
	p := founded(t, t.TempDir())
	defer shutAt(t, p)
	stays, merged := report(t, p), report(t, p)
	attach(t, p, stays.String(), "mine.txt", "text/plain", []byte("1"))
	attach(t, p, merged.String(), "before.txt", "text/plain", []byte("2"))
	if done := mergeInto(t, p, merged, stays.String()); done.Changed != 1 {
		t.Fatalf("%+v", done)
	}
	until(t, p, func() bool { return p.site.store.PendingCount() == 0 })
	attach(t, p, merged.String(), "later.txt", "text/plain", []byte("3"))
	come(t, func() bool {
		return len(asked[api.Attachments](t, p, "GET", "/records/"+stays.String()+"/attachments", nil).Attachments) == 3
	})
	for _, file := range asked[api.Attachments](t, p, "GET", "/records/"+stays.String()+"/attachments", nil).Attachments {
		on := stays.String()
		if file.On != nil {
			on = file.On.ID
		}
		if (file.Name == "mine.txt") != (file.On == nil) {
			t.Errorf("%s hangs on %v", file.Name, file.On)
		}
		if content := ask(t, p, "GET", "/records/"+on+"/attachments/"+file.Item+"/content", nil); content.Code != 200 {
			t.Errorf("%s answered %d", file.Name, content.Code)
		}
	}
}

// Ben merges one ticket into another while Cem, who is cut off too, merges them the other way round and goes on with both.
func TestTicketsMergedIntoEachOtherApartShowOneConversation(t *testing.T) {
	p, ben, cem, now := office(t)
	first, second := report(t, ben), report(t, ben)
	come(t, func() bool { return known(cem, first) && known(cem, second) && cem.site.store.PendingCount() == 0 })
	apart := []*Program{ben, cem}
	for _, d := range apart {
		if err := d.Services().Sync.Pause(); err != nil {
			t.Fatal(err)
		}
	}
	note(t, ben, first, "Restarted the switch")
	if done := mergeInto(t, ben, first, second.String()); done.Changed != 1 {
		t.Fatalf("%+v", done)
	}
	now.pass(time.Minute)
	note(t, cem, first, "Called her back")
	if done := mergeInto(t, cem, second, first.String()); done.Changed != 1 {
		t.Fatalf("%+v", done)
	}
	now.pass(time.Minute)
	note(t, cem, second, "Cable replaced")
	for _, d := range apart {
		if err := d.Services().Sync.Resume(); err != nil {
			t.Fatal(err)
		}
		until(t, d, func() bool { return d.site.store.PendingCount() == 0 })
	}
	want := []string{"Restarted the switch", "Called her back", "Cable replaced"}
	for _, d := range []*Program{p, ben, cem} {
		come(t, func() bool { return len(said(pageOf(t, d, second))) == len(want) })
		stays, merged := pageOf(t, d, second), pageOf(t, d, first)
		if !slices.Equal(said(stays), want) || stays.Status.Phase != "open" || len(stays.Merged) != 1 || len(stays.Parked)+len(merged.Parked) > 0 {
			t.Errorf("what stays is %s and says %q; merged: %+v", stays.Status.Phase, said(stays), stays.Merged)
		}
		if merged.Status.Phase != "merged" || merged.MergedInto == nil || merged.MergedInto.ID != second.String() {
			t.Errorf("the other one is %s in %+v", merged.Status.Phase, merged.MergedInto)
		}
		if open := d.site.tables.For(ticket.Incident).Having(map[string][]string{"phase": {"open"}}); !slices.Equal(open, []record.ID{second}) {
			t.Errorf("open are %v", open)
		}
	}

	// Weeks later Cem sees that they were two matters after all.
	if done := mergeInto(t, cem, first, nil); done.Changed != 1 {
		t.Fatalf("%+v", done)
	}
	for id, alone := range map[record.ID][]string{first: want[:2], second: want[2:]} {
		come(t, func() bool {
			return pageOf(t, ben, id).Status.Phase == "open" && len(said(pageOf(t, ben, id))) == len(alone)
		})
		if page := pageOf(t, ben, id); !slices.Equal(said(page), alone) || len(page.Merged) > 0 {
			t.Errorf("apart again, one says %q", said(page))
		}
	}
}

func TestTheWorkOfAMergedTicketGoesOnInTheOneThatStays(t *testing.T) {
	p := founded(t, t.TempDir())
	defer shutAt(t, p)
	stays, merged := report(t, p), report(t, p)
	made(t, p, "task", map[string]any{"title": "Fetch the ladder", "task_for": merged.String()})
	made(t, p, "visit", map[string]any{
		"title": "Lamp", "visit_for": merged.String(), "technician": p.site.actor().Person.String(), "parts": []string{"2 × Bulb"},
	})
	note(t, p, merged, "Called her back")
	mergeInto(t, p, merged, stays.String())
	path := "/records/" + stays.String()
	come(t, func() bool {
		return slices.Equal(asked[ticketapi.JobVisits](t, p, "GET", path+"/visits", nil).Parts, []string{"2 × Bulb"})
	})
	if tasks := asked[api.TaskList](t, p, "GET", path+"/tasks", nil).Tasks; len(tasks) != 1 || tasks[0].On.ID != merged.String() {
		t.Errorf("the tasks are %+v", tasks)
	}
	if open, err := p.site.desk.OpenTasks(stays); err != nil || open != 1 {
		t.Errorf("%d tasks are open, %v; want 1", open, err)
	}
	holds(t, handedOver(t, p, path+"/paper?notes=true", "merged"), "Fetch the ladder", "Called her back")
}
