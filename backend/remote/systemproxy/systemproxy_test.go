package systemproxy

import (
	"net/url"
	"slices"
	"testing"
	"time"

	"golang.org/x/net/http/httpproxy"
)

const scutilOutput = `<dictionary> {
  ExceptionsList : <array> {
    0 : *.local
    1 : 169.254/16
  }
  ExcludeSimpleHostnames : 1
  FTPPassive : 1
  HTTPEnable : 0
  HTTPPort : 3128
  HTTPProxy : off.example
  HTTPSEnable : 1
  HTTPSPort : 3129
  HTTPSProxy : mac.example
  __SCOPED__ : <dictionary> {
    en1 : <dictionary> {
      HTTPSProxy : other.example
    }
  }
}
`

// proxyOf returns the host and port of the proxy for an address, or "". It opens no connection.
func proxyOf(t *testing.T, r *resolver, address string, now time.Time) string {
	target, _ := url.Parse(address)
	proxy, err := r.proxyFor(target, now)
	if err != nil {
		t.Fatal(err)
	}
	if proxy == nil {
		return ""
	}
	return proxy.Host
}

func TestProxyIsChosenAsTheSystemWould(t *testing.T) {
	mac := parseScutil(scutilOutput)
	windows := settings{
		proxies:    map[string]string{"": "any.example:80", "https": "secure.example:8080"},
		exceptions: []string{"10.*", " *.Corp.example", "https://wiki.example", "chat.example:8443", "<local>", "[", ""},
	}
	for _, c := range []struct {
		system        settings
		environment   httpproxy.Config
		address, want string
	}{
		{system: mac, address: "https://graph.example/v1.0", want: "mac.example:3129"},
		{system: mac, address: "http://graph.example"},
		{system: mac, address: "https://printer.local"},
		{system: mac, address: "https://169.254.3.4"},
		{system: mac, address: "https://intranet"},
		{system: windows, address: "https://graph.example", want: "secure.example:8080"},
		{system: windows, address: "http://wiki.example", want: "any.example:80"},
		{system: windows, address: "https://wiki.example"},
		{system: windows, address: "https://10.1.2.3:8443"},
		{system: windows, address: "https://hooks.corp.example"},
		{system: windows, address: "https://chat.example:8443"},
		{system: windows, address: "https://chat.example", want: "secure.example:8080"},
		{system: windows, address: "https://127.0.0.1:7421"},
		{system: windows, environment: httpproxy.Config{HTTPSProxy: "env.example:1"}, address: "https://a.example", want: "env.example:1"},
		{system: windows, environment: httpproxy.Config{NoProxy: "a.example"}, address: "https://a.example"},
		{address: "https://graph.example"},
	} {
		r := &resolver{environment: c.environment, readSettings: func() settings { return c.system }}
		if got := proxyOf(t, r, c.address, time.Time{}); got != c.want {
			t.Errorf("%s uses %q, want %q", c.address, got, c.want)
		}
	}
}

func TestScriptSeesOnlyTheOriginAndIsAskedAgainLater(t *testing.T) {
	var asked []string
	r := &resolver{readSettings: func() settings {
		return settings{script: func(address string) string {
			asked = append(asked, address)
			return "pac.example:8080"
		}}
	}}
	start := time.Now()
	for _, elapsed := range []time.Duration{0, time.Minute, cacheLifetime + time.Second} {
		if got := proxyOf(t, r, "https://hooks.example/secret-token", start.Add(elapsed)); got != "pac.example:8080" {
			t.Errorf("after %v: %q", elapsed, got)
		}
	}
	if !slices.Equal(asked, []string{"https://hooks.example/", "https://hooks.example/"}) {
		t.Errorf("the script was asked for %v", asked)
	}
}

func FuzzScutil(f *testing.F) {
	f.Add(scutilOutput)
	f.Fuzz(func(t *testing.T, output string) {
		found := parseScutil(output)
		if proxy := found.proxyFor(&url.URL{Scheme: "https", Host: "a.example"}); proxy != "" && proxy != found.proxies["https"] {
			t.Errorf("%q is not the proxy for HTTPS", proxy)
		}
	})
}
