package clouddirectory

import (
	"cmp"
	"errors"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"time"

	"golang.org/x/oauth2"

	"holdfast/backend/core/fault"
	"holdfast/backend/remote"
	"holdfast/backend/remote/graph"
	"holdfast/backend/remote/refusal"
	"holdfast/backend/remote/retryafter"
)

const (
	defaultBackoff = 5 * time.Minute // for a provider that throttles without naming a time
	backoffMax     = time.Hour
)

var (
	scopeRefusal = regexp.MustCompile(`unauthorized_client|access_denied|admin_policy_enforced`)
	// keyRefusal matches the refusals of Google that package refusal explains without reference to a mailbox.
	keyRefusal = regexp.MustCompile(`Invalid JWT Signature|reasonable timeframe`)
)

// microsoftFault explains the failure of a request to Graph that needs a permission.
func microsoftFault(err error, permission string) error {
	response, refused := errors.AsType[*graph.Error](err)
	switch {
	case isSignInRefusal(err):
		if explanation, known := refusal.OfProvider(err.Error()); known && strings.Contains(err.Error(), "AADSTS") {
			return fault.Wrap(err, fault.Forbidden, op, explanation)
		}
		return fault.Wrap(err, fault.Forbidden, op, microsoftSignInRefused)
	case !refused:
		return transportFault(err, microsoft)
	case strings.Contains(response.Message, "not applicable to target tenant"):
		return fault.Wrap(err, fault.Forbidden, op, intuneUnlicensed)
	case graph.HasStatus(err, http.StatusUnauthorized, http.StatusForbidden) && !graph.HasCode(err, "InvalidAuthenticationToken"):
		return fault.Wrap(err, fault.Forbidden, op, permissionMissing(permission)) // Intune also reports it with status 401
	}
	return statusFault(err, microsoft, response.Status, response.RetryAfter)
}

// googleFault explains the failure of a request to the Directory API that needs a scope.
func googleFault(err error, scope string) error {
	response, refused := errors.AsType[*googleError](err)
	switch {
	case isSignInRefusal(err) && scopeRefusal.MatchString(err.Error()), refused && response.reason == "insufficientPermissions":
		return fault.Wrap(err, fault.Forbidden, op, scopeMissing(scope))
	case isSignInRefusal(err):
		if explanation, known := refusal.OfProvider(err.Error()); known && keyRefusal.MatchString(err.Error()) {
			return fault.Wrap(err, fault.Forbidden, op, explanation)
		}
		return fault.Wrap(err, fault.Forbidden, op, googleSignInRefused)
	case !refused:
		return transportFault(err, google)
	case response.isThrottling():
		return statusFault(err, google, http.StatusTooManyRequests, response.retryAfter)
	case response.reason == "accessNotConfigured":
		return fault.Wrap(err, fault.Forbidden, op, adminAPIDisabled)
	case response.status == http.StatusForbidden:
		return fault.Wrap(err, fault.Forbidden, op, privilegeMissing(privileges[scope]))
	}
	return statusFault(err, google, response.status, response.retryAfter)
}

// isSignInRefusal reports whether a sign-in service has rejected the credentials, as opposed to being busy or absent.
func isSignInRefusal(err error) bool {
	answer, is := errors.AsType[*oauth2.RetrieveError](err)
	return is && answer.Response.StatusCode >= http.StatusBadRequest && answer.Response.StatusCode <= http.StatusForbidden
}

// statusFault explains an HTTP status that means the same at both providers.
func statusFault(err error, provider string, status int, retryAfter time.Duration) error {
	switch {
	case status == http.StatusTooManyRequests || retryAfter > 0:
		return fault.Wrap(remote.WithBackoff(err, cmp.Or(retryAfter, defaultBackoff)), fault.Unavailable, op, throttled(provider))
	case status >= http.StatusInternalServerError:
		return fault.Wrap(err, fault.Unavailable, op, unavailable(provider))
	}
	return fault.Wrap(err, fault.Unavailable, op, noValidResponse(provider))
}

// transportFault explains a failure of the network or the sign-in service, or a response that cannot be used.
func transportFault(err error, provider string) error {
	if answer, is := errors.AsType[*oauth2.RetrieveError](err); is {
		return statusFault(err, provider, answer.Response.StatusCode, retryafter.Parse(answer.Response.Header, time.Now(), backoffMax))
	}
	if failed, is := errors.AsType[*url.Error](err); is {
		err = failed.Err // the URL may contain a delta token
	}
	if explanation, known := refusal.OfNetwork(err.Error()); known {
		return fault.Wrap(err, fault.Unavailable, op, explanation)
	}
	return fault.Wrap(err, fault.Unavailable, op, noValidResponse(provider))
}
