package remote

import (
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"testing"
	"time"

	"holdfast/backend/core/fault"
)

func TestProxyRefusalsAreExplained(t *testing.T) {
	server := httptest.NewTLSServer(http.NotFoundHandler())
	defer server.Close()
	for status, want := range map[int]string{
		http.StatusProxyAuthRequired: "remote.proxySignInRequired", http.StatusForbidden: "remote.proxyRefused",
	} {
		proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(status) }))
		address, _ := url.Parse(proxy.URL)
		client := Trust{}.Client()
		client.Transport.(*http.Transport).Proxy = http.ProxyURL(address) // the system's proxy is never used for loopback
		_, err := client.Get(server.URL)
		if got := fault.MessageOf(NetworkFault(err)).ID(); got != want {
			t.Errorf("status %d is explained by %s: %v", status, got, err)
		}
		proxy.Close()
	}
}

func TestAPortThatExpectsTLSIsRecognisedByItsSilence(t *testing.T) {
	server := httptest.NewTLSServer(http.NotFoundHandler())
	defer server.Close()
	conn, err := Trust{}.dial(t.Context(), server.Listener.Addr().(*net.TCPAddr).String(), "143", "993", "993")
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	err = conn.withTimeout(10*time.Millisecond, func() error {
		_, err := conn.Read(make([]byte, 1))
		return err
	})
	if got := fault.MessageOf(err).ID(); got != "remote.plainOnTLSPort" {
		t.Errorf("explained by %s: %v", got, err)
	}
}
