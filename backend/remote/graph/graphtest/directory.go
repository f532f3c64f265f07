package graphtest

import (
	"cmp"
	"crypto/rand"
	"maps"
	"net/http"
	"reflect"
	"slices"
	"strings"
)

// The collections of the directory, named by their paths.
const (
	Users   = "users"
	Groups  = "groups"
	Devices = "deviceManagement/managedDevices"
)

// Object holds the properties of a user, group or device. The relationships "manager" and "members" are ids, as a []string.
type Object = map[string]any

var relationships = []string{"manager", "members"}

// directory holds objects that are replaced instead of modified, so that a shallow copy of a collection is a snapshot.
type directory struct {
	collections map[string]map[string]Object
	cursors     map[string]cursor // by skip token or delta token
}

// cursor is what a state token stands for.
type cursor struct {
	selected []string
	snapshot map[string]Object // what the client knows at the end of the round
	rest     []Object
}

// Put creates an object, or changes the given properties of an existing one.
func (s *Server) Put(collection, id string, properties Object) {
	s.mu.Lock()
	defer s.mu.Unlock()
	object := Object{}
	maps.Copy(object, s.directory.collections[collection][id])
	maps.Copy(object, properties)
	s.directory.collections[collection][id] = object
}

// Delete deletes an object. Like a user in the recycle bin, it stays a member of its groups.
func (s *Server) Delete(collection, id string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.directory.collections[collection], id)
}

// ExpireDirectoryLinks makes the next links and delta links of users and groups invalid.
func (s *Server) ExpireDirectoryLinks() {
	s.mu.Lock()
	defer s.mu.Unlock()
	clear(s.directory.cursors)
}

// registerDirectory adds the delta queries of users and groups, and the list of managed devices, which has none.
func (s *Server) registerDirectory() {
	s.directory = directory{map[string]map[string]Object{Users: {}, Groups: {}, Devices: {}}, map[string]cursor{}}
	for path, permission := range map[string]string{Users + "/delta": UserRead, Groups + "/delta": GroupRead, Devices: DeviceRead} {
		s.routes.HandleFunc("GET /v1.0/"+path, func(w http.ResponseWriter, r *http.Request) {
			switch permissions, valid := s.authenticate(w, r); {
			case !valid:
			case slices.Contains(permissions, permission):
				s.serveCollection(w, r, strings.TrimSuffix(path, "/delta"))
			case path == Devices:
				Refuse(w, http.StatusUnauthorized, "UnknownError", `{"ErrorCode":"Forbidden","Message":"An error has occurred"}`)
			default:
				Refuse(w, http.StatusForbidden, "Authorization_RequestDenied", "Insufficient privileges to complete the operation.")
			}
		})
	}
}

// serveCollection answers with one page of a list or of a round of a delta query.
func (s *Server) serveCollection(w http.ResponseWriter, r *http.Request, collection string) {
	query := r.URL.Query()
	token := cmp.Or(query.Get("$skiptoken"), query.Get("$deltatoken"))
	at, known := s.directory.cursors[token]
	switch {
	case collection != Devices && (query.Has("$expand") || query.Has("$top") || query.Has("$orderby")):
		Refuse(w, http.StatusBadRequest, "Request_UnsupportedQuery", "The query option is not supported with change tracking.")
		return
	case token == "":
		at.selected = strings.Split(query.Get("$select"), ",")
	case !known:
		w.Header().Set("Location", s.URL+r.URL.Path+"?$deltatoken=")
		Refuse(w, http.StatusGone, "resyncRequired", "Resync required. Replace any local items with the server's version.")
		return
	}
	if !query.Has("$skiptoken") {
		current := maps.Clone(s.directory.collections[collection])
		at.rest, at.snapshot = differences(at.snapshot, current, at.selected), current
	}
	size, next := min(len(at.rest), s.settings.PageSizeMax), rand.Text()
	page, link := Object{"value": append([]Object{}, at.rest[:size]...)}, cmp.Or(s.settings.LinkBase, s.URL)+r.URL.Path
	if at.rest = at.rest[size:]; len(at.rest) > 0 {
		page["@odata.nextLink"] = link + "?$skiptoken=" + next
	} else if collection != Devices {
		page["@odata.deltaLink"] = link + "?$deltatoken=" + next
	}
	s.directory.cursors[next] = at
	respond(w, http.StatusOK, page)
}

// differences returns the items of a round in the least convenient form that the reference allows: with only the changed properties, and
// with the object repeated for each change of a relationship.
func differences(before, after map[string]Object, selected []string) (items []Object) {
	for _, id := range slices.Sorted(maps.Keys(after)) {
		item := Object{"id": id}
		for _, name := range selected {
			if slices.Contains(relationships, name) {
				for _, change := range relationshipChanges(before[id][name], after[id][name]) {
					items = append(items, Object{"id": id, name + "@delta": []Object{change}})
				}
			} else if !reflect.DeepEqual(before[id][name], after[id][name]) {
				item[name] = after[id][name]
			}
		}
		if len(item) > 1 {
			items = append(items, item)
		}
	}
	for id := range before {
		if after[id] == nil {
			items = append(items, Object{"id": id, "@removed": Object{"reason": "changed"}})
		}
	}
	return items
}

// relationshipChanges lists the additions before the removals.
func relationshipChanges(before, after any) (changes []Object) {
	former, _ := before.([]string)
	current, _ := after.([]string)
	for _, id := range slices.Concat(current, former) {
		if !slices.Contains(former, id) {
			changes = append(changes, Object{"id": id})
		} else if !slices.Contains(current, id) {
			changes = append(changes, Object{"id": id, "@removed": Object{"reason": "deleted"}})
		}
	}
	return changes
}
