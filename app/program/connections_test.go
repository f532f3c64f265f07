package program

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

	"holdfast/app/api"
	"holdfast/app/gateway"
	"holdfast/app/remote/remotetest"
	"holdfast/backend/core/testinput"
	"holdfast/backend/engine/record"
	integrationapi "holdfast/backend/itsm/integration/httpapi"
)

func connectDirectory(t *testing.T, p *Program, people int) string {
	return connect(t, p, "directory", facts{"url": "ldap://" + remotetest.StartLDAP(t, people).Address, "account": remotetest.Reader, "search_base": remotetest.Base})
}

func TestPeopleFromADirectory(t *testing.T) {
	t.Parallel()
	p, _ := dated(t)
	known := made(t, p, "person", facts{"title": "Seven", "email": "USER7@northlake.example"})
	made(t, p, "asset", facts{"name": "Her laptop", "class": "laptop", "user": known})
	id, everybody := connectDirectory(t, p, 520), p.site.tables.For("person")
	untilSays(t, p, "/connections", `"read":520,"new":{"count":519`)
	if everybody.Len() != 2 {
		t.Fatalf("a dry run leaves %d people", everybody.Len())
	}
	setOn(t, p, id, "search_filter", "uid=user7*")
	setOn(t, p, id, "applies", true)
	untilSays(t, p, "/connections", `"applied":true`)
	setOn(t, p, id, "search_filter", "uid=nobody")
	untilSays(t, p, "/connections", "More than a tenth")
	setOn(t, p, id, "search_filter", "(&(uid=user7*)(!(uid=user7)))")
	untilSays(t, p, "/tickets", "Leaver: User 7")
	agreed(t, p)
	checklists := p.site.desk.Shelf().All("request", nil)
	if tasks, _ := p.site.desk.Tasks(checklists[0].ID); everybody.Len() != 12 || len(checklists) != 1 || len(tasks) != 4 || len(record.LinksOf(checklists[0])) != 1 {
		t.Errorf("%d people, %d checklists with %d tasks", everybody.Len(), len(checklists), len(tasks))
	}
}

func TestAWebhookIsCalledUntilItAnswers(t *testing.T) {
	t.Parallel()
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
	p, now := dated(t)
	hook := connect(t, p, "webhook", facts{"url": other.URL, "hook_kinds": []string{"Problems"}})
	reportOnly(t, p)
	id := made(t, p, "problem", facts{"title": "Secret matter"})
	untilSays(t, p, "/connections", `"answer":"502"`)
	now.now.Add(time.Minute.Milliseconds())
	untilSays(t, p, "/records/"+hook+"/traffic", `"answer":"200"`)
	if first := <-calls; first != <-calls || strings.Contains(first, "Secret") || !strings.Contains(first, `"problem.created"`) {
		t.Error(first)
	}
	setOn(t, p, id, "title", "Another")
	untilSays(t, p, "/connections", "it is gone")
	saysAll(t, <-calls, `"number":"PRB-LYO-00001"`, `"changed":["title"]`)
}

func TestATokenHasItsRightsAndItsTime(t *testing.T) {
	p, now := dated(t)
	robot := made(t, p, "person", facts{"title": "Backup script", "roles": []string{"technician"}})
	id := made(t, p, "script_token", facts{"title": "Backup", "acts_as": robot, "token_rights": "write", "token_until": p.config.Wall().Add(time.Hour)})
	token := asked[integrationapi.ConnectionSecret](t, p, "POST", "/connections/"+id+"/secret", facts{}).Secret
	agreed(t, p)
	door := httptest.NewServer(gateway.Scripts(p.ScriptOf))
	defer door.Close()
	page, _ := os.ReadFile(testinput.Repository("build/docs/examples.md"))
	script := exec.Command("bash", "-euo", "pipefail", "-c", strings.Join(regexp.MustCompile(`(?m)^    .*`).FindAllString(string(page), -1), "\n"))
	script.Dir, script.Env = t.TempDir(), append(os.Environ(), "API="+door.URL+api.Base, "TOKEN="+token, "no_proxy=*")
	said, err := script.CombinedOutput()
	saysAll(t, fmt.Sprintln(string(said), err), "Backup script: Exit code 12", "Backup failed", "signed by Holdfast <nil>")
	if agreed(t, p); p.site.sharing.Status().Decisions > 0 {
		t.Error("the leader refuses what the script wrote")
	}
	answers := func(want int, method, path, token string) {
		call, answer := httptest.NewRequest(method, api.Base+path, strings.NewReader(`{"fields": {"title": "X"}}`)), httptest.NewRecorder()
		call.Header.Set("Authorization", "Bearer "+token)
		if door.Config.Handler.ServeHTTP(answer, call); answer.Code != want {
			t.Errorf("%s %s: %d %.200s", method, path, answer.Code, answer.Body)
		}
	}
	answers(http.StatusForbidden, "POST", "/records/service", token)
	answers(http.StatusNotFound, "POST", "/sync/invites", token)
	answers(http.StatusUnauthorized, "GET", "/kinds", token+"X")
	setOn(t, p, id, "token_rights", "read")
	answers(http.StatusForbidden, "POST", "/records/problem", token)
	now.now.Add(time.Hour.Milliseconds())
	answers(http.StatusUnauthorized, "GET", "/kinds", token)
}

func TestALeaverByCSV(t *testing.T) {
	t.Parallel()
	p, _ := dated(t)
	const list = "Kind,Name,E-mail,Active\nPerson,Carl,carl@n.example,"
	broughtIn(t, p, list+"yes")
	imports := p.Services().Exchange
	id := begun(t, imports, []byte(list+"no"))
	if err := imports.Plan(t.Context(), id, "", api.ImportCorrections{Answers: map[string]string{"inactive": "leave"}}); err != nil {
		t.Fatal(err)
	}
	came(t, imports, id, "planned")
	if err := imports.Run(t.Context(), id); err != nil {
		t.Fatal(err)
	}
	untilSays(t, p, "/tickets", "Leaver: Carl")
}
