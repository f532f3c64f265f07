// Package recovery holds the three procedures that bring a data folder back into a working cluster while no program runs on it:
// Recover begins a new generation from a surviving device, Restore does so from a backup, and Rejoin enrols a node again that was left
// behind or damaged. Each can be repeated after a crash.
package recovery

import (
	"context"
	"path/filepath"

	"holdfast/app/api"
	"holdfast/app/device/datafolder"
	"holdfast/app/node/cluster"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
)

// Config is what the procedures need.
type Config struct {
	Folder datafolder.Folder // not unlocked yet; its path may be relative
	Listen string            // host:port for other devices; cluster.DefaultListen when empty
	Kinds  record.Catalogue  // of all areas

	// StartNode starts the program on the folder as a sync node, even while a rejoin is unfinished. Only Rejoin uses it.
	StartNode func(ctx context.Context, listen string) (Program, error)

	// AfterStep, if set, is called after each step that leaves something on disk. Tests use it to see what a crash would leave.
	AfterStep func(step string)
}

// Program is a program that runs on the data folder.
type Program interface {
	// Cluster returns nil while the device belongs to no site.
	Cluster() *cluster.Service
	Changes(ctx context.Context) <-chan site.ChangeEvent
	Join(ctx context.Context, j api.JoinOptions) (recoveryCode string, err error)
	Close() error
}

// complete makes the folder's path absolute and fills in defaults. op names the caller in errors.
func (c *Config) complete(op string) error {
	dir, err := filepath.Abs(c.Folder.Dir)
	if err != nil {
		return fault.Wrap(
			err, fault.Invalid, op,
			i18n.T("recovery.invalidPath", "The path of the data folder cannot be used: {{.path}}.", "path", c.Folder.Dir),
		)
	}
	c.Folder.Dir = dir
	if c.AfterStep == nil {
		c.AfterStep = func(string) {}
	}
	return nil
}
