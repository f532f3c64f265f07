package portal

import (
	"crypto/rand"
	"crypto/sha256"
	"maps"
	"net"
	"strings"
	"sync"
	"time"
)

// linkTime is how long a link holds, and for how long tries are counted.
const linkTime = 15 * time.Minute

const (
	triesOfName     = 5
	triesOfComputer = 300 // a whole office may stand behind one address
	countedMax      = 100_000
)

// tries keeps anybody from guessing passwords, and from filling somebody's mailbox with links.
type tries struct {
	mu     sync.Mutex
	since  time.Time
	counts map[[sha256.Size]byte]int
}

func (t *tries) allow(key string, most int, now time.Time) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	if now.Sub(t.since).Abs() > linkTime {
		t.since, t.counts = now, map[[sha256.Size]byte]int{}
	}
	short := sha256.Sum256([]byte(key))
	if t.counts[short] >= most || len(t.counts) >= countedMax {
		return false
	}
	t.counts[short]++
	return true
}

func (v *visit) mayTry(name string) bool {
	computer, _, _ := net.SplitHostPort(v.r.RemoteAddr)
	now := v.services.Now()
	if !v.portal.tries.allow(computer, triesOfComputer, now) || !v.portal.tries.allow("name "+strings.ToLower(name), triesOfName, now) {
		v.Mistake = "That was tried too often. Wait a quarter of an hour."
	}
	return v.Mistake == ""
}

// links are those that were mailed and not used yet. A new start of the node ends them.
type links struct {
	mu   sync.Mutex
	open map[string]link
}

type link struct {
	address string
	until   time.Time
}

func (l *links) make(address string, now time.Time) (token string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.open == nil {
		l.open = map[string]link{}
	}
	maps.DeleteFunc(l.open, func(_ string, one link) bool { return now.After(one.until) })
	token = rand.Text()
	l.open[token] = link{address, now.Add(linkTime)}
	return token
}

func (l *links) use(token string, now time.Time) (address string, holds bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	defer delete(l.open, token)
	return l.open[token].address, now.Before(l.open[token].until)
}
