package pager_test

import (
	"path"
	"slices"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/people/paging"
	staffservice "holdfast/backend/itsm/staffalert/service"
	"holdfast/backend/remote/channels/channelstest"
)

func TestASenderThatLacksARecipientsRecordSaysSo(t *testing.T) {
	node := apptest.New(t, apptest.Joinable())
	node.Create(t, "site", apptest.Fields{"title": "Oslo", "code": "OSL"})
	ben, id := node.AddDesktop(t, "Ben"), uuid.New()
	draft := record.Draft{Space: record.SiteSpace("OSL"), Action: "create"}
	draft.Mutations = []record.Mutation{{Op: record.OpCreate, Record: id, Kind: identity.Person}}
	for field, text := range map[string]string{"title": "Olav", "department": "Sales", "mobile_phone": staffPhone(9)} {
		draft.Mutations = append(draft.Mutations, record.Mutation{Op: record.OpSet, Record: id, Field: field, Value: record.Text(text)})
	}
	if _, err := node.Desk().Store().Append(t.Context(), draft); err != nil {
		t.Fatal(err)
	}
	addStaff(t, node, 1)
	modem := channelstest.Start(t, channel.Modem) // only its own device sends through a modem
	modem.Config.ModemDevice = identity.DeviceRecord(ben.Services().Device)
	saveChannel(t, node, modem, ben)
	ben.CatchUpWith(t, node)
	body := staffAlertBody(modem)
	preview := apptest.Post[staffservice.StaffAlertPreview](t, ben, "/staff-alerts/preview", apptest.Fields{
		"audience": body["audience"], "group": body["group"], "channels": body["channels"],
	})
	if preview.Recipients != 1 || !slices.Equal(preview.MissingSites.Names(), []string{"Oslo"}) {
		t.Errorf("the preview is %+v", preview)
	}

	alert := sendStaffAlert(t, node, body)
	node.WaitForText(t, alert, "record, which is stored at Oslo")
	waitForStatuses(t, node, alert, "unreached silent")
	node.WaitForText(t, "/sync/care", "staff_alert")
	ben.WaitForText(t, alert, "add the missing sites")
	if rows := progressAt(t, ben, alert).Recipients; !rows[0].IsMissing || rows[1].IsMissing {
		t.Errorf("the rows on the sender are %+v", rows)
	}
	modem.Reply(staffPhone(9), "3") // the sender cannot tell whose number this is
	waitForStatuses(t, node, alert, "need_help silent")
}

func TestACorrectedNumberIsNotShownWithTheOldError(t *testing.T) {
	node := apptest.New(t)
	sms, staff := startChannel(t, node, channel.TwilioSMS, 6000), addStaff(t, node, 1)
	sms.SetFailing(true)
	alert := sendStaffAlert(t, node, staffAlertBody(sms))
	waitForStatuses(t, node, alert, "unreached")
	sms.SetFailing(false)
	node.Set(t, staff[0], "mobile_phone", staffPhone(1))
	if delivery := progressAt(t, node, alert).Recipients[0].Deliveries[0]; delivery.Status == "failed" {
		t.Errorf("the delivery is %+v", delivery)
	}
	if to := sms.WaitFor(t, 1)[0].To; to != staffPhone(1) {
		t.Errorf("the message went to %s", to)
	}
	sms.Report(0, "undelivered")
	node.WaitForText(t, alert, "Landline")
	node.Set(t, staff[0], "mobile_phone", staffPhone(2))
	apptest.AssertContains(t, node.Body(t, alert), "an earlier number")
	apptest.AssertOmits(t, node.Body(t, alert), "Landline")
}

func TestAtMostFiveMessagesAreUnsaved(t *testing.T) {
	const count = 30
	node := apptest.New(t)
	sms := startChannel(t, node, channel.TwilioSMS, 30_000)
	addStaff(t, node, count)
	id := path.Base(sendStaffAlert(t, node, staffAlertBody(sms)))
	waittest.Equal(t, "the saved results", count, func() int { return len(paging.Log(node.Record(t, id))) })
	byEdit := map[record.EditID]int{}
	for _, item := range node.Record(t, id).Fields[paging.FieldLog].Items {
		if byEdit[item.Edit]++; byEdit[item.Edit] > 5 {
			t.Fatal("more than five results were saved together, and a kill would have repeated them")
		}
	}
}
