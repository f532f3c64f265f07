package apptest

import (
	"bytes"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"holdfast/backend/web"
)

// Fields is a JSON object: the fields of a record, one operation of an edit, or a whole request body.
type Fields = map[string]any

// Request calls the API and returns the response, whatever its status. path is relative to web.Base, body is sent as JSON, and headers
// are pairs of name and value.
//
// It first lets the lists catch up with the store, as the interface does by reloading after each edit. Benchmarks skip that wait.
func (a *App) Request(t testing.TB, method, path string, body any, headers ...string) *httptest.ResponseRecorder {
	t.Helper()
	if _, isBenchmark := t.(*testing.B); !isBenchmark {
		a.AwaitLists(t.Context())
	}
	raw, err := json.Marshal(body)
	if err != nil {
		t.Fatal(err)
	}
	request := httptest.NewRequest(method, web.Base+path, bytes.NewReader(raw))
	request.Header.Set("Content-Type", "application/json")
	for i := 0; i < len(headers); i += 2 {
		request.Header.Set(headers[i], headers[i+1])
	}
	response := httptest.NewRecorder()
	a.handler.ServeHTTP(response, request)
	return response
}

// Call sends a request, requires status 200 and decodes the response.
func Call[T any](t testing.TB, a *App, method, path string, body any) T {
	t.Helper()
	response := a.Request(t, method, path, body)
	if response.Code != http.StatusOK {
		t.Fatalf("%s %s: %d %s", method, path, response.Code, response.Body)
	}
	var value T
	if err := json.Unmarshal(response.Body.Bytes(), &value); err != nil {
		t.Fatalf("%s %s: %v", method, path, err)
	}
	return value
}

// Get sends a GET request, requires status 200 and decodes the response.
func Get[T any](t testing.TB, a *App, path string) T {
	t.Helper()
	return Call[T](t, a, http.MethodGet, path, nil)
}

// Post is [Call] for a POST request.
func Post[T any](t testing.TB, a *App, path string, body any) T {
	t.Helper()
	return Call[T](t, a, http.MethodPost, path, body)
}

// Fetch returns the status and the body of a GET request.
func (a *App) Fetch(t testing.TB, path string) (status int, body []byte) {
	t.Helper()
	response := a.Request(t, http.MethodGet, path, nil)
	return response.Code, response.Body.Bytes()
}

// Body returns the body of a GET request, whatever its status.
func (a *App) Body(t testing.TB, path string) string {
	t.Helper()
	_, body := a.Fetch(t, path)
	return string(body)
}

// AssertRefused checks that a POST request fails with an error that contains want.
func (a *App) AssertRefused(t testing.TB, path string, body any, want string) {
	t.Helper()
	response := a.Request(t, http.MethodPost, path, body)
	if response.Code < http.StatusBadRequest || !strings.Contains(response.Body.String(), want) {
		t.Errorf("%s: %d %.300s, want %q", path, response.Code, response.Body, want)
	}
}

// CreateBody returns the body of a request that creates a record, from pairs of field name and value.
func CreateBody(pairs ...string) Fields {
	values := Fields{}
	for i := 0; i < len(pairs); i += 2 {
		values[pairs[i]] = pairs[i+1]
	}
	return Fields{"fields": values}
}

// EditBody returns the body of a request that edits a record with the given operations.
func EditBody(operations ...Fields) Fields { return Fields{"changes": operations} }

// TransitionBody returns the body of a request that moves a record to a status and sets the fields that the transition asks for.
func TransitionBody(to string, with Fields) Fields {
	return EditBody(Fields{"op": "transition", "to": to, "with": with})
}
