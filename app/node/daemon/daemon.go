// Package daemon connects a node to the operating system's service manager. It reads the service's settings file, reports readiness to
// systemd, switches to the service's user, and installs and runs the Windows service.
package daemon

import (
	"context"
	"io"
)

// UnattendedFlag is the flag of "holdfast node" with which a service manager starts it.
const UnattendedFlag = "unattended"

// Paths are the places of the service's files.
type Paths struct {
	Settings string
	Data     string // unless the settings name another folder
	Marker   string // records that the node has created a cluster, where it outlasts the data folder
}

// Main is the whole program. It runs until ctx ends, and returns its exit status.
type Main func(ctx context.Context, stdout, stderr io.Writer) int
