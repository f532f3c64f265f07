package pager_test

import (
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/remote/channels/channelstest"
)

func TestEmergencySenderPagesTheFallbackWhileNobodyIsOnCall(t *testing.T) {
	const phone = "+447700900123"
	node := apptest.New(t, apptest.Joinable())
	ben, sms := node.AddDesktop(t, "Ben"), channelstest.Start(t, channel.TwilioSMS)
	saveChannel(t, node, sms, ben)
	node.Set(t, node.Actor().Person.String(), "emergency_phone", phone)
	node.Create(t, "rota", apptest.Fields{"title": "Nights", "first_hand_over": time.Now(), "zone": "UTC"})
	node.Settle(t)
	ben.CatchUpWith(t, node)
	node.Stop(t)

	id := reportIncident(t, ben, apptest.Fields{"title": "All down", "caller_name": "Eva"})
	page := sms.WaitFor(t, 1)[0]
	apptest.AssertContains(t, page.To+" "+page.Text, phone, "Nobody is on call.")
	apptest.AssertContains(t, ben.Body(t, "/records/"+id+"/alert-log"), `"failed"`, "Nobody is on call.")
}
