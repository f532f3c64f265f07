package recordtests_test

import (
	"archive/zip"
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/format/pdf/pdftest"
	"holdfast/backend/web"
)

// describedRoutes is the part of the OpenAPI description from which requests are built.
type describedRoutes struct {
	Paths      map[string]map[string]describedRoute
	Components struct{ Schemas map[string]jsonSchema }
}

// describedRoute is one operation of the description.
type describedRoute struct {
	OperationID string `json:"operationId"`
	Access      string `json:"x-access"`
	Parameters  []struct {
		Name, In string
		Required bool
		Schema   jsonSchema
	}
	RequestBody struct {
		Content map[string]struct{ Schema jsonSchema }
	}
}

// probe is one request of a walk.
type probe struct {
	operation, method, path string
	body                    any
}

// send makes the request. A handler's panic fails the test without ending the walk.
func (p *probe) send(t *testing.T, reader *apptest.App) (response *httptest.ResponseRecorder) {
	defer func() {
		if cause := recover(); cause != nil {
			t.Errorf("%s %s %v panics: %v\n%s", p.method, p.path, p.body, cause, debug.Stack())
			response = httptest.NewRecorder()
		}
	}()
	return reader.Request(t, p.method, p.path, p.body)
}

// routeWalk builds requests for every described route from what somebody could know or guess of the planted records.
type routeWalk struct {
	describedRoutes
	ids     []string // tried in every path
	guesses []string // tried in every text parameter and request body; the first is an id
	names   []string // tried for {name}
	kinds   []string
	item    string // the id of an attachment of the first record
}

// readOnlyPosts are the POST routes that change nothing.
var readOnlyPosts = []string{"export", "export-history", "preview-markdown", "config-effects", "say-presence"}

// notWrittenTo matches the routes that are only read, because writing would reconfigure the device or make it contact other systems.
var notWrittenTo = regexp.MustCompile(`^/(sync|setup|sign-in|bundles|channels|connections|config|prefs|doctor|continuity/pack|directories)`)

// probes returns the requests for all routes but the event stream. Unless mayWrite is set, it leaves out those that change something.
func (w *routeWalk) probes(mayWrite bool) (all []probe) {
	for _, full := range slices.Sorted(maps.Keys(w.Paths)) {
		for method, route := range w.Paths[full] {
			path, method := strings.TrimPrefix(full, web.Base), strings.ToUpper(method)
			reads := method == http.MethodGet || slices.Contains(readOnlyPosts, route.OperationID)
			if route.OperationID == "events" || !reads && (!mayWrite || notWrittenTo.MatchString(path)) {
				continue
			}
			for i, filled := range w.pathsOf(path) {
				for _, query := range w.queriesOf(&route, i == 0) {
					for _, body := range w.bodiesOf(&route, i == 0) {
						all = append(all, probe{route.OperationID, method, filled + "?" + query.Encode(), body})
					}
				}
			}
		}
	}
	return all
}

// pathParameter matches a parameter in a route's path.
var pathParameter = regexp.MustCompile(`\{\w+\}`)

// pathsOf fills a route's path with each id, or with each name.
func (w *routeWalk) pathsOf(path string) (paths []string) {
	path = strings.NewReplacer("{item}", w.item, "{number}", "0").Replace(path)
	values := w.ids
	switch {
	case !pathParameter.MatchString(path):
		return []string{path}
	case strings.Contains(path, "{name}"):
		values = w.names
	}
	for _, value := range values {
		paths = append(paths, pathParameter.ReplaceAllLiteralString(path, value))
	}
	return paths
}

// queriesOf returns a route's query with the required parameters for each kind. If vary is set, it adds one for every value of every other
// parameter.
func (w *routeWalk) queriesOf(route *describedRoute, vary bool) (queries []url.Values) {
	base, kinds := url.Values{}, []string{""}
	for _, p := range route.Parameters {
		switch {
		case p.In != "query":
		case p.Name == "kind":
			kinds = w.kinds
		case p.Name == "explain", p.Name == "restricted": // ask for the most that a route gives
			base.Set(p.Name, "true")
		case p.Name == "view":
			base.Set(p.Name, "all")
		case p.Required:
			base.Set(p.Name, fmt.Sprint(w.sample(&p.Schema, w.guesses[0])))
		}
	}
	maps.Copy(base, map[string]url.Values{"get-board": {"by": {"status"}}, "get-calendar": {"by": {"createdAt"}}}[route.OperationID])
	with := func(name, value string) url.Values {
		query := maps.Clone(base)
		query.Set(name, value)
		return query
	}
	if queries = append(queries, maps.Clone(base)); kinds[0] != "" {
		for _, kind := range kinds {
			queries = append(queries, with("kind", kind))
		}
		base.Set("kind", kinds[0])
	}
	for _, p := range route.Parameters {
		if !vary || p.In != "query" || slices.Contains([]string{"kind", "language", "zone"}, p.Name) {
			continue
		}
		for _, choice := range p.Schema.Enum {
			queries = append(queries, with(p.Name, fmt.Sprint(choice)))
		}
		if len(p.Schema.Enum) == 0 && (p.Schema.Type == "string" || p.Schema.Items != nil) {
			for _, guess := range w.guesses {
				queries = append(queries, with(p.Name, guess))
			}
		}
	}
	return queries
}

// bodiesOf returns request bodies for a route: one with the first guess in every required text or, if vary is set, one for each guess.
func (w *routeWalk) bodiesOf(route *describedRoute, vary bool) (bodies []any) {
	content, hasBody := route.RequestBody.Content["application/json"]
	if !hasBody {
		return []any{nil}
	}
	for _, guess := range w.guesses {
		if bodies = append(bodies, w.sample(&content.Schema, guess)); !vary {
			break
		}
	}
	return bodies
}

// sample returns a minimal value of a schema whose texts are guess.
func (w *routeWalk) sample(s *jsonSchema, guess string) any {
	switch {
	case s.Ref != "":
		named := w.Components.Schemas[s.Ref[strings.LastIndex(s.Ref, "/")+1:]]
		return w.sample(&named, guess)
	case len(s.Enum) > 0:
		return s.Enum[0]
	case s.Items != nil:
		return []any{w.sample(s.Items, guess)}
	case s.Type == "object":
		object := map[string]any{}
		for _, name := range s.Required {
			property := s.Properties[name]
			object[name] = w.sample(&property, guess)
		}
		return object
	case s.Type == "boolean":
		return true
	case s.Type == "integer" || s.Type == "number":
		return 1
	}
	return guess
}

// revealing sends the probes and returns, by operation, a request whose response contains a marker that the request itself does not.
func revealing(t *testing.T, reader *apptest.App, probes []probe, markers ...string) map[string]string {
	t.Helper()
	found := map[string]string{}
	for _, p := range probes {
		response := p.send(t, reader)
		request := strings.ToLower(fmt.Sprint(p.method, " ", p.path, " ", p.body))
		if response.Code == http.StatusInternalServerError {
			t.Errorf("%s: %s", request, response.Body)
		}
		text := strings.ToLower(fmt.Sprint(response.Header()) + decoded(response.Body.Bytes()))
		for _, marker := range markers {
			if marker = strings.ToLower(marker); !strings.Contains(request, marker) && strings.Contains(text, marker) {
				found[p.operation] = request
			}
		}
	}
	return found
}

// base64Run matches text that may be in base64.
var base64Run = regexp.MustCompile(`[A-Za-z0-9+/]{24,}`)

// decoded returns a response's content together with everything that is packed into it as ZIP, PDF, gzip or base64.
func decoded(content []byte) string {
	var text strings.Builder
	text.Write(content)
	if archive, err := zip.NewReader(bytes.NewReader(content), int64(len(content))); err == nil {
		for _, file := range archive.File {
			inner, _ := fs.ReadFile(archive, file.Name)
			text.WriteString(decoded(inner))
		}
		return text.String()
	}
	if bytes.HasPrefix(content, []byte("%PDF")) {
		return pdftest.Text(content)
	}
	if zipped, err := gzip.NewReader(bytes.NewReader(content)); err == nil {
		inner, _ := io.ReadAll(zipped)
		return decoded(inner)
	}
	for _, run := range base64Run.FindAll(content, -1) {
		inner, _ := base64.RawStdEncoding.DecodeString(string(run)) // what precedes an error still counts
		text.WriteString(decoded(inner))
	}
	return text.String()
}
