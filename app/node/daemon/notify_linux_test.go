package daemon

import (
	"crypto/rand"
	"net"
	"testing"
)

func TestSystemdIsNotified(t *testing.T) {
	name := "@holdfast-test-" + rand.Text()
	socket, err := net.ListenPacket("unixgram", name)
	if err != nil {
		t.Fatal(err)
	}
	defer socket.Close()
	t.Setenv("NOTIFY_SOCKET", name)
	if err := NotifyReady(); err != nil {
		t.Fatal(err)
	}
	message := make([]byte, 64)
	if n, _, err := socket.ReadFrom(message); err != nil || string(message[:n]) != "READY=1" {
		t.Errorf("got %q, %v", message, err)
	}
}
