package pager_test

import (
	"encoding/base64"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/access"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/paging/outbound"
	pagingservice "holdfast/backend/itsm/paging/service"
	"holdfast/backend/itsm/people/paging"
	"holdfast/backend/remote/channels/channelstest"
	"holdfast/backend/site"
)

// pushSite is a site that allows Web Push through a local push service, and has one person on call.
type pushSite struct {
	*apptest.App
	service *channelstest.PushService
	access  string
	person  record.ID
}

// newPushSite sets a site up through a device whose user is an administrator, and puts that user on call.
func newPushSite(t *testing.T, admin *apptest.App) pushSite {
	s := pushSite{App: admin, service: channelstest.StartPushService(t), person: admin.Actor().Person}
	s.access = s.Create(t, connection.KindBrowserAccess, apptest.Fields{
		"title": "Holdfast", "url": "https://holdfast.test", access.FieldPhones: true, access.FieldPhonePush: true,
		access.FieldPushHosts: []string{s.service.Host}, connection.FieldCertificate: s.service.Certificate,
	})
	s.Create(t, "rota", apptest.Fields{
		"title": "Nights", "members": []record.ID{s.person}, "first_hand_over": time.Now().Add(-time.Hour), "zone": "UTC",
	})
	s.Settle(t)
	return s
}

func subscriptionAt(host, name string) apptest.Fields {
	return apptest.Fields{
		"endpoint": "https://" + host + "/" + name, "p256dh": channelstest.PushPublicKey, "auth": channelstest.PushAuthSecret,
	}
}

func pushStatus(t *testing.T, phone *apptest.Phone) pagingservice.PhonePush {
	return apptest.PhoneData[pagingservice.PhonePush](t, phone, "push")
}

// subscribe pairs a phone at a node, and subscribes it under its name.
func (s pushSite) subscribe(t *testing.T, node *apptest.App, name string) (*apptest.Phone, record.ID) {
	t.Helper()
	id := uuid.New()
	drafts, err := node.Desk().UpsertDrafts(desk.Creation{ID: id, Kind: access.KindSignInMethod, Fields: map[string]record.Value{
		"title": record.Text(name), "person": record.Ref(s.person), access.FieldMethodType: record.Text(access.MethodPhone),
	}})
	if err == nil {
		_, err = node.Store().Append(t.Context(), drafts...)
	}
	if err != nil {
		t.Fatal(err)
	}
	phone := node.OnPhoneAs(site.Principal{Person: s.person, Phone: id})
	waittest.True(t, "the node to have the key", func() bool { return pushStatus(t, phone).PublicKey != "" })
	for range 2 {
		apptest.Call[any](t, phone.App, http.MethodPut, "/phone/push", subscriptionAt(s.service.Host, name))
	}
	node.Settle(t)
	return phone, id
}

func (s pushSite) waitForLog(t *testing.T, incident string, length int) []paging.Entry {
	t.Helper()
	return waittest.Len(t, "the log entries", length, func() []paging.Entry { return paging.Log(s.Record(t, incident)) })
}

func TestThePushServiceDecryptsTheExampleOfRFC8291(t *testing.T) {
	body, _ := base64.RawURLEncoding.DecodeString("DGv6ra1nlYgDCS1FRnbzlwAAEABBBP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3v" +
		"CYLocInmYWAmS6TlzAC8wEqKK6PBru3jl7A_yl95bQpu6cVPTpK4Mqgkf1CXztLVBSt2Ks3oZwbuwXPXLWyouBWLVWGNWQexSgSxsj_Qulcy4a-fN")
	if got := (channelstest.Push{Body: body}).Decrypt(); got != "When I grow up, I want to be a watermelon" {
		t.Errorf("got %q", got)
	}
}

func TestAPageIsPushedToEachActivePhoneBesidesOtherChannels(t *testing.T) {
	s, sms := newPushSite(t, apptest.New(t, apptest.Joinable())), channelstest.Start(t, channel.TwilioSMS)
	saveChannel(t, s.App, sms)
	s.Set(t, s.person.String(), "emergency_phone", "+447700900123")
	phones, ids := map[string]*apptest.Phone{}, map[string]record.ID{}
	for name, status := range map[string]int{"working": 201, "busy": 503, "gone": 410, "unknown": 404, "revoked": 201, "off": 201} {
		phones[name], ids[name] = s.subscribe(t, s.App, name)
		s.service.Respond(name, status)
	}
	s.Edit(t, ids["revoked"].String(), apptest.Fields{"op": "archive"})
	apptest.Call[any](t, phones["off"].App, http.MethodPut, "/phone/push", apptest.Fields{})
	s.Settle(t)

	id := reportIncident(t, s.App, apptest.Fields{
		"title": strings.Repeat(`"ü`, 100), "caller_name": "Eva", "description": strings.Repeat("Küche \"kalt\"\n", 1000),
	})
	s.waitForLog(t, id, 5)
	waittest.True(t, "ended subscriptions to be dropped", func() bool {
		return pushStatus(t, phones["gone"]).Expired && pushStatus(t, phones["unknown"]).Expired
	})
	s.Settle(t)
	s.service.Respond("busy", http.StatusCreated)
	s.Clock.Advance(outbound.Backoff(1))
	s.waitForLog(t, id, 6)
	for name, want := range map[string]int{"working": 1, "busy": 2, "gone": 1, "unknown": 1, "revoked": 0, "off": 0} {
		if got := len(s.service.Received(name)); got != want {
			t.Errorf("the phone %q got %d messages, want %d", name, got, want)
		}
	}
	push := s.service.Received("working")[0]
	if push.Header.Get("Urgency") != "high" || push.Header.Get("TTL") != "3600" || len(push.Body) != 2048 || len(sms.Received()) != 1 {
		t.Errorf("%d bytes were pushed with %v, and the SMS are %v", len(push.Body), push.Header, sms.Received())
	}
	apptest.AssertContains(t, push.Message(t).Page.Description, `Küche "kalt"`, "…")
	apptest.AssertContains(t, s.Body(t, "/records/"+id+"/alert-log"), `"working"`, "subscription has expired")
	phones["working"].Do(t, "acknowledge", id, apptest.Fields{"page": push.Message(t).Page.ID})
	if got := s.Record(t, id).Ref("assignee"); got != s.person {
		t.Errorf("after the pushed page was acknowledged, the assignee is %v", got)
	}
}

func TestPushRespectsRestrictionsAndTheSettings(t *testing.T) {
	s, unlisted := newPushSite(t, apptest.New(t, apptest.Joinable())), channelstest.StartPushService(t)
	phone, _ := s.subscribe(t, s.App, "phone")
	team := s.CreateTeam(t, "HR", s.App)
	s.waitForLog(t, reportIncident(t, s.App, apptest.Fields{
		"title": "Payroll leak", "description": "Salaries", "caller_name": "Eva", record.FieldRestrictedTo: team,
	}), 1)
	payload := s.service.Received("phone")[0].Decrypt()
	apptest.AssertContains(t, payload, "Restricted record", `"isWithheld":true`)
	apptest.AssertOmits(t, payload, "Payroll", "Salaries")

	refused := phone.Request(t, http.MethodPut, "/phone/push", subscriptionAt(unlisted.Host, "phone"))
	apptest.AssertContains(t, refused.Body.String(), unlisted.Host+" is not allowed")
	sendTest := func() string { return phone.Request(t, http.MethodPost, "/phone/push/test", nil).Body.String() }
	s.service.Respond("phone", http.StatusTemporaryRedirect)
	apptest.AssertContains(t, sendTest(), "refused the notification (307)")
	s.CommitEdit(t, s.access, apptest.Fields{"op": "remove", "field": access.FieldPushHosts, "value": s.service.Host})
	apptest.AssertContains(t, sendTest(), s.service.Host+" is not allowed")
	s.CommitEdit(t, s.access, apptest.Fields{"op": "set", "field": access.FieldPhonePush, "value": false})
	apptest.AssertContains(t, sendTest(), "Push notifications are not allowed")
	if len(s.service.Received("phone")) != 2 || len(s.service.Received("message")) > 0 || pushStatus(t, phone).Allowed {
		t.Error("a redirect was followed, or the settings were ignored")
	}
}

func TestAnotherNodePushesWithTheSameKeyAndRepeatsNothing(t *testing.T) {
	first, second := apptest.NewNodePair(t)
	laptop := first.AddDesktop(t, "Ana")
	laptop.Settle(t)
	laptop.CatchUpWith(t, first)
	s := newPushSite(t, laptop)
	phone, _ := s.subscribe(t, first, "phone")
	key := pushStatus(t, phone).PublicKey
	s.waitForLog(t, reportIncident(t, laptop, apptest.Fields{"title": "Before", "caller_name": "Eva"}), 1)
	first.Settle(t)
	second.CatchUpWith(t, first)
	holder := connection.PushKeyOf(s.Record(t, s.access))
	if _, err := laptop.Services().Unseal(holder); err == nil || !laptop.Has(connection.SecretID(holder.ID)) {
		t.Errorf("the laptop should hold the key but be unable to read it: %v", err)
	}

	first.Stop(t)
	s.App = second.As(s.person.String())
	id := reportIncident(t, s.App, apptest.Fields{"title": "After", "caller_name": "Eva"})
	waittest.True(t, "the other node to take over", func() bool {
		second.Clock.Advance(time.Second / 2)
		return len(paging.Log(s.Record(t, id))) > 0
	})
	pushes := s.service.Received("phone")
	if len(pushes) != 2 || pushes[1].Message(t).Page.Incident != id {
		t.Fatalf("want one message for each incident, got %d", len(pushes))
	}
	for _, push := range pushes {
		apptest.AssertContains(t, push.Header.Get("Authorization"), "k="+key)
	}
}
