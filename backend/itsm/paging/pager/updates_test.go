package pager_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection/connectiontest"
	continuityapi "holdfast/backend/itsm/continuity/httpapi"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/paging/outbound"
	"holdfast/backend/itsm/people/paging"
	"holdfast/backend/remote/channels/channelstest"
	"holdfast/backend/remote/remotetest"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
)

// waitForDecryption waits until a device can, or cannot, decrypt the secret of a connection that it holds.
func waitForDecryption(t *testing.T, p *apptest.App, id string, want bool) {
	t.Helper()
	waittest.Equal(t, "whether the secret can be decrypted", want, func() bool {
		_, err := p.Services().Unseal(p.Record(t, id))
		return err == nil
	})
}

// waitForDelays waits until a device reports the given counts of delayed work.
func waitForDelays(t *testing.T, p *apptest.App, want map[string]int) {
	t.Helper()
	waittest.Equal(t, "the delayed work", fmt.Sprint(want), func() string {
		got := map[string]int{}
		for _, delay := range apptest.Get[operations.Delays](t, p, "/sync/delays").Delays {
			if _, wanted := want[delay.Key]; wanted && delay.Count != nil {
				got[delay.Key] = *delay.Count
			}
		}
		return fmt.Sprint(got)
	})
}

// waitForLaptops waits until a device has no leader and is connected to the given number of desktops. The clock moves meanwhile.
func waitForLaptops(t *testing.T, p *apptest.App, count int) {
	t.Helper()
	waittest.True(t, "an outage", func() bool {
		p.Clock.Advance(time.Second)
		return apptest.Get[site.SyncStatus](t, p, "/sync").Outage != nil
	})
	waittest.Len(t, "the connected desktops", count, func() []site.Peer {
		peers := apptest.Get[site.SyncStatus](t, p, "/sync").Peers
		return slices.DeleteFunc(peers, func(peer site.Peer) bool { return !peer.Connected || peer.Role != "desktop" })
	})
}

func TestOnlyTheCurrentSendersCanDecryptAChannelsSecret(t *testing.T) {
	node := apptest.New(t, apptest.Joinable())
	ben, chat := node.AddDesktop(t, "Ben"), channelstest.Start(t, channel.Slack)
	id := chat.Config.ID.String()
	saveChannel(t, node, chat)
	ben.CatchUpWith(t, node)
	waitForDecryption(t, node, id, true)
	waitForDecryption(t, ben, id, false)

	saveChannel(t, node, chat, ben)
	waitForDecryption(t, ben, id, true)
	const warning = "A former emergency sender"
	apptest.AssertOmits(t, node.Body(t, "/channels"), warning)

	saveChannel(t, node, chat)
	waitForDecryption(t, ben, id, false)
	waitForDecryption(t, node, id, true)
	node.WaitForText(t, "/channels", warning)
	apptest.Post[any](t, node, "/connections/"+id+"/secret", apptest.Fields{"secret": chat.Credential})
	node.Settle(t)
	apptest.AssertOmits(t, node.Body(t, "/channels"), warning)
}

func TestTwoSendersDeliverAnUpdateOnceAndTheReturningLeaderRepeatsNothing(t *testing.T) {
	apptest.Parallel(t)
	mainServer, chat, fallback := remotetest.StartSMTP(t), channelstest.Start(t, channel.Slack), channelstest.Start(t, channel.SMTP)
	node, ben, cem := apptest.NewOffice(t)
	dora := node.AddDesktop(t, "Dora")
	laptops := []*apptest.App{ben, cem, dora}
	mailbox := connectiontest.Connect(t, node, "mailbox", apptest.Fields{
		"email": "help@northlake.example", "smtp_server": mainServer.Address,
	})
	node.Set(t, node.Desk().Having("site", nil)[0].String(), "zone", "Europe/Berlin")
	chat.Config.MajorUpdates = true
	saveChannel(t, node, chat, ben, cem)
	saveChannel(t, node, fallback, ben, cem)
	service := node.CreateLiveService(t, "Remote access")
	eva := node.Create(t, "person", apptest.Fields{"title": "Eva", "email": "eva@northlake.example"})
	node.Create(t, "person", apptest.Fields{"title": "Sam", "email": "sam@northlake.example", "status_mail": true, "language": "de"})
	node.Settle(t)
	for _, p := range laptops {
		p.CatchUpWith(t, node)
	}
	waitForDecryption(t, ben, mailbox, false)
	restart := stopNode(t, node)
	for _, p := range laptops {
		waitForLaptops(t, p, 2)
	}

	// Dora is no sender, and writes the update twenty minutes before the senders receive it.
	dora.GoOffline(t)
	written := apptest.OfficeStart.Add(time.Hour) // 15:00 in Berlin
	node.Clock.AdvanceTo(written)
	incident := reportIncident(t, dora, apptest.Fields{"title": "No network", "caller": eva, "service": service})
	major := "/majors/" + apptest.Post[site.RecordView](t, dora, "/tickets/"+incident+"/major", nil).ID
	post := func(text string) {
		apptest.Post[any](t, dora, major+"/updates", apptest.Fields{"text": text, "callers": true, "public": true})
	}
	unsent := func() *continuityapi.UnsentUpdate {
		return apptest.Get[continuityapi.MajorView](t, dora, major).Updates[0].Unsent
	}
	post("Switch is broken")
	waitForDelays(t, dora, map[string]int{"channel_updates": 1, "major_updates": 1, "mail": 2, "status_mail": 1})
	if got := unsent(); got == nil || !got.Requesters || len(got.Channels) != 1 {
		t.Errorf("before sending, the update is unsent for %+v", got)
	}
	node.Clock.Advance(20 * time.Minute)
	dora.GoOnline(t)
	for _, p := range laptops { // only the receipt and the status page itself still wait
		waitForDelays(t, p, map[string]int{"channel_updates": 0, "major_updates": 0, "mail": 1, "status_mail": 0, "status_entries": 1})
		waitForLogEntries(t, p, 3)
	}
	if got := unsent(); got == nil || got.Requesters || len(got.Channels) != 0 || !got.StatusPage {
		t.Errorf("after sending, the update is unsent for %+v", got)
	}
	view, want := apptest.Get[continuityapi.MajorView](t, dora, major), []string{chat.Config.Name}
	if !slices.Equal(view.Channels, want) || !slices.Equal(view.Updates[0].Channels, want) || view.DefaultHeading != "Remote access" {
		t.Errorf("want the chat as the only channel and the service as the heading, got %+v", view)
	}
	apptest.AssertContains(t, chat.Received()[0].Text, "No network", "Update from 23 Oct 2026 15:00", "Switch is broken")
	mails := map[string]string{}
	for _, mail := range fallback.Received() {
		mails[mail.To] = mail.Text
	}
	apptest.AssertContains(t, mails["eva@northlake.example"], "No network", "Update from 23 Oct 2026 15:00", "Switch is broken")
	apptest.AssertContains(t, mails["sam@northlake.example"], "Remote access", "Meldung vom 23.10.2026 15:00", "Switch is broken")
	node.Clock.Advance(2 * outbound.SenderGap) // the second sender's turn

	leader := restart()
	for _, p := range laptops {
		p.WaitCommitted(t)
		waittest.True(t, "the outage to end", func() bool { return apptest.Get[site.SyncStatus](t, p, "/sync").Outage == nil })
	}
	waitForDeliveries := func(status string, count int) {
		t.Helper()
		waittest.Len(t, status+" deliveries", count, func() []record.ID {
			return leader.Services().Desk.Having("delivery", map[string][]string{"delivery_status": {status}})
		})
	}
	waitForDeliveries("sent", 3) // the receipt, and the two that the fallback account has sent
	waittest.True(t, "the update to count as sent", func() bool { return unsent() == nil })
	post("Switch is replaced")
	for _, p := range laptops {
		waitForLogEntries(t, p, 4)
	}
	waitForDeliveries("waiting", 2)
	node.Clock.Advance(time.Minute) // until the emails are due
	waitForDeliveries("sent", 5)
	var fromLeader string
	for _, mail := range mainServer.Take(t) {
		news, _, _ := strings.Cut(mail.Text, "Earlier messages") // a reply quotes those before it
		fromLeader += news
	}
	if strings.Contains(fromLeader, "Switch is broken") || strings.Count(fromLeader, "Switch is replaced") != 2 {
		t.Errorf("the leader's mailbox sent %q", fromLeader)
	}
	if len(chat.Received()) != 2 || len(fallback.Received()) != 2 {
		t.Errorf("want two posts and two fallback emails, got %+v and %+v", chat.Received(), fallback.Received())
	}
}

// waitForLogEntries waits until the alert logs of all incidents and outages on a device have the given number of entries.
func waitForLogEntries(t *testing.T, p *apptest.App, count int) {
	t.Helper()
	waittest.Len(t, "the log entries", count, func() (entries []paging.Entry) {
		records := p.Desk().Records()
		for _, state := range append(records.Find("incident", nil), records.Find("outage", nil)...) {
			entries = append(entries, paging.Log(state)...)
		}
		return entries
	})
}
