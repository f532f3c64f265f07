package check

import (
	"fmt"
	"time"

	"holdfast/backend/itsm/monitoring/alert"
)

// TellEvery is how often a node tells of a check of which nothing is new. Every look would fill the log of every device.
const TellEvery = time.Hour

// Watch follows one check from one site.
type Watch struct {
	Check
	History
	Site string

	failures     int
	failingSince time.Time
	told         Result
}

// Due reports whether it is time for the next look.
func (w *Watch) Due(now time.Time) bool {
	return w.told.At.IsZero() && w.failures == 0 || now.Sub(w.Last.At).Abs() >= w.Interval
}

// Take takes a look in. Where that is news, or the last is old, it gives what to signal and true; Told says that this is written down.
func (w *Watch) Take(r Result) (signals []alert.Signal, tell bool) {
	w.Add(r)
	if r.Outcome != Failed {
		w.failures = 0
	} else if w.failures++; w.failures == 1 {
		w.failingSince = r.At
	}
	if r.Outcome == Failed && w.failures < w.Failures {
		return nil, w.told.At.IsZero() // whoever has just written the check wants to know
	}
	news := r.Outcome != w.told.Outcome || w.failures == w.Failures
	if !news && r.At.Sub(w.told.At).Abs() < TellEvery {
		return nil, false
	}
	if r.Outcome == Unknown {
		return nil, true
	}
	answer := alert.Signal{Series: w.Site, Clear: r.Outcome == Passed, Title: w.Title + ": " + r.Why, Text: w.Target}
	if !answer.Clear {
		answer.Start = w.failingSince
		return []alert.Signal{answer}, true
	}
	days := int(r.Certificate.Sub(r.At).Hours() / 24)
	return []alert.Signal{answer, {
		Series: w.certificateSeries(), Clear: r.Certificate.IsZero() || days >= w.CertificateDays, Text: w.Target, Meaning: alert.Meaning{Severity: alert.Warning},
		Title: fmt.Sprintf("%s: the certificate runs out on %s", w.Title, r.Certificate.Format(time.DateOnly)),
	}}, true
}

// Told notes that the last look is written down.
func (w *Watch) Told() { w.told = w.Last }

func (w *Watch) certificateSeries() string { return w.Site + " certificate" }

// Ended gives the signals that clear its alerts when nobody looks any more.
func (w *Watch) Ended() []alert.Signal {
	return []alert.Signal{{Series: w.Site, Clear: true}, {Series: w.certificateSeries(), Clear: true}}
}
