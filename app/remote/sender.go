package remote

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/emersion/go-sasl"
	"github.com/emersion/go-smtp"

	"holdfast/backend/core/fault"
	"holdfast/backend/mail"
)

// Refusal is a server's no to one delivery. Others may pass.
type Refusal struct {
	Answer string
	Status string // of mail: as RFC 3463 has it
	Final  bool
	After  time.Duration // the server asks for so much time
}

// Error implements error.
func (r *Refusal) Error() string { return r.Answer }

// Sender is a connection to an SMTP server. It is for one goroutine.
type Sender struct {
	line   *line
	client *smtp.Client
}

// OpenSender signs in where the server asks for that. Only this computer, and a relay on port 25 that gets no secret, may do without TLS.
func (a *Account) OpenSender(ctx context.Context) (*Sender, error) {
	s, err := a.openSender(ctx, false)
	if err != nil && strings.Contains(err.Error(), "doesn't support STARTTLS") {
		return a.openSender(ctx, true)
	}
	return s, err
}

func (a *Account) openSender(ctx context.Context, plain bool) (*Sender, error) {
	l, err := a.Trust.dial(ctx, a.SMTP, "587", "465", "587")
	if err != nil {
		return nil, err
	}
	s := &Sender{line: l}
	err = l.within(patience, func() (err error) {
		if plain && !l.local && l.port != "25" {
			return fault.New(fault.Forbidden, op, "The server offers no TLS on this port. Try 587 or 465.")
		}
		if l.upgrade == nil || plain {
			s.client = smtp.NewClient(l)
		} else if s.client, err = smtp.NewClientStartTLS(l, l.upgrade); err != nil {
			return err
		}
		name, _ := os.Hostname()
		if err := s.client.Hello(cmp.Or(name, "localhost")); err != nil || plain && !l.local {
			return err
		}
		return s.signIn(ctx, a)
	})
	if err != nil {
		l.Close()
		return nil, Explained(err)
	}
	return s, nil
}

func (s *Sender) signIn(ctx context.Context, a *Account) (err error) {
	mechanism := sasl.NewPlainClient("", a.User, a.Password)
	switch asks, _ := s.client.Extension("AUTH"); {
	case a.Token != nil:
		if mechanism, err = a.bearer(ctx); err != nil {
			return err
		}
	case !asks || a.Password == "":
		return nil
	case !s.client.SupportsAuth(sasl.Plain):
		mechanism = sasl.NewLoginClient(a.User, a.Password)
	}
	return refused(s.client.Auth(mechanism))
}

// Send hands over a letter. Its error is a *Refusal where that is about this letter alone.
func (s *Sender) Send(letter *mail.Letter) error {
	raw, err := letter.Bytes()
	if to := mail.Addresses(letter.To.Email); err != nil || len(to) != 1 || !strings.EqualFold(to[0].Email, letter.To.Email) {
		return &Refusal{Answer: "bad address", Status: "5.1.3", Final: true}
	}
	return s.line.within(fetchTime, func() error {
		if err := s.client.Mail(letter.From.Email, nil); err != nil {
			return notForUs(err)
		}
		err := s.hand(letter.To.Email, raw)
		said, is := errors.AsType[*smtp.SMTPError](err)
		if !is {
			return Explained(err)
		}
		_ = s.client.Reset() // a broken line shows at the next letter
		status := fmt.Sprintf("%d.%d.%d", said.EnhancedCode[0], said.EnhancedCode[1], said.EnhancedCode[2])
		// A policy, such as one against relaying, is for an administrator to mend; the letter waits for that.
		return &Refusal{Answer: strconv.Itoa(said.Code) + " " + said.Message, Status: status, Final: !said.Temporary() && !strings.HasPrefix(status, "5.7.")}
	})
}

func notForUs(err error) error {
	return fault.Wrap(err, fault.Forbidden, op, "The server takes no mail from this address. Check the secret, and that the account may send as it.")
}

func (s *Sender) hand(to string, raw []byte) error {
	if err := s.client.Rcpt(to, nil); err != nil {
		return err
	}
	data, err := s.client.Data()
	if err != nil {
		return err
	}
	if _, err := data.Write(raw); err != nil {
		return err
	}
	return data.Close()
}

// Close ends the connection.
func (s *Sender) Close() error {
	defer s.line.Close()
	return s.line.within(time.Second, s.client.Quit)
}
