//holdfast:serial

package module_test

import (
	"net/http"
	"slices"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/engine/identity"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/paging/channel"
	pagingservice "holdfast/backend/itsm/paging/service"
	"holdfast/backend/remote/channels/channelstest"
)

// saveChannel creates the channel for a stand-in and returns its path.
func saveChannel(t *testing.T, p *apptest.App, s *channelstest.StandIn, senders ...string) string {
	t.Helper()
	path := "/channels/" + s.Config.ID.String()
	apptest.Call[pagingservice.ChannelView](t, p, http.MethodPut, path, s.SaveRequest(senders...))
	p.WaitCommitted(t)
	return path
}

func assertPutRefused(t *testing.T, p *apptest.App, path string, body any, want string) {
	t.Helper()
	response := p.Request(t, http.MethodPut, path, body)
	if response.Code < http.StatusBadRequest {
		t.Errorf("%s is accepted", path)
	}
	apptest.AssertContains(t, response.Body.String(), want)
}

func TestAChannelWarnsIfItsPagesCannotBeAcknowledged(t *testing.T) {
	node, chat := apptest.New(t, apptest.Joinable()), channelstest.Start(t, channel.Slack)
	chat.Config.AckURL = ""
	saveChannel(t, node, chat)
	apptest.AssertContains(t, node.Body(t, "/channels"), "no acknowledgement link")
	chat.Config.AckURL = "https://holdfast.example.org"
	saveChannel(t, node, chat)
	apptest.AssertOmits(t, node.Body(t, "/channels"), "warning")
}

func TestAChannelAndItsSecretAreSavedInOneEdit(t *testing.T) {
	node, sms := apptest.New(t), channelstest.Start(t, channel.TwilioSMS)
	id := sms.Config.ID
	for _, url := range []string{sms.Config.URL + "/wrong", sms.Config.URL} {
		sms.Config.URL = url
		saveChannel(t, node, sms)
		settings, secret := node.CommittedRecord(t, id.String()), node.CommittedRecord(t, connection.SecretID(id).String())
		if settings.Changed.Edit != secret.Changed.Edit {
			t.Errorf("the settings were saved in %v and the secret in %v", settings.Changed.Edit, secret.Changed.Edit)
		}
	}
	apptest.Post[any](t, node, "/channels/"+id.String()+"/test", apptest.Fields{"to": "+44 7700 900123"})
	sms.WaitFor(t, 1)
	apptest.AssertOmits(t, node.Body(t, "/records/"+id.String()+"/history"), connection.FieldSealed)
}

func TestAChannelIsSavedAndTestedFromADesktop(t *testing.T) {
	node := apptest.New(t, apptest.Joinable())
	desktop, sms := node.AddDesktop(t, "Ben"), channelstest.Start(t, channel.TwilioSMS)
	path, test := saveChannel(t, node, sms), apptest.Fields{"to": "+44 7700 900123"}
	desktop.CatchUpWith(t, node)
	apptest.AssertOmits(t, desktop.Body(t, "/channels"), sms.Credential, "warning")
	if desktop.Request(t, http.MethodPost, path+"/test", test).Code != http.StatusForbidden {
		t.Error("an agent may send a test message")
	}
	if desktop.Request(t, http.MethodPost, path+"/test/status", apptest.Fields{"receipt": ""}).Code != http.StatusForbidden {
		t.Error("an agent may ask the provider")
	}
	admin := desktop.Actor().Person.String()
	node.Edit(t, admin, apptest.Fields{"op": "add", "field": "roles", "value": "administrator"})
	node.WaitCommitted(t)
	desktop.CatchUpWith(t, node)
	if !apptest.Post[pagingservice.TestMessageResult](t, desktop, path+"/test", test).Queued {
		t.Error("a desktop that is no emergency sender has the secret")
	}
	apptest.AssertContains(t, sms.WaitFor(t, 1)[0].Text, "Test message from Holdfast")
	sms.Report(0, "undelivered")
	desktop.WaitForText(t, "/records/"+sms.Config.ID.String()+"/traffic", `"bad":true,"answer":"Twilio: undelivered, 30006`)

	saveChannel(t, desktop, sms, identity.DeviceRecord(desktop.Services().Device).String())
	if apptest.Post[pagingservice.TestMessageResult](t, desktop, path+"/test", test).Queued || len(sms.Received()) != 2 {
		t.Error("an emergency sender does not send the test message itself")
	}
	sent := apptest.Fields{"receipt": apptest.Post[pagingservice.TestMessageResult](t, desktop, path+"/test", test).Receipt}
	for status, want := range map[string]string{"sent": `"accepted"`, "delivered": `"delivered"`, "failed": "30006 Landline"} {
		sms.Report(2, status)
		apptest.AssertContains(t, desktop.Request(t, http.MethodPost, path+"/test/status", sent).Body.String(), want)
	}
	sms.SetFailing(true)
	desktop.AssertRefused(t, path+"/test", test, "The provider refused the message: 503")

	withoutSender := sms.SaveRequest()
	delete(withoutSender, "secret")
	apptest.Call[any](t, desktop, http.MethodPut, path, withoutSender)
	desktop.WaitForText(t, "/channels", "A former emergency sender")
	withoutSender["settings"].(map[string]any)["url"] = sms.Config.URL + "/other"
	assertPutRefused(t, desktop, path, withoutSender, "Enter its secret as well")
}

func TestAPersonSetsTheirPagingOrder(t *testing.T) {
	p := apptest.New(t)
	sms, push := channelstest.Start(t, channel.HTTPSMS), channelstest.Start(t, channel.Ntfy)
	saveChannel(t, p, sms)
	saveChannel(t, p, push)
	ben := p.As(p.Create(t, "person", apptest.Fields{"title": "Ben", "roles": []string{"technician"}, "phone": "+44 7700 900123"}))
	const path = "/notifications/channels"
	type steps = []pagingservice.PagingStep
	expect := func(want steps) {
		t.Helper()
		if got := apptest.Get[pagingservice.PagingOrder](t, ben, path).Effective; !slices.Equal(got, want) {
			t.Errorf("got %v, want %v", got, want)
		}
	}
	byPush := pagingservice.PagingStep{Channel: push.Config.ID.String(), Address: "ben"}
	bySMS := pagingservice.PagingStep{Channel: sms.Config.ID.String(), Address: "+447700900123"}
	expect(steps{bySMS})
	bySMS.AfterMinutes = 3
	assertPutRefused(t, ben, path, apptest.Fields{"steps": steps{bySMS, byPush}}, "Step 2: Enter a delay")
	assertPutRefused(t, ben, path, apptest.Fields{"steps": steps{{Channel: byPush.Channel}}}, "Step 1: Enter an ntfy topic")
	apptest.Call[any](t, ben, http.MethodPut, path, apptest.Fields{"steps": steps{byPush, {Channel: bySMS.Channel, AfterMinutes: 3}}})
	expect(steps{byPush, bySMS})
	p.Set(t, byPush.Channel, "paused", true)
	expect(steps{bySMS})
}

func TestARulePostsToChatOnceAndRetries(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	chat := channelstest.Start(t, channel.Slack)
	saveChannel(t, p, chat)
	p.PublishFile(t, "automation/new.yaml", "label: New\nwhen: [created]\nthen:\n  chat:\n    - {channel: slack, text: 'New: {title}'}\n")
	p.PublishFile(t, "automation/lost.yaml", "label: Lost\nwhen: [created]\nthen:\n  chat:\n    - {channel: nowhere, text: Lost}\n")
	chat.SetFailing(true)
	id := p.CreateIncident(t, apptest.Fields{"title": "<!channel> *down*"})
	traffic := "/records/" + chat.Config.ID.String() + "/traffic"
	p.WaitForText(t, traffic, "503")
	p.WaitForText(t, "/records/"+id+"/history", "must match exactly one record")
	chat.SetFailing(false)
	p.Clock.Advance(time.Minute)
	p.WaitForText(t, traffic, `"outcome":"Sent"`)
	if posts := chat.Received(); len(posts) != 1 || posts[0].Markup != "" {
		t.Fatalf("%+v", posts)
	}
	apptest.AssertContainsVerbatim(t, chat.Received()[0].Text, "INC-", "New: <!channel> *down*")
}
