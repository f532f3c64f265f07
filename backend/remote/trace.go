package remote

import (
	"context"
	"crypto/tls"
	"net/http"
	"net/http/httptrace"
	"sync/atomic"

	"holdfast/backend/core/fault"
	"holdfast/backend/remote/systemproxy"
)

// trace records how far a connection got, so that a test can tell which step failed.
type trace struct {
	server, proxy       string
	mayBePlain          bool // the server is local, and TLS is optional
	signingIn, signedIn bool
	// The libraries set these from goroutines of their own.
	connected  atomic.Bool
	tlsVersion atomic.Uint32
}

type traceKey struct{}

// withTrace returns a context in which connections to mail servers record their progress.
func withTrace(ctx context.Context) (context.Context, *trace) {
	t := &trace{}
	return context.WithValue(ctx, traceKey{}, t), t
}

// traceOf returns the context's trace, or one that nobody reads.
func traceOf(ctx context.Context) *trace {
	if t, found := ctx.Value(traceKey{}).(*trace); found {
		return t
	}
	return &trace{}
}

// recordTLS notes a handshake whose certificate has been verified.
func (t *trace) recordTLS(state tls.ConnectionState) error {
	t.tlsVersion.Store(uint32(state.Version))
	return nil
}

// probeHTTP connects to a web server without credentials. Any response counts as success.
func (t *trace) probeHTTP(ctx context.Context, trust Trust, address string) error {
	request, err := http.NewRequestWithContext(httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{
		TLSHandshakeStart: func() { t.connected.Store(true) }, // a proxy has opened its tunnel by then
	}), http.MethodHead, address, nil)
	if err != nil {
		return fault.Wrap(err, fault.Invalid, op, invalidWebhookURL)
	}
	t.server = request.URL.Host
	if proxy, _ := systemproxy.For(request); proxy != nil { // an invalid proxy fails the request as well
		t.proxy = proxy.Host
	}
	response, err := trust.Client().Do(request)
	if err != nil {
		return NetworkFault(err)
	}
	t.connected.Store(true)
	t.mayBePlain, t.signingIn = true, true
	if response.TLS != nil {
		t.tlsVersion.Store(uint32(response.TLS.Version))
	}
	return response.Body.Close()
}
