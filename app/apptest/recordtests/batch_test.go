package recordtests_test

import (
	"encoding/json"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/web"
)

// batchOf returns the path of a batch of reads.
func batchOf(paths ...string) string { return "/batch?" + url.Values{"path": paths}.Encode() }

// searchDuration matches the only part of a response that differs between two equal requests.
var searchDuration = regexp.MustCompile(`"took":"[^"]*"`)

func withoutDuration(body []byte) string {
	return strings.TrimSpace(searchDuration.ReplaceAllString(string(body), ""))
}

func TestABatchRespondsLikeTheSingleRequests(t *testing.T) {
	s := newReadersSite(t)
	hidden, _ := s.plant(t, "incident", incidentOf(s.olga))
	open := s.CreateIncident(t, apptest.Fields{"title": "Printer jams"})
	s.Settle(t)
	paths := []string{
		"/records/" + open + "/links", "/records/" + hidden, "/records/" + hidden + "/history", "/search?q=" + marker + "&kind=incident",
		"/records/unknown", "/setup/secrets",
	}
	for name, reader := range map[string]*apptest.App{"a member": s.InBrowser(s.hanna), "an outsider": s.InBrowser(s.olga)} {
		response := reader.Request(t, http.MethodGet, batchOf(paths...), nil, "Accept-Language", "de")
		if strings.Contains(response.Body.String(), otherMarker) != (name == "a member") {
			t.Errorf("%s reads %s", name, response.Body)
		}
		var batch web.BatchResponses
		if err := json.Unmarshal(response.Body.Bytes(), &batch); err != nil || len(batch.Responses) != len(paths) {
			t.Fatalf("%s: %v in %s", name, err, response.Body)
		}
		for i, path := range paths {
			alone, got := reader.Request(t, http.MethodGet, path, nil, "Accept-Language", "de"), batch.Responses[i]
			if got.Status != alone.Code || withoutDuration(got.Body) != withoutDuration(alone.Body.Bytes()) {
				t.Errorf("%s, %s: %d %s in a batch, but %d %s alone", name, path, got.Status, got.Body, alone.Code, alone.Body)
			}
		}
	}
}

func TestABatchRunsOnlyOperationsThatReadJSON(t *testing.T) {
	a := apptest.New(t)
	id := a.CreateIncident(t, apptest.Fields{"title": "Printer jams"})
	file, _ := a.Attach(t, id, "log.json", "application/json", []byte(`{"level":1}`))
	paths := []string{"/events", file, batchOf("/me"), "/sync/pause", "/unknown", "me", "/%zz", "/../../index.html"}
	for i, response := range apptest.Get[web.BatchResponses](t, a, batchOf(paths...)).Responses {
		if response.Status != http.StatusNotFound || response.Body != nil {
			t.Errorf("%s: %d %s", paths[i], response.Status, response.Body)
		}
	}
	if status, body := a.Fetch(t, batchOf(slices.Repeat([]string{"/me"}, 41)...)); status != http.StatusUnprocessableEntity {
		t.Errorf("41 reads: %d %s", status, body)
	}
}
