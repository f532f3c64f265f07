package remote

import (
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"time"

	"github.com/emersion/go-imap/v2"
	"github.com/emersion/go-smtp"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/remote/refusal"
)

const (
	defaultBackoff = 5 * time.Minute // for a server that throttles without naming a time
	backoffMax     = time.Hour
)

var (
	throttling       = regexp.MustCompile(`(?i)throttl|exceeded command or bandwidth limits`)
	suggestedBackoff = regexp.MustCompile(`(?i)backoff time:?\s*(\d{1,12})\s*(seconds?)?`) // Exchange counts in milliseconds
)

// parseBackoff returns how long a response asks the client to wait, or zero if it is not about throttling.
func parseBackoff(response string) time.Duration {
	if found := suggestedBackoff.FindStringSubmatch(response); found != nil {
		milliseconds, _ := strconv.ParseInt(found[1], 10, 64) // twelve digits always fit
		if found[2] != "" {
			milliseconds *= 1000
		}
		return max(time.Duration(min(milliseconds, backoffMax.Milliseconds()))*time.Millisecond, time.Second)
	}
	if throttling.MatchString(response) {
		return defaultBackoff
	}
	return 0
}

// throttledError is a response that asks the client to wait.
type throttledError struct {
	error
	backoff time.Duration
}

// WithBackoff marks an error as a server's request to wait; see Backoff.
func WithBackoff(err error, backoff time.Duration) error { return throttledError{err, backoff} }

// Backoff returns how long the server that caused an error asked the client to wait, or zero.
func Backoff(err error) time.Duration {
	found, _ := errors.AsType[throttledError](err)
	return found.backoff
}

// enhancedStatus returns the enhanced status code of an SMTP response, or "".
func enhancedStatus(err error) string {
	response, is := errors.AsType[*smtp.SMTPError](err)
	if !is || response.EnhancedCode[0] <= 0 {
		return ""
	}
	return fmt.Sprintf("%d.%d.%d", response.EnhancedCode[0], response.EnhancedCode[1], response.EnhancedCode[2])
}

// smtpResponse prints a refusal as the server sent it. go-smtp leaves out the enhanced status code, which is what administrators look up.
type smtpResponse struct{ response *smtp.SMTPError }

func (r smtpResponse) Error() string { return rejectionOf(r.response).Response }
func (r smtpResponse) Unwrap() error { return r.response }

// mailFault wraps an error from an IMAP or SMTP server in a fault that explains it to the user. Faults and nil are returned unchanged.
func mailFault(err error) error { return responseFault(err, NetworkFault) }

// responseFault wraps a mail error in a fault that explains throttling, a known refusal, a temporary failure or a network failure.
// Any other IMAP or SMTP refusal is passed to otherwise. Faults and nil are returned unchanged.
func responseFault(err error, otherwise func(error) error) error {
	if _, explained := errors.AsType[*fault.Fault](err); explained || err == nil {
		return err
	}
	fromIMAP, isIMAP := errors.AsType[*imap.Error](err)
	fromSMTP, isSMTP := errors.AsType[*smtp.SMTPError](err)
	if isSMTP {
		err = smtpResponse{fromSMTP}
	}
	explanation, known := refusal.OfProvider(err.Error())
	switch backoff := parseBackoff(err.Error()); {
	case backoff > 0:
		return fault.Wrap(throttledError{err, backoff}, fault.Unavailable, op,
			mailboxThrottled)
	case known && (isIMAP || isSMTP):
		return fault.Wrap(err, fault.Forbidden, op, explanation)
	case isIMAP && fromIMAP.Code == imap.ResponseCodeUnavailable, isSMTP && fromSMTP.Temporary():
		return fault.Wrap(err, fault.Unavailable, op, mailServerUnavailable)
	case isIMAP, isSMTP:
		return otherwise(err)
	}
	return NetworkFault(err)
}

// providerFault wraps a provider's refusal as fault.Forbidden, with its explanation if it is a known one, and otherwise with fallback.
func providerFault(err error, fallback i18n.Text) error {
	if explanation, known := refusal.OfProvider(err.Error()); known {
		return fault.Wrap(err, fault.Forbidden, op, explanation)
	}
	return fault.Wrap(err, fault.Forbidden, op, fallback)
}

// signInFault explains a failed IMAP or SMTP sign-in.
func signInFault(err error) error { return responseFault(err, credentialsFault) }

// folderFault explains a failure to select the IMAP folder.
func folderFault(err error) error {
	return responseFault(err, func(err error) error {
		return fault.Wrap(err, fault.NotFound, op, folderUnavailable)
	})
}

// senderFault explains an SMTP server's refusal of the sender's address.
func senderFault(err error) error {
	return responseFault(err, func(err error) error {
		return fault.Wrap(err, fault.Forbidden, op,
			senderRefused)
	})
}
