package recordtests_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/web"
)

// jsonSchema is the subset of JSON Schema that the OpenAPI description uses for responses.
type jsonSchema struct {
	Ref        string                `json:"$ref"`
	Type       any                   `json:"type"`
	Required   []string              `json:"required"`
	Properties map[string]jsonSchema `json:"properties"`
	Items      *jsonSchema           `json:"items"`
	Enum       []any                 `json:"enum"`
	AnyOf      []jsonSchema          `json:"anyOf"`
	Others     json.RawMessage       `json:"additionalProperties"`
}

// openAPIDocument is the part of the OpenAPI description that the test checks responses against.
type openAPIDocument struct {
	Paths map[string]map[string]struct {
		Responses map[string]struct {
			Content map[string]struct{ Schema jsonSchema }
		}
	}
	Components struct{ Schemas map[string]jsonSchema }
}

// validate describes the first place where a value violates its schema. It returns "" if there is none.
func (d *openAPIDocument) validate(at string, s *jsonSchema, value any) string {
	if s.Ref != "" {
		named := d.Components.Schemas[s.Ref[strings.LastIndex(s.Ref, "/")+1:]]
		return d.validate(at, &named, value)
	}
	if len(s.AnyOf) > 0 {
		violation := ""
		for i := range s.AnyOf {
			if violation = d.validate(at, &s.AnyOf[i], value); violation == "" {
				break
			}
		}
		return violation
	}
	kinds := []any{s.Type}
	if several, ok := s.Type.([]any); ok {
		kinds = several
	}
	if kind := jsonType(value); s.Type != nil && !slices.Contains(kinds, any(kind)) &&
		!(kind == "integer" && slices.Contains(kinds, any("number"))) {
		return fmt.Sprintf("%s is a %s, not %v", at, kind, s.Type)
	}
	if len(s.Enum) > 0 && value != nil && !slices.Contains(s.Enum, value) {
		return fmt.Sprintf("%s is %v, not one of %v", at, value, s.Enum)
	}
	switch value := value.(type) {
	case []any:
		for i := range value {
			if s.Items != nil {
				if violation := d.validate(fmt.Sprintf("%s[%d]", at, i), s.Items, value[i]); violation != "" {
					return violation
				}
			}
		}
	case map[string]any:
		return d.validateObject(at, s, value)
	}
	return ""
}

func (d *openAPIDocument) validateObject(at string, s *jsonSchema, value map[string]any) string {
	for _, name := range s.Required {
		if _, there := value[name]; !there {
			return at + " lacks " + name
		}
	}
	for name, part := range value {
		own, known := s.Properties[name]
		if !known && string(s.Others) == "false" {
			return at + " has " + name + ", which nobody described"
		}
		if violation := d.validate(at+"."+name, &own, part); known && violation != "" {
			return violation
		}
	}
	return ""
}

func jsonType(value any) string {
	switch value := value.(type) {
	case nil:
		return "null"
	case bool:
		return "boolean"
	case string:
		return "string"
	case float64:
		if value == float64(int64(value)) {
			return "integer"
		}
		return "number"
	case []any:
		return "array"
	}
	return "object"
}

// validateResponse checks a response against the schema for its status and media type. It returns "" if they match.
func (d *openAPIDocument) validateResponse(method, path string, answer *httptest.ResponseRecorder) string {
	responses := d.Paths[web.Base+path][strings.ToLower(method)].Responses
	documented, known := responses[fmt.Sprint(answer.Code)]
	if !known {
		documented = responses["default"]
	}
	media, _, _ := strings.Cut(answer.Header().Get("Content-Type"), ";")
	content, known := documented.Content[media]
	if !known {
		return fmt.Sprintf("status %d with %s is not described", answer.Code, media)
	}
	if media != "application/json" && media != "application/problem+json" {
		return ""
	}
	var value any
	if err := json.Unmarshal(answer.Body.Bytes(), &value); err != nil {
		return err.Error()
	}
	return d.validate("the answer", &content.Schema, value)
}

// Scripts are written against the OpenAPI description, so both successful responses and errors must match it.
func TestResponsesMatchOpenAPIDescription(t *testing.T) {
	p := apptest.New(t)
	id := p.ReportIncident(t).String()
	handler := p.Handler()
	call := func(method, path, body string) *httptest.ResponseRecorder {
		answer := httptest.NewRecorder()
		request := httptest.NewRequest(method, web.Base+path, strings.NewReader(body))
		request.Header.Set("Content-Type", "application/json")
		handler.ServeHTTP(answer, request)
		return answer
	}
	var d openAPIDocument
	if err := json.Unmarshal(call(http.MethodGet, "/openapi.json", "").Body.Bytes(), &d); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		method, path, described, body string
		status                        int
	}{
		{"GET", "/me", "/me", "", 200}, {"GET", "/meta", "/meta", "", 200}, {"GET", "/status", "/status", "", 200},
		{"GET", "/setup", "/setup", "", 200}, {"GET", "/prefs", "/prefs", "", 200},
		{"GET", "/tickets?view=all", "/tickets", "", 200}, {"GET", "/tickets/" + id, "/tickets/{id}", "", 200},
		{"GET", "/tickets/form?kind=incident", "/tickets/form", "", 200},
		{"GET", "/kinds", "/kinds", "", 200}, {"GET", "/records?kind=incident", "/records", "", 200},
		{"GET", "/records/" + id, "/records/{id}", "", 200}, {"GET", "/records/" + id + "/history", "/records/{id}/history", "", 200},
		{"GET", "/people", "/people", "", 200}, {"GET", "/sites", "/sites", "", 200},
		{"GET", "/board?kind=incident&by=status", "/board", "", 200},
		{"GET", "/calendar?kind=incident&by=created&from=2026-12-01", "/calendar", "", 200},
		{"GET", "/search?q=vpn", "/search", "", 200}, {"GET", "/history", "/history", "", 200},
		{"GET", "/conflicts", "/conflicts", "", 200}, {"GET", "/config", "/config", "", 200}, {"GET", "/sync", "/sync", "", 200},
		{"GET", "/sync/waiting", "/sync/waiting", "", 200}, {"GET", "/sync/members", "/sync/members", "", 200},
		{"GET", "/sync/devices", "/sync/devices", "", 200}, {"POST", "/sync/settle", "/sync/settle", `{"seconds":5}`, 200},
		{"POST", "/records/team", "/records/{id}", `{"fields":{"title":"Desk"}}`, 200},
		{"POST", "/tickets/" + id + "/take", "/tickets/{id}/take", `{"expectedAssignee":null}`, 200},
		{"POST", "/doctor", "/doctor", "", 200},
		{"POST", "/tickets/" + id + "/reply", "/tickets/{id}/reply", `{"text":"It **prints** again"}`, 200},
		{"GET", "/tickets/" + id, "/tickets/{id}", "", 200}, {"GET", "/records/" + id, "/records/{id}", "", 200},
		{"GET", "/tickets/01a2925f-77a5-7360-9235-86bd58989c22", "/tickets/{id}", "", 404},
		{"GET", "/tickets/none", "/tickets/{id}", "", 422}, {"GET", "/tickets?limit=0", "/tickets", "", 422},
		{"POST", "/records/incident", "/records/{id}", `{"fields":{}}`, 422}, {"POST", "/records/incident", "/records/{id}", `{`, 400},
		{"GET", "/imports/none", "/imports/{id}", "", 404},
		{"POST", "/setup/site", "/setup/site", `{"name":"Berlin","code":"BER","person":"Anna"}`, 409},
	} {
		answer := call(c.method, c.path, c.body)
		if answer.Code != c.status {
			t.Errorf("%s %s answers %d, want %d: %.200s", c.method, c.path, answer.Code, c.status, answer.Body)
			continue
		}
		if violation := d.validateResponse(c.method, c.described, answer); violation != "" {
			t.Errorf("%s %s: %s", c.method, c.path, violation)
		}
	}
	for path, operations := range d.Paths {
		path = strings.TrimPrefix(path, web.Base)
		if _, reads := operations["get"]; !reads || strings.Contains(path, "{") || path == "/events" { // the event stream never ends
			continue
		}
		if violation := d.validateResponse(http.MethodGet, path, call(http.MethodGet, path, "")); violation != "" {
			t.Errorf("GET %s: %s", path, violation)
		}
	}
}
