package pager_test

import (
	"errors"
	"log/slog"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/paging/outbound"
	"holdfast/backend/itsm/paging/pager"
	"holdfast/backend/remote/channels/channelstest"
)

func TestASlowPassDoesNotUseUpTheLeadersTimeToSendAPage(t *testing.T) {
	node, chat := apptest.New(t, apptest.Joinable(), apptest.Frozen()), channelstest.Start(t, channel.Slack)
	ben := node.AddDesktop(t, "Ben")
	saveChannel(t, node, chat, ben)
	putOnCall(t, node, apptest.Fields{"channel": chat.Config.ID.String(), "address": "U0FIRST000", "afterMinutes": 0})
	ben.CatchUpWith(t, node)
	ben.GoOffline(t) // the page stays tentative
	reportIncident(t, ben, apptest.Fields{"title": "All down", "caller_name": "Eva"})
	ben.AwaitLists(t.Context())

	now, stall, attempts := node.Clock.Now(), 3*outbound.CommitGrace, 0
	services := ben.Services()
	sender := pager.New(pager.Config{
		Desk: services.Desk, Device: services.Device, Person: services.Actor.Person, NewReadContext: services.NewReadContext,
		Now: func() time.Time { return now.Add(-stall) }, Log: slog.New(slog.DiscardHandler),
		Contact: func() pager.Contact {
			stall = 0 // the first pass has read the clock, and has yet to read the tickets
			return pager.Contact{LastExchange: now}
		},
		Secret: func(*record.State) (string, error) {
			attempts++
			return "", errors.New("no secret")
		},
	})
	pass := func() {
		if err := sender.RunOnce(t.Context()); err != nil {
			t.Fatal(err)
		}
		sender.Job().Stopped()
	}
	pass()
	if pass(); attempts != 0 {
		t.Fatal("the sender took over a page that it had only just seen")
	}
	now = now.Add(outbound.CommitGrace)
	if pass(); attempts != 1 {
		t.Errorf("the sender made %d attempts after the grace period, want 1", attempts)
	}
}
