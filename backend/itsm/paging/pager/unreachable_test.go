package pager_test

import (
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/paging/outbound"
	pagingservice "holdfast/backend/itsm/paging/service"
	"holdfast/backend/remote/channels/channelstest"
)

const pageWarning = "A page was not delivered"

// addOnCallTeam creates a technician with the fields, who is the only member of a new team and is on call for it.
func addOnCallTeam(t *testing.T, node *apptest.App, name string, fields apptest.Fields) (person, team string) {
	t.Helper()
	fields["title"], fields["roles"] = name, []string{"technician"}
	person = node.Create(t, "person", fields)
	team = node.Create(t, "team", apptest.Fields{"title": "Team " + name, "members": []string{person}})
	node.Create(t, "rota", apptest.Fields{
		"title": name, "team": team, "members": []string{person}, "first_hand_over": node.Clock.Now().Add(-time.Hour), "zone": "UTC",
	})
	node.Settle(t)
	return person, team
}

// pageTeam reports an incident for a team, a second after everything before it.
func pageTeam(t *testing.T, node *apptest.App, team string) string {
	t.Helper()
	node.Clock.Advance(time.Second)
	return reportIncident(t, node, apptest.Fields{"title": "All down", "caller_name": "Eva", "team": team})
}

func TestAPageWithoutAnAddressFailsUntilThePersonHasOne(t *testing.T) {
	node, call := apptest.New(t, apptest.Frozen()), channelstest.Start(t, channel.TwilioVoice)
	ben, team := addOnCallTeam(t, node, "Ben", apptest.Fields{})
	id, page := pageTeam(t, node, team), &outbound.Candidate{Person: node.Record(t, ben).ID}
	for _, active := range [][]channel.Config{nil, {{Type: channel.Slack}}} {
		if pagingservice.IsUnreachable(node.Desk().Records(), page, active) {
			t.Errorf("a page fails although none of %v is for pages", active)
		}
	}
	apptest.AssertOmits(t, node.Body(t, "/health"), pageWarning)

	saveChannel(t, node, call)
	waitForEvents(t, node, id, "failed")
	node.Settle(t)
	apptest.AssertContains(t, node.Body(t, "/health"), pageWarning, "Ben: failed (No channel has")
	node.Set(t, ben, "mobile_phone", "0171 5550102")
	apptest.AssertContains(t, node.Body(t, "/records/"+id+"/alert-log"), "Ben", "No channel has", "lacks a country code")
	node.Set(t, ben, "mobile_phone", "+49 171 5550102")
	waitForEvents(t, node, id, "failed sent")
	apptest.AssertOmits(t, node.Body(t, "/health"), pageWarning)
}

func TestAnUndeliveredSMSIsFollowedByACallAndStaysInHealth(t *testing.T) {
	node := apptest.New(t, apptest.Frozen())
	sms, call := channelstest.Start(t, channel.TwilioSMS), channelstest.Start(t, channel.TwilioVoice)
	saveChannel(t, node, sms)
	saveChannel(t, node, call)
	ben, bens := addOnCallTeam(t, node, "Ben", apptest.Fields{"mobile_phone": "0171 5550102", "phone": "+49 30 5550102"})
	_, cems := addOnCallTeam(t, node, "Cem", apptest.Fields{"mobile_phone": "+49 171 5550103"})
	sms.Report(0, "undelivered")
	call.Report(0, "no-answer")
	id := pageTeam(t, node, bens)
	waitForEvents(t, node, id, "sent undelivered sent undelivered")
	apptest.AssertContains(t, node.Body(t, "/records/"+id+"/alert-log"), "30006", "mobile number is skipped because it lacks a country")
	node.Settle(t)
	apptest.AssertContains(t, node.Body(t, "/connections"), `"trouble":"Ben via twilio_sms: not delivered (`)
	apptest.AssertOmits(t, node.Body(t, "/connections"), "missed call")

	sms.Report(1, "delivered")
	waitForEvents(t, node, pageTeam(t, node, cems), "sent delivered")
	node.Settle(t)
	apptest.AssertContains(t, node.Body(t, "/health"), pageWarning, "Ben via twilio_sms: not delivered (")
	assertFailing(t, node, true)

	node.Set(t, ben, "mobile_phone", "+49 171 5550102")
	sms.Report(2, "delivered")
	waitForEvents(t, node, pageTeam(t, node, bens), "sent delivered")
	node.Settle(t)
	apptest.AssertOmits(t, node.Body(t, "/health"), pageWarning, ": failed")
	assertFailing(t, node, false)
	apptest.AssertContains(t, node.Body(t, "/health"), "Ben via twilio_voice: missed call")
	if got := call.Received(); len(got) != 1 || got[0].To != "+49305550102" {
		t.Errorf("want one call to the landline, got %+v", got)
	}
}

func TestHealthOnlyCountsAFailedPageThatTheUserMayNotRead(t *testing.T) {
	node, sms := apptest.New(t, apptest.Frozen()), channelstest.Start(t, channel.TwilioSMS)
	saveChannel(t, node, sms)
	ben, team := addOnCallTeam(t, node, "Benedikt", apptest.Fields{"phone": "+49 30 5550102"})
	sms.Report(0, "undelivered")
	node.Clock.Advance(time.Second)
	id := reportIncident(t, node.As(ben), apptest.Fields{"title": "All down", "caller_name": "Eva", "team": team, "restricted_to": team})
	waitForEvents(t, node, id, "sent undelivered")
	node.Settle(t)
	health := node.Body(t, "/health")
	apptest.AssertContains(t, health, pageWarning, "restricted tickets: 1")
	apptest.AssertOmits(t, health, id, "INC-", "All down", "Benedikt", "Landline")
	apptest.AssertOmits(t, node.Body(t, "/connections"), id, "INC-", "All down", "Benedikt", "Landline")
}
