package pinlock

import (
	"encoding/hex"
	"io"
	"maps"
	"slices"
	"time"

	"holdfast/backend/engine/record"
)

// session is the time from a sign-in until the computer is locked.
type session struct {
	person     record.ID
	lastActive time.Time
}

// clockStepMax is how far the clock may be set back before a session ends. Otherwise that would postpone the idle lock.
const clockStepMax = time.Minute

// isLive reports whether the session's person may still sign in, and has been active recently enough. The caller holds mu.
func (l *Lock) isLive(c Computer, s *session) bool {
	idle := l.now().Sub(s.lastActive)
	return slices.Contains(c.People, s.person) && idle > -clockStepMax && idle < time.Duration(c.Policy.IdleMinutes)*time.Minute &&
		!l.isRevoked(c, s.person)
}

// SignIn checks a person's PIN and makes them the computer's user, in place of whoever was signed in.
func (l *Lock) SignIn(c Computer, person record.ID, pin string) error {
	l.attempts.Lock()
	defer l.attempts.Unlock()
	if err := l.verify("pinlock.SignIn", c, person, pin); err != nil {
		return err
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.begin(person)
	return nil
}

// begin replaces the current session with one for person. The caller holds mu.
func (l *Lock) begin(person record.ID) {
	l.end()
	l.current = &session{person: person, lastActive: l.now()}
	l.config.OnChange()
}

// end locks the computer. The caller holds mu.
func (l *Lock) end() {
	if l.current != nil {
		l.previous, l.suggests, l.current = session{person: l.current.person, lastActive: l.now()}, true, nil
		l.config.OnChange()
	}
}

// SignOut locks the computer. Unless somebody else is about to sign in, the sign-in screen suggests the same person.
func (l *Lock) SignOut(isSwitching bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.end()
	l.suggests = l.suggests && !isSwitching
}

// Current returns who is signed in, or false if the computer is locked. It first ends a session that is idle, or whose person may no
// longer sign in.
func (l *Lock) Current(c Computer) (record.ID, bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.current == nil || !l.isLive(c, l.current) {
		l.end()
		return record.ID{}, false
	}
	return l.current.person, true
}

// NoteActivity postpones the idle lock, because somebody has used the keyboard or the pointer. It never revives a session.
func (l *Lock) NoteActivity(c Computer) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.current != nil && l.isLive(c, l.current) {
		l.current.lastActive = l.now()
	}
}

// Suggested returns whom the sign-in screen offers first, or the zero id.
func (l *Lock) Suggested() record.ID {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.suggests {
		return record.ID{}
	}
	return l.previous.person
}

// draftGrace is how long after a session a page may still save what its person typed.
const draftGrace = time.Minute

// HasJustEnded reports whether the last session that ended was this person's, and ended less than draftGrace ago.
func (l *Lock) HasJustEnded(person record.ID) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.previous.person == person && l.now().Sub(l.previous.lastActive).Abs() < draftGrace
}

// SignInCommand checks a person's PIN and returns a token with which a command acts as them. It leaves the window as it is.
func (l *Lock) SignInCommand(c Computer, person record.ID, pin string) (string, error) {
	l.attempts.Lock()
	defer l.attempts.Unlock()
	if err := l.verify("pinlock.SignInCommand", c, person, pin); err != nil {
		return "", err
	}
	raw := make([]byte, keyBytes)
	if _, err := io.ReadFull(l.config.Random, raw); err != nil {
		return "", err
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	maps.DeleteFunc(l.commands, func(_ string, s *session) bool { return !l.isLive(c, s) })
	token := hex.EncodeToString(raw)
	l.commands[token] = &session{person: person, lastActive: l.now()}
	return token, nil
}

// CommandUser returns the person of a command's token and restarts the token's idle time. It returns false if the token is unknown or was
// not used for the idle time, or if its person may no longer sign in.
func (l *Lock) CommandUser(c Computer, token string) (record.ID, bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	s := l.commands[token]
	if s == nil || !l.isLive(c, s) {
		return record.ID{}, false
	}
	s.lastActive = l.now()
	return s.person, true
}
