package offlinetest

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/remote/channels/channelstest"
)

var mobileNumbers = [2]string{"+447700900100", "+447700900101"}

// staff are the recipients of all staff alerts, in the order of their names, and the provider through which the leader reaches them.
type staff struct {
	people [len(mobileNumbers)]string
	sms    *channelstest.StandIn
}

func newStaff(t testing.TB, leader *apptest.App) staff {
	s := staff{sms: channelstest.Start(t, channel.HTTPSMS)}
	apptest.Call[any](t, leader, http.MethodPut, "/channels/"+s.sms.Config.ID.String(), s.sms.SaveRequest())
	leader.Set(t, s.sms.Config.ID.String(), channel.FieldRate, 6000)
	for i, number := range mobileNumbers {
		s.people[i] = leader.Create(t, "person", object{"title": fmt.Sprint("Seller ", i), "department": "Sales", "mobile_phone": number})
	}
	return s
}

func (s staff) channels() []string { return []string{s.sms.Config.ID.String()} }

// received counts the messages with a title that a recipient has got.
func (s staff) received(recipient int, title string) int {
	return len(slices.DeleteFunc(s.sms.Received(), func(m channelstest.Message) bool {
		return m.To != mobileNumbers[recipient] || !strings.Contains(m.Text, title)
	}))
}

type staffAlertPage struct {
	Rounds, Waiting int
	Recipients      []struct{ Status string }
}

// prepareStaffAlert sends the staff alert that everybody knows.
func (x *trial) prepareStaffAlert() {
	if x.staffAlert == nil {
		x.leader.Settle(x.t)
		x.staffAlert = x.alertStaff(step{by: ana})
		waittest.Equal(x.t, "the waiting messages", 0, func() int {
			return apptest.Get[staffAlertPage](x.t, x.leader, x.staffAlert.page).Waiting
		})
	}
}

func (x *trial) alertStaff(s step) *deed {
	id, title := uuid.NewString(), x.word("Evacuation", len(x.deeds))
	if x.staffAlert == nil {
		title = x.word("Flood", 0)
	}
	body := object{"id": id, "audience": "department", "group": "Sales", "channels": x.staff.channels(), "title": title}
	apptest.Post[any](x.t, x.devices[s.by], "/staff-alerts", body)
	return &deed{record: id, page: "/staff-alerts/" + id, typed: title, kind: "staff_alert", creates: []string{title}}
}

// recordAnswer enters what the first recipient has said on the telephone. The second one stays silent.
func (x *trial) recordAnswer(s step) *deed {
	choice := []string{"can_work", "need_help"}[s.variant]
	d := &deed{record: x.staffAlert.record, page: x.staffAlert.page, typed: x.word("Said", len(x.deeds)), values: object{"answer": choice}}
	body := object{"id": uuid.NewString(), "person": x.staff.people[0], "choice": choice, "text": d.typed}
	apptest.Post[any](x.t, x.devices[s.by], d.page+"/answers", body)
	return d
}

func (x *trial) resend(s step) *deed {
	device, page := x.devices[s.by], x.staffAlert.page
	seen := apptest.Get[staffAlertPage](x.t, device, page).Rounds
	apptest.Post[any](x.t, device, page+"/resend", object{"rounds": seen, "channels": x.staff.channels()})
	return &deed{record: x.staffAlert.record, values: object{"resent": true}}
}

// staffAlertsArriveOnce requires one message for each recipient of a staff alert that somebody has sent.
func (x *trial) staffAlertsArriveOnce() {
	for _, d := range x.deedsWhere(func(d *deed) bool { return d.kind == "staff_alert" }) {
		for recipient := range x.staff.people {
			if got := x.staff.received(recipient, d.typed); got != 1 {
				x.violate("recipient %d has %d messages: %v", recipient, got, d)
			}
		}
	}
}

// roundsAndAnswersAddUp requires the newest answer. People who resend while apart order the same round, of which only the last must leave,
// and nobody's round goes to a recipient whose answer they had recorded.
func (x *trial) roundsAndAnswersAddUp() {
	if x.staffAlert == nil {
		return
	}
	var resends, beforeAnswer [dora]int // by person
	var hasAnswer [dora]bool
	status := any("silent")
	for _, d := range x.deedsWhere(func(d *deed) bool { return d.record == x.staffAlert.record }) {
		if answer, isAnswer := d.values["answer"]; isAnswer {
			status, hasAnswer[d.by] = answer, true
		} else if resends[d.by]++; !hasAnswer[d.by] {
			beforeAnswer[d.by]++
		}
	}
	rounds := 1 + slices.Max(resends[:])
	for person, device := range x.devices {
		page := apptest.Get[staffAlertPage](x.t, device, x.staffAlert.page)
		if page.Rounds != rounds || page.Waiting > 0 || page.Recipients[0].Status != status {
			x.violate("%s sees the staff alert as %+v, want %d rounds and the status %s", names[person], page, rounds, status)
		}
	}
	for recipient, limits := range [][2]int{{1, 1 + slices.Max(beforeAnswer[:])}, {min(rounds, 2), rounds}} {
		if got := x.staff.received(recipient, x.staffAlert.typed); got < limits[0] || got > limits[1] {
			x.violate("recipient %d has %d messages, want %d to %d", recipient, got, limits[0], limits[1])
		}
	}
}
