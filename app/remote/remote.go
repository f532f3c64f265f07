// Package remote speaks to other people's servers: IMAP, SMTP, LDAP, OAuth and webhooks. Its faults say what an administrator can do.
package remote

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net"
	"net/http"
	"net/url"
	"strings"
	"time"

	"golang.org/x/oauth2"

	"holdfast/backend/core/fault"
)

const op = "remote"

// patience bounds each step of a conversation.
const patience = 30 * time.Second

// Trust is how servers are verified.
type Trust struct{ roots *x509.CertPool }

// Trusting gives the system's authorities, and those of a PEM text beside them.
func Trusting(certificates string) (Trust, error) {
	if certificates == "" {
		return Trust{}, nil
	}
	roots, err := x509.SystemCertPool()
	if err != nil {
		roots = x509.NewCertPool()
	}
	if !roots.AppendCertsFromPEM([]byte(certificates)) {
		return Trust{}, fault.New(fault.Invalid, op, "The certificate to trust cannot be read. Paste it whole, with its BEGIN and END lines.")
	}
	return Trust{roots}, nil
}

func (t Trust) of(host string) *tls.Config { return &tls.Config{ServerName: host, RootCAs: t.roots} }

// Client gives one that follows no redirect and keeps no connection.
func (t Trust) Client() *http.Client {
	return &http.Client{
		Transport: &http.Transport{TLSClientConfig: t.of(""), Proxy: http.ProxyFromEnvironment, DisableKeepAlives: true}, Timeout: patience,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
}

// Context has the OAuth libraries use Client.
func (t Trust) Context(ctx context.Context) context.Context {
	return context.WithValue(ctx, oauth2.HTTPClient, t.Client())
}

// line is a connection that ends with its context.
type line struct {
	net.Conn
	port  string
	local bool // it does not leave this computer, and nobody named a certificate: it needs no TLS
	// upgrade is for STARTTLS; nil where the line is encrypted already.
	upgrade *tls.Config
	release func() bool
}

// dial takes host, host:port, or either behind a scheme such as imaps://. plain and secure are the protocol's ports, usual the one for a bare host.
func (t Trust) dial(ctx context.Context, server, plain, secure, usual string) (*line, error) {
	if !strings.Contains(server, "://") {
		server = "//" + server
	}
	address, err := url.Parse(server)
	if err != nil || address.Hostname() == "" {
		return nil, fault.New(fault.Invalid, op, "Write the server as a name with a port, such as mail.example.org:993.")
	}
	wrapped := strings.HasSuffix(address.Scheme, "s")
	if wrapped {
		usual = secure
	} else if address.Scheme != "" {
		usual = plain
	}
	host, port := address.Hostname(), cmp.Or(address.Port(), usual)
	conn, err := (&net.Dialer{Timeout: patience}).DialContext(ctx, "tcp", net.JoinHostPort(host, port))
	if err != nil {
		return nil, Explained(err)
	}
	l := &line{Conn: conn, port: port, release: context.AfterFunc(ctx, func() { conn.Close() })}
	l.local = t.roots == nil && (host == "localhost" || net.ParseIP(host).IsLoopback())
	if wrapped || port == secure {
		secured := tls.Client(conn, t.of(host))
		if l.Conn, err = secured, l.within(patience, secured.Handshake); err != nil {
			l.Close()
			return nil, Explained(err)
		}
	} else {
		l.upgrade = t.of(host)
	}
	return l, nil
}

// within cuts the line when a step takes too long: servers fall silent without closing it.
func (l *line) within(most time.Duration, step func() error) error {
	conn := l.Conn
	defer time.AfterFunc(most, func() { conn.Close() }).Stop()
	return step()
}

// Close implements net.Conn.
func (l *line) Close() error {
	l.release()
	return l.Conn.Close()
}

// Explained gives a failure of the network as a fault; faults and nil stay as they are.
func Explained(err error) error {
	if _, is := errors.AsType[*fault.Fault](err); is || err == nil {
		return err
	}
	if failed, is := errors.AsType[*url.Error](err); is {
		err = failed.Err // the address may hold a token
	}
	sentence := "The server does not answer, or not as expected. Check its name and port."
	if strings.Contains(err.Error(), "x509: ") { // the libraries pass it on as text
		sentence = "The node does not trust the server's certificate. If it is your own, add it as the certificate to trust."
	}
	return fault.Wrap(err, fault.Unavailable, op, sentence)
}

func refused(err error) error {
	return fault.Wrap(err, fault.Forbidden, op, "The server refuses the sign-in. Check the user name, and enter the secret again.")
}
