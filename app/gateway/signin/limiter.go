package signin

import (
	"crypto/sha256"
	"strings"
	"sync"
	"time"

	"golang.org/x/text/unicode/norm"

	"holdfast/backend/core/i18n"
)

// Window is how long a started sign-in or a mailed link is valid. It is also the period in which attempts are counted.
const Window = 15 * time.Minute

const (
	attemptsPerNameMax = 5
	attemptsPerIPMax   = 300 // a whole office may share one IP address
	trackedKeysMax     = 100_000
)

// TooManyAttempts is the message for an attempt that a Limiter has refused.
var TooManyAttempts = i18n.T("portal.tooManyAttempts", "Too many attempts. Please try again in 15 minutes.")

// Limiter prevents password guessing, and flooding somebody's mailbox with links. The zero value is ready to use.
type Limiter struct {
	mu     sync.Mutex
	since  time.Time
	counts map[[sha256.Size]byte]int
}

// Allow reports whether a key has made fewer than limit attempts, and if so counts this one. All counts are reset together after Window.
// Until then, it refuses everything once too many keys are tracked.
func (l *Limiter) Allow(key string, limit int, now time.Time) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if now.Sub(l.since).Abs() > Window {
		l.since, l.counts = now, map[[sha256.Size]byte]int{}
	}
	short := sha256.Sum256([]byte(key))
	if l.counts[short] >= limit || len(l.counts) >= trackedKeysMax {
		return false
	}
	l.counts[short]++
	return true
}

// AllowAddress counts a sign-in attempt and reports whether it is within the limit per IP address.
func (l *Limiter) AllowAddress(ip string, now time.Time) bool {
	return l.Allow(ip, attemptsPerIPMax, now)
}

// AllowAttempt counts a sign-in attempt and reports whether it is within the limits per IP address and per user name.
func (l *Limiter) AllowAttempt(ip, name string, now time.Time) bool {
	return l.AllowAddress(ip, now) && l.Allow(nameKey(name), attemptsPerNameMax, now)
}

// RefundAddress takes back what AllowAddress counted for an attempt that proved correct. Attempts are counted before they are checked, so
// that parallel guesses cannot exceed the limit.
func (l *Limiter) RefundAddress(ip string) { l.refund(ip) }

// RefundAttempt is like RefundAddress, but for AllowAttempt. Earlier wrong attempts still count.
func (l *Limiter) RefundAttempt(ip, name string) {
	l.refund(ip)
	l.refund(nameKey(name))
}

// refund takes back one attempt of a key.
func (l *Limiter) refund(key string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if short := sha256.Sum256([]byte(key)); l.counts[short] > 1 {
		l.counts[short]--
	} else {
		delete(l.counts, short)
	}
}

// nameKey returns the key of a user name. Spellings that a directory treats as one name count together.
func nameKey(name string) string {
	return "name " + strings.Join(strings.Fields(strings.ToLower(norm.NFKC.String(name))), "")
}
