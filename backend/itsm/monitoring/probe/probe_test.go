package probe

import (
	"crypto/x509"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"holdfast/backend/core/porttest"
	"holdfast/backend/itsm/monitoring/check"
)

// nameServer starts a DNS server on loopback that resolves every name to 192.0.2.7.
func nameServer(t *testing.T) string {
	t.Helper()
	socket, err := net.ListenPacket("udp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { socket.Close() })
	go func() {
		for asked := make([]byte, 512); ; {
			_, from, err := socket.ReadFrom(asked)
			if err != nil {
				return
			}
			head, question := []byte{asked[0], asked[1], 0x85, 0x80, 0, 1, 0, 1, 0, 0, 0, 0}, asked[12:12+slices.Index(asked[12:], 0)+5]
			_, _ = socket.WriteTo(slices.Concat(head, question, []byte{0xc0, 12, 0, 1, 0, 1, 0, 0, 0, 9, 0, 4, 192, 0, 2, 7}), from)
		}
	}()
	return socket.LocalAddr().String()
}

func TestProbeOutcomes(t *testing.T) {
	pages := http.NewServeMux()
	plain, secure, gone := httptest.NewServer(pages), httptest.NewTLSServer(pages), porttest.Reserve(t)
	defer plain.Close()
	defer secure.Close()
	pages.HandleFunc("/{$}", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, "All is well") })
	pages.Handle("/moved", http.RedirectHandler("/", http.StatusFound))
	pages.Handle("/elsewhere", http.RedirectHandler(strings.Replace(plain.URL, "127.0.0.1", "localhost", 1), http.StatusFound))
	name := "portal.example.org. @" + nameServer(t)
	for _, c := range []struct{ method, target, expected, want string }{
		{check.HTTP, plain.URL + "/moved", "is well", "passed"},
		{check.HTTP, plain.URL + "/elsewhere", "is well", "failed " + missingTextMessage.String()},
		{check.HTTP, plain.URL + "/nothing", "", "failed The server responded with status 404."},
		{check.HTTP, secure.URL, "", "failed The certificate"},
		{check.HTTP, "portal", "", "unknown"},
		{check.TCP, plain.Listener.Addr().String(), "", "passed"},
		{check.TCP, gone, "", "failed The connection was refused"},
		{check.TCP, plain.URL, "", "unknown"},
		{check.DNS, name, "192.0.2.7", "passed"},
		{check.DNS, name, "192.0.2.8", "failed " + missingTextMessage.String()},
	} {
		if got := (Prober{}).Probe(t.Context(), check.Check{Method: c.method, Target: c.target, Expected: c.expected}); !strings.HasPrefix(
			got.Outcome+" "+got.Reason.String(), c.want,
		) {
			t.Errorf("%+v: %+v", c, got)
		}
	}
	trusting := Prober{Roots: x509.NewCertPool()}
	trusting.Roots.AddCert(secure.Certificate())
	if got := trusting.Probe(
		t.Context(), check.Check{Method: check.HTTP, Target: secure.URL},
	); !got.CertificateExpiry.Equal(secure.Certificate().NotAfter) {
		t.Errorf("the certificate: %+v", got)
	}
}

// A node that may not ping reports an unknown outcome, never a failure.
func TestPingLoopback(t *testing.T) {
	got := Prober{}.Probe(t.Context(), check.Check{Method: check.Ping, Target: "127.0.0.1"})
	raw, forbidden := net.ListenPacket("ip4:icmp", "127.0.0.1")
	if forbidden == nil {
		raw.Close()
	}
	if got.Outcome != check.Passed && (forbidden == nil || got.Outcome != check.Unknown) {
		t.Errorf("%+v", got)
	}
}
