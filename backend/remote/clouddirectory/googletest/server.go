// Package googletest is a local stand-in for the Directory API of Google's Admin SDK, and for the sign-in of a service account with
// domain-wide delegation. It follows Google's API reference, and has not been compared with a real account.
package googletest

import (
	"cmp"
	"encoding/json"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
)

// The collections, named like the property that lists them.
const (
	Users         = "users"
	Groups        = "groups"
	ChromeDevices = "chromeosdevices"
	MobileDevices = "mobiledevices"
)

// Administrator is the only user with an admin role. CustomerID, as a member of a group, stands for all users.
const (
	Administrator = "admin@northlake.example"
	CustomerID    = "C03az79cb"
)

// Object holds the properties of a resource. A group's "members" are ids, as a []string.
type Object = map[string]any

// Settings are what a test may change with Configure.
type Settings struct {
	Scopes      []string // the delegated scopes, such as "user" for admin.directory.user.readonly
	PageSizeMax int
	// Intercept may answer a request to the API in the server's place, and then returns true. It must not call the server's methods.
	Intercept func(http.ResponseWriter, *http.Request) bool
}

// Server serves both the sign-in service and the API at URL. It handles one request at a time.
type Server struct {
	URL string

	mu          sync.Mutex
	settings    Settings
	routes      *http.ServeMux
	tokens      map[string]claims
	collections map[string]map[string]Object
}

// New returns an empty server with all scopes delegated, which the caller serves at url.
func New(url string) *Server {
	s := &Server{
		URL: url, routes: http.NewServeMux(), tokens: map[string]claims{},
		settings:    Settings{Scopes: []string{"user", "group", "device.chromeos", "device.mobile"}, PageSizeMax: 500},
		collections: map[string]map[string]Object{Users: {}, Groups: {}, ChromeDevices: {}, MobileDevices: {}},
	}
	s.routes.HandleFunc("POST /token", s.issueToken)
	s.handle("/users", Users, "user", 500)
	s.handle("/groups", Groups, "group", 200)
	s.handle("/groups/{group}/members", "members", "group", 200)
	s.handle("/customer/my_customer/devices/chromeos", ChromeDevices, "device.chromeos", 300)
	s.handle("/customer/my_customer/devices/mobile", MobileDevices, "device.mobile", 100)
	return s
}

// Start serves a new server on loopback, with plain HTTP, until the test ends.
func Start(t testing.TB) *Server {
	listener := httptest.NewUnstartedServer(nil)
	s := New("http://" + listener.Listener.Addr().String())
	listener.Config.Handler = s
	listener.Start()
	t.Cleanup(listener.Close)
	return s
}

// Configure changes the settings.
func (s *Server) Configure(change func(*Settings)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	change(&s.settings)
}

// Put creates a resource, or changes the given properties of an existing one.
func (s *Server) Put(collection, id string, properties Object) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.collections[collection][id] == nil {
		key := map[string]string{ChromeDevices: "deviceId", MobileDevices: "resourceId"}[collection]
		s.collections[collection][id] = Object{cmp.Or(key, "id"): id}
	}
	maps.Copy(s.collections[collection][id], properties)
}

// Delete deletes a resource.
func (s *Server) Delete(collection, id string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.collections[collection], id)
}

// ServeHTTP answers a request to the sign-in service or to the API.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.settings.Intercept == nil || r.URL.Path == "/token" || !s.settings.Intercept(w, r) {
		s.routes.ServeHTTP(w, r)
	}
}

// handle registers a list, and checks the token, its scope, the user's role and the parameters.
func (s *Server) handle(path, name, scope string, sizeMax int) {
	s.routes.HandleFunc("GET /admin/directory/v1"+path, func(w http.ResponseWriter, r *http.Request) {
		token, valid := s.tokens[strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer ")]
		size, _ := strconv.Atoi(cmp.Or(r.FormValue("maxResults"), "100"))
		switch group := r.PathValue("group"); {
		case !valid:
			Refuse(w, http.StatusUnauthorized, "authError", "Invalid Credentials")
		case !slices.Contains(strings.Fields(token.Scope), scopeURL(scope)):
			Refuse(w, http.StatusForbidden, "insufficientPermissions", "Request had insufficient authentication scopes.")
		case token.Sub != Administrator:
			Refuse(w, http.StatusForbidden, "forbidden", "Not Authorized to access this resource/api")
		case size < 1 || size > sizeMax || (name == Users || name == Groups) && r.FormValue("customer") != "my_customer":
			Refuse(w, http.StatusBadRequest, "badRequest", "Bad Request")
		case group == "":
			s.servePage(w, r, name, s.collections[name], size)
		case s.collections[Groups][group] == nil:
			Refuse(w, http.StatusNotFound, "notFound", "Resource Not Found: groupKey")
		default:
			s.servePage(w, r, name, s.membersOf(group), size)
		}
	})
}

// membersOf returns the direct members of a group.
func (s *Server) membersOf(group string) map[string]Object {
	ids, _ := s.collections[Groups][group]["members"].([]string)
	members := map[string]Object{}
	for _, id := range ids {
		members[id] = Object{"id": id, "role": "MEMBER", "type": "USER"}
		if id == CustomerID {
			members[id]["type"] = "CUSTOMER"
		} else if s.collections[Groups][id] != nil {
			members[id]["type"] = "GROUP"
		}
	}
	return members
}

// servePage answers with one page, which has only the requested fields. Like Google, it omits an empty list.
func (s *Server) servePage(w http.ResponseWriter, r *http.Request, name string, objects map[string]Object, size int) {
	fields := strings.FieldsFunc(r.FormValue("fields"), func(r rune) bool { return strings.ContainsRune(",()/", r) })
	isUnwanted := func(field string, _ any) bool { return len(fields) > 0 && !slices.Contains(fields, field) }
	page := Object{"kind": "admin#directory#" + name}
	var items []Object
	for _, id := range slices.Sorted(maps.Keys(objects)) {
		if len(items) == min(size, s.settings.PageSizeMax) {
			page["nextPageToken"] = "+/=" + id // a client must escape it
			break
		}
		if id >= strings.TrimPrefix(r.FormValue("pageToken"), "+/=") {
			item := maps.Clone(objects[id])
			maps.DeleteFunc(item, isUnwanted)
			items = append(items, item)
			page[name] = items
		}
	}
	maps.DeleteFunc(page, isUnwanted)
	respond(w, http.StatusOK, page)
}

func respond(w http.ResponseWriter, status int, body Object) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(body) // the client may have gone
}

// Refuse answers with the error body of Google's APIs.
func Refuse(w http.ResponseWriter, status int, reason, message string) {
	details := []Object{{"domain": "global", "reason": reason, "message": message}}
	respond(w, status, Object{"error": Object{"code": status, "message": message, "errors": details}})
}
