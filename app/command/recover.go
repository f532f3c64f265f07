package command

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os"
	"strings"
	"text/tabwriter"

	"github.com/spf13/cobra"

	"holdfast/app/api"
	"holdfast/app/cluster"
	"holdfast/app/program"
	"holdfast/app/recovery"
	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// recoveryKeyVariable is the environment variable for the recovery key, because other users of the computer can read command lines.
const recoveryKeyVariable = "HOLDFAST_RECOVERY_KEY"

// recoverCommand builds "holdfast recover", which makes this device the first node of a new generation after the Raft cluster has lost
// its quorum permanently.
func (e *environment) recoverCommand() *cobra.Command {
	var key string
	var incomplete, anyway bool
	c := &cobra.Command{
		Use: "recover", Short: "Begin the cluster anew on this device, when most of its nodes are lost for good", Args: noArgs,
		Long: "Begin the cluster anew on this device, when most of its nodes are lost for good.\n\n" +
			"This device becomes the first node of a new generation, with all that it holds. The nodes of the lost group take no part any more, should they come back; what they\n" +
			"and the other devices hold beyond it is brought in when they meet. Holdfast must not run on the data folder meanwhile.",
		RunE: func(c *cobra.Command, _ []string) error {
			if !hasSite(e.data) {
				return e.noSiteError()
			}
			text, err := readRecoveryKey(key)
			if err != nil {
				return err
			}
			done, err := recovery.Recover(
				c.Context(),
				program.ForRecovery(program.Config{Data: e.data, Version: e.Version, Keys: e.keys(), Log: e.logger()}),
				recovery.RecoverOptions{Key: text, Incomplete: incomplete, Anyway: anyway},
			)
			if err != nil {
				return err
			}
			return e.print(done, func(w io.Writer) { printRecovered(w, &done) })
		},
	}
	c.Flags().StringVar(&key, "recovery-key", "", "the cluster's recovery key, or the file that holds it; also "+recoveryKeyVariable)
	c.Flags().BoolVar(
		&incomplete, "incomplete", false, "go on although the database of this folder was damaged and may lack what other devices hold",
	)
	addAnywayFlag(c, &anyway)
	return c
}

// addAnywayFlag defines --anyway, which lets a recovery continue although other nodes answer.
func addAnywayFlag(c *cobra.Command, anyway *bool) {
	c.Flags().BoolVar(anyway, "anyway", false, "go on although other nodes answer; they stand down as soon as they meet this one")
}

// rejoinCommand builds "holdfast rejoin", with which a damaged or left-behind node hands over its edits, sets its data aside and joins
// as a new device.
func (e *environment) rejoinCommand() *cobra.Command {
	var listen string
	var advertise []string
	c := &cobra.Command{
		Use: "rejoin INVITE", Short: "Let a node that a recovery left behind, or whose data is damaged, join its cluster again",
		Args: oneArg("an invite for a node"),
		Long: "Let a node that a recovery left behind, or whose data is damaged, join its cluster again.\n\n" +
			"It waits until a node of the cluster holds everything that only this one had; Ctrl+C before that changes nothing. Then all that it held is set aside inside its data\n" +
			"folder, and it joins as a new device. Holdfast must not run on the data folder meanwhile. Should it be interrupted, run it again, with a new invite when that one is used up.",
		RunE: func(c *cobra.Command, args []string) error {
			if !hasSite(e.data) {
				return e.noSiteError()
			}
			config := program.Config{
				Data: e.data, Version: e.Version, Listen: listen, Advertise: advertise, Keys: e.keys(), Log: e.quietLogger(),
			}
			done, err := recovery.Rejoin(c.Context(), program.ForRecovery(config), args[0], func(message i18n.Text) {
				fmt.Fprintln(e.Stderr, message)
			})
			if err != nil {
				return err
			}
			return e.print(done, func(w io.Writer) {
				fmt.Fprintf(
					w, "This device belongs to %s again, as a new node in generation %s. Start it on this folder now.\n", done.Cluster,
					done.Generation,
				)
				fmt.Fprintf(
					w, "Everything that it held before is in %s; remove that once you are sure that you do not need it.\n", done.Aside,
				)
				printRecoveryCode(w, done.Recovery)
			})
		},
	}
	c.Flags().StringVar(&listen, "listen", cluster.DefaultListen, "the address for other devices; the one that it had when left out")
	addAdvertiseFlag(c, &advertise)
	return c
}

// readRecoveryKey resolves --recovery-key, which is a file name or the key itself. Without the flag it reads the environment.
func readRecoveryKey(keyOrPath string) (string, error) {
	if keyOrPath == "" {
		return os.Getenv(recoveryKeyVariable), nil
	}
	raw, err := os.ReadFile(keyOrPath)
	if errors.Is(err, fs.ErrNotExist) && strings.ContainsAny(keyOrPath, `/\.`) {
		return "", fault.New(
			fault.NotFound, "command.recover",
			"There is no file "+keyOrPath+" with the recovery key. Correct the name, or give the key itself.",
		)
	}
	if errors.Is(err, fs.ErrNotExist) {
		return keyOrPath, nil
	}
	if err != nil {
		return "", fault.Wrap(
			err, diskfile.Code(err), "command.recover", "The file "+keyOrPath+" could not be read. Give this user the right to read it.",
		)
	}
	return strings.TrimSpace(string(raw)), nil
}

// printRecovered prints the new generation, each space's commit and digest, the pending edits and former nodes, and what to do next.
func printRecovered(w io.Writer, done *recovery.Recovered) {
	fmt.Fprintf(w, "%s begins anew on this device, in generation %s.\n\n", done.Cluster, done.Generation)
	table := tabwriter.NewWriter(w, 0, 4, 2, ' ', 0)
	fmt.Fprintln(table, "SPACE\tCOMMIT\tDIGEST")
	for _, s := range done.Spaces {
		fmt.Fprintf(table, "%s\t%d\t%.16s\n", s.Space, s.Commit, s.Digest)
	}
	// Flushing only fails if the terminal does.
	_ = table.Flush()
	if done.Pending > 0 {
		fmt.Fprintf(w, "\n%s here to be agreed at the next start.", pluralise(done.Pending, "change waits", "changes wait"))
	}
	if done.Former > 0 {
		fmt.Fprintf(
			w,
			"\n%s part no more. Whichever comes back hands over what only it has.\n",
			pluralise(done.Former, "node of before takes", "nodes of before take"),
		)
	}
	fmt.Fprintln(w, "Start Holdfast on this folder now; then add nodes with invites.")
}

// recoveryKeyCommand builds "holdfast recovery-key", which replaces the cluster's recovery key.
func (e *environment) recoveryKeyCommand() *cobra.Command {
	var file string
	c := &cobra.Command{
		Use: "recovery-key", Short: "Make a new key with which the cluster can be recovered", Args: noArgs,
		Long: "Make a new key with which the cluster can be recovered when most of its nodes are lost. The one before is void. It is made on a node.",
		RunE: func(c *cobra.Command, _ []string) error {
			return e.withWritingClient(c.Context(), func(conn *client) error { return e.makeRecoveryKey(c.Context(), conn, file) })
		},
	}
	addRecoveryKeyFileFlag(c, &file)
	return c
}

// addRecoveryKeyFileFlag defines --recovery-key as the file to which a new recovery key is written instead of being printed.
func addRecoveryKeyFileFlag(c *cobra.Command, file *string) {
	c.Flags().StringVar(file, "recovery-key", "", "file to write the cluster's recovery key to, instead of showing it")
}

// makeRecoveryKey creates a new recovery key for the cluster, and writes it to a file or prints it.
func (e *environment) makeRecoveryKey(ctx context.Context, conn *client, file string) error {
	var created api.RecoveryKey
	if err := conn.call(ctx, http.MethodPost, "/sync/recovery-key", nil, &created); err != nil {
		return err
	}
	if file != "" {
		return writeRecoveryKeyFile(file, created.Key)
	}
	printRecoveryKey(e.Stderr, created.Key) // standard output is for scripts
	return nil
}

// writeRecoveryKeyFile writes the key to a new file that only its owner can read. It never overwrites a file.
func writeRecoveryKeyFile(file, key string) error {
	err := diskfile.Create(file, []byte(key+"\n"), 0o600)
	if errors.Is(err, fs.ErrExist) {
		return fault.Wrap(
			err,
			fault.Conflict,
			"command.recovery-key",
			"The file "+file+" exists already and was not overwritten. The new key is lost; make another with holdfast recovery-key.",
		)
	}
	return fault.Wrap(
		err,
		diskfile.Code(err),
		"command.recovery-key",
		"The recovery key could not be written to "+file+" and is lost. Make another with holdfast recovery-key.",
	)
}

func printRecoveryKey(w io.Writer, key string) {
	fmt.Fprintf(w, "The cluster's recovery key is\n\n    %s\n\n"+
		"Write it down and keep it in a safe place, away from the nodes: it is not shown again. With it and any one device, the cluster is begun anew when its nodes are lost.\n",
		key)
}
