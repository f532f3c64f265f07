package porttest

import (
	"net/netip"
	"syscall"
	"testing"
)

// bind holds a socket at the address until the test ends, without listening on it, and returns the address with its actual port. Linux
// skips such a port when it assigns one, but lets a server with SO_REUSEADDR ask for it.
func bind(t testing.TB, address netip.AddrPort) (netip.AddrPort, error) {
	socket, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM|syscall.SOCK_CLOEXEC, 0)
	if err != nil {
		return address, err
	}
	t.Cleanup(func() { syscall.Close(socket) })
	if err := syscall.SetsockoptInt(socket, syscall.SOL_SOCKET, syscall.SO_REUSEADDR, 1); err != nil {
		return address, err
	}
	if err := syscall.Bind(socket, &syscall.SockaddrInet4{Addr: address.Addr().As4(), Port: int(address.Port())}); err != nil {
		return address, err
	}
	bound, err := syscall.Getsockname(socket)
	if err != nil {
		return address, err
	}
	return netip.AddrPortFrom(address.Addr(), uint16(bound.(*syscall.SockaddrInet4).Port)), nil
}
