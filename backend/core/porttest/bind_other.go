//go:build !linux

package porttest

import (
	"net"
	"net/netip"
	"testing"
)

// bind returns the address with its actual port. It holds no socket, because here that would keep the server from listening.
func bind(_ testing.TB, address netip.AddrPort) (netip.AddrPort, error) {
	listener, err := net.Listen("tcp4", address.String())
	if err != nil {
		return address, err
	}
	defer listener.Close()
	return netip.ParseAddrPort(listener.Addr().String())
}
