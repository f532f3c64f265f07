package texttest

import (
	"math/rand/v2"
	"net/http"
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	maintenanceservice "holdfast/backend/itsm/maintenance/service"
	"holdfast/backend/itsm/paging/channel"
	staffservice "holdfast/backend/itsm/staffalert/service"
	"holdfast/backend/remote/channels/channelstest"
)

// These texts are not Markdown, so the walk through the fields misses them.
func TestPlainTextsComeOutAsTheyWentIn(t *testing.T) {
	app, random, sms := apptest.New(t), rand.New(rand.NewPCG(6, 72)), channelstest.Start(t, channel.HTTPSMS)
	me, targets := app.Actor().Person.String(), map[string]string{}
	apptest.Call[any](t, app, http.MethodPut, "/channels/"+sms.Config.ID.String(), sms.SaveRequest())
	app.Set(t, sms.Config.ID.String(), channel.FieldRate, 6000)
	app.Set(t, me, "mobile_phone", channelstest.Recipient(channel.HTTPSMS))
	inspection, _ := app.Desk().Kinds().Kind("inspection")
	for i, lines := range []string{samples, drawLines(random), drawLines(random)} {
		app.Settle(t)
		e, id := newEntry("a staff alert", i, lines), uuid.NewString()
		apptest.Post[any](t, app, "/staff-alerts", apptest.Fields{
			"id": id, "audience": "everybody", "channels": []string{sms.Config.ID.String()}, "title": "Flood", "message": e.typed,
		})
		sent := sms.WaitFor(t, i+1)[i].Text
		answer := apptest.Fields{"id": uuid.NewString(), "person": me, "choice": "other", "text": e.typed}
		apptest.Post[any](t, app, "/staff-alerts/"+id+"/answers", answer)
		progress := apptest.Get[staffservice.StaffAlertProgress](t, app, "/staff-alerts/"+id)
		e.check(t, map[string]string{"SMS": sent, "page": progress.Message, "answer": progress.Recipients[0].Answers[0].Text})

		e.way, id = "an inspection's note", app.Create(t, inspection.Name, app.RequiredFields(t, inspection, "Check", targets))
		answers := apptest.Fields{"check": apptest.Fields{"value": "pass", "note": e.typed}}
		apptest.Post[any](t, app, "/inspections/"+id+"/results", apptest.Fields{"id": uuid.NewString(), "answers": answers})
		result := apptest.Get[maintenanceservice.InspectionView](t, app, "/inspections/"+id).Reports[0].Results[0]
		e.check(t, map[string]string{"page": result.Note, "PDF": app.PDFText(t, "/records/"+id+"/paper", e.word)})

		e.way, id = "a repeated registration", app.Create(t, "asset", apptest.Fields{"name": "Dock", "asset_tag": e.word, "class": "other"})
		app.Settle(t)
		input := apptest.Fields{"code": e.word, "fields": apptest.Fields{"name": strings.ReplaceAll(e.typed, "\n", " ")}}
		app.OnPhone(me).Do(t, "register-asset", uuid.NewString(), input)
		note := app.Record(t, id).Fields["notes"].Items[0].Value.AsNamed()["text"].AsText()
		e.check(t, map[string]string{"note": visible(app.Services().RenderMarkdown(note))})
	}
}
