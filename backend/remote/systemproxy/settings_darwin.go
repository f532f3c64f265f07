package systemproxy

import (
	"context"
	"os/exec"
	"time"
)

// readSettings returns the proxies of the active network service. It runs scutil, because the system's own functions need cgo.
func readSettings() settings {
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	output, _ := exec.CommandContext(ctx, "/usr/sbin/scutil", "--proxy").Output() // without output, connections are direct
	return parseScutil(string(output))
}
