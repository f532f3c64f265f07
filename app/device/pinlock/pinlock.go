// Package pinlock signs people in on a computer with a PIN or passphrase, without a network. It holds the hashes of their PINs, delays
// attempts after wrong ones, and ends a session that is idle. A computer on which nobody has a PIN is never locked. See DESIGN.md.
package pinlock

import (
	"io"
	"log/slog"
	"slices"
	"sync"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
)

// The codes of refused requests.
const (
	Locked    fault.Code = "computer_locked" // nobody is signed in, or not the person for whom the request was made
	PINWrong  fault.Code = "pin_wrong"
	Delayed   fault.Code = "sign_in_delayed"
	CodeWrong fault.Code = "sign_in_code_wrong"
)

// Config holds the dependencies of a Lock.
type Config struct {
	File     string // holds the hashes and the counts of wrong attempts
	Wall     clock.Wall
	Random   io.Reader
	Log      *slog.Logger
	OnChange func() // is called when a session begins or ends; it must not block or call the Lock
}

// Computer is what the replicated records and the configuration say about this computer.
type Computer struct {
	Owner  record.ID
	People []record.ID // who may sign in
	Policy config.SignInPolicy
	// IsCodeRevoked, if not nil, reports whether a used sign-in code stems from a lost device. issued is zero if it was not stored.
	IsCodeRevoked func(digest string, issued record.Origin) bool
}

// NeedsPINs reports whether the computer is shared, or the policy asks for a sign-in on every computer.
func (c Computer) NeedsPINs() bool {
	return c.Owner != (record.ID{}) &&
		(c.Policy.Required || slices.ContainsFunc(c.People, func(person record.ID) bool { return person != c.Owner }))
}

// Lock is the sign-in state of one data folder. It is safe for concurrent use.
type Lock struct {
	config Config

	// attempts is held for a whole attempt, so that parallel ones neither evade the delay nor multiply the memory that hashing takes.
	attempts sync.Mutex

	mu       sync.Mutex
	stored   pinFile
	current  *session // of the window and the browser; nil while the computer is locked
	previous session  // the last one that ended; its lastActive is when it did
	suggests bool     // whether the sign-in screen offers the person of previous first
	commands map[string]*session
}

// Open loads the PINs. The computer starts locked if at least one PIN is set.
func Open(c Config) *Lock {
	l := &Lock{config: c}
	l.Reload()
	return l
}

// Reload ends all sessions and reads the file again. Call it after the data folder was wiped.
func (l *Lock) Reload() {
	l.mu.Lock()
	defer l.mu.Unlock()
	var err error
	if l.stored, err = loadPINs(l.config.File); err != nil {
		l.config.Log.Warn("the PINs cannot be read, so everybody needs a sign-in code", "error", err)
	}
	l.current, l.previous, l.suggests, l.commands = nil, session{}, false, map[string]*session{}
}

// IsEnabled reports whether people have to sign in, which is so once anybody has chosen a PIN.
func (l *Lock) IsEnabled() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.stored.Damaged || len(l.stored.People) > 0
}

// Account is what the sign-in screen shows about a person.
type Account struct {
	HasPIN    bool
	NeedsCode bool          // to choose their first PIN
	Wait      time.Duration // until their next attempt
}

// AccountOf returns whether and when a person can sign in.
func (l *Lock) AccountOf(c Computer, person record.ID) Account {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.isRevoked(c, person) {
		return Account{NeedsCode: true}
	}
	if pin := l.stored.People[person]; pin != nil {
		return Account{HasPIN: true, Wait: pin.remainingDelay(l.now())}
	}
	// Until somebody else has a PIN, whoever is at the keyboard has always worked as the owner, so a code would protect nothing.
	isInUse := slices.ContainsFunc(c.People, func(other record.ID) bool { return l.stored.People[other] != nil })
	return Account{NeedsCode: person != c.Owner || isInUse || l.stored.Damaged}
}

// isRevoked reports whether a person's PIN goes back to a revoked sign-in code. The caller holds mu.
func (l *Lock) isRevoked(c Computer, person record.ID) bool {
	pin := l.stored.People[person]
	return pin != nil && len(pin.UsedCodes) > 0 && c.IsCodeRevoked != nil && c.IsCodeRevoked(pin.UsedCodes[len(pin.UsedCodes)-1], pin.Code)
}

// now returns the wall time without its monotonic reading, which stands still while a laptop sleeps.
func (l *Lock) now() time.Time { return l.config.Wall().Round(0) }

// LockedError returns the error for a request that needs somebody to be signed in.
func LockedError(op string) error {
	return fault.New(Locked, op, i18n.T(
		"pinlock.locked",
		"This computer is locked. Sign in to Holdfast. For a command, you can set HOLDFAST_USER and HOLDFAST_PIN instead.",
	))
}

// checkListed fails unless a person may sign in on the computer.
func checkListed(op string, c Computer, person record.ID) error {
	if slices.Contains(c.People, person) {
		return nil
	}
	return fault.New(
		fault.Forbidden, op, i18n.T("pinlock.notListed", "This person may not sign in on this computer. Ask an administrator to add them."),
	)
}
