package pager_test

import (
	"encoding/base64"
	"net/http"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/access"
	"holdfast/backend/itsm/paging/channel"
	pagingservice "holdfast/backend/itsm/paging/service"
	"holdfast/backend/itsm/people/paging"
	"holdfast/backend/remote/channels/channelstest"
)

// pagingStep returns a step through the channel of a stand-in.
func pagingStep(s *channelstest.StandIn, minutes int) apptest.Fields {
	return apptest.Fields{"channel": s.Config.ID.String(), "address": channelstest.Recipient(s.Config.Type), "afterMinutes": minutes}
}

// waitForEvents waits until an incident's alert log consists of the events.
func waitForEvents(t *testing.T, p *apptest.App, incident, want string) {
	t.Helper()
	waittest.Equal(t, "the alert log", want, func() string {
		var events []string
		for _, entry := range paging.Log(p.Record(t, incident)) {
			events = append(events, string(entry.Event))
		}
		return strings.Join(events, " ")
	})
}

func TestAnUndeliveredPageGoesToTheNextChannelAtOnce(t *testing.T) {
	node := apptest.New(t, apptest.Frozen())
	sms, call := channelstest.Start(t, channel.TwilioSMS), channelstest.Start(t, channel.TwilioVoice)
	modem := channelstest.Start(t, channel.Modem)
	modem.Config.ModemDevice = identity.DeviceRecord(node.Services().Device)
	for _, s := range []*channelstest.StandIn{sms, call, modem} {
		saveChannel(t, node, s)
	}
	putOnCall(t, node, pagingStep(call, 0), pagingStep(sms, 5), pagingStep(modem, 10), pagingStep(call, 12))
	id := reportIncident(t, node, apptest.Fields{"title": "All down", "caller_name": "Eva"})
	log := "/records/" + id + "/alert-log"
	waittest.True(t, "the call to keep ringing", func() bool { return call.StatusRequests() > 1 })
	waitForEvents(t, node, id, "sent")
	apptest.AssertContains(t, node.Body(t, log), `"delivery":"accepted"`)

	call.Report(0, "no-answer")
	waitForEvents(t, node, id, "sent undelivered sent")
	apptest.AssertOmits(t, node.Body(t, "/health"), "A page was not delivered")
	sms.Report(0, "undelivered")
	modem.Report(0, "00")
	waitForEvents(t, node, id, "sent undelivered sent undelivered sent delivered")
	node.Settle(t)
	apptest.AssertContains(t, node.Body(t, log), `"delivered"`, `"undelivered"`, "30006 Landline", "Nobody answered")
	apptest.AssertContains(t, node.Body(t, "/health"), "A page was not delivered", "30006 Landline", "modem: delivered")
	if pages, _ := pagingservice.Pending(node.Desk().Records(), node.Clock.Now().Add(time.Minute)); pages > 0 {
		t.Error("a message would be repeated, or the step after the delivered one would be sent early")
	}
}

func TestAFailedLateStepIsFollowedAtOnceAndAnAnsweredPageGetsItsReport(t *testing.T) {
	node := apptest.New(t, apptest.Frozen())
	chat, sms := channelstest.Start(t, channel.Slack), channelstest.Start(t, channel.TwilioSMS)
	saveChannel(t, node, chat)
	saveChannel(t, node, sms)
	putOnCall(t, node, pagingStep(chat, 0), pagingStep(sms, 20), pagingStep(sms, 25))
	id := reportIncident(t, node, apptest.Fields{"title": "All down", "caller_name": "Eva"})
	waitForEvents(t, node, id, "sent")
	node.Clock.Advance(16 * time.Minute)
	waitForEvents(t, node, id, "sent sent")
	sms.Report(0, "failed")
	node.Clock.Advance(5 * time.Minute)
	waitForEvents(t, node, id, "sent sent sent undelivered sent")
	node.Set(t, id, "assignee", node.Actor().Person.String())
	sms.Report(1, "delivered")
	waitForEvents(t, node, id, "sent sent sent undelivered sent delivered")
}

func TestAFailureIsFollowedUpOnceAfterTheLeaderHasStopped(t *testing.T) {
	for name, senderCount := range map[string]int{"by the restarted leader": 0, "by an emergency sender": 1} {
		t.Run(name, func(t *testing.T) {
			node := apptest.New(t, apptest.Joinable())
			ben, sms := node.AddDesktop(t, "Ben"), channelstest.Start(t, channel.TwilioSMS)
			saveChannel(t, node, sms, []*apptest.App{ben}[:senderCount]...)
			putOnCall(t, node, pagingStep(sms, 0), pagingStep(sms, 10))
			id := reportIncident(t, node, apptest.Fields{"title": "All down", "caller_name": "Eva"})
			waitForEvents(t, node, id, "sent")
			node.Settle(t)
			ben.CatchUpWith(t, node)
			restart := stopNode(t, node)
			sms.Report(0, "undelivered")
			if senderCount > 0 {
				waitForEvents(t, ben, id, "sent undelivered sent")
			}
			restart()
			ben.WaitCommitted(t)
			waitForEvents(t, ben, id, "sent undelivered sent")
			pages, _ := pagingservice.Pending(ben.Desk().Records(), node.Clock.Now())
			if got := sms.Received(); len(got) != 2 || pages > 0 {
				t.Errorf("%d pages are pending after %+v", pages, got)
			}
		})
	}
}

func TestAPageGoesToTheOwnNumberThenTheMobileThenTheDesk(t *testing.T) {
	node, sms := apptest.New(t, apptest.Frozen()), channelstest.Start(t, channel.TwilioSMS)
	saveChannel(t, node, sms)
	putOnCall(t, node, apptest.Fields{"channel": sms.Config.ID.String(), "address": "+447700900000", "afterMinutes": 0})
	apptest.Call[any](t, node, http.MethodPut, "/notifications/channels", apptest.Fields{"steps": []any{}})
	for i, c := range []struct{ field, number, want string }{
		{"phone", "+442079460001", "+442079460001"},
		{"mobile_phone", "07700 900002", "+442079460001"}, // Twilio cannot dial a number without a country code
		{"mobile_phone", "+44 7700 900002", "+447700900002"},
		{"emergency_phone", "+447700900003", "+447700900003"},
	} {
		me := node.Record(t, node.Actor().Person.String())
		node.CommitMutations(t, me.ID, me.SetMutation(c.field, record.Text(c.number)))
		reportIncident(t, node, apptest.Fields{"title": "All down", "caller_name": "Eva"})
		if got := sms.WaitFor(t, i+1)[i].To; got != c.want {
			t.Errorf("%+v: the page went to %s", c, got)
		}
	}
}

func TestThePushContactIsTheSubjectOfTheToken(t *testing.T) {
	s := newPushSite(t, apptest.New(t, apptest.Joinable()))
	for _, contact := range []string{"it@corp.local", "https://localhost", "http://example.org", "IT desk"} {
		edit := apptest.EditBody(apptest.Fields{"op": "set", "field": access.FieldPushContact, "value": contact})
		s.AssertRefused(t, "/records/"+s.access+"/changes", edit, "public domain")
	}
	s.Set(t, s.access, access.FieldPushContact, "mailto:it@example.org")
	s.subscribe(t, s.App, "phone")
	s.waitForLog(t, reportIncident(t, s.App, apptest.Fields{"title": "All down", "caller_name": "Eva"}), 1)
	claims, err := base64.RawURLEncoding.DecodeString(strings.Split(s.service.Received("phone")[0].Header.Get("Authorization"), ".")[1])
	if err != nil {
		t.Fatal(err)
	}
	apptest.AssertContains(t, string(claims), `"sub":"mailto:it@example.org"`)
}
