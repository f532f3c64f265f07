// Package porttest reserves loopback TCP ports for a test. A port that nothing listens on is otherwise soon assigned to another test, so a
// server could not restart at its address, and an address that should refuse connections would accept them.
//
// Reservations hold on Linux. On other systems a port is only known to have been free.
package porttest

import (
	"net/netip"
	"testing"
)

// Reserve returns a loopback address that refuses connections until a server listens on it. The system assigns its port to nobody else
// until the test ends, however often the server stops. The server must set SO_REUSEADDR, as Go does.
func Reserve(t testing.TB) string {
	t.Helper()
	address, err := bind(t, netip.MustParseAddrPort("127.0.0.1:0"))
	if err != nil {
		t.Fatalf("reserving a port: %v", err)
	}
	return address.String()
}

// Keep reserves the address of a server that chose its own port and has just stopped. It ignores all but IPv4 loopback addresses.
func Keep(t testing.TB, address string) {
	t.Helper()
	parsed, err := netip.ParseAddrPort(address)
	if err != nil || !parsed.Addr().Is4() || !parsed.Addr().IsLoopback() {
		return
	}
	// This fails if the server's successor is already listening there, which protects the port just as well.
	_, _ = bind(t, parsed)
}
