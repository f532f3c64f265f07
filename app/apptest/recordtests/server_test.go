package recordtests_test

import (
	"encoding/json"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"holdfast/app/api"
	"holdfast/app/program"
	"holdfast/backend/web"
)

func newTestHandler() http.Handler {
	return api.New(api.Config{Modules: program.APIModules(), Version: "test", Log: slog.New(slog.DiscardHandler)})
}

func TestServesOpenAPIDescription(t *testing.T) {
	answer := httptest.NewRecorder()
	newTestHandler().ServeHTTP(answer, httptest.NewRequest(http.MethodGet, web.Base+"/openapi.json", nil))
	var description struct {
		OpenAPI string                    `json:"openapi"`
		Paths   map[string]map[string]any `json:"paths"`
	}
	if err := json.Unmarshal(answer.Body.Bytes(), &description); err != nil {
		t.Fatal(err)
	}
	if !strings.HasPrefix(description.OpenAPI, "3.1") {
		t.Errorf("OpenAPI %q, want 3.1", description.OpenAPI)
	}
	for _, path := range []string{
		"/tickets", "/services", "/articles", "/people", "/teams", "/sites", "/search", "/conflicts", "/sync", "/config", "/history",
	} {
		if _, ok := description.Paths[web.Base+path]; !ok {
			t.Errorf("%s is not described", path)
		}
	}
}

// A browser's cache is unencrypted on disk, even if the data folder is encrypted.
func TestResponsesAreNotCached(t *testing.T) {
	for _, path := range []string{"/openapi.json", "/nothing", "/records/x/attachments/y/content"} {
		answer := httptest.NewRecorder()
		newTestHandler().ServeHTTP(answer, httptest.NewRequest(http.MethodGet, web.Base+path, nil))
		if got := answer.Header().Get("Cache-Control"); !strings.Contains(got, "no-store") {
			t.Errorf("%s answers %d with Cache-Control %q", path, answer.Code, got)
		}
	}
}
