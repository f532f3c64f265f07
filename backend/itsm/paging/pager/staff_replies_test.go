package pager_test

import (
	"slices"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/itsm/paging/channel"
)

func TestAReplyAnswersTheLastMessageAndTroubleReachesEveryRealStaffAlert(t *testing.T) {
	node := apptest.New(t)
	sms, other := startChannel(t, node, channel.TwilioSMS, 6000), startChannel(t, node, channel.HTTPSMS, 6000)
	addStaff(t, node, 4)
	send := func(body apptest.Fields) string {
		path := sendStaffAlert(t, node, body)
		node.WaitForText(t, path, `"state":"sent"`)
		return path
	}
	elsewhere, body := send(staffAlertBody(other)), staffAlertBody(sms)
	earlier := send(body)
	sms.Reply(staffPhone(0), "1")
	waitForStatuses(t, node, earlier, "can_work silent silent silent")
	practice := staffAlertBody(sms)
	practice["isExercise"] = true
	exercise := send(practice)
	for i, text := range []string{"I am trapped", "3", "2", "OK"} {
		sms.Reply(staffPhone(i), text)
	}
	waitForStatuses(t, node, exercise, "other need_help cannot_work other")
	waitForStatuses(t, node, earlier, "other need_help silent silent")
	waitForStatuses(t, node, elsewhere, "other need_help silent silent")
	if row := progressAt(t, node, earlier).Recipients[1]; row.HasAnswered || !row.Answers[0].IsCopy {
		t.Errorf("the copy is shown as %+v", row)
	}

	apptest.Post[any](t, node, earlier+"/resend", apptest.Fields{"rounds": 1, "channels": body["channels"]})
	node.WaitForText(t, earlier, `"state":"sent"`)
	if got := messagesByRecipient(sms)[staffPhone(1)]; got != 3 {
		t.Errorf("a copy has kept the resend from somebody, who has %d messages", got)
	}
	sms.Reply(staffPhone(2), "3")
	sms.Reply(staffPhone(3), "1")
	waitForStatuses(t, node, earlier, "other need_help need_help can_work")
	waitForStatuses(t, node, elsewhere, "other need_help need_help silent")
	waitForStatuses(t, node, exercise, "other need_help cannot_work other")
}

func TestACallForHelpFromASharedNumberCountsForEverybodyWhoHasIt(t *testing.T) {
	node := apptest.New(t)
	sms, staff := startChannel(t, node, channel.TwilioSMS, 6000), addStaff(t, node, 3)
	node.Set(t, staff[1], "mobile_phone", staffPhone(0))
	path := sendStaffAlert(t, node, staffAlertBody(sms))
	sms.WaitFor(t, 3)
	sms.Reply(staffPhone(0), "I need help")
	sms.Reply(staffPhone(0), "1")
	sms.Reply(staffPhone(2), "1")
	waitForStatuses(t, node, path, "need_help need_help can_work")
	progress := progressAt(t, node, path)
	if len(progress.Unmatched) != 2 || !slices.Equal(progress.Unmatched[0].Owners, []string{"P0000", "P0001"}) {
		t.Errorf("the replies from the shared number are %+v", progress.Unmatched)
	}
	apptest.Post[any](t, node, path+"/answers", apptest.Fields{"id": uuid.NewString(), "person": staff[0], "choice": "can_work"})
	waitForStatuses(t, node, path, "can_work need_help can_work")
}

func TestAStrangersTextIsKeptOnlyIfItIsAnAnswer(t *testing.T) {
	node := apptest.New(t)
	sms := startChannel(t, node, channel.TwilioSMS, 6000)
	addStaff(t, node, 1)
	path := sendStaffAlert(t, node, staffAlertBody(sms))
	sms.WaitFor(t, 1)
	sms.Reply("MyBank", "Your code is 7731. For help, call us.")
	sms.Reply(staffPhone(98), "Please deliver my parcel to Mill Lane")
	sms.Reply(staffPhone(99), "Eva here, on my own phone. I need help")
	sms.Reply(staffPhone(0), "1")
	waitForStatuses(t, node, path, "can_work")
	var got []string
	for _, answer := range progressAt(t, node, path).Unmatched {
		got = append(got, answer.Text)
	}
	if want := []string{staffPhone(98) + ": …", staffPhone(99) + ": Eva here, on my own phone. I need help"}; !slices.Equal(got, want) {
		t.Errorf("the staff alert keeps %q, want %q", got, want)
	}
}
