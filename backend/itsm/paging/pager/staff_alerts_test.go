package pager_test

import (
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/app/program"
	"holdfast/backend/core/testtier"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/paging/outbound"
	"holdfast/backend/itsm/people/paging"
	"holdfast/backend/itsm/staffalert"
	staffservice "holdfast/backend/itsm/staffalert/service"
	"holdfast/backend/remote/channels/channelstest"
)

func staffPhone(i int) string { return fmt.Sprintf("+4477009%05d", i) }

// addStaff creates people in the department Sales, who are named and numbered by their position.
func addStaff(t *testing.T, node *apptest.App, count int) (ids []string) {
	t.Helper()
	var drafts []record.Draft
	for i := range count {
		id := uuid.New()
		draft := record.Draft{Space: record.Organisation, Action: "create"}
		draft.Mutations = []record.Mutation{{Op: record.OpCreate, Record: id, Kind: identity.Person}}
		for field, text := range map[string]string{"title": fmt.Sprintf("P%04d", i), "department": "Sales", "mobile_phone": staffPhone(i)} {
			draft.Mutations = append(draft.Mutations, record.Mutation{Op: record.OpSet, Record: id, Field: field, Value: record.Text(text)})
		}
		ids, drafts = append(ids, id.String()), append(drafts, draft)
	}
	for part := range slices.Chunk(drafts, 100) {
		if _, err := node.Desk().Store().Append(t.Context(), part...); err != nil {
			t.Fatal(err)
		}
	}
	node.Settle(t)
	return ids
}

// startChannel starts a stand-in and saves its channel with a rate.
func startChannel(t *testing.T, node *apptest.App, kind channel.Type, perMinute int, senders ...*apptest.App) *channelstest.StandIn {
	t.Helper()
	s := channelstest.Start(t, kind)
	s.Config.ModemDevice = identity.DeviceRecord(node.Services().Device)
	saveChannel(t, node, s, senders...)
	node.Set(t, s.Config.ID.String(), channel.FieldRate, perMinute)
	node.Settle(t)
	return s
}

func staffAlertBody(through ...*channelstest.StandIn) apptest.Fields {
	var channels []string
	for _, s := range through {
		channels = append(channels, s.Config.ID.String())
	}
	return apptest.Fields{
		"id": uuid.NewString(), "audience": "department", "group": "sales", "channels": channels, "title": "Office closed",
		"message": "Stay at home.",
	}
}

// sendStaffAlert returns the path of a new staff alert.
func sendStaffAlert(t *testing.T, app *apptest.App, body apptest.Fields) string {
	t.Helper()
	apptest.Post[any](t, app, "/staff-alerts", body)
	return fmt.Sprint("/staff-alerts/", body["id"])
}

func progressAt(t *testing.T, app *apptest.App, path string) staffservice.StaffAlertProgress {
	t.Helper()
	return apptest.Get[staffservice.StaffAlertProgress](t, app, path)
}

// waitForStatuses waits for the statuses of the recipients, in the order of their names.
func waitForStatuses(t *testing.T, app *apptest.App, path, want string) {
	t.Helper()
	waittest.Equal(t, "the recipients' statuses", want, func() string {
		var statuses []string
		for _, recipient := range progressAt(t, app, path).Recipients {
			statuses = append(statuses, recipient.Status)
		}
		return strings.Join(statuses, " ")
	})
}

func messagesByRecipient(s *channelstest.StandIn) map[string]int {
	counts := map[string]int{}
	for _, m := range s.Received() {
		counts[m.To]++
	}
	return counts
}

func TestEmergencySenderAlertsStaffAndTheReturningLeaderRepeatsNothing(t *testing.T) {
	node := apptest.New(t, apptest.Joinable())
	ben := node.AddDesktop(t, "Ben")
	sms, staff := startChannel(t, node, channel.TwilioSMS, 6000, ben), addStaff(t, node, 6)
	node.Set(t, staff[1], "language", "de")
	node.Set(t, staff[5], "mobile_phone", "0171 555")
	node.Settle(t)
	ben.CatchUpWith(t, node)
	restart := stopNode(t, node)

	body := staffAlertBody(sms)
	preview := apptest.Post[staffservice.StaffAlertPreview](t, ben, "/staff-alerts/preview", apptest.Fields{
		"audience": body["audience"], "group": body["group"], "channels": body["channels"],
	})
	if preview.Recipients != 6 || preview.Messages != 5 || len(preview.Unreachable) != 1 || preview.Unreachable[0].ID != staff[5] {
		t.Errorf("the preview is %+v", preview)
	}
	body["isExercise"] = true
	path := sendStaffAlert(t, ben, body)
	sendStaffAlert(t, ben, body)
	for position, m := range sms.WaitFor(t, 5) {
		switch m.To {
		case staffPhone(0):
			apptest.AssertContains(t, m.Text, "EXERCISE: Office closed Stay at home.", `Reply 1 for "I can work"`)
		case staffPhone(1):
			apptest.AssertContains(t, m.Text, "ÜBUNG: Office closed", `3 für "Ich brauche Hilfe"`)
		case staffPhone(4):
			sms.Report(position, "undelivered")
		}
	}
	sms.Reply(staffPhone(0), "2")
	sms.Reply(staffPhone(0), "1")
	sms.Reply(staffPhone(1), "Ich brauche Hilfe")
	sms.Reply(staffPhone(1), "Danke")
	sms.Reply(staffPhone(2), "1 person is *stuck* in the lift")
	sms.Reply(staffPhone(99), "1, Eva here, on my own phone")
	waitForStatuses(t, ben, path, "can_work need_help other silent unreached unreached")
	ben.WaitForText(t, path, staffPhone(99)+": 1, Eva here")
	apptest.AssertContains(t, ben.Body(t, path), "1 person is *stuck* in the lift", "Landline")
	ben.WaitForText(t, "/sync/care", "staff_alert")

	apptest.Post[any](t, ben, path+"/answers", apptest.Fields{"id": uuid.NewString(), "person": staff[4], "choice": "cannot_work"})
	for range 2 {
		apptest.Post[any](t, ben, path+"/resend", apptest.Fields{"rounds": 1, "channels": body["channels"]})
	}
	sms.WaitFor(t, 6)
	leader := apptest.Wrap(restart())
	ben.WaitCommitted(t)
	waittest.True(t, "the sender to see the leader", func() bool { return !ben.Cluster().Syncer().IsLeaderless() })
	leader.RunJobs(t, "staff-alerts") // The leader's wait begins when it has read the sender's log.
	node.Clock.Advance(outbound.ReturnHold + 5*time.Second)
	waitForStatuses(t, ben, path, "can_work need_help other silent cannot_work unreached")
	sendStaffAlert(t, ben, staffAlertBody(sms))
	sms.WaitFor(t, 11)
	want := map[string]int{staffPhone(0): 2, staffPhone(1): 2, staffPhone(2): 2, staffPhone(3): 3, staffPhone(4): 2}
	if got := messagesByRecipient(sms); !maps.Equal(got, want) {
		t.Errorf("the messages are %v, want %v", got, want)
	}
}

func TestAnswersAndAcknowledgementsAreKeptApart(t *testing.T) {
	node := apptest.New(t)
	sms, staff := startChannel(t, node, channel.TwilioSMS, 6000), addStaff(t, node, 2)
	node.CommitEdit(t, staff[0], apptest.Fields{"op": "add", "field": "roles", "value": "technician"})
	node.Create(t, "rota", apptest.Fields{
		"title": "Nights", "members": staff[:1], "first_hand_over": time.Now().Add(-time.Hour), "zone": "UTC",
	})
	node.Settle(t)
	incident := reportIncident(t, node, apptest.Fields{"title": "Fire", "caller_name": "Eva"})
	code := regexp.MustCompile(`Reply (\d{6})`).FindStringSubmatch(sms.WaitFor(t, 1)[0].Text)[1]
	path := sendStaffAlert(t, node, staffAlertBody(sms))
	sms.WaitFor(t, 3)
	isAcknowledged := func() bool {
		_, found := paging.FirstAcknowledgement(node.Record(t, incident), 0)
		return found
	}
	sms.Reply(staffPhone(0), "1")
	if waitForStatuses(t, node, path, "can_work silent"); isAcknowledged() {
		t.Error("an answer has acknowledged the page")
	}
	sms.Reply(staffPhone(0), "I am on it, "+code+", and will call for help")
	sms.Reply(staffPhone(0), "OK 000000")
	for range 250 { // more than Twilio lists at once
		sms.Reply(staffPhone(1), "2")
	}
	waittest.True(t, "the acknowledgement", isAcknowledged)
	waitForStatuses(t, node, path, "can_work cannot_work")
	if answers := progressAt(t, node, path).Recipients[0].Answers; len(answers) != 1 {
		t.Errorf("the answers are %+v", answers)
	}
}

func TestStaffAnswerByLinkButtonAndKey(t *testing.T) {
	node := apptest.New(t)
	stop, err := node.ServeAcknowledgements(program.AckListener{Address: "127.0.0.1:0"})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = stop() })
	staff := addStaff(t, node, 3)
	voice, mail := startChannel(t, node, channel.TwilioVoice, 6000), startChannel(t, node, channel.SMTP, 6000)
	ntfy, chat := startChannel(t, node, channel.Ntfy, 6000), startChannel(t, node, channel.Slack, 6000)
	node.Set(t, staff[1], "email", "p1@northlake.example")
	person := node.Record(t, staff[2])
	node.CommitMutations(t, person.ID, person.SetMutation(
		identity.FieldPageChannels, channel.EncodeRoutes([]channel.Route{{Channel: ntfy.Config.ID, Address: "p2"}}),
	))
	node.Settle(t)
	other := sendStaffAlert(t, node, staffAlertBody(startChannel(t, node, channel.HTTPSMS, 6000)))
	path := sendStaffAlert(t, node, staffAlertBody(voice, mail, ntfy, chat))
	calls := voice.WaitFor(t, 3)
	voice.Press(t, calls[slices.IndexFunc(calls, func(m channelstest.Message) bool { return m.To == staffPhone(0) })])
	ntfy.Press(t, ntfy.WaitFor(t, 1)[0])
	apptest.AssertContains(t, chat.WaitFor(t, 1)[0].Text, "Stay at home.")
	link := mail.WaitFor(t, 1)[0].Link
	if statusOf(t, link+"?answer=1") != http.StatusOK || statusOf(t, link[:len(link)-4]+"AAAA") != http.StatusNotFound {
		t.Error("the link is not checked")
	}
	waitForStatuses(t, node, path, "can_work silent can_work")
	response, err := http.PostForm(link, url.Values{"answer": {"3"}})
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	page, _ := io.ReadAll(response.Body)
	apptest.AssertContains(t, string(page), "has been recorded: I need help", `value="1">I can work`)
	waitForStatuses(t, node, path, "can_work need_help can_work")
	waitForStatuses(t, node, other, "silent need_help silent")
}

func TestAFailedStaffAlertIsShownAndIsNotSentLateOrAfterAStop(t *testing.T) {
	node := apptest.New(t)
	sms := startChannel(t, node, channel.TwilioSMS, 6000)
	addStaff(t, node, 1)
	sms.SetFailing(true)
	late := sendStaffAlert(t, node, staffAlertBody(sms))
	waitForStatuses(t, node, late, "unreached")
	node.WaitForText(t, late, "cannot be fetched")
	node.Clock.Advance(staffalert.SendTime + time.Minute)
	body := staffAlertBody(sms)
	stopped := sendStaffAlert(t, node, body)
	waitForStatuses(t, node, stopped, "unreached")
	apptest.Post[any](t, node, stopped+"/stop", nil)
	node.AssertRefused(t, stopped+"/resend", apptest.Fields{"rounds": 1, "channels": body["channels"]}, "was stopped")
	body = staffAlertBody(sms)
	body["title"] = "Office open"
	waitForStatuses(t, node, sendStaffAlert(t, node, body), "unreached")
	sms.SetFailing(false)
	node.Clock.Advance(time.Minute)
	node.WaitForText(t, fmt.Sprint("/staff-alerts/", body["id"]), `"status":"sent"`)
	waittest.Equal(t, "the warnings", 0, func() int { return len(progressAt(t, node, late).Warnings) })
	if got := sms.Received(); len(got) != 1 || !strings.HasPrefix(got[0].Text, "Office open") {
		t.Errorf("want only the retry of the last staff alert, got %+v", got)
	}
}

func TestAStaffAlertKeepsItsRateAndLetsAPagePass(t *testing.T) {
	node := apptest.New(t)
	modem, me := startChannel(t, node, channel.Modem, 1), node.Actor().Person.String()
	addStaff(t, node, 3)
	node.Set(t, me, "emergency_phone", staffPhone(9))
	node.Create(t, "rota", apptest.Fields{
		"title": "Nights", "members": []string{me}, "first_hand_over": time.Now().Add(-time.Hour), "zone": "UTC",
	})
	node.Settle(t)
	path := sendStaffAlert(t, node, staffAlertBody(modem))
	first := modem.WaitFor(t, 1)[0]
	incident := reportIncident(t, node, apptest.Fields{"title": "Fire", "caller_name": "Eva"})
	page := modem.WaitFor(t, 2)[1]
	if page.To != staffPhone(9) {
		t.Fatalf("the second message is not the page: %+v", page)
	}
	// A modem hands out each reply once, whichever loop asks for it.
	modem.Reply(first.To, "3")
	modem.Reply(page.To, regexp.MustCompile(`Reply (\d{6})`).FindStringSubmatch(page.Text)[1])
	node.WaitForText(t, path, "need_help")
	waittest.True(t, "the acknowledgement", func() bool {
		_, found := paging.FirstAcknowledgement(node.Record(t, incident), 0)
		return found
	})
	if progress := progressAt(t, node, path); progress.Waiting != 2 || len(progress.Unmatched) > 0 {
		t.Errorf("the progress is %+v", progress)
	}
}

func TestTheRecipientsOfASiteAndOfAService(t *testing.T) {
	node := apptest.New(t)
	staff, code := addStaff(t, node, 4), node.Actor().Site
	service := node.Create(t, "service", apptest.Fields{"title": "Mail"})
	node.Create(t, "customer", apptest.Fields{"title": "Board", "services": []string{service}, "members": staff[:1]})
	node.CreateIncident(t, apptest.Fields{"title": "No mail", "service": service, "caller": staff[1]})
	node.Set(t, node.Actor().Person.String(), "site", "Elsewhere")
	for _, id := range staff[1:] {
		node.Set(t, id, "site", strings.ToLower(code))
	}
	node.Set(t, staff[3], "active", false)
	node.Settle(t)
	for audience, c := range map[string][2]string{"site": {code, "P0001 P0002 "}, "service": {service, "P0000 P0001 "}} {
		var names string
		body := apptest.Fields{"audience": audience, "group": c[0], "channels": []string{}}
		for _, person := range apptest.Post[staffservice.StaffAlertPreview](t, node, "/staff-alerts/preview", body).Unreachable {
			names += person.Name + " "
		}
		if names != c[1] {
			t.Errorf("the %s has %s", audience, names)
		}
	}
}

func TestWhoMaySendAStaffAlert(t *testing.T) {
	node := apptest.New(t)
	sms := startChannel(t, node, channel.TwilioSMS, 6000)
	requester := node.As(addStaff(t, node, 1)[0])
	technician := node.As(node.Create(t, "person", apptest.Fields{"title": "Tom", "roles": []string{"technician"}}))
	agent := node.As(node.Create(t, "person", apptest.Fields{"title": "Cleo", "roles": []string{"change-manager"}}))
	node.Settle(t)
	requester.AssertRefused(t, "/staff-alerts", staffAlertBody(sms), "forbidden")
	body := staffAlertBody(sms)
	path := sendStaffAlert(t, technician, body)
	requester.AssertRefused(t, path+"/stop", nil, "forbidden")
	agent.AssertRefused(t, "/staff-alerts", staffAlertBody(sms), "forbidden")
	agent.AssertRefused(t, path+"/resend", apptest.Fields{"rounds": 1, "channels": body["channels"]}, "forbidden")
	body = staffAlertBody(sms)
	body["message"] = strings.Repeat("ü", 150)
	node.AssertRefused(t, "/staff-alerts", body, "too long")
}

func TestALargeStaffAlertLetsAPagePassAndResumesAfterARestart(t *testing.T) {
	testtier.Slow(t)
	const count = 2000
	node := apptest.New(t, apptest.Joinable())
	sms, staff := startChannel(t, node, channel.TwilioSMS, 30_000), addStaff(t, node, count)
	node.Set(t, node.Actor().Person.String(), "emergency_phone", staffPhone(count))
	node.Create(t, "rota", apptest.Fields{
		"title": "Nights", "members": []string{node.Actor().Person.String()}, "first_hand_over": time.Now().Add(-time.Hour), "zone": "UTC",
	})
	node.Settle(t)
	path := sendStaffAlert(t, node, staffAlertBody(sms))
	sms.WaitFor(t, 100)
	reportIncident(t, node, apptest.Fields{"title": "Fire", "caller_name": "Eva"})
	waittest.Equal(t, "the page", 1, func() int { return messagesByRecipient(sms)[staffPhone(count)] })
	restart := stopNode(t, node)
	if len(sms.Received()) > count {
		t.Fatal("the page came after the staff alert")
	}
	node = apptest.Wrap(restart())
	sms.WaitFor(t, count+1)
	for i := range staff {
		sms.Reply(staffPhone(i), "1")
	}
	waitForStatuses(t, node, path, strings.TrimSpace(strings.Repeat("can_work ", count)))
	if len(sms.Received()) != count+1 || len(messagesByRecipient(sms)) != count+1 {
		t.Errorf("%d people have %d messages", len(messagesByRecipient(sms)), len(sms.Received()))
	}
}
