package module_test

import (
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/app/gateway"
	"holdfast/app/gateway/portal/portaltest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/mail/mailtest"
	monitoringservice "holdfast/backend/itsm/monitoring/service"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
)

const requiredFieldsFile = `kinds: [incident, request]
fields:
  - {key: budget, label: Budget code, type: text, required: true}
  - {key: floor, label: Floor, type: text, required: true, shown_when: {category: [hardware]}}
  - {key: risk, label: Remaining risk, type: long_text, required: true, shown_when: {resolution_code: [workaround]}}
`

func TestEveryWayOfCreatingATicketEndsWithItsRequiredCustomFields(t *testing.T) {
	o, signIn := portaltest.NewSite(t)
	service := o.CreateLiveService(t, "Scanning")
	o.PublishFile(t, "fields/tickets.yaml", requiredFieldsFile)
	o.PublishFile(t, "forms/scanner.yaml", "label: Scanner\ntitle: Scanner\nservices: [Scanning]\ncategory: hardware\n"+
		"questions: [{key: model, label: Model, type: text}]\n")

	// An agent's forms require the values at once.
	o.AssertRefused(t, "/records/incident", apptest.CreateBody("title", "Jam", "caller_name", "Eva", "channel", "phone"), "Budget code")
	byAgent := o.CreateIncident(t, apptest.Fields{"own_budget": "B-1"})
	apptest.AssertContains(t, o.Body(t, "/forms?service="+service), `"presets":{"category":"hardware","channel":"self_service"`)
	order := apptest.Fields{"service": service, "answers": apptest.Fields{}, "fields": apptest.Fields{"own_budget": "B-1"}}
	o.AssertRefused(t, "/forms/scanner/request", order, "Floor")
	order["fields"] = apptest.Fields{"own_budget": "B-1", "own_floor": "2"}
	apptest.Post[any](t, o.App, "/forms/scanner/request", order)

	source := o.Create(t, "alert_source", apptest.Fields{"title": "Monitor"})
	o.WaitCommitted(t)
	token := apptest.Post[monitoringservice.SourceToken](t, o.App, "/alert-sources/"+source+"/token", nil)
	o.WaitCommitted(t)
	alert := func(title, status string) {
		body := `{"alerts": [{"status": "` + status + `", "fingerprint": "` + title + `", "startsAt": "2026-01-01T00:00:00Z",
			"labels": {"alertname": "` + title + `", "severity": "critical"}}]}`
		call, answer := httptest.NewRequest(http.MethodPost, token.Path, strings.NewReader(body)), httptest.NewRecorder()
		call.Header.Set("Authorization", "Bearer "+token.Token)
		if gateway.Alerts(o.AuthenticateAlertSource).ServeHTTP(answer, call); answer.Code != http.StatusOK {
			t.Fatalf("the alert is answered with %d", answer.Code)
		}
	}
	message := func(title string) string {
		return mailtest.Message("tom@kern.example", "Subject: "+title, "It jams.")
	}
	eva := signIn("eva@k.example")
	ways := map[string]func(title string){
		"Email":  func(title string) { o.Receive(t, message(title)) },
		"File":   func(title string) { addMailFiles(t, o.App, "created", message(title)) },
		"Portal": func(title string) { eva.Open("report", "title="+title+"&text=It+jams") },
		"Alert":  func(title string) { alert(title, "firing") },
	}
	create := func(way, title string) (id string) {
		ways[way](title)
		waittest.For(t, "the ticket "+title, func() (string, bool) {
			for _, state := range o.Desk().Records().Find("incident", nil) {
				if strings.Contains(state.Text("title"), title) {
					id = state.ID.String()
				}
			}
			return id, id != ""
		})
		o.WaitCommitted(t)
		apptest.AssertContains(t, o.Body(t, "/tickets/"+id), `"incomplete":["own_budget"]`)
		return id
	}
	resolution := func(code string, pairs ...string) apptest.Fields {
		with := apptest.Fields{"service": service, "resolution_code": code, "resolution_text": "Restarted"}
		for pair := range slices.Chunk(pairs, 2) {
			with[pair[0]] = pair[1]
		}
		return apptest.Fields{"op": "transition", "to": "resolved", "with": with}
	}

	// Without a form, the ticket is accepted, and the person who resolves it is asked.
	for way := range ways {
		id := create(way, way)
		next := apptest.Get[ticketservice.TicketView](t, o.App, "/tickets/"+id).Next
		step := next[slices.IndexFunc(next, func(step site.Transition) bool { return step.To == "resolved" })]
		if step.Required[len(step.Required)-1].Name != "own_budget" || len(step.Offered) != 1 || step.Offered[0].Name != "own_risk" {
			t.Errorf("%s: the dialog requires %v and offers %v", way, step.Required, step.Offered)
		}
		o.AssertRefused(t, "/records/"+id+"/changes", apptest.EditBody(resolution("solved")), "Budget code")
		o.AssertRefused(t, "/records/"+id+"/changes", apptest.EditBody(resolution("workaround", "own_budget", "B-2")), "Remaining risk")
		o.CommitEdit(t, id, resolution("workaround", "own_budget", "B-2", "own_risk", "It may jam again."))
		o.RequireStatus(t, id, "resolved")
		apptest.AssertOmits(t, o.Body(t, "/tickets/"+id), `"incomplete"`)
	}

	// The phone and a bulk edit ask too, and the bulk edit overwrites nothing.
	job, me := create("File", "Job"), o.Actor().Person.String()
	o.Set(t, job, "assignee", me)
	o.WaitCommitted(t)
	o.OnPhone(me).WaitForText(t, "/phone/data/jobs", `"resolution_text","own_budget"],"optional":["own_risk"]`)
	bulk := func(step apptest.Fields) site.BulkEditResult {
		body := apptest.Fields{"records": []string{job, byAgent}, "action": "transition", "changes": []apptest.Fields{step}}
		return apptest.Post[site.BulkEditResult](t, o.App, "/records/changes", body)
	}
	o.Set(t, job, "category", "hardware")
	if got := bulk(resolution("workaround")).Reasons; !slices.ContainsFunc(got, func(r site.BulkRejection) bool {
		return slices.Equal(r.MissingFields, []string{"own_budget", "own_floor", "own_risk"})
	}) {
		t.Errorf("the bulk edit reports %+v", got)
	}
	bulk(resolution("solved", "own_budget", "B-3", "own_floor", "1"))
	o.WaitCommitted(t)
	for id, want := range map[string]string{job: "B-3", byAgent: "B-1"} {
		if o.RequireStatus(t, id, "resolved"); o.CommittedRecord(t, id).Text("own_budget") != want {
			t.Errorf("the budget code is %q, want %q", o.CommittedRecord(t, id).Text("own_budget"), want)
		}
	}

	// Nothing else waits for the value.
	cancelled, merged, cleared := create("File", "Spam"), create("File", "Twice"), create("Alert", "Flapping")
	o.CommitEdit(t, cancelled, apptest.Fields{"op": "transition", "to": "cancelled", "with": apptest.Fields{"cancel_reason": "Spam"}})
	o.RequireStatus(t, cancelled, "cancelled")
	if result := o.Merge(t, uuid.MustParse(merged), cleared); result.Changed != 1 {
		t.Errorf("merging gives %+v", result)
	}
	recovered := create("Alert", "Recovered")
	alert("Recovered", "resolved")
	o.WaitForStatus(t, recovered, "resolved")
	o.Transition(t, recovered, "closed")

	// An older release saves its resolution without this check.
	older := o.Record(t, create("Portal", "Older"))
	var steps []record.Mutation
	for _, m := range []record.Mutation{
		apptest.StatusMutation("new", "in_progress", record.Pair{Field: "assignee", Value: record.Ref(o.Actor().Person)}),
		apptest.StatusMutation("in_progress", "resolved", record.Pair{Field: "service", Value: record.Ref(uuid.MustParse(service))},
			record.Pair{Field: "resolution_code", Value: record.Text("solved")},
			record.Pair{Field: "resolution_text", Value: record.Text("Done")}),
	} {
		m.Record = older.ID
		older.FillSeen(&m)
		steps = append(steps, m)
	}
	draft := record.Draft{Space: older.Space, Author: o.Actor().Person, Action: "edit", Mutations: steps}
	if _, err := o.Store().Append(t.Context(), draft); err != nil {
		t.Fatal(err)
	}
	o.WaitCommitted(t)
	o.RequireStatus(t, older.ID.String(), "resolved")
	eva.Open("records/"+older.ID.String()+"/solved", "go", "We have closed your ticket")
}
