package pager_test

import (
	"io"
	"log/slog"
	"net/http"
	"regexp"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/app/program"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/paging/outbound"
	"holdfast/backend/itsm/people/paging"
	"holdfast/backend/remote/channels/channelstest"
)

// saveChannel creates the channel of a stand-in, or replaces its emergency senders and keeps its secret.
func saveChannel(t *testing.T, node *apptest.App, s *channelstest.StandIn, senders ...*apptest.App) {
	t.Helper()
	var devices []string
	for _, sender := range senders {
		waittest.True(t, "the sender's person to be an agent", func() bool {
			device := node.Desk().CommittedRecords().Get(identity.DeviceRecord(sender.Services().Device))
			return device != nil && node.Desk().IsAgent(device.Ref(identity.FieldPerson))
		})
		devices = append(devices, identity.DeviceRecord(sender.Services().Device).String())
	}
	request := s.SaveRequest(devices...)
	if node.Has(s.Config.ID) {
		delete(request, "secret")
	}
	apptest.Call[any](t, node, http.MethodPut, "/channels/"+s.Config.ID.String(), request)
	node.Settle(t)
}

// stopNode stops a node, and returns the function that starts it again at the same address.
func stopNode(t *testing.T, node *apptest.App) (restart func() *program.Program) {
	config := program.Config{
		Data: node.DataFolder(), Version: "test", Listen: node.Address(), Log: slog.New(slog.DiscardHandler), Wall: node.Clock.Now,
		PollInterval: 100 * time.Millisecond,
	}
	node.Stop(t)
	return func() *program.Program {
		back, err := program.Open(t.Context(), config)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = back.Close() })
		return back
	}
}

// reportIncident creates an incident of the highest priority, with further fields.
func reportIncident(t *testing.T, p *apptest.App, fields apptest.Fields) string {
	t.Helper()
	fields["channel"], fields["impact"], fields["urgency"] = "phone", "1", "1"
	return p.Create(t, "incident", fields)
}

// statusOf returns the status of the response to a GET request.
func statusOf(t *testing.T, url string) int {
	t.Helper()
	response, err := http.Get(url)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	return response.StatusCode
}

func TestEmergencySenderPagesOnceAndTheReturningLeaderRepeatsNothing(t *testing.T) {
	const phone = "+447700900123"
	node := apptest.New(t, apptest.Joinable())
	ben, sms := node.AddDesktop(t, "Ben"), channelstest.Start(t, channel.TwilioSMS)
	saveChannel(t, node, sms, ben)
	person := ben.Actor().Person
	node.Set(t, person.String(), "emergency_phone", phone)
	node.Create(t, "rota", apptest.Fields{
		"title": "Nights", "members": []string{person.String()}, "first_hand_over": time.Now().Add(-time.Hour), "zone": "UTC",
	})
	node.Settle(t)
	ben.CatchUpWith(t, node)
	stop, err := ben.ServeAcknowledgements(program.AckListener{Address: "127.0.0.1:0"})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = stop() })
	restart := stopNode(t, node)

	report := func(title string) string {
		return reportIncident(t, ben, apptest.Fields{"title": title, "caller_name": "Eva"})
	}
	waitForLog := func(id string, length int) []paging.Entry {
		return waittest.Len(t, "the log entries", length, func() []paging.Entry { return paging.Log(ben.Record(t, id)) })
	}
	var incidents []string
	for _, title := range []string{"By link", "By reply", "Unanswered"} {
		id := report(title)
		incidents = append(incidents, id)
		waitForLog(id, 1)
	}
	byLink, byReply := sms.Received()[0], sms.Received()[1]
	listener := regexp.MustCompile(`^http://127\.0\.0\.1:\d+`).FindString(byLink.Link)
	if listener == "" {
		t.Fatalf("the link does not lead to the sender: %+v", byLink)
	}
	if statusOf(t, listener+"/api/v1/status") != http.StatusNotFound || statusOf(t, byLink.Link+"x") != http.StatusNotFound {
		t.Error("the listener serves more than valid links")
	}
	if statusOf(t, byLink.Link) != http.StatusOK || len(paging.Log(ben.Record(t, incidents[0]))) != 1 {
		t.Error("a preview of the link fails or acknowledges the page")
	}
	apptest.AssertContains(t, byLink.Text, "Ben, you are being paged")
	linkPage, err := http.Get(byLink.Link)
	if err != nil {
		t.Fatal(err)
	}
	defer linkPage.Body.Close()
	html, err := io.ReadAll(linkPage.Body)
	if err != nil {
		t.Fatal(err)
	}
	apptest.AssertContains(t, string(html), "<h1>INC-", "assigns the incident to Ben")
	sms.Press(t, byLink)
	codes := regexp.MustCompile(`\s([0-9]{6})\b`).FindAllStringSubmatch(byReply.Text, -1)
	sms.Reply(phone, "OK "+codes[len(codes)-1][1])
	for _, id := range incidents[:2] {
		waitForLog(id, 2)
	}

	restart()
	ben.WaitCommitted(t)
	for _, id := range incidents[:2] {
		waittest.Equal(t, "the assignee", person, func() record.ID { return ben.Record(t, id).Ref("assignee") })
	}
	waittest.True(t, "the sender to see the leader", func() bool { return !ben.Cluster().Syncer().IsLeaderless() })
	// A jump of a whole minute could look to the sender like a leader that has stalled, and it would rightly take over.
	node.Clock.Advance(outbound.ReturnHold + time.Second)
	entries := waitForLog(report("After the outage"), 1)
	if texts := sms.Received(); len(texts) != 4 || entries[0].Device == ben.Services().Device {
		t.Errorf("want three messages from the sender and one from the leader, got %+v and %+v", texts, entries)
	}
}
