// Package retryafter reads the HTTP header Retry-After.
package retryafter

import (
	"net/http"
	"strconv"
	"time"
)

// Parse returns how long a response's Retry-After header asks to wait, between zero and limit. It is zero if the header is missing
// or malformed. A date counts from the response's Date header, because the server's clock may differ, or else from now.
func Parse(header http.Header, now time.Time, limit time.Duration) time.Duration {
	value := header.Get("Retry-After")
	if at, err := http.ParseTime(value); err == nil {
		if serverTime, err := http.ParseTime(header.Get("Date")); err == nil {
			now = serverTime
		}
		return min(max(at.Sub(now), 0), limit)
	}
	if seconds, _ := strconv.ParseFloat(value, 64); seconds > 0 { // Microsoft documents fractions
		return time.Duration(min(seconds, limit.Seconds()) * float64(time.Second))
	}
	return 0
}
