package ticketapi

import (
	"errors"
	"net/http"
	"strconv"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/migration"
	"holdfast/backend/remote"
	"holdfast/backend/remote/retry"
)

// statusError is the cause of a fault for a response other than 200. The body is dropped, because it may repeat the secret.
type statusError struct {
	status     int
	retryAfter time.Duration
}

func (e *statusError) Error() string { return "HTTP " + strconv.Itoa(e.status) }

func classify(err error) retry.Failure {
	switch e, refused := errors.AsType[*statusError](err); {
	case refused && (e.status == http.StatusTooManyRequests || e.status == http.StatusServiceUnavailable && e.retryAfter > 0):
		return retry.Failure{Class: retry.Throttled, RetryAfter: e.retryAfter}
	case refused && e.status == http.StatusUnauthorized:
		return retry.Failure{Class: retry.Unauthorized}
	case fault.Is(err, fault.Unavailable):
		return retry.Failure{Class: retry.Transient}
	}
	return retry.Failure{}
}

// isGone reports whether the tool says that a record does not exist or is not visible.
func isGone(err error) bool {
	refused, is := errors.AsType[*statusError](err)
	return is && (refused.status == http.StatusNotFound || refused.status == http.StatusForbidden)
}

// refused explains an error status.
func (c *client) refused(path string, cause *statusError) error {
	tool := migration.ToolName(c.Tool)
	switch status := cause.status; {
	case status == http.StatusUnauthorized:
		return fault.Wrap(cause, fault.Forbidden, op, i18n.T(
			"migration.signInRefused",
			"{{.tool}} refused the sign-in. The password or token may have expired. Check the account and save a new secret.", "tool", tool,
		))
	case status == http.StatusForbidden:
		return fault.Wrap(cause, fault.Forbidden, op, c.noAccess(path))
	case status == http.StatusBadRequest:
		return fault.Wrap(cause, fault.Invalid, op, c.badFilter())
	case status == http.StatusTooManyRequests || status >= http.StatusInternalServerError:
		return fault.Wrap(cause, fault.Unavailable, op, i18n.T(
			"migration.unavailable", "{{.tool}} is down or overloaded (HTTP {{.status}}). Try again later.", "tool", tool, "status", status,
		))
	}
	return fault.Wrap(cause, fault.Invalid, op, i18n.T(
		"migration.wrongAddress",
		"{{.tool}} answered {{.path}} with HTTP {{.status}}. Enter the tool's base address, without the path of a page. Redirects are not followed.",
		"tool", tool, "path", path, "status", cause.status,
	))
}

func (c *client) noAccess(path string) i18n.Text {
	return i18n.T(
		"migration.noAccess", "{{.tool}} does not let this account read all of {{.path}}. Give the account read access there.",
		"tool", migration.ToolName(c.Tool), "path", path,
	)
}

func (c *client) badFilter() i18n.Text {
	return i18n.T(
		"migration.queryRefused", "{{.tool}} does not accept the query. Check the ticket filter.", "tool", migration.ToolName(c.Tool),
	)
}

// unexpected is the error for a response that does not follow the API, such as a sign-in or maintenance page.
func (c *client) unexpected(path string) error {
	return fault.New(fault.Unavailable, op, i18n.T(
		"migration.unexpectedResponse",
		"The response to {{.path}} is not what the API of {{.tool}} should return. Check the address, and that the instance is running.",
		"tool", migration.ToolName(c.Tool), "path", path,
	))
}

func (c *client) unreachable(err error) error {
	return fault.New(fault.Unavailable, op, i18n.Join(
		": ", i18n.Verbatim(migration.ToolName(c.Tool)), fault.MessageOf(remote.NetworkFault(err)),
	))
}

// check refuses a ticket without the values that identify it.
func (c *client) check(path string, t *migration.Ticket) (*migration.Ticket, error) {
	if t.ID == "" || t.Number == "" || t.Created.Unix() <= 0 {
		return nil, c.unexpected(path)
	}
	return t, nil
}
