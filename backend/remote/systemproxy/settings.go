package systemproxy

import (
	"net/netip"
	"net/url"
	"path"
	"slices"
	"strings"
)

// simpleHostnames is the exception that stands for all host names without a dot.
const simpleHostnames = "<local>"

// settings is an operating system's proxy configuration.
type settings struct {
	proxies    map[string]string // host:port by URL scheme; the key "" applies to any scheme
	exceptions []string
	// script evaluates the proxy auto-configuration (PAC) for a URL, and returns "" if it names no proxy. It is nil if there is none.
	script func(address string) string
}

// proxyFor returns the proxy for a URL, or "" for a direct connection.
func (s settings) proxyFor(target *url.URL) string {
	if s.script != nil {
		if proxy := s.script(target.String()); proxy != "" {
			return proxy
		}
	}
	if slices.ContainsFunc(s.exceptions, func(exception string) bool { return matches(exception, target) }) {
		return ""
	}
	if proxy, found := s.proxies[target.Scheme]; found {
		return proxy
	}
	return s.proxies[""]
}

// matches reports whether an exception covers a URL. The systems allow more than NO_PROXY does: wildcards anywhere (10.*), a scheme, and
// networks with omitted octets (169.254/16).
func matches(exception string, target *url.URL) bool {
	exception = strings.TrimPrefix(strings.ToLower(strings.TrimSpace(exception)), target.Scheme+"://")
	host := strings.ToLower(target.Hostname())
	if exception == simpleHostnames {
		return !strings.ContainsAny(host, ".:")
	}
	if start, bits, isNetwork := strings.Cut(exception, "/"); isNetwork {
		if !strings.Contains(start, ":") {
			start += strings.Repeat(".0", max(0, 3-strings.Count(start, ".")))
		}
		network, _ := netip.ParsePrefix(start + "/" + bits)
		address, _ := netip.ParseAddr(host)
		return network.Contains(address) // false if either is invalid
	}
	if strings.HasPrefix(exception, ".") {
		exception = "*" + exception
	}
	withoutPort, _ := path.Match(exception, host) // a malformed pattern matches nothing
	withPort, _ := path.Match(exception, strings.ToLower(target.Host))
	return withoutPort || withPort
}

// isLoopback reports whether a host name or address means this computer.
func isLoopback(host string) bool {
	address, _ := netip.ParseAddr(host)
	return host == "localhost" || address.IsLoopback()
}
