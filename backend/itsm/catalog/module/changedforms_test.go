package module_test

import (
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

const headsetForm = `label: Headset
services: [Computers]
category: hardware
title: "{model}"
tasks:
  - {key: order, label: "Order: {model}"}
  - {key: pair, label: Pair it, when: {model: [radio]}}
questions:
  - {key: model, label: Model, type: choice, required: true, choices: [{key: wired, label: Wired}, {key: radio, label: Radio}]}
`

func TestARequestSubmittedOfflineKeepsItsAnswersAndGetsTodaysApprovers(t *testing.T) {
	for question, changed := range map[string]string{
		"Model": strings.Replace(headsetForm, "key: wired, label: Wired", "key: usb, label: USB", 1),
		"Room":  headsetForm + "  - {key: room, label: Room, type: text, required: true}\n",
	} {
		t.Run(question, func(t *testing.T) {
			ana := apptest.New(t, apptest.Joinable())
			service := ana.CreateLiveService(t, "Computers")
			ana.PublishFile(t, "forms/headset.yaml", headsetForm)
			ben := ana.AddDesktop(t, "Ben")
			ben.CatchUpWith(t, ana)
			ben.WaitForText(t, "/forms?service="+service, `"headset"`)
			ben.GoOffline(t)
			ana.PublishFile(t, "forms/headset.yaml", changed+"approval: {groups: [{label: Owner, owner: true}]}\n")
			order := apptest.Fields{"service": service, "answers": apptest.Fields{"model": "wired"}}
			id := apptest.Post[ticketservice.TicketView](t, ben, "/forms/headset/request", order).ID
			ben.GoOnline(t)
			ana.WaitForStatus(t, id, "awaiting_approval")
			ana.ApprovePending(t)
			var tasks []*record.State
			waittest.True(t, "the tasks", func() bool {
				tasks, _ = ana.Desk().Tasks(uuid.MustParse(id))
				return len(tasks) > 0
			})
			if len(tasks) != 1 || tasks[0].Text("title") != "Order: Wired" {
				t.Fatalf("there are %d tasks, and the first is %q", len(tasks), tasks[0].Text("title"))
			}
			apptest.AssertContains(t, ana.Body(t, "/tickets/"+id), `"openQuestions":["`+question+`"]`)
		})
	}
}

func TestOpenQuestionsCanBeAnsweredAndNeedANewApproval(t *testing.T) {
	const approval = "approval: {groups: [{label: Owner, owner: true}]}\n"
	ana := apptest.New(t, apptest.Joinable())
	service := ana.CreateLiveService(t, "Computers")
	ana.PublishFile(t, "forms/headset.yaml", headsetForm+"  - {key: colour, label: Colour, type: text}\n"+approval)
	ben := ana.AddDesktop(t, "Ben")
	ben.CatchUpWith(t, ana)
	ben.WaitForText(t, "/forms?service="+service, `"headset"`)
	ben.GoOffline(t)
	changed := strings.Replace(headsetForm, "key: wired, label: Wired", "key: usb, label: USB", 1)
	ana.PublishFile(t, "forms/headset.yaml", changed+"  - {key: room, label: Room, type: text, required: true}\n"+approval)
	order := apptest.Fields{"service": service, "details": "Mine broke", "answers": apptest.Fields{"model": "wired", "colour": "Teal"}}
	id := apptest.Post[ticketservice.TicketView](t, ben, "/forms/headset/request", order).ID
	ben.GoOnline(t)
	ana.WaitForStatus(t, id, "awaiting_approval")
	ana.ApprovePending(t)
	ana.WaitForStatus(t, id, "approved")

	path, answers := "/tickets/"+id+"/answers", apptest.Fields{"model": "usb"}
	apptest.AssertContains(t, ana.Body(t, path), `"label":"Room"`)
	apptest.AssertOmits(t, ana.Body(t, path), "wired")
	ana.AssertRefused(t, path, apptest.Fields{"answers": answers}, "Room")
	answers["room"] = "Lab"
	ben.WaitForText(t, "/tickets/"+id, "openQuestions")
	ben.CatchUpWith(t, ana)
	apptest.Post[any](t, ben, path, apptest.Fields{"answers": answers})
	ana.WaitForStatus(t, id, "awaiting_approval")
	request := ana.Record(t, id)
	const want = "> Mine broke\n>\n> **Colour:** Teal\n\n- **Model:** USB\n- **Room:** Lab"
	if got := request.Text("description"); got != want || request.Text("title") != "USB" ||
		!ana.Desk().FormOf(request).IsDescribedBy(got) {
		t.Errorf("the request %q says %q", request.Text("title"), got)
	}
	ana.AssertRefused(t, path, apptest.Fields{"answers": answers}, "no open questions")
}
