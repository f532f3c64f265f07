// Package gateway is where other programs reach Holdfast without a person: a port on which each purpose has a secret address of its own, and a folder.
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

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/itsm/integration/connection"
	"holdfast/backend/itsm/monitoring/alert"
)

// Config says where to listen and for what.
type Config struct {
	Address     string // host:port
	Certificate string // a PEM file with certificate and key; "": plain HTTP
	Secret      []byte // the addresses follow from it
	// Doors are served by their names. Who knows the address of one learns nothing of another.
	Doors map[string]http.Handler
	// Alerts is served below alert.IntakePath, and knows its callers by their tokens; nil: nothing is.
	Alerts http.Handler
	// Scripts is served below api.Base in the same way.
	Scripts http.Handler
	// Portal makes what is served at an address that ends in connection.PortalPath; nil: nothing is.
	Portal func(address string) http.Handler
	Log    *slog.Logger
}

// Gateway serves doors to whoever knows their addresses.
type Gateway struct {
	config  Config
	origin  string
	open    []openDoor
	server  *http.Server
	serving sync.WaitGroup
}

// What a stranger can tie up.
const (
	headTime       = 10 * time.Second
	requestTime    = 3 * time.Minute
	headBytesMax   = 16 << 10
	connectionsMax = 256 // further ones wait, so that the node keeps files and sockets for its own work
)

// Serve starts serving; Close ends it. Faults: fault.Invalid for the certificate, fault.Unavailable for the address.
func Serve(c Config) (*Gateway, error) {
	listener, origin, err := listen(c)
	if err != nil {
		return nil, err
	}
	g := &Gateway{config: c, origin: origin}
	g.open = []openDoor{{AlertsName, alert.IntakePath, c.Alerts}, {ScriptsName, api.Base, c.Scripts}}
	if c.Portal != nil {
		g.open = append(g.open, openDoor{PortalName, connection.PortalPath, c.Portal(origin + connection.PortalPath)})
	}
	g.open = slices.DeleteFunc(g.open, func(door openDoor) bool { return door.handler == nil })
	g.server = &http.Server{
		Handler: http.HandlerFunc(g.admit), ReadHeaderTimeout: headTime, IdleTimeout: headTime, ReadTimeout: requestTime, WriteTimeout: requestTime,
		MaxHeaderBytes: headBytesMax, ErrorLog: slog.NewLogLogger(c.Log.Handler(), slog.LevelDebug),
	}
	g.serving.Go(func() {
		if err := g.server.Serve(listener); !errors.Is(err, http.ErrServerClosed) {
			c.Log.Error("other programs no longer reach this device", "error", err)
		}
	})
	return g, nil
}

func listen(c Config) (listener net.Listener, origin string, err error) {
	const op = "gateway.Serve"
	var pair tls.Certificate
	if c.Certificate != "" {
		if pair, err = tls.LoadX509KeyPair(c.Certificate, c.Certificate); err != nil {
			return nil, "", fault.Wrap(err, fault.Invalid, op, c.Certificate+" is no certificate with its key. Put both into one PEM file.")
		}
	}
	if listener, err = net.Listen("tcp", c.Address); err != nil {
		return nil, "", fault.Wrap(err, fault.Unavailable, op, "The address "+c.Address+" cannot be used. Give --gateway a free port of this computer, as HOST:PORT.")
	}
	listener = netutil.LimitListener(listener, connectionsMax)
	host, _, _ := net.SplitHostPort(c.Address) // what listens has both
	_, port, _ := net.SplitHostPort(listener.Addr().String())
	if host == "" || net.ParseIP(host).IsUnspecified() {
		name, _ := os.Hostname()
		host = cmp.Or(name, "localhost")
	}
	if c.Certificate == "" {
		return listener, "http://" + net.JoinHostPort(host, port), nil
	}
	return tls.NewListener(listener, &tls.Config{Certificates: []tls.Certificate{pair}}), "https://" + net.JoinHostPort(host, port), nil
}

// keyOf gives the secret part of a door's address.
func (g *Gateway) keyOf(door string) string {
	mac := hmac.New(sha256.New, g.config.Secret)
	mac.Write([]byte(door))
	return hex.EncodeToString(mac.Sum(nil)[:16])
}

// openDoor has no secret in its address, because it knows its callers by itself.
type openDoor struct {
	name, path string
	handler    http.Handler
}

// Their names among the addresses.
const (
	AlertsName  = "alerts"
	ScriptsName = "api"
	PortalName  = "portal"
)

// Addresses gives the address of each door.
func (g *Gateway) Addresses() map[string]string {
	addresses := map[string]string{}
	for door := range g.config.Doors {
		addresses[door] = g.origin + "/" + g.keyOf(door) + "/" + door
	}
	for _, door := range g.open {
		addresses[door.name] = g.origin + door.path
	}
	return addresses
}

func (g *Gateway) admit(w http.ResponseWriter, r *http.Request) {
	for _, door := range g.open {
		if strings.HasPrefix(r.URL.Path+"/", door.path) || door.name == PortalName && r.URL.Path == "/" {
			door.handler.ServeHTTP(w, r)
			return
		}
	}
	key, name, _ := strings.Cut(strings.Trim(r.URL.Path, "/"), "/")
	door := g.config.Doors[name]
	if door == nil || !hmac.Equal([]byte(key), []byte(g.keyOf(name))) {
		w.Header().Set("Connection", "close")
		http.Error(w, "There is nothing at this address. Holdfast prints the right ones when it starts.", http.StatusNotFound)
		return
	}
	door.ServeHTTP(w, r)
}

// Close lets what is under way end, for some seconds.
func (g *Gateway) Close() error {
	ctx, cancel := context.WithTimeout(context.Background(), headTime)
	defer cancel()
	defer g.serving.Wait()
	if g.server.Shutdown(ctx) != nil {
		return g.server.Close()
	}
	return nil
}
