package tunnel

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net"
	"net/http"
	"net/url"
	"sync"
	"time"

	"github.com/coder/websocket"
)

const (
	// connectTimeout bounds one TCP connection, and openTimeout all steps up to the upgrade.
	connectTimeout = 8 * time.Second
	openTimeout    = 20 * time.Second
	headerBytesMax = 64 << 10
	// connectInterval is how long an unanswered TCP connection is waited for before another is started beside it.
	connectInterval = 500 * time.Millisecond
)

// Client opens connections to devices, directly or through their gateways. It is safe for concurrent use.
type Client struct {
	// Proxy returns the proxy for a gateway, with any credentials, or nil for none. It may be nil.
	Proxy func(gateway *url.URL) (*url.URL, error)
	// Connect opens a connection to a "host:port". Nil means TCP.
	Connect func(ctx context.Context, address string) (net.Conn, error)

	proxies sync.Map // see ProxyUsed
	signIn  signInGuard
}

// Dial connects to a "host:port", or opens a tunnel if address is a gateway's URL. ctx bounds only the dialling. A tunnel that cannot be
// opened is fault.Unavailable; see FailedStep.
func (c *Client) Dial(ctx context.Context, address string) (net.Conn, error) {
	if !IsURL(address) {
		return c.connect(ctx, address)
	}
	gateway, err := ParseURL(address)
	if err != nil {
		return nil, err
	}
	a := attempt{client: c, gateway: gateway}
	conn, err := a.open(ctx)
	if err == nil {
		c.proxies.Store(address, a.proxy)
	}
	return conn, err
}

// ProxyUsed returns the "host:port" of the proxy through which Dial last reached a gateway, or "".
func (c *Client) ProxyUsed(gateway string) string {
	stored, _ := c.proxies.Load(gateway)
	proxy, _ := stored.(string)
	return proxy
}

func (c *Client) connect(ctx context.Context, address string) (net.Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, connectTimeout)
	defer cancel()
	if c.Connect != nil {
		return c.Connect(ctx, address)
	}
	return new(net.Dialer).DialContext(ctx, "tcp", address)
}

// connectRepeatedly starts a connection every connectInterval, and returns the first result. TCP alone repeats a lost request after 1, 3
// and 7 s, so it would notice up to 4 s late that a link has returned.
func (c *Client) connectRepeatedly(ctx context.Context, address string) (net.Conn, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	type result struct {
		conn net.Conn
		err  error
	}
	first, returned := make(chan result), make(chan struct{})
	defer close(returned)
	for {
		go func() {
			conn, err := c.connect(ctx, address)
			select {
			case first <- result{conn, err}:
			case <-returned:
				if err == nil {
					conn.Close()
				}
			}
		}()
		select {
		case r := <-first:
			return r.conn, r.err
		case <-time.After(connectInterval):
		}
	}
}

// attempt opens one tunnel, and records the steps that it has passed.
type attempt struct {
	client  *Client
	gateway *url.URL
	proxy   string // "host:port", once a proxy has answered
	passed  []Result
	// isTrusted reports whether the system trusts the HTTPS certificate, which matters only for advice. It is nil before the handshake.
	isTrusted func() bool
}

func (a *attempt) open(ctx context.Context) (net.Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, openTimeout)
	defer cancel()
	raw, err := a.reach(ctx)
	if err != nil {
		return nil, err
	}
	conn, err := a.secure(ctx, raw)
	if err == nil {
		conn, err = a.upgrade(ctx, conn)
	}
	if err != nil {
		raw.Close()
	}
	return conn, err
}

// reach connects to the gateway's port. A proxy that is unreachable is skipped, because the laptop may have left that proxy's network.
// A proxy that refuses is not.
func (a *attempt) reach(ctx context.Context) (net.Conn, error) {
	if a.client.Proxy == nil {
		return a.reachDirectly(ctx)
	}
	proxy, err := a.client.Proxy(a.gateway)
	switch {
	case err != nil || proxy != nil && defaultPorts[proxy.Scheme] == "":
		return nil, failure(StepProxy, nil, proxyUnusable) // The error may quote the credentials.
	case proxy == nil:
		return a.reachDirectly(ctx)
	}
	raw, err := a.client.connectRepeatedly(ctx, hostPort(proxy))
	if err != nil {
		var isDirect bool
		if raw, isDirect = a.reachDirectlyOrProxy(ctx, proxy); isDirect {
			return raw, nil
		} else if raw == nil {
			return nil, failure(StepProxy, err, proxyUnreachable(hostPort(proxy)))
		}
	}
	conn, err := a.crossProxy(ctx, raw, proxy)
	if err != nil {
		raw.Close()
	}
	return conn, err
}

// reachDirectlyOrProxy tries the gateway directly, and meanwhile the proxy again, whose link may only have been silent. It returns nil if
// neither answers.
func (a *attempt) reachDirectlyOrProxy(ctx context.Context, proxy *url.URL) (_ net.Conn, isDirect bool) {
	ctx, cancel := context.WithCancel(ctx)
	retried := make(chan net.Conn)
	go func() {
		conn, err := a.client.connectRepeatedly(ctx, hostPort(proxy))
		if err == nil {
			cancel()
		}
		retried <- conn
	}()
	direct, err := a.reachDirectly(ctx)
	cancel()
	toProxy := <-retried
	if err != nil {
		return toProxy, false
	}
	if toProxy != nil {
		toProxy.Close()
	}
	return direct, true
}

func (a *attempt) reachDirectly(ctx context.Context) (net.Conn, error) {
	conn, err := a.client.connectRepeatedly(ctx, hostPort(a.gateway))
	if _, isName := errors.AsType[*net.DNSError](err); isName {
		return nil, failure(StepName, err, nameNotFound(a.gateway.Hostname()))
	}
	if err != nil {
		return nil, failure(StepConnection, err, gatewayUnreachable(hostPort(a.gateway)))
	}
	a.pass(StepConnection, reachedDirectly(hostPort(a.gateway)))
	return conn, nil
}

// secure performs the outer TLS handshake. It accepts any certificate, because a customer's proxy that inspects TLS has an authority that
// the laptop does not know. Nothing secret travels in this layer, and the TLS inside authenticates both ends.
func (a *attempt) secure(ctx context.Context, raw net.Conn) (net.Conn, error) {
	host := a.gateway.Hostname()
	conn := tls.Client(raw, &tls.Config{ServerName: host, NextProtos: []string{"http/1.1"}, InsecureSkipVerify: true})
	if err := conn.HandshakeContext(ctx); err != nil {
		return nil, failure(StepTLS, err, tlsFailed(hostPort(a.gateway)))
	}
	chain := conn.ConnectionState().PeerCertificates
	options := x509.VerifyOptions{DNSName: host, Intermediates: x509.NewCertPool()}
	for _, certificate := range chain[1:] {
		options.Intermediates.AddCert(certificate)
	}
	a.isTrusted = sync.OnceValue(func() bool {
		_, err := chain[0].Verify(options)
		return err == nil
	})
	return conn, nil
}

// upgrade turns an HTTPS connection into a WebSocket. It follows no redirect.
func (a *attempt) upgrade(ctx context.Context, conn net.Conn) (net.Conn, error) {
	socket, response, err := websocket.Dial(ctx, a.gateway.String()+Path, &websocket.DialOptions{
		HTTPClient: clientOn(conn), Subprotocols: []string{subprotocol}, HTTPHeader: http.Header{"User-Agent": {userAgent}},
	})
	switch {
	case err == nil:
		return newStream(socket, conn.RemoteAddr().String()), nil
	case response == nil:
		return nil, failure(StepUpgrade, err, upgradeUnanswered)
	case (isPortalResponse(response, a.gateway) || response.StatusCode == http.StatusOK) && !a.isTrusted():
		return nil, failure(StepCaptivePortal, nil, captivePortal)
	}
	return nil, failure(StepUpgrade, nil, upgradeRefused(response.StatusCode))
}

const userAgent = "Holdfast"

// clientOn returns an HTTP client for one request on an open connection.
func clientOn(conn net.Conn) *http.Client {
	dial := func(context.Context, string, string) (net.Conn, error) { return conn, nil }
	return &http.Client{
		Transport:     &http.Transport{DialContext: dial, DialTLSContext: dial, MaxResponseHeaderBytes: headerBytesMax},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
}

func hostPort(u *url.URL) string {
	return net.JoinHostPort(u.Hostname(), cmp.Or(u.Port(), defaultPorts[u.Scheme]))
}
