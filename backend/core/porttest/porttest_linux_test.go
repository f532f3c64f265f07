package porttest

import (
	"errors"
	"net"
	"syscall"
	"testing"
)

// listenAndClose starts and stops a server, and returns the address that it had.
func listenAndClose(t *testing.T, address string) string {
	t.Helper()
	listener, err := net.Listen("tcp4", address)
	if err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
	return listener.Addr().String()
}

// Linux chooses among some 7,000 ports, so without reservations about 14 of the 500 would collide.
func TestAReservedPortIsNotAssignedWhileItsServerIsStopped(t *testing.T) {
	for name, reserve := range map[string]func(*testing.T) string{
		"Reserve": func(t *testing.T) string { return listenAndClose(t, Reserve(t)) },
		"Keep": func(t *testing.T) string {
			address := listenAndClose(t, "127.0.0.3:0") // No other test uses this address, so none takes the port first.
			Keep(t, address)
			return address
		},
	} {
		t.Run(name, func(t *testing.T) {
			reserved, host := map[string]bool{}, ""
			for range 200 {
				address := reserve(t)
				reserved[address] = true
				host, _, _ = net.SplitHostPort(address)
			}
			for range 500 {
				if address := listenAndClose(t, host+":0"); reserved[address] {
					t.Fatalf("%s was assigned again", address)
				}
			}
			for address := range reserved {
				listenAndClose(t, address)
			}
		})
	}
}

func TestAReservedPortRefusesConnections(t *testing.T) {
	if _, err := net.Dial("tcp4", Reserve(t)); !errors.Is(err, syscall.ECONNREFUSED) {
		t.Fatalf("got %v, want a refused connection", err)
	}
}
