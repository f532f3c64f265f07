package workspace

import (
	"crypto/rand"
	"crypto/sha256"
	"maps"
	"net/http"
	"sync"
	"time"

	"holdfast/app/api"
	"holdfast/app/gateway"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/access"
	accessservice "holdfast/backend/itsm/access/service"
)

const sessionCookie = "holdfast_session"

const (
	sessionsPerPersonMax = 10 // a further sign-in ends the person's least recently used session
	streamsPerSessionMax = 4  // the tabs of a browser share one stream, but a broken one may take a while to close
)

// session is one sign-in of a person in a browser.
type session struct {
	person  record.ID
	method  record.ID // the passkey or linked account that was used; zero for a password
	access  record.ID // the record of browser access under which it began
	started time.Time

	// The table's mutex guards these.
	active  time.Time
	streams int
}

type sessionKey = [sha256.Size]byte

// sessionTable holds the sessions of this node in memory, by the hash of their token.
type sessionTable struct {
	mu      sync.Mutex
	open    map[sessionKey]*session
	streams int
}

// hasExpired reports whether a session has been idle or has lasted for too long. The caller holds the table's mutex.
func (s *session) hasExpired(at *committedSite) bool {
	idle, absolute := access.SessionTimeouts(at.settings)
	return at.now.Sub(s.active) >= idle || at.now.Sub(s.started) >= absolute || s.access != at.settings.ID
}

// start adds a session and returns its new token. It drops expired sessions.
func (t *sessionTable) start(at *committedSite, person, method record.ID) (token string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.open == nil {
		t.open = map[sessionKey]*session{}
	}
	maps.DeleteFunc(t.open, func(_ sessionKey, s *session) bool { return s.hasExpired(at) })
	var oldest sessionKey
	count := 0
	for key, s := range t.open {
		if s.person != person {
			continue
		}
		if count++; count == 1 || s.active.Before(t.open[oldest].active) {
			oldest = key
		}
	}
	if count >= sessionsPerPersonMax {
		delete(t.open, oldest)
	}
	token = rand.Text()
	t.open[sha256.Sum256([]byte(token))] = &session{person: person, method: method, access: at.settings.ID, started: at.now, active: at.now}
	return token
}

// find returns the session with a token, or nil if there is none or it has expired.
func (t *sessionTable) find(at *committedSite, token string) *session {
	t.mu.Lock()
	defer t.mu.Unlock()
	if s := t.open[sha256.Sum256([]byte(token))]; s != nil && !s.hasExpired(at) {
		return s
	}
	return nil
}

// end removes the session with a token, if there is one.
func (t *sessionTable) end(token string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	delete(t.open, sha256.Sum256([]byte(token)))
}

// touch restarts a session's idle timeout.
func (t *sessionTable) touch(s *session, now time.Time) {
	t.mu.Lock()
	defer t.mu.Unlock()
	s.active = now
}

// openStream counts an event stream of a session, unless that session or the gateway has too many.
func (t *sessionTable) openStream(s *session) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	if s.streams >= streamsPerSessionMax || t.streams >= gateway.StreamsMax {
		return false
	}
	s.streams++
	t.streams++
	return true
}

// closeStream undoes openStream.
func (t *sessionTable) closeStream(s *session) {
	t.mu.Lock()
	defer t.mu.Unlock()
	s.streams--
	t.streams--
}

// validSession returns the session with a token, or nil. It ends one that has expired, whose person is inactive or has lost their role, or
// whose sign-in method has been removed or revoked.
func (ws *Workspace) validSession(at *committedSite, token string) *session {
	if s := ws.sessions.find(at, token); s != nil {
		if accessservice.MayUseBrowser(at.records.Desk(), at.records.Get(s.person)) && !at.isWithdrawn(s.method) {
			return s
		}
	}
	ws.sessions.end(token)
	return nil
}

// isWithdrawn reports whether a sign-in method was removed, stems from a lost device or cannot be checked. The zero id never is.
func (at *committedSite) isWithdrawn(id record.ID) bool {
	method := at.records.Get(id)
	return method != nil && (method.Archived || accessservice.StemsFromLostDevice(at.records, method) || at.records.Err() != nil)
}

// sessionToken returns the token in the request's session cookie, or "".
func (v *visit) sessionToken() string { return v.cookie(sessionCookie) }

// session returns the request's valid session, or nil.
func (v *visit) session() *session {
	return v.workspace.validSession(v.committedSite, v.sessionToken())
}

// requireSession returns the request's valid session. If there is none, or the page was loaded for another person, it responds with 401 and
// returns nil.
func (v *visit) requireSession() *session {
	current, expected := v.session(), v.r.Header.Get(api.UserHeader)
	if current == nil || expected != "" && expected != current.person.String() {
		code := "session_expired"
		if current != nil {
			code = "other_person" // the page explains why it stays covered
		}
		v.refuse(http.StatusUnauthorized, code, i18n.T("workspace.sessionExpired", "Your session has ended. Sign in again."))
		return nil
	}
	return current
}

// checkSession responds with 204 while the session is valid. A POST also restarts its idle timeout: the frontend sends one when the person
// types or clicks. API requests do not count as activity, because an unattended page makes them too.
func (v *visit) checkSession() error {
	if current := v.requireSession(); current != nil {
		if v.r.Method == http.MethodPost {
			v.workspace.sessions.touch(current, v.now)
		}
		v.w.WriteHeader(http.StatusNoContent)
	}
	return nil
}

// signOut ends the session on this node and deletes its cookie.
func (v *visit) signOut() error {
	v.workspace.sessions.end(v.sessionToken())
	v.setCookie(sessionCookie, "")
	v.w.WriteHeader(http.StatusNoContent)
	return nil
}
