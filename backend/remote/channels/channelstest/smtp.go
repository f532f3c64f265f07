package channelstest

import (
	"io"
	"net"
	"strings"
	"testing"

	"github.com/emersion/go-sasl"
	"github.com/emersion/go-smtp"
	"github.com/jhillyerd/enmime/v2"
)

// startSMTP starts a fake SMTP server that requires a sign-in, until the test ends. It sets the channel's server and sender to match.
func (s *StandIn) startSMTP(t testing.TB) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	password := s.Credential
	server := smtp.NewServer(smtp.BackendFunc(func(*smtp.Conn) (smtp.Session, error) {
		return &smtpSession{standIn: s, password: password}, nil
	}))
	server.AllowInsecureAuth = true
	go server.Serve(listener)
	t.Cleanup(func() { server.Close() })
	s.Config.URL, s.Config.From = listener.Addr().String(), "pager@fallback.example"
}

// smtpSession implements smtp.AuthSession for one connection.
type smtpSession struct {
	standIn      *StandIn
	password, to string
	signedIn     bool
}

// AuthMechanisms offers only PLAIN authentication.
func (*smtpSession) AuthMechanisms() []string { return []string{sasl.Plain} }

// Reset does nothing, because the next mail overwrites the recipient.
func (*smtpSession) Reset() {}

// Logout does nothing, because a session holds no resources.
func (*smtpSession) Logout() error { return nil }

// Auth returns a PLAIN authenticator that signs the session in if the password is right, whatever the user name.
func (s *smtpSession) Auth(string) (sasl.Server, error) {
	return sasl.NewPlainServer(func(_, _, password string) error {
		if s.signedIn = password == s.password; !s.signedIn {
			return smtp.ErrAuthFailed
		}
		return nil
	}), nil
}

// Mail answers the SMTP command MAIL FROM. It accepts any sender, but only from a client that has signed in.
func (s *smtpSession) Mail(string, *smtp.MailOptions) error {
	if !s.signedIn {
		return smtp.ErrAuthRequired
	}
	return nil
}

// Rcpt answers the SMTP command RCPT TO. It notes the recipient, and returns a temporary error (451) while the fake server is set to fail.
func (s *smtpSession) Rcpt(to string, _ *smtp.RcptOptions) error {
	if s.to = to; s.standIn.isFailing() {
		return &smtp.SMTPError{Code: 451, EnhancedCode: smtp.EnhancedCode{4, 3, 0}, Message: "Try again later"}
	}
	return nil
}

// Data parses a mail that the fake SMTP server receives and records it: subject and plain text as Text, and any HTML part as Markup.
func (s *smtpSession) Data(r io.Reader) error {
	mail, err := enmime.ReadEnvelope(r)
	if err == nil {
		text := mail.GetHeader("Subject") + "\n" + strings.ReplaceAll(mail.Text, "\r\n", "\n")
		s.standIn.accept(Message{To: s.to, Text: text, Markup: mail.HTML})
	}
	return err
}
