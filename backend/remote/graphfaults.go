package remote

import (
	"cmp"
	"errors"
	"net/http"
	"time"

	"golang.org/x/oauth2"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/remote/graph"
	"holdfast/backend/remote/retryafter"
)

var (
	graphRegistrationMissing = i18n.T("remote.graphRegistrationMissing", "Enter the tenant ID and the client ID of the app registration.")
	invalidGraphURL          = i18n.T(
		"remote.invalidGraphURL",
		"The sign-in address and the Graph address must start with https://. Leave both empty unless you use a national cloud.",
	)
	graphForbidden = i18n.T(
		"remote.graphForbidden",
		"Microsoft 365 denies access to the mailbox. Grant the app registration the permissions Mail.ReadWrite and Mail.Send for it.",
	)
	graphSendForbidden = i18n.T(
		"remote.graphSendForbidden",
		"The application may not send from this mailbox. Give it the permission Mail.Send for this mailbox, or for the tenant with admin consent.",
	)
	graphMailboxMissing = i18n.T(
		"remote.graphMailboxMissing",
		"Exchange Online has no mailbox with this address. Check its spelling, and that it belongs to a user mailbox or a shared mailbox.",
	)
	graphFolderMissing = i18n.T(
		"remote.graphFolderMissing",
		"The mailbox has no such folder. Check the spelling, and enter a subfolder with its path, such as Inbox/Tickets.",
	)
	graphMailboxFull = i18n.T("remote.graphMailboxFull", "The mailbox is full. Delete or archive old messages, including sent ones.")
	graphForeignLink = i18n.T(
		"remote.graphForeignLink", "The response links to another server, which Holdfast does not follow. Check the Graph address.",
	)
	graphRefused = i18n.T("remote.graphRefused", "Microsoft Graph refused the request. Check the mailbox's settings against the response.")

	graphMessages = []i18n.Text{
		graphRegistrationMissing, invalidGraphURL, graphForbidden, graphMailboxMissing, graphFolderMissing, graphMailboxFull,
		graphForeignLink, graphRefused, graphSendForbidden,
	}
)

// graphFault wraps an error from Microsoft Graph in a fault that explains it. Faults and nil are returned unchanged.
func graphFault(err error) error {
	if _, explained := errors.AsType[*fault.Fault](err); explained || err == nil {
		return err
	}
	refusal, refused := errors.AsType[*graph.Error](err)
	switch {
	case errors.Is(err, graph.ErrForeignLink):
		return fault.Wrap(err, fault.Unavailable, op, graphForeignLink)
	case !refused:
		return NetworkFault(err)
	case isGraphThrottling(refusal):
		return fault.Wrap(throttledError{err, cmp.Or(refusal.RetryAfter, defaultBackoff)}, fault.Unavailable, op, mailboxThrottled)
	case graph.HasCode(err, "ErrorQuotaExceeded"):
		return fault.Wrap(err, fault.Unavailable, op, graphMailboxFull)
	case graph.HasCode(err, "ErrorAccessDenied", "ErrorSendAsDenied", "ErrorInvalidUser", "MailboxNotEnabledForRESTAPI"):
		return providerFault(err, graphRefused)
	case graph.HasCode(err, "ResourceNotFound", "ErrorNonExistentMailbox"):
		return fault.Wrap(err, fault.NotFound, op, graphMailboxMissing)
	case graph.HasCode(err, "ErrorItemNotFound", "ErrorFolderNotFound"):
		return fault.Wrap(err, fault.NotFound, op, graphFolderMissing)
	case graph.HasStatus(err, http.StatusUnauthorized, http.StatusForbidden):
		return fault.Wrap(err, fault.Forbidden, op, graphForbidden)
	case refusal.Status >= http.StatusInternalServerError:
		return fault.Wrap(err, fault.Unavailable, op, mailServerUnavailable)
	}
	return fault.Wrap(err, fault.Unavailable, op, graphRefused)
}

// isGraphThrottling reports whether a refusal asks for a pause.
func isGraphThrottling(refusal *graph.Error) bool {
	return refusal.RetryAfter > 0 || refusal.Status == http.StatusTooManyRequests || graph.HasCode(refusal, "ErrorExceededMessageLimit")
}

// graphTokenFault is tokenFault for a sign-in service that may ask for a pause. It returns nil for nil.
func graphTokenFault(err error) error {
	if answer, is := errors.AsType[*oauth2.RetrieveError](err); is {
		if pause := retryafter.Parse(answer.Response.Header, time.Now(), backoffMax); pause > 0 {
			return fault.Wrap(throttledError{err, pause}, fault.Unavailable, op, mailboxThrottled)
		}
	}
	if err == nil {
		return nil
	}
	return tokenFault(err)
}

// concernsOneMessage reports whether Graph's refusal of a request about a message leaves hope for other messages.
func concernsOneMessage(err error) bool {
	refusal, refused := errors.AsType[*graph.Error](err)
	switch {
	case !refused || isGraphThrottling(refusal) || graph.HasCode(err, "ErrorQuotaExceeded"):
		return false
	case graph.HasCode(err, "ErrorItemNotFound", "ErrorMessageSizeExceeded"):
		return true
	}
	return !graph.HasStatus(err, http.StatusUnauthorized, http.StatusForbidden, http.StatusNotFound, http.StatusServiceUnavailable)
}
