package module_test

import (
	"cmp"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/app/gateway"
	"holdfast/backend/core/testinput"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/integration/integrationtest"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/remote/remotetest"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

func connectDirectory(t *testing.T, p *apptest.App, people int) string {
	return integrationtest.Connect(t, p, "directory", apptest.Fields{
		"url": "ldap://" + remotetest.StartLDAP(t, people).Address, "account": remotetest.Reader, "search_base": remotetest.Base,
	})
}

func TestDirectorySyncImportsPeopleAndDetectsLeavers(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	known := p.Create(t, "person", apptest.Fields{"title": "Seven", "email": "USER7@northlake.example"})
	p.Create(t, "asset", apptest.Fields{"name": "Her laptop", "class": "laptop", "user": known})
	id, everybody := connectDirectory(t, p, 520), p.Tables().For("person")
	p.WaitForText(t, "/connections", `"read":520,"new":{"count":519`)
	if everybody.Len() != 2 {
		t.Fatalf("a dry run leaves %d people", everybody.Len())
	}
	p.Set(t, id, "search_filter", "uid=user7*")
	p.Set(t, id, "applies", true)
	p.WaitForText(t, "/connections", `"applied":true`)
	p.Set(t, id, "search_filter", "uid=nobody")
	p.WaitForText(t, "/connections", "would deactivate more than 10%")
	p.Set(t, id, "search_filter", "(&(uid=user7*)(!(uid=user7)))")
	p.WaitForText(t, "/tickets", "Leaver: User 7")
	p.WaitCommitted(t)
	checklists := p.Desk().Records().Find("request", nil)
	if tasks, _ := p.Desk().Tasks(checklists[0].ID); everybody.Len() != 12 || len(checklists) != 1 || len(tasks) != 4 ||
		len(record.LinksOf(checklists[0])) != 1 {
		t.Errorf("%d people, %d checklists with %d tasks", everybody.Len(), len(checklists), len(tasks))
	}
}

func TestAWebhookIsCalledUntilItAnswers(t *testing.T) {
	apptest.Parallel(t)
	calls, answers := make(chan string, 9), make(chan int, 9)
	other := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		calls <- r.Header.Get("Webhook-Id") + string(body)
		w.WriteHeader(cmp.Or(<-answers, http.StatusGone))
	}))
	defer other.Close()
	answers <- http.StatusBadGateway
	answers <- http.StatusOK
	close(answers)
	p := apptest.New(t, apptest.Frozen())
	hook := integrationtest.Connect(t, p, "webhook", apptest.Fields{"url": other.URL, "hook_kinds": []string{"Problems"}})
	p.ReportIncident(t)
	id := p.Create(t, "problem", apptest.Fields{"title": "Secret matter"})
	p.WaitForText(t, "/connections", `"answer":"502"`)
	p.Clock.Advance(time.Minute)
	p.WaitForText(t, "/records/"+hook+"/traffic", `"answer":"200"`)
	if first := <-calls; first != <-calls || strings.Contains(first, "Secret") || !strings.Contains(first, `"problem.created"`) {
		t.Error(first)
	}
	p.Set(t, id, "title", "Another")
	p.WaitForText(t, "/connections", "responded with 410 Gone")
	apptest.AssertContains(t, <-calls, `"number":"PRB-LYO-00001"`, `"changed":["title"]`)
}

func TestTokenRefusesAnUnknownRecordType(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	token := func(kinds ...string) apptest.Fields {
		return apptest.Fields{
			"title": "Backup", "acts_as": p.Actor().Person.String(), "token_rights": "read", "token_until": p.Clock.Now().Add(time.Hour),
			"token_kinds": kinds,
		}
	}
	p.AssertRefused(t, "/records/script_token", apptest.Fields{"fields": token("change", "incidnet")}, "“incidnet” is not a record type")
	id := p.Create(t, "script_token", token("change", "incident"))
	edit := apptest.EditBody(apptest.Fields{"op": "add", "field": "token_kinds", "value": "Problems"})
	p.AssertRefused(t, "/records/"+id+"/changes", edit, "“Problems” is not a record type")
}

func TestScriptTokenEnforcesRightsAndExpiry(t *testing.T) {
	testinput.RequirePrograms(t, "bash", "curl", "jq", "openssl")
	p := apptest.New(t, apptest.Frozen())
	robot := p.Create(t, "person", apptest.Fields{"title": "Backup script", "roles": []string{"technician"}})
	id := p.Create(t, "script_token", apptest.Fields{
		"title": "Backup", "acts_as": robot, "token_rights": "write", "token_until": p.Clock.Now().Add(time.Hour),
	})
	token := apptest.Post[integrationservice.ConnectionSecret](t, p, "/connections/"+id+"/secret", apptest.Fields{}).Secret
	p.WaitCommitted(t)
	server := httptest.NewServer(gateway.Scripts(p.AuthenticateScript))
	defer server.Close()
	page, _ := os.ReadFile(testinput.Repository("build/docs/reference/api.md"))
	script := exec.Command(
		"bash", "-euo", "pipefail", "-c", strings.Join(regexp.MustCompile(`(?m)^    .*`).FindAllString(string(page), -1), "\n"),
	)
	script.Dir, script.Env = t.TempDir(), append(os.Environ(), "API="+server.URL+web.Base, "TOKEN="+token, "no_proxy=*")
	output, err := script.CombinedOutput()
	apptest.AssertContains(t, fmt.Sprintln(string(output), err), "Backup script: Exit code 12", "Backup failed", "signed by Holdfast <nil>")
	if p.WaitCommitted(t); p.Services().Sync.Status().Decisions > 0 {
		t.Error("the leader refuses what the script wrote")
	}
	answers := func(want int, method, path, token string) {
		call, answer := httptest.NewRequest(method, web.Base+path, strings.NewReader(`{"fields": {"title": "X"}}`)), httptest.NewRecorder()
		call.Header.Set("Authorization", "Bearer "+token)
		if server.Config.Handler.ServeHTTP(answer, call); answer.Code != want {
			t.Errorf("%s %s: %d %.200s", method, path, answer.Code, answer.Body)
		}
	}
	answers(http.StatusForbidden, "POST", "/records/service", token)
	answers(http.StatusNotFound, "POST", "/sync/invites", token)
	answers(http.StatusUnauthorized, "GET", "/kinds", token+"X")
	p.Set(t, id, "token_rights", "read")
	answers(http.StatusForbidden, "POST", "/records/problem", token)
	p.Clock.Advance(time.Hour)
	answers(http.StatusUnauthorized, "GET", "/kinds", token)
}

func TestImportedLeaverGetsAChecklist(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	const list = "Kind,Name,E-mail,Active\nPerson,Carl,carl@n.example,"
	p.Import(t, list+"yes")
	id := p.PlanImport(t, list+"no").ID
	p.ReplanImport(t, id, site.ImportCorrections{Answers: map[string]string{"inactive": "leave"}})
	p.RunImport(t, id)
	p.WaitForText(t, "/tickets", "Leaver: Carl")
}
