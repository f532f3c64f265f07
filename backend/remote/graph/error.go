package graph

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"holdfast/backend/remote/retry"
	"holdfast/backend/remote/retryafter"
)

const retryAfterMax = time.Hour

// Error is a response with a status other than 2xx.
type Error struct {
	Status        int
	Code, Message string        // empty if the body is not Graph's, such as that of a proxy
	RetryAfter    time.Duration // how long the service asks the client to wait, or zero
}

// Error returns the status and the service's own words.
func (e *Error) Error() string {
	return strings.TrimSuffix(fmt.Sprintf("%d %s: %s", e.Status, cmp.Or(e.Code, http.StatusText(e.Status)), e.Message), ": ")
}

// classify does not count a 503 as unprocessed, because a gateway may send it after the mailbox has accepted the request.
func classify(err error) retry.Failure {
	switch refusal, _ := errors.AsType[*Error](err); {
	case HasStatus(err, http.StatusUnauthorized):
		return retry.Failure{Class: retry.Unauthorized, Unprocessed: true}
	case HasStatus(err, http.StatusTooManyRequests):
		return retry.Failure{Class: retry.Throttled, RetryAfter: refusal.RetryAfter, Unprocessed: true}
	case HasStatus(err, http.StatusServiceUnavailable):
		return retry.Failure{Class: retry.Throttled, RetryAfter: refusal.RetryAfter}
	}
	return retry.Failure{}
}

// errorOf returns the *Error for a response, or nil if it reports success.
func errorOf(status int, header http.Header, body []byte) error {
	if status/100 == 2 {
		return nil
	}
	var parsed struct {
		Error struct{ Code, Message string }
	}
	_ = json.Unmarshal(body, &parsed) // the status has to do for any other body
	return &Error{
		Status: status, Code: parsed.Error.Code, Message: parsed.Error.Message,
		RetryAfter: retryafter.Parse(header, time.Now(), retryAfterMax),
	}
}

// HasStatus reports whether err is an *Error with one of the HTTP statuses.
func HasStatus(err error, statuses ...int) bool {
	refusal, is := errors.AsType[*Error](err)
	return is && slices.Contains(statuses, refusal.Status)
}

// HasCode reports whether err is an *Error with one of the codes. Case is ignored, because it differs between Graph's services.
func HasCode(err error, codes ...string) bool {
	refusal, is := errors.AsType[*Error](err)
	return is && slices.ContainsFunc(codes, func(code string) bool { return strings.EqualFold(code, refusal.Code) })
}
