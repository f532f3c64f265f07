package api

import (
	"context"
	"io"
	"net/http"
	"slices"
	"strings"

	"holdfast/app/device/pinlock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/membership"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// The headers of requests to a computer on which people sign in.
const (
	// UserHeader names the person whom a page shows. The request is refused if somebody else is signed in by now, so that a forgotten tab
	// cannot save its edits and drafts in their name.
	UserHeader = "Holdfast-User"
	// CommandHeader holds the token of a command that has signed in by itself.
	CommandHeader = "Holdfast-Command"
)

// routesWhileLocked are what the sign-in screen needs. They reveal no record, apart from the names of the site and the computer's people.
var routesWhileLocked = []string{
	"GET /sign-in", "POST /sign-in", "POST /sign-in/pin", "POST /sign-in/lock", "POST /sign-in/command",
	"GET /setup", "POST /setup/unlock", "GET /prefs",
}

// withComputerLock makes the person who is signed in at the computer the principal of each request that has none yet. While the computer
// is locked, it refuses those requests, except for routesWhileLocked.
func (s *routes) withComputerLock(next http.Handler) http.Handler {
	if s.program == nil { // the server only describes the API
		return next
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if _, named := site.PrincipalFrom(r.Context()); named || r.Context().Value(site.UnattendedKey{}) != nil {
			next.ServeHTTP(w, r)
			return
		}
		route := r.Method + " " + strings.TrimPrefix(r.URL.Path, web.Base)
		person, admitted := s.localUser(r, route)
		if !admitted && !slices.Contains(routesWhileLocked, route) {
			web.WriteFailure(w, r, pinlock.LockedError("api.signIn"))
			return
		}
		if route == "GET /events" {
			w = &sessionStream{ResponseWriter: w, isLive: func() bool {
				now, admitted := s.localUser(r, route)
				return admitted && now == person
			}}
		}
		if admitted && person != (record.ID{}) {
			web.ServeAs(next, site.Principal{Person: person}).ServeHTTP(w, r)
			return
		}
		next.ServeHTTP(w, r)
	})
}

// localUser returns for whom a local request is made, and whether to admit it. The person is zero if the computer has no sign-in. Somebody
// whose session has just ended is still admitted to save a draft.
func (s *routes) localUser(r *http.Request, route string) (person record.ID, admitted bool) {
	lock, expected := s.program.PINLock(), r.Header.Get(UserHeader)
	isEnabled := lock.IsEnabled()
	if !isEnabled && expected == "" {
		return record.ID{}, true
	}
	v := s.program.Services()
	if v == nil {
		return record.ID{}, !isEnabled
	}
	if !isEnabled {
		return record.ID{}, expected == v.Actor.Person.String()
	}
	computer := computerOf(v)
	if token := r.Header.Get(CommandHeader); token != "" {
		return lock.CommandUser(computer, token)
	}
	if person, admitted = lock.Current(computer); admitted && (expected == "" || expected == person.String()) {
		return person, true
	}
	// A page learns of a lock only afterwards, and must still be able to save the last words that were typed.
	person, err := site.ParseID(expected)
	return person, err == nil && route == "PUT /drafts" && lock.HasJustEnded(person)
}

// computerOf returns who may sign in on this device, and under which policy. v must be the device's own services. Inactive people may not
// sign in, except for the owner of an unshared computer, who has to be told why it no longer syncs.
func computerOf(v *site.Services) pinlock.Computer {
	computer := pinlock.Computer{
		Owner: v.Actor.Person, People: []record.ID{v.Actor.Person}, Policy: v.Config.Published().Configuration().SignIn,
	}
	if device, err := v.Store.View(identity.DeviceRecord(v.Device)); err == nil && device != nil {
		if people := identity.PeopleOf(device); len(people) > 1 {
			computer.People = slices.DeleteFunc(people, v.Desk.IsInactive)
		}
		computer.IsCodeRevoked = func(digest string, issued record.Origin) bool {
			records := v.Desk.CommittedRecords()
			if issued.Edit.IsZero() {
				issued = membership.CodeOrigin(records, device, digest)
			}
			return membership.KnownLosses(records).Revokes(issued)
		}
	}
	return computer
}

// checkMaySeeSecrets refuses the recovery secrets that are not written down yet to a user of a shared computer who may not manage the
// cluster. The recovery key would let them reset everybody's PIN.
func (s *routes) checkMaySeeSecrets(ctx context.Context) error {
	principal, named := site.PrincipalFrom(ctx)
	v := s.program.Services()
	if !named || v == nil || slices.Equal(computerOf(v).People, []record.ID{v.Actor.Person}) {
		return nil
	}
	may, err := v.Desk.May(principal.Person, []string{policy.ClusterManage})
	if err == nil && !may[policy.ClusterManage] {
		err = fault.New(fault.Forbidden, "api.secrets", i18n.T(
			"api.secretsForbidden", "On a shared computer, only an administrator can see the recovery secrets.",
		))
	}
	return err
}

// sessionStream is an event stream that ends with the session in which it was opened.
type sessionStream struct {
	http.ResponseWriter
	isLive func() bool
}

// Write sends an event while the session lasts. Afterwards it sends one that only makes the page ask for the status, and fails.
func (s *sessionStream) Write(event []byte) (int, error) {
	if s.isLive() {
		return s.ResponseWriter.Write(event)
	}
	if _, err := io.WriteString(s.ResponseWriter, "data: {\"sync\":true}\n\n"); err != nil {
		return 0, err
	}
	return 0, pinlock.LockedError("api.events")
}

// Unwrap lets http.ResponseController flush the stream.
func (s *sessionStream) Unwrap() http.ResponseWriter { return s.ResponseWriter }
