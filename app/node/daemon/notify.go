package daemon

import (
	"errors"
	"io"
	"net"
	"os"
)

// NotifyReady tells systemd that the node has started, as sd_notify(3) describes. It does nothing under another service manager.
func NotifyReady() error {
	socket := os.Getenv("NOTIFY_SOCKET")
	if socket == "" {
		return nil
	}
	conn, err := net.Dial("unixgram", socket)
	if err != nil {
		return err
	}
	_, err = io.WriteString(conn, "READY=1")
	return errors.Join(err, conn.Close())
}
