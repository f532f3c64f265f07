package remote

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"time"

	"holdfast/backend/core/i18n"
)

const (
	// consentLifetime is how long a person has to give their consent.
	consentLifetime = 15 * time.Minute
	// unattendedAddress is the redirect's target if nothing listens. The browser then shows an error, and the code in its address bar.
	unattendedAddress = "127.0.0.1:49742"
)

// LoopbackRedirect receives the redirect at the end of an OAuth consent (RFC 8252, section 7.3).
type LoopbackRedirect struct {
	listener net.Listener // nil if the browser is on another computer
	received chan url.Values
	lifetime context.Context
	cancel   context.CancelFunc
}

// NewLoopbackRedirect returns a redirect that ends after consentLifetime, or when it is closed.
func NewLoopbackRedirect() *LoopbackRedirect {
	l := &LoopbackRedirect{received: make(chan url.Values, 1)}
	l.lifetime, l.cancel = context.WithTimeout(context.Background(), consentLifetime)
	return l
}

// Listen opens a loopback port, and reports whether that was possible.
func (l *LoopbackRedirect) Listen() bool {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err == nil {
		l.listener = listener
		context.AfterFunc(l.lifetime, func() { listener.Close() })
	}
	return err == nil
}

// URL returns the address to which the provider must redirect.
func (l *LoopbackRedirect) URL() string {
	if l.listener == nil {
		return "http://" + unattendedAddress
	}
	return "http://" + l.listener.Addr().String()
}

// Await starts accepting the redirects that expected recognises, and returns at once. It calls ended when the redirect has ended.
func (l *LoopbackRedirect) Await(expected func(url.Values) bool, locale i18n.Locale, ended func()) {
	context.AfterFunc(l.lifetime, ended)
	if l.listener == nil {
		return
	}
	server := &http.Server{ReadHeaderTimeout: stepTimeout, Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !expected(r.URL.Query()) {
			http.NotFound(w, r)
			return
		}
		select {
		case l.received <- r.URL.Query():
		default: // the page was reloaded
		}
		w.Header().Set("Content-Type", "text/plain; charset=utf-8")
		fmt.Fprintln(w, locale.Text(i18n.T("remote.consentReceived", "You can close this tab. Holdfast shows the result of the sign-in.")))
	})}
	server.SetKeepAlivesEnabled(false)
	go server.Serve(l.listener) // it ends with the listener
}

// Take returns the query of the redirect once it has arrived, and otherwise nil.
func (l *LoopbackRedirect) Take() url.Values {
	select {
	case query := <-l.received:
		return query
	default:
		return nil
	}
}

// Close ends the redirect.
func (l *LoopbackRedirect) Close() { l.cancel() }
