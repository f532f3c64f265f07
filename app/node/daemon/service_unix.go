//go:build unix

package daemon

import (
	"context"
	"errors"
	"os"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// SystemPaths returns where the Debian package and the container image keep the service's files.
func SystemPaths() Paths {
	return Paths{Settings: "/etc/holdfast/node.yaml", Data: "/var/lib/holdfast", Marker: "/var/backups/holdfast/node.cluster"}
}

// Run runs the program. Service managers on Unix need only its signals and its output.
func Run(ctx context.Context, main Main) int { return main(ctx, os.Stdout, os.Stderr) }

// Install fails, because the package manager installs the service on this system.
func Install(context.Context) (restarted bool, err error) {
	return false, windowsOnly("daemon.Install")
}

// Uninstall fails, because the package manager removes the service on this system.
func Uninstall(context.Context) error { return windowsOnly("daemon.Uninstall") }

func windowsOnly(op string) error {
	return fault.Wrap(errors.ErrUnsupported, fault.Invalid, op, i18n.T(
		"daemon.windowsOnly", "This command is for Windows. On Linux, use the package holdfast-node or the container image.",
	))
}
