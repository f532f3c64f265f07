package pager_test

import (
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/app/node/healthmonitor"
	"holdfast/backend/core/waittest"
	"holdfast/backend/itsm/paging/channel"
	pagingservice "holdfast/backend/itsm/paging/service"
	"holdfast/backend/remote/channels/channelstest"
	"holdfast/backend/scheduler"
)

// assertFailing checks that Health and the channel's status both show a failure, or that neither does.
func assertFailing(t *testing.T, node *apptest.App, want bool) {
	t.Helper()
	node.Settle(t)
	for path, sign := range map[string]string{"/health": pageWarning, "/connections": `"trouble"`} {
		if body := node.Body(t, path); strings.Contains(body, sign) != want {
			t.Errorf("%s: want failing to be %t, got %s", path, want, body)
		}
	}
}

// sendTest sends a test message, a second after everything before it. It returns the function that asks for its status.
func sendTest(t *testing.T, p *apptest.App, s *channelstest.StandIn) (ask func()) {
	t.Helper()
	p.Clock.Advance(time.Second)
	path := "/channels/" + s.Config.ID.String() + "/test"
	sent := apptest.Post[pagingservice.TestMessageResult](t, p, path, apptest.Fields{"to": channelstest.Recipient(s.Config.Type)})
	return func() { apptest.Post[any](t, p, path+"/status", apptest.Fields{"receipt": sent.Receipt}) }
}

func TestOnlyALaterDeliveryClearsAnUndeliveredPage(t *testing.T) {
	node, sms := apptest.New(t, apptest.Frozen()), channelstest.Start(t, channel.TwilioSMS)
	var log strings.Builder
	config := node.Health().Config
	env, logger := config.Env, slog.New(slog.NewTextHandler(&log, nil))
	config.Env = &scheduler.Env{Desk: env.Desk, Store: env.Store, Now: env.Now, Device: env.Device, Log: logger}
	monitor := healthmonitor.New(config)
	expect := func(isFailing bool) {
		t.Helper()
		assertFailing(t, node, isFailing)
		if err := monitor.RunRound(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	saveChannel(t, node, sms)
	_, team := addOnCallTeam(t, node, "Ben", apptest.Fields{"mobile_phone": "+49 171 5550102"})
	for position, status := range []string{"delivered", "undelivered", "sent", "sent", "undelivered", "delivered"} {
		sms.Report(position, status)
	}
	askAboutEarlierTest := sendTest(t, node, sms)
	waitForEvents(t, node, pageTeam(t, node, team), "sent undelivered")
	waitForEvents(t, node, pageTeam(t, node, team), "sent")
	expect(true)
	askAboutEarlierTest()
	expect(true)
	for _, isFailing := range []bool{true, true, false} {
		sendTest(t, node, sms)()
		expect(isFailing)
	}
	for _, line := range []string{"check pages is failing", "check pages passes again"} {
		if strings.Count(log.String(), line) != 1 {
			t.Errorf("want %q once in %s", line, &log)
		}
	}
}

func TestAnAcceptedTestClearsARefusal(t *testing.T) {
	node, sms := apptest.New(t, apptest.Frozen()), channelstest.Start(t, channel.HTTPSMS)
	saveChannel(t, node, sms)
	_, team := addOnCallTeam(t, node, "Ben", apptest.Fields{"mobile_phone": "+49 171 5550102"})
	sms.SetFailing(true)
	waitForEvents(t, node, pageTeam(t, node, team), "failed")
	assertFailing(t, node, true)
	sms.SetFailing(false)
	sendTest(t, node, sms)
	assertFailing(t, node, false)
}

func TestALaptopLearnsOnlyThatAPageFailedAndItsTestClearsThat(t *testing.T) {
	node, sms := apptest.New(t, apptest.Joinable()), channelstest.Start(t, channel.TwilioSMS)
	laptop := node.AddDesktop(t, "Ada")
	saveChannel(t, node, sms)
	node.Edit(t, laptop.Actor().Person.String(), apptest.Fields{"op": "add", "field": "roles", "value": "administrator"})
	ben, team := addOnCallTeam(t, node, "Benedikt", apptest.Fields{"phone": "+49 30 5550102"})
	laptop.CatchUpWith(t, node)
	waitForWarning := func(want bool) {
		t.Helper()
		waittest.Equal(t, "the laptop's warning", want, func() bool {
			if err := node.Health().RunRound(t.Context()); err != nil {
				t.Fatal(err)
			}
			return strings.Contains(laptop.Body(t, "/health"), pageWarning)
		})
	}
	sms.Report(0, "undelivered")
	node.Clock.Advance(time.Second)
	id := reportIncident(t, node.As(ben), apptest.Fields{"title": "All down", "caller_name": "Eva", "team": team, "restricted_to": team})
	waitForEvents(t, node, id, "sent undelivered")
	waitForWarning(true)
	apptest.AssertOmits(t, laptop.Body(t, "/health"), id, "All down", "Benedikt", "Landline", "restricted", "twilio")
	sms.Report(1, "delivered")
	sendTest(t, laptop, sms)
	waitForWarning(false)
}

func TestAnErrorInASuccessfulResponseFailsThePage(t *testing.T) {
	provider := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_, _ = io.WriteString(w, `{"status":"error","message":"No credit"}`)
	}))
	t.Cleanup(provider.Close)
	node, sms := apptest.New(t, apptest.Frozen()), channelstest.Start(t, channel.HTTPSMS)
	sms.Config.URL = provider.URL
	saveChannel(t, node, sms)
	_, team := addOnCallTeam(t, node, "Ben", apptest.Fields{"mobile_phone": "+49 171 5550102"})
	waitForEvents(t, node, pageTeam(t, node, team), "failed")
	assertFailing(t, node, true)
}
