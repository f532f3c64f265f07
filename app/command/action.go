package command

import (
	"cmp"
	"context"

	"github.com/spf13/cobra"
)

// action is what a command does once it is connected to the data folder.
type action func(ctx context.Context, conn *client, args []string) error

// connected returns the RunE of a command that has nothing to check before it connects.
func (e *environment) connected(act action) func(*cobra.Command, []string) error {
	return func(c *cobra.Command, args []string) error {
		return e.withClient(c.Context(), func(conn *client) error { return act(c.Context(), conn, args) })
	}
}

// writing is like connected, and then waits for the commit of the command's edits.
func (e *environment) writing(act action) func(*cobra.Command, []string) error {
	return func(c *cobra.Command, args []string) error {
		return e.withWritingClient(c.Context(), func(conn *client) error { return act(c.Context(), conn, args) })
	}
}

// showHelp is the RunE of a command that only groups others.
func showHelp(c *cobra.Command, _ []string) error { return c.Help() }

// withClient runs act with a client for the data folder, which must hold a site.
func (e *environment) withClient(ctx context.Context, act func(*client) error) error {
	return e.runWithClient(ctx, false, act)
}

// withWritingClient calls act with an API client, for commands that change records. If act saved edits, it then waits until they are
// committed or the --wait time is over.
func (e *environment) withWritingClient(ctx context.Context, act func(*client) error) error {
	return e.withClient(ctx, func(conn *client) error {
		if err := act(conn); err != nil {
			return err
		}
		if !conn.wrote {
			return nil
		}
		return e.awaitCommit(ctx, conn)
	})
}

// withSetupClient calls act with an API client for the data folder. Unlike withClient, it accepts a new folder, as needed by commands that
// create or join a site.
func (e *environment) withSetupClient(ctx context.Context, act func(*client) error) error {
	return e.runWithClient(ctx, true, act)
}

// runWithClient connects to the data folder, runs act and closes the client. allowNew permits a folder without a site.
func (e *environment) runWithClient(ctx context.Context, allowNew bool, act func(*client) error) error {
	c, err := e.connect(ctx, allowNew)
	if err != nil {
		return err
	}
	return cmp.Or(act(c), c.close())
}
