// Package gateway lets other programs reach Holdfast. It serves a port with endpoints that are protected by a secret URL or by their
// own authentication, and watches a folder for inventories.
package gateway

import (
	"cmp"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"crypto/tls"
	"encoding/hex"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/net/netutil"

	"holdfast/app/node/health"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/itsm/access"
	"holdfast/backend/itsm/monitoring/alert"
	"holdfast/backend/itsm/paging/outbound"
	"holdfast/backend/web"
	"holdfast/sync/tunnel"
)

// Config says where the gateway listens and what it serves.
type Config struct {
	Address     string // host:port
	Certificate string // a PEM file with the certificate; without it and ACME, the gateway serves plain HTTP
	Key         string // a PEM file with the key, unless that is in Certificate
	Host        string // the host name in the gateway's URLs, if not that of Address
	Secret      []byte // the secret URLs are derived from it
	// ACME, if set, supplies the certificate in place of a file.
	ACME CertificateSource
	// Endpoints are served at secret URLs, by name. Knowing one URL reveals nothing about the others.
	Endpoints map[string]http.Handler
	// Alerts, if set, is served below alert.IntakePath. It authenticates its callers by token.
	Alerts http.Handler
	// Scripts, if set, is served below web.Base. It authenticates its callers by token.
	Scripts http.Handler
	// Tunnel, if set, takes over the WebSockets at tunnel.Path. It authenticates them, and admits at most limit.ConnectionsMax.
	Tunnel func(net.Conn)
	// Acknowledgements, if set, is served below outbound.AckPath. Each link carries its own signature.
	Acknowledgements http.Handler
	// Health, if set, is served at /healthz to anybody. Metrics, if set, is served at /metrics and authenticates its callers by token.
	Health, Metrics http.Handler
	// OnCertificate, if set, is told the status of the certificate after each check for a new one.
	OnCertificate func(health.GatewayStatus)
	// Portal, if set, creates the handler for the portal's address, which ends in access.PortalPath.
	Portal func(address string) http.Handler
	// Workspace, if set, is offered the requests for web.Base and "/", and those for paths that no other endpoint has.
	Workspace Workspace
	Log       *slog.Logger
}

// Workspace serves the full interface to people who sign in with a browser.
type Workspace interface {
	// Serve answers a request and returns true, or returns false without having written anything.
	Serve(w http.ResponseWriter, r *http.Request) bool
	// Close ends the event streams.
	Close()
}

// Gateway is the HTTP server for other programs.
type Gateway struct {
	config  Config
	origin  string
	public  []publicEndpoint
	server  *http.Server
	serving sync.WaitGroup

	stopRenewal func()
}

// Limits on the resources that an unauthenticated client can hold.
const (
	headerTimeout  = 10 * time.Second
	requestTimeout = 3 * time.Minute
	headerBytesMax = 16 << 10
	connectionsMax = 256 // further ones wait, so that the node has file descriptors left for its own work
)

// StreamsMax is how many event streams a Workspace may hold open. The gateway accepts that many connections besides connectionsMax, so that
// people who are signed in never use up those of other clients.
const StreamsMax = 512

// Serve starts the gateway. It fails with fault.Invalid for a bad certificate and with fault.Unavailable for an unusable address.
func Serve(c Config) (*Gateway, error) {
	source, err := c.certificateSource()
	if err != nil {
		return nil, err
	}
	listener, origin, err := listen(c, source)
	if err != nil {
		return nil, err
	}
	g := &Gateway{config: c, origin: origin}
	g.public = []publicEndpoint{
		{AlertsName, alert.IntakePath, c.Alerts}, {ScriptsName, web.Base, c.Scripts},
		{AcknowledgementsName, outbound.AckPath, c.Acknowledgements},
		{HealthName, "/healthz", c.Health}, {MetricsName, "/metrics", c.Metrics},
	}
	if c.Tunnel != nil {
		g.public = append(g.public, publicEndpoint{TunnelName, tunnel.Path, tunnel.Handler(c.Tunnel)})
	}
	if c.Portal != nil {
		g.public = append(g.public, publicEndpoint{PortalName, access.PortalPath, c.Portal(origin + access.PortalPath)})
	}
	g.public = slices.DeleteFunc(g.public, func(endpoint publicEndpoint) bool { return endpoint.handler == nil })
	g.server = &http.Server{
		Handler: http.HandlerFunc(g.route), ReadHeaderTimeout: headerTimeout, IdleTimeout: headerTimeout, ReadTimeout: requestTimeout,
		WriteTimeout: requestTimeout, MaxHeaderBytes: headerBytesMax, ErrorLog: slog.NewLogLogger(c.Log.Handler(), slog.LevelDebug),
	}
	if c.Workspace != nil {
		g.server.RegisterOnShutdown(c.Workspace.Close)
	}
	g.serving.Go(func() {
		if err := g.server.Serve(listener); !errors.Is(err, http.ErrServerClosed) {
			c.Log.Error("the gateway has stopped, so other programs cannot reach this device", "error", err)
		}
	})
	g.stopRenewal = g.maintainCertificate(source, listener.Addr().String())
	return g, nil
}

// listen opens the port and returns the origin at which other computers reach it.
func listen(c Config, source CertificateSource) (listener net.Listener, origin string, err error) {
	const op = "gateway.Serve"
	if listener, err = net.Listen("tcp", c.Address); err != nil {
		return nil, "", fault.Wrap(
			err, fault.Unavailable, op,
			i18n.T(
				"gateway.cannotListen",
				"The gateway cannot listen on {{.address}}. Set --gateway to a free port on this computer, as HOST:PORT.", "address",
				c.Address,
			),
		)
	}
	listener = netutil.LimitListener(listener, c.connectionLimit())
	host, _, _ := net.SplitHostPort(c.Address) // Listen has already accepted the address
	_, port, _ := net.SplitHostPort(listener.Addr().String())
	if host = cmp.Or(c.Host, host); host == "" || net.ParseIP(host).IsUnspecified() {
		name, _ := os.Hostname()
		host = cmp.Or(name, "localhost")
	}
	if source == nil {
		return listener, "http://" + net.JoinHostPort(host, port), nil
	}
	return tls.NewListener(listener, source.TLSConfig()), "https://" + net.JoinHostPort(host, port), nil
}

// connectionLimit leaves room for the long-lived connections, so that they never use up those of other clients.
func (c *Config) connectionLimit() int {
	if c.Tunnel != nil {
		return connectionsMax + StreamsMax + limit.ConnectionsMax
	}
	return connectionsMax + StreamsMax
}

// urlSecret returns the secret part of an endpoint's URL.
func (g *Gateway) urlSecret(endpoint string) string {
	mac := hmac.New(sha256.New, g.config.Secret)
	mac.Write([]byte(endpoint))
	return hex.EncodeToString(mac.Sum(nil)[:16])
}

// publicEndpoint has no secret in its URL, because it authenticates its callers itself.
type publicEndpoint struct {
	name, path string
	handler    http.Handler
}

// The names of the public endpoints in Addresses.
const (
	AlertsName           = "alerts"
	ScriptsName          = "api"
	PortalName           = "portal"
	SignInName           = "sign-in"
	AcknowledgementsName = "ack"
	HealthName           = "healthz"
	MetricsName          = "metrics"
	TunnelName           = "tunnel"
)

// Addresses returns the URL of each endpoint, by name.
func (g *Gateway) Addresses() map[string]string {
	addresses := map[string]string{}
	for endpoint := range g.config.Endpoints {
		addresses[endpoint] = g.origin + "/" + g.urlSecret(endpoint) + "/" + endpoint
	}
	for _, endpoint := range g.public {
		addresses[endpoint.name] = g.origin + endpoint.path
	}
	if g.config.Workspace != nil {
		addresses[SignInName] = g.origin + access.SignInPath
	}
	return addresses
}

// route passes a request to the public endpoint for its path, or to the named endpoint if the URL has its secret. The workspace
// is asked first where it shares a path with scripts or the portal. Anything else gets 404 and the connection is closed.
func (g *Gateway) route(w http.ResponseWriter, r *http.Request) {
	for _, endpoint := range g.public {
		if strings.HasPrefix(r.URL.Path+"/", endpoint.path) || endpoint.name == PortalName && r.URL.Path == "/" {
			if isShared := endpoint.name == ScriptsName || r.URL.Path == "/"; !isShared || !g.serveWorkspace(w, r) {
				endpoint.handler.ServeHTTP(w, r)
			}
			return
		}
	}
	key, name, _ := strings.Cut(strings.Trim(r.URL.Path, "/"), "/")
	endpoint := g.config.Endpoints[name]
	if endpoint == nil && g.serveWorkspace(w, r) {
		return
	}
	if endpoint == nil || !hmac.Equal([]byte(key), []byte(g.urlSecret(name))) {
		w.Header().Set("Connection", "close")
		http.Error(w, "Not found. Holdfast prints the gateway's URLs when it starts.", http.StatusNotFound)
		return
	}
	endpoint.ServeHTTP(w, r)
}

// serveWorkspace offers a request to the workspace, and reports whether it has answered.
func (g *Gateway) serveWorkspace(w http.ResponseWriter, r *http.Request) bool {
	return g.config.Workspace != nil && g.config.Workspace.Serve(w, r)
}

// Close stops the gateway, giving requests in progress a few seconds to finish.
func (g *Gateway) Close() error {
	g.stopRenewal()
	ctx, cancel := context.WithTimeout(context.Background(), headerTimeout)
	defer cancel()
	defer g.serving.Wait()
	if g.server.Shutdown(ctx) != nil {
		return g.server.Close()
	}
	return nil
}
