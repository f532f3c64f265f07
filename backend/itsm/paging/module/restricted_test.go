package module_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/itsm/connection/connectiontest"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/remote/channels/channelstest"
)

func TestChannelsGetOnlyTheNumberOfARestrictedIncident(t *testing.T) {
	apptest.Parallel(t)
	p, chat, sms := apptest.New(t, apptest.Frozen()), channelstest.Start(t, channel.Slack), channelstest.Start(t, channel.TwilioSMS)
	chat.Config.MajorUpdates = true
	saveChannel(t, p, chat)
	saveChannel(t, p, sms)
	hanna, otto := connectiontest.AddAgent(t, p, "hanna"), connectiontest.AddAgent(t, p, "otto")
	p.Set(t, hanna, "emergency_phone", "+447700900111")
	p.Set(t, otto, "emergency_phone", "+447700900222")
	hr := connectiontest.AddHR(t, p, hanna)
	p.Create(t, "rota", apptest.Fields{
		"title": "Nights", "members": []string{otto}, "called_last": hanna, "first_hand_over": p.Clock.Now().Add(-time.Hour), "zone": "UTC",
	})
	p.PublishFile(t, "automation/new.yaml", "label: New\nwhen: [created]\nthen:\n  chat:\n    - {channel: slack, text: 'New: {title}'}\n")
	p.Clock.Advance(time.Second)
	id := p.CreateIncident(t, apptest.Fields{"title": connectiontest.Marker, "impact": "1", "urgency": "3", "restricted_to": hr})
	apptest.AssertContains(t, chat.WaitFor(t, 1)[0].Text, "INC-LYO-00001", "Restricted record")
	p.Set(t, id, "urgency", "1") // A page does not wait for the commit, so the incident becomes critical only once it has its number.
	p.WaitForText(t, "/tickets/"+id, "otto has not been paged")
	page := sms.WaitFor(t, 1)[0]
	if apptest.AssertContains(t, page.Text, "INC-LYO-00001", "Restricted record"); page.To != "+447700900111" {
		t.Errorf("the first page goes to %s, not to the member", page.To)
	}
	apptest.AssertOmits(t, page.Text, "has not acknowledged") // otto was never paged
	open := p.CreateIncident(t, apptest.Fields{})
	for _, update := range [][2]string{{id, connectiontest.Marker}, {open, "Switch is broken"}} {
		major := apptest.Post[struct{ ID string }](t, p, "/tickets/"+update[0]+"/major", nil).ID
		apptest.Post[any](t, p, "/majors/"+major+"/updates", apptest.Fields{"text": update[1], "callers": true})
		p.Settle(t)
	}
	waittest.True(t, "the unrestricted update", func() bool { return strings.Contains(fmt.Sprint(chat.Received()), "Switch is broken") })
	apptest.AssertOmits(t, fmt.Sprint(chat.Received(), sms.Received()), connectiontest.Marker, "+447700900222")
}
