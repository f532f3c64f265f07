package retry

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// scriptedError is an error that carries its own classification.
type scriptedError struct{ Failure }

func (e scriptedError) Error() string { return fmt.Sprint(e.Failure) }

func TestDo(t *testing.T) {
	var (
		permanent = scriptedError{}
		transient = scriptedError{Failure{Class: Transient}}
		throttled = scriptedError{Failure{Class: Throttled}}
		rejected  = scriptedError{Failure{Class: Throttled, Unprocessed: true}}
		expired   = scriptedError{Failure{Class: Unauthorized, Unprocessed: true}}
		errHook   = errors.New("the hook failed")
	)
	after := func(class Class, pause time.Duration) error {
		return scriptedError{Failure{Class: class, RetryAfter: pause}}
	}
	notIdempotent := func(p *Policy) { p.Idempotent = false }
	for name, c := range map[string]struct {
		configure func(*Policy)
		failures  []error // of the first attempts; the next one succeeds
		trace     string  // the time of each attempt, and the renewals
		want      error
	}{
		"success":                   {nil, nil, "0s", nil},
		"permanent error":           {nil, []error{permanent}, "0s", permanent},
		"transient error":           {nil, []error{transient}, "0s 100ms", nil},
		"too many transient errors": {nil, []error{transient, transient, transient}, "0s 100ms 500ms", transient},
		"throttled too often":       {nil, []error{throttled, throttled, throttled, throttled}, "0s 1s 3s 7s", throttled},
		"classes count separately":  {nil, []error{transient, throttled, transient, throttled}, "0s 100ms 1.1s 1.5s 3.5s", nil},

		"Retry-After replaces a pause": {nil, []error{after(Throttled, time.Millisecond), throttled}, "0s 1ms 2.001s", nil},
		"Retry-After at the limit":     {nil, []error{after(Transient, time.Minute)}, "0s 1m0s", nil},
		"Retry-After above the limit":  {nil, []error{after(Throttled, time.Hour)}, "0s", after(Throttled, time.Hour)},
		"Retry-After, but permanent":   {nil, []error{after(Permanent, time.Second)}, "0s", after(Permanent, time.Second)},

		"token is renewed once":             {nil, []error{expired, expired}, "0s renew 0s", expired},
		"token is renewed after throttling": {nil, []error{expired, throttled, expired}, "0s renew 0s 1s renew 1s", nil},
		"token cannot be renewed":           {func(p *Policy) { p.Renew = nil }, []error{expired}, "0s", expired},
		"renewal fails": {
			func(p *Policy) { p.Renew = func(context.Context) error { return errHook } }, []error{expired}, "0s", errHook,
		},

		"not idempotent, transient error": {notIdempotent, []error{transient}, "0s", transient},
		"not idempotent, maybe processed": {notIdempotent, []error{throttled}, "0s", throttled},
		"not idempotent, unprocessed":     {notIdempotent, []error{expired, rejected}, "0s renew 0s 1s", nil},

		"context ends during a pause": {
			nil, []error{after(Throttled, time.Minute), after(Throttled, time.Minute)}, "0s 1m0s", context.DeadlineExceeded,
		},
		"Wait replaces the timer and may refuse": {
			func(p *Policy) {
				p.Wait = func(_ context.Context, _ time.Duration, isThrottled bool) error {
					if isThrottled {
						return errHook
					}
					return nil
				}
			},
			[]error{transient, throttled}, "0s 0s", errHook,
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				const timeout = 90 * time.Second
				ctx, cancel := context.WithTimeout(t.Context(), timeout)
				defer cancel()
				var trace []string
				policy := Policy{
					Classify: func(err error) Failure { return err.(scriptedError).Failure }, Idempotent: true, RetryAfterMax: time.Minute,
					Pauses: map[Class][]time.Duration{Transient: {100 * time.Millisecond, 400 * time.Millisecond}, Throttled: Doubling(3)},
					Renew: func(context.Context) error {
						trace = append(trace, "renew")
						return nil
					},
				}
				if c.configure != nil {
					c.configure(&policy)
				}
				began, results := time.Now(), append(c.failures, nil)
				err := policy.Do(ctx, func() (err error) {
					trace = append(trace, time.Since(began).String())
					err, results = results[0], results[1:]
					return err
				})
				if got := strings.Join(trace, " "); got != c.trace || !errors.Is(err, c.want) || time.Since(began) > timeout {
					t.Errorf("got %q and %v after %v, want %q and %v", got, err, time.Since(began), c.trace, c.want)
				}
			})
		})
	}
}
