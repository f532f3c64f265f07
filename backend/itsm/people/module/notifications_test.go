package module_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/mail/mailtest"
	"holdfast/backend/itsm/people/notification"
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/site"
)

func TestQuietHoursHoldEverythingButPages(t *testing.T) {
	o := mailtest.NewMailSite(t)
	p, now := o.App, o.Clock.Now().UTC()
	me := p.Actor().Person.String()
	ben := p.Create(t, "person", apptest.Fields{
		"title": "Ben", "email": "ben@northlake.example", "language": "de", "roles": []string{"technician"},
	})
	p.Set(t, me, "email", "ana@northlake.example")
	apptest.Call[notification.Preferences](t, p, "PUT", "/notifications/wishes", notification.Preferences{
		QuietFrom: now.Format("15:04"), QuietUntil: now.Add(time.Hour).Format("15:04"),
	})
	p.Create(t, "rota", apptest.Fields{
		"title": "Nights", "members": []string{me, ben}, "first_hand_over": now.Add(-3 * time.Hour), "zone": "Europe/Berlin",
	})
	p.WaitCommitted(t)
	asBen := p.As(ben)
	for i := range 5 {
		fields := apptest.Fields{"title": fmt.Sprint("Job ", i), "caller_name": "Eva", "channel": "phone", "assignee": me}
		apptest.Post[site.RecordView](t, asBen, "/records/incident", apptest.Fields{"fields": fields})
	}
	critical := p.Create(t, "incident", apptest.Fields{
		"title": "All down", "caller_name": "Eva", "channel": "phone", "impact": "1", "urgency": "1",
	})
	var call string
	for i, want := range []string{"ana@northlake.example}] You are being paged", "ben@northlake.example}] Sie werden alarmiert"} {
		o.Clock.Advance(time.Duration(i) * 16 * time.Minute)
		waittest.For(t, "the page to be sent", func() (any, bool) {
			count := o.CountDeliveries("sent")
			return count, count > i
		})
		out := o.SMTP.Take(t)
		call = out[0].ID
		apptest.AssertContains(t, fmt.Sprintln(out[0].Others, out[0].Text, len(out), "mail"), want, " 1 mail")
	}
	if got := apptest.Get[peopleservice.Notifications](t, p, "/notifications"); !got.Quiet || len(got.News) != 6 ||
		got.News[0].Occasion != notification.Page {
		t.Errorf("%+v", got)
	}
	waittest.For(t, "the backdated note of the page in Ben's inbox", func() (any, bool) {
		items := apptest.Get[peopleservice.Inbox](t, asBen, "/inbox").Items
		return items, slices.ContainsFunc(items, func(item peopleservice.InboxItem) bool {
			return item.Record.ID == critical && item.Occasion == notification.Mention
		})
	})
	o.Receive(t, mailtest.Message("ben@northlake.example", "In-Reply-To: <"+call+">", "On it"))
	apptest.AssertContains(t, p.Desk().Records().Get(uuid.MustParse(critical)).Ref("assignee").String(), ben)
	o.Clock.Advance(time.Hour)
	waittest.For(t, "at least 7 sent deliveries", func() (any, bool) {
		count := o.CountDeliveries("sent")
		return count, count >= 7
	})
	if out := o.SMTP.Take(t); len(out) == 0 ||
		!slices.ContainsFunc(out, func(m *mail.Mail) bool { return strings.Count(m.Text, "assigned to you") == 5 }) {
		t.Errorf("%d mails after the quiet hours: %+v", len(out), cmp.Or(out...))
	}
	if drafts, _ := peopleservice.PagingEdits(p.Desk(), p.Clock.Now()); len(drafts) > 0 {
		t.Error("somebody is called for what was taken")
	}
	apptest.AssertContains(t, p.Body(t, "/on-call.ics"), "SUMMARY:Nights: Ben")
}
