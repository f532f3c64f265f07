package module_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/itsm/mail/mailtest"
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/site"
)

func titlesOfRefs(refs []site.Ref) string {
	var titles []string
	for _, ref := range refs {
		titles = append(titles, ref.Title)
	}
	return strings.Join(titles, " ")
}

func TestEditingARotaKeepsWhoIsOnCallAndNotifiesThoseAffected(t *testing.T) {
	o := mailtest.NewMailSite(t)
	p, ids := o.App, map[string]string{"Ana": o.Actor().Person.String()}
	for _, name := range []string{"Ben", "Cem", "Abe"} {
		email := strings.ToLower(name) + "@northlake.example"
		ids[name] = p.Create(t, "person", apptest.Fields{"title": name, "email": email, "roles": []string{"technician"}})
	}
	first := o.Clock.Now().UTC().Truncate(time.Hour).AddDate(0, 0, -22) // the fourth week has begun
	id := p.Create(t, "rota", apptest.Fields{
		"title": "Nights", "members": []string{ids["Cem"], ids["Ben"], ids["Ana"]},
		"first_hand_over": first, "zone": "UTC", "called_last": ids["Cem"],
	})
	p.WaitCommitted(t)
	view := func() peopleservice.RotaView { return apptest.Get[peopleservice.OnCall](t, p, "/on-call").Rotas[0] }
	startedShifts := func() string { // the shifts in the calendar that have started
		var starts []string
		now := "DTSTART:" + o.Clock.Now().UTC().Format("20060102T150405Z")
		for event := range strings.SplitSeq(p.Body(t, "/on-call.ics"), "BEGIN:VEVENT") {
			lines := slices.DeleteFunc(strings.Split(event, "\r\n"), func(line string) bool {
				return !strings.HasPrefix(line, "DTSTART") && !strings.HasPrefix(line, "SUMMARY")
			})
			if slices.Sort(lines); len(lines) == 2 && lines[0] < now {
				starts = append(starts, lines[0]+lines[1][:len("SUMMARY:Nights: X")])
			}
		}
		return strings.Join(starts, " ")
	}
	past := startedShifts()
	check := func(step, chain, members string) {
		t.Helper()
		p.WaitCommitted(t)
		if got := view(); titlesOfRefs(got.Chain) != chain || titlesOfRefs(got.Members) != members || startedShifts() != past {
			t.Fatalf("%s: paged are %q, the order is %q, and the past is\n%s, not\n%s",
				step, titlesOfRefs(got.Chain), titlesOfRefs(got.Members), startedShifts(), past)
		}
	}
	check("as entered", "Cem Ben Ana", "Cem Ben Ana")

	p.Edit(t, id, apptest.Fields{"op": "add", "field": "members", "value": ids["Abe"]})
	check("added", "Cem Ben Ana", "Cem Ben Ana Abe")
	handOver := first.AddDate(0, 0, 28)
	if got := view().ChangesAt; got == nil || !got.Equal(handOver) {
		t.Errorf("the edit applies from %v, want %v", got, handOver)
	}
	var mails string
	for _, mail := range o.Sent(t, 3) {
		mails += fmt.Sprintln(mail.Others, mail.Text)
	}
	apptest.AssertContains(t, mails, "abe@", "ben@", "cem@", "change as of "+handOver.Format("2006-01-02 15:04"))
	asAbe := p.As(ids["Abe"])
	if news := apptest.Get[peopleservice.Notifications](t, asAbe, "/notifications").News; len(news) != 1 || news[0].Occasion != "shifts" {
		t.Errorf("the new member is told %+v", news)
	}

	p.Set(t, ids["Ben"], "title", "Bob")
	p.Set(t, id, "turn_days", 3)
	if answer := p.Request(t, "PUT", "/on-call/"+id+"/order", apptest.Fields{
		"members": []string{ids["Cem"], ids["Cem"]},
	}); answer.Code < 400 {
		t.Errorf("an order that names somebody twice is answered with %d", answer.Code)
	}
	apptest.Call[site.RecordView](t, p, "PUT", "/on-call/"+id+"/order", apptest.Fields{
		"members": []string{ids["Cem"], ids["Abe"], ids["Ben"]},
	})
	check("renamed, shortened and reordered", "Cem Bob Ana", "Cem Abe Bob Ana")

	o.Clock.Advance(time.Minute)
	p.Set(t, ids["Cem"], "active", false)
	o.Clock.Advance(time.Minute)
	if got := view(); titlesOfRefs(got.Chain) != "Bob Ana" || !strings.HasPrefix(startedShifts(), past) ||
		!got.Shifts[0].End.Equal(handOver) {
		t.Errorf("after the deactivation: %+v; the past is %s", got, startedShifts())
	}
}
