package gateway_test

import (
	"crypto/x509"
	"encoding/pem"
	"errors"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"holdfast/app/gateway"
)

func TestEndpointIsServedOnlyAtItsOwnSecretURL(t *testing.T) {
	tlsServer := httptest.NewTLSServer(nil) // provides a certificate and a client that trusts it
	defer tlsServer.Close()
	key, err := x509.MarshalPKCS8PrivateKey(tlsServer.TLS.Certificates[0].PrivateKey)
	file := filepath.Join(t.TempDir(), "gateway.pem")
	certificate := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: tlsServer.Certificate().Raw})
	both := append(certificate, pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key})...)
	if err := errors.Join(err, os.WriteFile(file, both, 0o600)); err != nil {
		t.Fatal(err)
	}
	open := http.HandlerFunc(func(http.ResponseWriter, *http.Request) {})
	served, err := gateway.Serve(gateway.Config{
		Address: "127.0.0.1:0", Certificate: file, Secret: []byte("secret"),
		Endpoints: map[string]http.Handler{"front": open, "back": open},
		Log:       slog.New(slog.DiscardHandler),
	})
	if err != nil {
		t.Fatal(err)
	}
	defer served.Close()
	front := served.Addresses()["front"]
	for address, want := range map[string]int{
		front: http.StatusOK, strings.TrimSuffix(front, "front") + "back": http.StatusNotFound, front + "/api/v1/me": http.StatusNotFound,
	} {
		answer, err := tlsServer.Client().Get(address)
		if err != nil {
			t.Fatal(err)
		}
		if _ = answer.Body.Close(); answer.StatusCode != want || answer.TLS == nil {
			t.Errorf("%s answers %d, want %d by TLS", address, answer.StatusCode, want)
		}
	}
}
