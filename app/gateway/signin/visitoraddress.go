package signin

import (
	"net/http"
	"net/netip"
	"slices"
	"strings"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/access"
)

// VisitorAddress returns the IP address for which a request's attempts count. It follows X-Forwarded-For back only through the proxies
// that the settings of browser access declare, because anybody else can invent that header. access may be nil.
func VisitorAddress(r *http.Request, settings *record.State) string {
	visitor := parseAddress(r.RemoteAddr)
	for _, hop := range slices.Backward(strings.Split(strings.Join(r.Header.Values("X-Forwarded-For"), ","), ",")) {
		forwarded := parseAddress(strings.TrimSpace(hop))
		if settings == nil || !access.IsDeclaredProxy(settings, visitor) || !forwarded.IsValid() {
			break
		}
		visitor = forwarded
	}
	return visitor.String()
}

// parseAddress reads an IP address with or without a port. The result is not valid for anything else.
func parseAddress(written string) netip.Addr {
	if withPort, err := netip.ParseAddrPort(written); err == nil {
		return withPort.Addr().Unmap()
	}
	address, _ := netip.ParseAddr(strings.Trim(written, "[]"))
	return address.Unmap()
}
