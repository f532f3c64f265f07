package apptest_test

import (
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// The areas' own tests send one request at a time, and run without the race detector. Here it watches every area's caches while several
// people read the same page, somebody edits, and the jobs run.
func TestEveryPageCanBeReadBySeveralPeopleDuringEditsAndJobs(t *testing.T) {
	p := apptest.New(t, apptest.WithSample())
	ids, ticket := oneRecordOfEachKind(t, p), p.CreateIncident(t, nil)
	routes := apptest.Get[struct{ Paths map[string]map[string]any }](t, p, "/openapi.json").Paths
	answered := 0
	for i, route := range slices.Sorted(maps.Keys(routes)) {
		path := strings.TrimPrefix(route, web.Base)
		if routes[route]["get"] == nil || path == "/events" || strings.Contains(strings.Replace(path, "{id}", "", 1), "{") {
			continue
		}
		var people sync.WaitGroup
		var found [2]bool
		for reader := range found {
			people.Go(func() { found[reader] = readWithAnyOf(t, p, path, ids) })
		}
		people.Go(func() { p.Comment(t, ticket, "notes", "Written while "+path+" is read") })
		if i%100 == 0 {
			p.RunJobs(t)
		}
		people.Wait()
		if found[0] {
			answered++
		}
	}
	if answered < 100 {
		t.Errorf("only %d routes answered, so most areas were not reached", answered)
	}
}

// oneRecordOfEachKind returns the id of a record for each kind that has any.
func oneRecordOfEachKind(t *testing.T, p *apptest.App) (ids []string) {
	t.Helper()
	for _, kind := range apptest.Get[struct{ Kinds []struct{ Name string } }](t, p, "/kinds").Kinds {
		for _, row := range apptest.Get[site.RecordList](t, p, "/records?limit=1&kind="+kind.Name).Records {
			ids = append(ids, row.ID)
		}
	}
	return ids
}

// readWithAnyOf requests a path, with one id after another if it takes one, and reports whether any request succeeded.
func readWithAnyOf(t *testing.T, p *apptest.App, path string, ids []string) bool {
	if !strings.Contains(path, "{id}") {
		ids = []string{""}
	}
	return slices.ContainsFunc(ids, func(id string) bool {
		status, body := p.Fetch(t, strings.Replace(path, "{id}", id, 1))
		if status == http.StatusInternalServerError {
			t.Errorf("GET %s with %s: %s", path, id, body)
		}
		return status == http.StatusOK
	})
}
