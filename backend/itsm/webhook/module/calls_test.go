//holdfast:serial

package module_test

import (
	"cmp"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/itsm/connection/connectiontest"
)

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
	hook := connectiontest.Connect(t, p, "webhook", apptest.Fields{"url": other.URL, "hook_kinds": []string{"Problems"}})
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

func TestWebhooksReportOnlyTheRestrictedRecordsOfListedTeams(t *testing.T) {
	apptest.Parallel(t)
	calls := make(chan string, 100)
	receiver := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		calls <- r.URL.Path + " " + string(body)
	}))
	t.Cleanup(receiver.Close)
	p := apptest.New(t, apptest.Frozen())
	hr := connectiontest.AddHR(t, p)
	connectiontest.Connect(t, p, "webhook", apptest.Fields{"url": receiver.URL + "/all"})
	connectiontest.Connect(t, p, "webhook", apptest.Fields{"url": receiver.URL + "/hr", "hook_teams": []string{hr}})
	restricted := p.CreateIncident(t, apptest.Fields{"title": connectiontest.Marker, "restricted_to": hr})
	open := p.CreateIncident(t, apptest.Fields{})
	var got []string
	waittest.True(t, "the calls", func() bool {
		for len(calls) > 0 {
			got = append(got, <-calls)
		}
		has := func(path, id string) bool {
			return slices.ContainsFunc(got, func(call string) bool { return strings.HasPrefix(call, path) && strings.Contains(call, id) })
		}
		return has("/all", open) && has("/hr", open) && has("/hr", restricted)
	})
	apptest.AssertOmits(t, fmt.Sprint(got), connectiontest.Marker)
	if p.Settle(t); len(p.Desk().Records().Referring("delivery", "about", uuid.MustParse(restricted))) != 1 {
		t.Errorf("want one call about the restricted ticket, got %v", got)
	}
}
