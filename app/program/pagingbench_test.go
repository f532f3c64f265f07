package program

import (
	"testing"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/people/rota"
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/itsm/ticket"
)

// BenchmarkOpenPages measures what runs every second, on a site with 100,000 tickets and ten that are unanswered: finding their pages
// after an hour, and a pass of the leader's pager without and with a channel.
func BenchmarkOpenPages(b *testing.B) {
	const unanswered = 10
	p := foundSite(b, b.TempDir())
	fill(b, p, 100_000)
	d, actor := p.site.desk, p.site.actor()
	create := func(c desk.Creation) {
		if _, err := d.Create(b.Context(), actor, c); err != nil {
			b.Fatal(err)
		}
	}
	create(desk.Creation{
		Kind: rota.Kind, Elements: map[string][]record.Value{identity.FieldMembers: {record.Ref(actor.Person)}},
		Fields: map[string]record.Value{
			"title": record.Text("Nights"), "zone": record.Text("Europe/Berlin"),
			rota.FieldFirstHandover: record.Instant(clock.At(time.Now().AddDate(0, -1, 0))),
		},
	})
	for range unanswered {
		create(desk.Creation{Kind: ticket.Incident, Fields: map[string]record.Value{
			"title": record.Text("All down"), "caller_name": record.Text("Eva"), "channel": record.Text("phone"),
			"impact": record.Text("1"), "urgency": record.Text("1"),
		}})
	}
	p.site.feed.FlushIndex(b.Context())
	p.site.feed.CatchUp(b.Context())
	now := time.Now().Add(time.Hour)
	b.Run("pages", func(b *testing.B) {
		for b.Loop() {
			if pages, _ := peopleservice.OpenPages(d.Records(), now); len(pages) < unanswered {
				b.Fatalf("%d pages are open", len(pages))
			}
		}
	})
	pass := func(b *testing.B) {
		pager := p.site.newPager()
		for b.Loop() {
			if err := pager.RunOnce(b.Context()); err != nil {
				b.Fatal(err)
			}
		}
	}
	b.Run("pager without channels", pass)
	create(desk.Creation{Kind: channel.Kind, Fields: map[string]record.Value{
		"title": record.Text("Chat"), channel.FieldType: record.Text(string(channel.Slack)), channel.FieldMajorUpdates: record.Flag(true),
	}})
	waittest.Equal(b, "the number of tentative edits", 0, p.Store().PendingCount)
	p.site.feed.CatchUp(b.Context())
	b.Run("pager with a channel", pass)
}
