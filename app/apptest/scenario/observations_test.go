package scenario

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"
)

// observedRunes limits how much of one value a failed wait shows.
const observedRunes = 2000

// observations holds the latest value that a test has read from each source, so that a failed wait can show what its condition saw.
// API responses and command output are recorded automatically; other values are recorded with observe.
type observations struct {
	mu     sync.Mutex
	latest map[string]observation // by source
}

// observation is a value and the time at which it was read.
type observation struct {
	at    time.Time
	value string
}

// observationsByTest maps the name of a top-level test to its *observations. Subtests share them, as they share its devices.
var observationsByTest sync.Map

// observationsOf returns the observations of the top-level test to which t belongs.
func observationsOf(t *testing.T) *observations {
	name, _, _ := strings.Cut(t.Name(), "/")
	found, _ := observationsByTest.LoadOrStore(name, &observations{latest: map[string]observation{}})
	return found.(*observations)
}

// observe records a value for the message of a failed wait, and returns it.
func observe[T any](t *testing.T, source string, value T) T {
	observationsOf(t).record(source, value)
	return value
}

// record replaces the latest value of a source.
func (o *observations) record(source string, value any) {
	text := fmt.Sprintf("%.*s", observedRunes, fmt.Sprint(value))
	o.mu.Lock()
	defer o.mu.Unlock()
	o.latest[source] = observation{time.Now(), strings.TrimSpace(text)}
}

// since lists the values that were read at or after start, one source per line.
func (o *observations) since(start time.Time) string {
	o.mu.Lock()
	defer o.mu.Unlock()
	var lines []string
	for source, last := range o.latest {
		if !last.at.Before(start) {
			lines = append(lines, source+": "+last.value)
		}
	}
	slices.Sort(lines)
	return strings.Join(lines, "\n")
}
