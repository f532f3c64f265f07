package apptest

import (
	"bytes"
	"log/slog"
	"net/http"
	"testing"

	"holdfast/app/gateway"
)

// ServeGateway serves handlers through the device's gateway on a loopback port. It returns the secret URL of each handler by name.
func (a *App) ServeGateway(t testing.TB, handlers map[string]http.Handler) map[string]string {
	t.Helper()
	secret, err := a.GatewaySecret()
	if again, _ := a.GatewaySecret(); err != nil || !bytes.Equal(secret, again) {
		t.Fatalf("the gateway's secret is not stable: %v", err)
	}
	server, err := gateway.Serve(gateway.Config{
		Address: "127.0.0.1:0", Secret: secret, Endpoints: handlers, Log: slog.New(slog.DiscardHandler),
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = server.Close() })
	return server.Addresses()
}
