package remote

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/emersion/go-sasl"
	"github.com/emersion/go-smtp"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/format/mail"
	"holdfast/backend/remote/refusal"
)

// Rejection is a server's refusal of one delivery. Other deliveries may still succeed.
type Rejection struct {
	Response   string
	Status     string // for mail, the RFC 3463 status code
	Permanent  bool
	RetryAfter time.Duration // how long the server asks the client to wait
}

// Error returns the response with which the server refused the message.
func (r *Rejection) Error() string { return r.Response }

// RecipientRejections holds, by address, the recipients that a server refused for a mail with several. All others were sent the mail.
type RecipientRejections map[string]*Rejection

// Error names the refused addresses.
func (r RecipientRejections) Error() string {
	return "refused: " + strings.Join(slices.Sorted(maps.Keys(r)), ", ")
}

// Sender sends mail from one account. It is not safe for concurrent use.
type Sender interface {
	// Send sends a mail. The error is a *Rejection if it concerns only this mail, and RecipientRejections if it concerns only some of
	// its recipients.
	Send(*mail.Outgoing) error
	// SetLocale sets the language of the rejections that do not come from the server.
	SetLocale(i18n.Locale)
	Close() error
}

// smtpSender is a connection to an SMTP server.
type smtpSender struct {
	Locale i18n.Locale
	conn   *serverConn
	client *smtp.Client
}

// OpenSender connects, and signs in if the server offers authentication. TLS is required, except on loopback and for a relay on port
// 25, which is sent no secret.
func (a *Account) OpenSender(ctx context.Context) (Sender, error) {
	if a.Graph != "" {
		return a.openGraphSender(ctx)
	}
	s, err := a.openSender(ctx, false)
	if err != nil && strings.Contains(err.Error(), "doesn't support STARTTLS") {
		return a.openSender(ctx, true)
	}
	return s, err
}

// openSender connects and signs in, with TLS unless plain is true. A plain connection is only allowed on loopback, or on port 25
// without signing in.
func (a *Account) openSender(ctx context.Context, plain bool) (Sender, error) {
	l, err := a.Trust.dial(ctx, a.SMTP, "587", "465", "587")
	if err != nil {
		return nil, err
	}
	s := &smtpSender{conn: l}
	err = l.withTimeout(stepTimeout, func() (err error) {
		if plain && !l.local && l.port != "25" {
			return fault.New(fault.Forbidden, op, tlsUnavailable)
		}
		host, _ := os.Hostname()
		name := helloName(host, a.Domain)
		if l.startTLS == nil || plain {
			s.client = smtp.NewClient(l)
		} else if s.client, err = smtp.NewClientStartTLS(helloConn{l, name}, l.startTLS); err != nil {
			return err
		}
		if err := s.client.Hello(name); err != nil || plain && !l.local {
			return err
		}
		return s.signIn(ctx, a)
	})
	if err != nil {
		l.Close()
		return nil, mailFault(err)
	}
	return s, nil
}

// signIn authenticates with an OAuth token, or with the password by PLAIN or LOGIN. Without a token it does nothing if the server
// offers no AUTH or there is no password.
func (s *smtpSender) signIn(ctx context.Context, a *Account) (err error) {
	traceOf(ctx).signingIn = true
	mechanism := sasl.NewPlainClient("", a.User, a.Password)
	switch offersAuth, _ := s.client.Extension("AUTH"); {
	case a.Token != nil:
		if mechanism, err = a.fetchBearer(ctx); err != nil {
			return err
		}
	case !offersAuth || a.Password == "":
		return nil
	case !s.client.SupportsAuth(sasl.Plain):
		mechanism = sasl.NewLoginClient(a.User, a.Password)
	}
	err = s.client.Auth(mechanism)
	traceOf(ctx).signedIn = err == nil
	return signInFault(err)
}

// Send sends a mail. The error is a *Rejection if it concerns only this mail, and RecipientRejections if it concerns only some of its
// recipients.
func (s *smtpSender) Send(message *mail.Outgoing) error {
	sizeMax, _ := s.client.MaxMessageSize()
	raw, err := encodeForSending(message, sizeMax, s.Locale)
	if err != nil {
		return err
	}
	return s.conn.withTimeout(transferTimeout, func() error {
		switch err := s.client.Mail(message.From.Email, nil); {
		case err == nil:
			return s.transmit(message.Recipients(), raw)
		case mail.LimitsSender(enhancedStatus(err)):
			return s.rejection(err)
		default:
			return senderFault(err)
		}
	})
}

// encodeForSending returns a mail as MIME, or a *Rejection if an address is invalid or it exceeds sizeMax bytes. Zero means no limit.
func encodeForSending(message *mail.Outgoing, sizeMax int, locale i18n.Locale) ([]byte, error) {
	raw, err := message.Bytes()
	if err != nil || slices.ContainsFunc(message.Recipients(), func(address string) bool { return !mail.IsAddress(address) }) {
		return nil, &Rejection{
			Response: locale.Text(i18n.T("remote.invalidRecipient", "The recipient's address is not valid.")), Status: "5.1.3",
			Permanent: true,
		}
	}
	if sizeMax > 0 && len(raw) > sizeMax {
		tooLarge := i18n.T(
			"remote.mailTooLarge",
			"With its attachments the email is {{.size}} MiB, and the mail server accepts at most {{.limit}} MiB. Send smaller files.",
			"size", locale.Decimal(float64(len(raw))/(1<<20), 1), "limit", locale.Decimal(float64(sizeMax)/(1<<20), 1),
		)
		return nil, &Rejection{Response: locale.Text(tooLarge), Status: "5.3.4", Permanent: true}
	}
	return raw, nil
}

// rejection turns the SMTP server's refusal of one mail into a *Rejection, and resets the session for the next mail. An error that is not
// an SMTP response becomes a fault instead.
func (s *smtpSender) rejection(err error) error {
	response, is := errors.AsType[*smtp.SMTPError](err)
	if !is {
		return mailFault(err)
	}
	_ = s.client.Reset() // a broken connection shows at the next mail
	return rejectionOf(response)
}

// rejectionOf converts an SMTP refusal. It is permanent unless it is temporary or due to a policy or a sending quota.
func rejectionOf(response *smtp.SMTPError) *Rejection {
	status := enhancedStatus(response)
	// An administrator can change a policy, such as one against relaying, and a quota resets by itself. The mail waits for both.
	_, fixable := refusal.OfProvider(response.Message)
	retryable := fixable || response.Temporary() || strings.HasPrefix(status, "5.7.") || mail.LimitsSender(status)
	answer := fmt.Sprintf("%d %s %s", response.Code, status, response.Message)
	return &Rejection{Response: answer, Status: status, Permanent: !retryable, RetryAfter: parseBackoff(response.Message)}
}

// transmit sends the RCPT and DATA commands of a mail whose sender the server has accepted. One refused recipient does not stop the others.
func (s *smtpSender) transmit(recipients []string, raw []byte) error {
	refused := RecipientRejections{}
	for _, address := range recipients {
		err := s.client.Rcpt(address, nil)
		if response, is := errors.AsType[*smtp.SMTPError](err); is && len(recipients) > 1 {
			refused[address] = rejectionOf(response)
		} else if err != nil {
			return s.rejection(err)
		}
	}
	if len(refused) == len(recipients) {
		_ = s.client.Reset() // a broken connection shows at the next mail
		return refused
	}
	if err := s.sendData(raw); err != nil || len(refused) == 0 {
		return s.rejection(err)
	}
	return refused
}

// sendData sends the DATA command with the message.
func (s *smtpSender) sendData(raw []byte) error {
	data, err := s.client.Data()
	if err != nil {
		return err
	}
	if _, err := data.Write(raw); err != nil {
		return err
	}
	return data.Close()
}

// SetLocale sets the language of the rejections that do not come from the server.
func (s *smtpSender) SetLocale(locale i18n.Locale) { s.Locale = locale }

// Close ends the connection.
func (s *smtpSender) Close() error {
	defer s.conn.Close()
	return s.conn.withTimeout(time.Second, s.client.Quit)
}
