package pager_test

import (
	"net/http"
	"slices"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/remote/channels/channelstest"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
)

// putOnCall makes a node's user the only person on call, and saves their paging steps.
func putOnCall(t *testing.T, node *apptest.App, steps ...apptest.Fields) {
	t.Helper()
	apptest.Call[any](t, node, http.MethodPut, "/notifications/channels", apptest.Fields{"steps": steps})
	node.Create(t, "rota", apptest.Fields{
		"title": "Nights", "members": []string{node.Actor().Person.String()}, "first_hand_over": node.Clock.Now().Add(-time.Hour),
		"zone": "UTC",
	})
	node.Settle(t)
	node.Clock.Advance(time.Second)
}

func TestALateStepIsSentAlthoughThePersonIsPagedAgain(t *testing.T) {
	node, chat := apptest.New(t, apptest.Frozen()), channelstest.Start(t, channel.Slack)
	saveChannel(t, node, chat)
	step := func(address string, minutes int) apptest.Fields {
		return apptest.Fields{"channel": chat.Config.ID.String(), "address": address, "afterMinutes": minutes}
	}
	putOnCall(t, node, step("U0FIRST000", 0), step("U0LATE0000", 20))
	reportIncident(t, node, apptest.Fields{"title": "All down", "caller_name": "Eva"})
	chat.WaitFor(t, 1)
	node.Clock.Advance(16 * time.Minute)
	chat.WaitFor(t, 2)
	node.Clock.Advance(5 * time.Minute)
	if got := waittest.Len(t, "the messages", 3, chat.Received); got[1].To != "U0FIRST000" || got[2].To != "U0LATE0000" {
		t.Errorf("want two pages and then the late step, got %+v", got)
	}
}

func TestTheButtonInNtfyAcknowledgesAPage(t *testing.T) {
	node, ntfy := apptest.New(t), channelstest.Start(t, channel.Ntfy)
	saveChannel(t, node, ntfy)
	putOnCall(t, node, apptest.Fields{"channel": ntfy.Config.ID.String(), "address": "nights", "afterMinutes": 0})
	id := reportIncident(t, node, apptest.Fields{"title": "All down", "caller_name": "Eva"})
	ntfy.Press(t, ntfy.WaitFor(t, 1)[0])
	waittest.Equal(t, "the assignee", node.Actor().Person, func() record.ID { return node.Record(t, id).Ref("assignee") })
}

func TestOutageModeShowsAFailedDeliveryUntilOneSucceeds(t *testing.T) {
	node, chat := apptest.New(t, apptest.Frozen()), channelstest.Start(t, channel.Slack)
	saveChannel(t, node, chat, node)
	putOnCall(t, node, apptest.Fields{"channel": chat.Config.ID.String(), "address": "U0FIRST000", "afterMinutes": 0})
	showsFailure := func() bool {
		all := apptest.Get[operations.Delays](t, node, "/sync/delays").Capabilities
		return slices.ContainsFunc(all, func(c site.Capability) bool { return !c.Failure.IsZero() })
	}
	chat.SetFailing(true)
	reportIncident(t, node, apptest.Fields{"title": "All down", "caller_name": "Eva"})
	waittest.Equal(t, "whether a failure is shown", true, showsFailure)
	chat.SetFailing(false)
	node.Clock.Advance(5 * time.Minute)
	waittest.Equal(t, "whether a failure is shown", false, showsFailure)
}
