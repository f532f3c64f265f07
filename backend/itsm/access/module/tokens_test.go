package module_test

import (
	"fmt"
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
	"holdfast/backend/itsm/connection/overview"
	"holdfast/backend/web"
)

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
	token := apptest.Post[overview.ConnectionSecret](t, p, "/connections/"+id+"/secret", apptest.Fields{}).Secret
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
